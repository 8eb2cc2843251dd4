# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans add-ons, tools and kubelet serving certificates.

Determines the kubelet settings and host ports that add-ons need, and the hosts that install add-ons and tools. Also
decides which names and IPs may be approved in a kubelet's CSR, so that it cannot impersonate the API or a Service.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping
from fnmatch import fnmatchcase
from typing import cast

from ...module_utils._core.addresses import canonical
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.drift import flag_value
from .._inventory.model import Inventory, parse_address
from . import hardening
from .endpoint import extra_sans
from .endpoint_move import stored_sans
from .sans import endpoint_host

IMAGES = "kube_addon_images"
#: The kubelet setting that requests a serving certificate from the cluster CA.
SERVER_TLS_BOOTSTRAP = "serverTLSBootstrap"
_TLS_BOOTSTRAP_FLAG = "rotate-server-certificates"


def enabled_addons(inventory: Inventory) -> dict[str, Mapping[str, object]]:
    """The definitions of the add-ons in kube_addons. A check reports unknown names."""
    return {name: inventory.addons[name] for name in inventory.strings("kube_addons") if name in inventory.addons}


def images(inventory: Inventory) -> dict[str, str]:
    """The images of the enabled add-ons, by the repository of their default."""
    selected = inventory.mapping(IMAGES)
    defaults = default_images(enabled_addons(inventory).values())
    return {repository: str(selected.get(repository, image)) for repository, image in defaults.items()}


def default_images(definitions: Iterable[Mapping[str, object]]) -> dict[str, str]:
    return {image.rpartition(":")[0]: image for addon in definitions for image in cast("list[str]", addon["images"])}


def kubelet_settings(inventory: Inventory) -> dict[str, object]:
    """The kubelet settings that the enabled add-ons and the hardening profile need."""
    verifies_kubelets = any(addon.get("checks_kubelets") for addon in enabled_addons(inventory).values())
    return {**hardening.kubelet_config(inventory), **({SERVER_TLS_BOOTSTRAP: True} if verifies_kubelets else {})}


def requests_certificates(inventory: Inventory) -> bool:
    """Whether kubelets request serving certificates: for an add-on, or by a setting or flag in the inventory."""
    if {**inventory.mapping("kube_kubelet_config"), **kubelet_settings(inventory)}.get(SERVER_TLS_BOOTSTRAP) is True:
        return True
    flags = (flag for host in inventory.nodes for flag in inventory.records("kube_kubelet_extra_args", host))
    return any(flag.get("name") == _TLS_BOOTSTRAP_FLAG and str(flag.get("value")).lower() == "true" for flag in flags)


def host_ports(inventory: Inventory, host: str) -> tuple[int, ...]:
    """The host ports of the gateway add-on. It needs none if the load-balancer add-on is enabled."""
    names = inventory.strings("kube_addons")
    uses_host_ports = "gateway" in names and "load-balancer" not in names
    return (80, 443) if uses_host_ports and inventory.takes_pods(host) else ()


def groups(inventory: Inventory, host: str, host_facts: HostFacts | None, is_first: bool) -> dict[str, bool]:
    """Whether the host belongs to each of the groups that install tools and add-ons, and approve kubelet CSRs."""
    return {
        "quorum_tools": _needs_tools_play(inventory, host, host_facts),
        "quorum_addons": is_first
        and bool(inventory.strings("kube_addons") or (host_facts and host_facts.stored_config.addons)),
        "quorum_kubelet_certificates": inventory.is_control_plane(host)
        and (bool(host_facts and host_facts.kubelet_certificates) or requests_certificates(inventory)),
    }


def _needs_tools_play(inventory: Inventory, host: str, host_facts: HostFacts | None) -> bool:
    names, has_tools = inventory.strings("kube_tools"), bool(host_facts and host_facts.tools)
    if inventory.is_control_plane(host):
        return bool(names) or has_tools
    if host not in inventory.etcd_hosts or host_facts is None:
        return False
    return not host_facts.etcdctl_wrapper if "etcdctl" in names else has_tools


def allowed_kubelet_ips(
    inventory: Inventory,
    facts: Mapping[str, HostFacts],
    first_cp: HostFacts | None,
    node_ips_of: Callable[[str], list[str]],
) -> dict[str, list[str]]:
    """The IPs allowed in each kubelet's serving certificate, by node name; {} if kubelets request none.

    `node_ips_of` returns a host's node IPs. For a node that is unreachable or not in the inventory, its InternalIP is
    used. A kubelet can forge that field, so an IP of another host, a Service or the API endpoint is rejected.
    A kubelet without --node-ip selects its InternalIP itself, which is allowed too if the host has that address.
    """
    if not requests_certificates(inventory):
        return {}
    sans = _api_server_sans(inventory, first_cp)

    def own_ips(host: str) -> list[str]:
        """A worker reports its node IPs itself, so it could forge them too."""
        declared = inventory.declared_addresses(host)
        if host not in facts:
            return declared
        is_server = inventory.is_control_plane(host) or host in inventory.load_balancers
        safe = [ip for ip in node_ips_of(host) if is_server or ip in declared or _is_safe_address(inventory, ip, sans)]
        return safe or declared

    inventory_ips = {inventory.node_name(host): own_ips(host) for host in inventory.nodes}
    internal_ips = {node["name"]: node["internal_ip"] for node in (first_cp.cluster_nodes if first_cp else [])}
    addresses = (node_ips_of(host) if host in facts else inventory.declared_addresses(host) for host in inventory.hosts)
    reserved = sans | {canonical(one) for ips in addresses for one in ips}
    nodes_per_ip = Counter(map(canonical, internal_ips.values()))
    trusted_ips = {
        name: [address]
        for name, address in internal_ips.items()
        if nodes_per_ip[canonical(address)] == 1
        and _is_safe_address(inventory, address, reserved)
        and (name in inventory_ips or _is_safe_name(inventory, name, reserved))
    }
    for host in facts.keys() & inventory.nodes:
        name = inventory.node_name(host)
        if not flag_value(facts[host].running_config.kubelet_flags, "node-ip"):
            inventory_ips[name] = [*inventory_ips[name], *filter(facts[host].interface_of, trusted_ips.get(name, ()))]
    return trusted_ips | {name: ips for name, ips in inventory_ips.items() if ips}


def _api_server_sans(inventory: Inventory, first_cp: HostFacts | None) -> set[str]:
    """The API server's names and addresses. A kubelet certificate for one of them could impersonate it."""
    names = [endpoint_host(inventory.text("kube_api_endpoint")), inventory.text("kube_api_vip")]
    names += extra_sans(inventory)
    if first_cp:
        names += first_cp.running_config.sans
        names += stored_sans(first_cp)
    return {canonical(name) for name in names if name}


def _is_safe_address(inventory: Inventory, address: str, reserved: Collection[str]) -> bool:
    parsed = parse_address(address)
    # Go treats an IPv4-mapped address as that IPv4 address.
    if parsed is None or parsed.is_loopback or parsed.is_unspecified or getattr(parsed, "ipv4_mapped", None):
        return False
    return str(parsed) not in reserved and not any(parsed in network for network in inventory.service_networks())


def _is_safe_name(inventory: Inventory, name: str, reserved: Collection[str]) -> bool:
    """Whether a node name is safe in a certificate: it is not an IP address, or a name of the API or a Service."""
    patterns = (*reserved, "*.svc", f"*.svc.{inventory.text('kube_dns_domain')}")
    return parse_address(name) is None and not any(fnmatchcase(name, pattern) for pattern in patterns)
