# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Decides who may send to the CNI plugin's tunnel port on nodes with a public address.

Private addresses stay open, and public ones that the tunnel cannot use are closed. Those that it may use are open only
to the nodes, or to everyone if a sender could be missing from that list.
"""

import ipaddress
from collections.abc import Callable, Mapping

from ...module_utils._facts.model import HostFacts
from ...module_utils._network import tunnel_filter
from .._inventory.model import Inventory, parse_address
from . import calico, flannel, ports
from .node_addresses import POD_INTERFACES

SENDERS = "tunnel senders"
_PRIVATE = ("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7", "fe80::/10")


class TunnelFilters:
    """`knows_all` is true if this run has the addresses of all hosts, and all Node objects."""

    def __init__(
        self,
        inventory: Inventory,
        facts: Mapping[str, HostFacts],
        first: HostFacts | None,
        node_ips: Callable[[str], list[str]],
        knows_all: bool,
    ) -> None:
        self._inventory, self._facts, self._knows_all = inventory, facts, knows_all
        nodes = {node["name"]: node for node in (first.cluster_nodes if first else ())}
        reported = {name: [node.get("internal_ip", ""), node.get("flannel_ip", "")] for name, node in nodes.items()}
        selected = _selected_interface(inventory, first, node_ips)
        self._addresses: dict[str, set[str]] = {}
        self._endpoints: dict[str, set[str]] = {}  # the addresses that the tunnel may use
        for host in filter(facts.__contains__, inventory.nodes):
            links = [one for one in facts[host].addresses or () if not one.interface.startswith(POD_INTERFACES)]
            links = [one for one in links if one.ip and one.address != inventory.text("kube_api_vip")]
            ips = {*node_ips(host), *reported.get(inventory.node_name(host), ())}
            names = {one.interface for one in links if one.address in ips or one.interface == selected}
            is_certain = selected == flannel.NODE_IP or selected in names
            families = {":" in str(one) for one in (*node_ips(host), *inventory.pod_networks())}
            usable = (one.address for one in links if one.interface in names or not is_certain)
            self._addresses[host] = {*node_ips(host), *(one.address for one in links)}
            self._endpoints[host] = {*node_ips(host), *(ip for ip in usable if (":" in ip) in families)}
        senders = set[str]().union(*self._addresses.values(), *reported.values())
        self.senders = sorted(set(map(_cidr, filter(parse_address, senders))))
        # A node without a public address of an IP family may send through NAT.
        self._listed = {4, 6}.intersection(*map(_public_families, self._endpoints.values()))
        has_others = knows_all and not nodes.keys() <= set(map(inventory.node_name, inventory.nodes))
        is_mesh = inventory.nested("kube_cilium_values", "cluster.id")
        if has_others or is_mesh or inventory.text("kube_cloud_provider") == "external":
            self._listed = set()  # senders can appear without a playbook run

    def options(self, host: str) -> dict[str, object]:
        """The option `tunnel` of host_firewall."""
        port, sources, destinations = self._desired(host)
        return {"port": port, "clients": [SENDERS] if sources else [], "destinations": destinations}

    def lists_senders(self) -> bool:
        """Whether any node's filter refers to `senders`."""
        return any(self._desired(host)[1] for host in self._endpoints)

    def differs(self, host: str) -> bool:
        state, desired = self._facts[host].tunnel_filter, self._desired(host)
        text = tunnel_filter.rules(*desired) if desired[0] else ""
        return bool(state and state["fingerprint"] != tunnel_filter.fingerprint(text))

    def _desired(self, host: str) -> tuple[int, list[str], list[str]]:
        """The port (0 for no filter), and the allowed sources and destinations."""
        inventory, state = self._inventory, self._facts[host].tunnel_filter
        if inventory.text("kube_firewall", host) == "none" or not _public_families(self._addresses.get(host, set())):
            return 0, [], []
        # An existing list has the nodes that this run skips, and is not pruned.
        listed = self._listed if self._knows_all or (state and state["has_sources"]) else set()
        restricted = {ip for ip in self._endpoints[host] if _public_families({ip}) & listed}
        destinations = sorted({*_PRIVATE, *map(_cidr, self._endpoints[host] - restricted)})
        port = ports.tunnel_port(inventory, inventory.text("kube_network_plugin"))
        return port, self.senders if restricted else [], destinations


def _selected_interface(inventory: Inventory, first: HostFacts | None, node_ips: Callable[[str], list[str]]) -> str:
    """The name of the tunnel's interface, or `flannel.NODE_IP`. With any other value, it may be any interface."""
    plugin = inventory.text("kube_network_plugin")
    if plugin == "flannel":
        return flannel.interface(inventory, {host: next(iter(node_ips(host)), "") for host in inventory.nodes}, first)
    running = first.pod_network.autodetection if first and first.pod_network.calico else calico.NODE_ADDRESS
    uses_node_ip = plugin != "calico" or running == calico.autodetection(inventory, first) == calico.NODE_ADDRESS
    return flannel.NODE_IP if uses_node_ip else ""


def _public_families(addresses: set[str]) -> set[int]:
    return {ip.version for ip in map(ipaddress.ip_address, addresses) if ip.is_global}


def _cidr(address: str) -> str:
    """An IPv6 address stands for its /64, in which a host's temporary addresses change."""
    return str(ipaddress.ip_network(f"{address}/64", strict=False)) if ":" in address else address
