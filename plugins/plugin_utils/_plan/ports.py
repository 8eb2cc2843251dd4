# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ports on which the hosts of a cluster reach each other; docs/hosts.md shows this table."""

from collections.abc import Iterator
from typing import NamedTuple

from ...module_utils._core.addresses import ETCD_CLIENT_PORT, ETCD_METRICS_PORT, ETCD_PEER_PORT
from .._inventory.model import Inventory
from . import metrics

CONTROL_PLANES, NODES, BALANCERS, ETCD = "control planes", "all nodes", "load balancers", "etcd hosts"
CLIENTS = "API clients"


class Flow(NamedTuple):
    """A port that must be open: `listen` is the host group that serves it, `connect` are the client groups.

    `port` is a number or the name of a variable; 0 for VRRP, which has no ports. If `addon` is set, the flow exists
    only with that add-on. If `switch` is set, only if that variable is true. An `optional` flow is opened like the
    others, but the preflight checks do not insist on it.
    """

    port: int | str
    protocol: str
    program: str
    listen: str
    connect: tuple[str, ...]
    addon: str = ""
    switch: str = ""
    optional: bool = False


_DIRECT_API = Flow(
    "kube_api_port", "tcp", "API server, without load balancer hosts", CONTROL_PLANES, (CLIENTS,), optional=True
)
_TUNNEL = Flow(8472, "udp", "the tunnel of flannel or Cilium; 4789 with Calico", NODES, (NODES,))
FLOWS = (
    Flow("kube_api_port", "tcp", "API server", CONTROL_PLANES, (NODES, BALANCERS)),
    _DIRECT_API,
    Flow("kube_load_balancer_port", "tcp", "haproxy", BALANCERS, (NODES,)),
    Flow("kube_load_balancer_port", "tcp", "haproxy", BALANCERS, (BALANCERS, CLIENTS), optional=True),
    Flow(0, "vrrp", "keepalived, with `kube_api_vip`", BALANCERS, (BALANCERS,)),
    Flow(ETCD_CLIENT_PORT, "tcp", "etcd", ETCD, (CONTROL_PLANES,)),
    Flow(ETCD_CLIENT_PORT, "tcp", "etcd, for health checks", ETCD, (ETCD,), optional=True),
    Flow(ETCD_PEER_PORT, "tcp", "etcd", ETCD, (ETCD,)),
    Flow(10250, "tcp", "kubelet", NODES, (CONTROL_PLANES,)),
    Flow(10250, "tcp", "kubelet, with the metrics-server add-on", NODES, (NODES,), "metrics-server"),
    *(Flow(7946, one, "MetalLB, the load-balancer add-on", NODES, (NODES,), "load-balancer") for one in ("tcp", "udp")),
    _TUNNEL,
    Flow(4240, "tcp", "Cilium", NODES, (NODES,)),
    Flow(4244, "tcp", "Cilium, with `kube_cilium_hubble`", NODES, (NODES,)),
    *(
        Flow(port, "tcp", f"{program}, with `{metrics.VARIABLE}`", hosts, (NODES,), switch=metrics.VARIABLE)
        for port, program, hosts in (
            (ETCD_METRICS_PORT, "etcd", ETCD),
            (metrics.PROXY_PORT, "kube-proxy", NODES),
            (10250, "kubelet", NODES),
            (10257, "controller manager", CONTROL_PLANES),
            (10259, "scheduler", CONTROL_PLANES),
        )
    ),
)


def host_groups(inventory: Inventory) -> dict[str, tuple[str, ...]]:
    return {
        CONTROL_PLANES: inventory.control_planes,
        NODES: inventory.nodes,
        BALANCERS: inventory.load_balancers,
        ETCD: inventory.etcd_hosts or inventory.control_planes,
    }


def tunnel_port(inventory: Inventory, plugin: str) -> int:
    """The UDP port on which a CNI plugin receives encapsulated pod traffic, 0 if it is unknown."""
    values = inventory.mapping("kube_cilium_values") if plugin == "cilium" else {}
    defaults = {"flannel": 8472, "calico": 4789, "cilium": 6081 if values.get("tunnelProtocol") == "geneve" else 8472}
    port = str(values.get("tunnelPort", inventory.number("kube_network_port")))
    return (int(port) if port.isdecimal() else 0) or defaults.get(plugin, 0)


def flows(inventory: Inventory, cni_file: str = "") -> Iterator[Flow]:
    """The flows that this cluster uses, with port variables resolved to numbers.

    `cni_file` is the name of the CNI configuration in use. It identifies a plugin that the inventory does not name.
    """
    plugin = inventory.text("kube_network_plugin")
    if plugin in ("none", "manifests"):
        plugin = next((name for name in ("flannel", "calico", "cilium") if name in cni_file), plugin)
    unused_ports: set[int | str] = set() if inventory.text("kube_api_vip") else {0}
    tunnel, is_cilium = tunnel_port(inventory, plugin), plugin == "cilium"
    is_used = {_TUNNEL.port: tunnel, 4240: is_cilium, 4244: is_cilium and inventory.flag("kube_cilium_hubble")}
    unused_ports |= {port for port in is_used if not is_used[port]}
    if inventory.nested("kube_cluster_configuration", "proxy.disabled"):
        unused_ports.add(metrics.PROXY_PORT)
    for flow in (flow for flow in FLOWS if not flow.switch or inventory.flag(flow.switch)):
        if flow is _DIRECT_API and inventory.load_balancers:
            continue
        if flow.port not in unused_ports and (not flow.addon or flow.addon in inventory.strings("kube_addons")):
            port = tunnel if flow is _TUNNEL else flow.port
            yield flow._replace(port=port if isinstance(port, int) else inventory.number(port))
