# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What differs between nodes: their kubelet settings, and what their operating system lacks."""

from collections.abc import Mapping

from ...module_utils._facts.model import HostFacts
from ...module_utils._facts.records import Unknown
from ...module_utils._host import baseline
from ...module_utils._kubeadm import defaults, kubelet_patch, kubelet_shutdown
from ...module_utils._kubeadm.documents import merge
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._network import service_route
from ...module_utils._pki import trust_store
from .._inventory.model import Inventory
from . import container_runtime, protections
from .model import HostFiles

KUBELET_VARIABLE = "kube_node_kubelet_config"


def kubelet_config(inventory: Inventory, host: str) -> dict[str, object]:
    """The inventory's kubelet settings for a host."""
    return dict(merge(inventory.mapping("kube_kubelet_config"), inventory.mapping(KUBELET_VARIABLE, host)))


def patch(inventory: Inventory, host: str, facts: HostFacts | None = None) -> dict[str, object]:
    """A node's own kubelet settings. As for the cluster, evictionHard keeps the default thresholds that it omits."""
    defaults_of_host = protections.kubelet_config(inventory, host, facts)
    own: dict[str, object] = merge(defaults_of_host, _without_empty(inventory.mapping(KUBELET_VARIABLE, host)))
    if "evictionHard" in own and (omitted := defaults.omitted_thresholds(kubelet_config(inventory, host))):
        own["evictionHard"] = merge(omitted, own["evictionHard"])
    for gate in container_runtime.disabled_gates(inventory, host, facts):
        configured = kubelet_config(inventory, host).get("featureGates")
        if not (isinstance(configured, dict) and gate in configured):
            own["featureGates"] = merge(own.get("featureGates"), {gate: False})
    return own


def _without_empty(settings: Mapping[str, object]) -> dict[str, object]:
    """In a merge patch null would delete the cluster's value, but YAML yields it for commented-out children."""
    cleaned = {str(key): _without_empty(value) if isinstance(value, dict) else value for key, value in settings.items()}
    return {key: value for key, value in cleaned.items() if value not in (None, {})}


def proxy_sets_conntrack(inventory: Inventory) -> bool:
    """Whether kube-proxy sets nf_conntrack_max."""
    has_proxy = not inventory.nested("kube_cluster_configuration", "proxy.disabled")
    return has_proxy and inventory.nested("kube_proxy_config", "conntrack.maxPerCore") != 0


def cni_modules(inventory: Inventory, facts: HostFacts | None) -> list[str]:
    """The kernel modules that a new node loads, so that a missing one stops the run before kubeadm.

    The kernel loads them on demand, so they need no entry in modules-load.d.
    """
    plugin = inventory.text("kube_network_plugin")
    cilium = inventory.mapping("kube_cilium_values") if plugin == "cilium" else {}
    has_tunnel = plugin in ("flannel", "calico", "cilium") and cilium.get("routingMode") != "native"
    is_new = facts is not None and facts.state != COMPLETE
    return [str(cilium.get("tunnelProtocol") or "vxlan")] if has_tunnel and is_new else []


def network_managers(inventory: Inventory, facts: HostFacts | None) -> list[str]:
    """The host's network managers that could undo the CNI plugin's work. flannel adds no routing policy rules."""
    found = facts.existing_setup.network_managers if facts and facts.existing_setup else ()
    return [name for name in found if name != "systemd-networkd" or inventory.text("kube_network_plugin") != "flannel"]


def grace_period(inventory: Inventory, host: str, facts: HostFacts | None) -> float:
    """The seconds by which a node's kubelet delays a shutdown."""
    return kubelet_shutdown.grace_period(merge(kubelet_config(inventory, host), patch(inventory, host, facts)))


def files(inventory: Inventory, host: str, facts: HostFacts | None) -> HostFiles:
    """The files for automatic updates and for the kubelet. On a running node, kubeadm_config manages the patch."""
    desired = protections.update_files(inventory, host, facts)
    managed = list(facts.family.update_exclusions) if facts else []
    if host in inventory.nodes:
        managed.append(kubelet_shutdown.MASK)
        if grace_period(inventory, host, facts) > kubelet_shutdown.VENDOR_SECONDS:
            content = "# Ansible managed (quorum.kubernetes): the kubelet sets InhibitDelayMaxSec.\n"
            desired.append({"path": kubelet_shutdown.MASK, "content": content})
        if facts and facts.state != COMPLETE:
            managed.append(kubelet_patch.PATH)
            if content := kubelet_patch.text(patch(inventory, host, facts)):
                desired.append({"path": kubelet_patch.PATH, "content": content, "mode": "0600"})
    return {"files": desired, "absent": [path for path in managed if all(one["path"] != path for one in desired)]}


def service_route_unit(inventory: Inventory, facts: HostFacts | None) -> str:
    """The unit that routes the Service CIDRs of the IP families in which the node has no default route, or ""."""
    if facts is None or isinstance(facts.default_routes, Unknown):
        return ""
    routed = {route["family"] for route in facts.default_routes}
    cidrs = [str(network) for network in inventory.service_networks() if network.version not in routed]
    # Calico answers its pods' ARP requests for their gateway by proxy ARP, which needs a route to that address.
    may_be_calico = inventory.text("kube_network_plugin") not in ("flannel", "cilium")
    if may_be_calico and any(network.version == 4 and 4 not in routed for network in inventory.pod_networks()):
        cidrs.append("169.254.1.1/32")
    return service_route.unit(cidrs) if cidrs else ""


def changes_trust(inventory: Inventory, host: str, facts: HostFacts | None) -> bool:
    """Whether the host's private CAs must change. A restore only adds them, to the hosts that are not running nodes."""
    if facts is None:
        return False
    desired = trust_store.anchors(inventory.text("kube_trusted_cas", host))
    if inventory.is_for_restore and (facts.state == COMPLETE or not desired):
        return False
    return desired.keys() != set(facts.trusted_cas or ())


def baseline_steps(inventory: Inventory, host: str, facts: HostFacts | None) -> list[str]:
    """The steps of host_baseline that a host needs."""
    desired = {
        baseline.INOTIFY: host in inventory.nodes,
        baseline.TIME_SYNC: inventory.flag("kube_time_sync", host),
        baseline.DBUS: host in inventory.nodes and grace_period(inventory, host, facts) > 0,
        baseline.LOCAL_VOLUMES: host in inventory.nodes and "local-storage" in inventory.strings("kube_addons"),
    }
    return [step for step in (facts and facts.missing_baseline) or () if desired.get(step)]
