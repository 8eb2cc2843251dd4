# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the pod and Service CIDRs: syntax, size, and addresses that they must not contain."""

import ipaddress
import re
from collections.abc import Iterator
from dataclasses import replace

from .._inventory.model import UNLESS_CLUSTER_EXISTS, Inventory, IPNetwork, parse_address, split_list
from .._inventory.values import show
from .._inventory.variables import CIDR_VARIABLES
from . import settings
from .address_space import (
    DEFAULT_PODS,
    MAX_MASK_DIFFERENCE,
    NODE_MASKS,
    POD,
    RESERVED,
    SERVICE,
    SERVICE_LENGTHS,
    host_and_endpoint_addresses,
    networks,
    node_mask,
    overlap,
    sources,
    suggest_value,
)
from .common import Rule, about, nested
from .findings import Finding
from .proposals import short

_DEFAULT_PREFIX_LENGTHS = {POD: {4: 16, 6: 56}, SERVICE: {4: 12, 6: 112}}
_UNIQUE_LOCAL = ipaddress.ip_network("fc00::/7")


def _example(inventory: Inventory, name: str, part: str = "", preferred: str = "") -> str:
    """A suggested replacement for one CIDR of the variable, to append to a fix; "" if no CIDR is free."""
    found = suggest_value(inventory, name, part, preferred)
    return f", e.g. {found}" if found else ""


def _for_new_clusters(finding: Finding, is_tolerable: bool = True) -> Finding:
    """The CIDRs of a running cluster are immutable, so an error about them would have no way out."""
    return replace(finding, blocks=UNLESS_CLUSTER_EXISTS) if is_tolerable else finding


def _may_have_own_ipam(inventory: Inventory) -> bool:
    """An unmanaged CNI plugin, such as Calico, may ignore the node CIDRs."""
    return inventory.text("kube_network_plugin") == "none"


def check_cidr_syntax(inventory: Inventory) -> Iterator[Finding]:
    """Check that each variable has one CIDR, or one for each IP family."""
    for name in CIDR_VARIABLES:
        parts = split_list(inventory.text(name))
        for part in parts[:3]:  # more than two are an error of their own
            problem = _syntax_problem(name, part)
            if problem:
                message, corrected = problem
                fix = f"use CIDR notation{_example(inventory, name, part, corrected)}"
                yield about(inventory, "E0301", name, message, fix, observed=show(part))
        if not 1 <= len(parts) <= 2:
            message = "is empty" if not parts else "has more than two CIDRs"
            fix = f"specify one CIDR, or one for each IP family{_example(inventory, name)}"
            yield about(inventory, "E0302", name, message, fix, observed=None if parts else "")
        families = [network.version for network in networks(inventory, name)]
        if len(parts) == 2 and families in ([4, 4], [6, 6]):
            message = f"lists two IPv{families[0]} CIDRs, but dual-stack needs one IPv4 and one IPv6 CIDR"
            yield about(inventory, "E0311", name, message, f"change the IP family of one, or set it to {parts[0]}")


def _syntax_problem(name: str, part: str) -> tuple[str, str] | None:
    """The syntax error in a CIDR, and the corrected CIDR if it can be guessed."""
    stripped = re.sub(r"^['\" ]*([a-z]+://)?|[/.'\" ]+$", "", short(part))
    address, slash, length = stripped.partition("/")
    try:
        network = ipaddress.ip_network(stripped, strict=False)
    except ValueError:
        return "is not a valid CIDR", ""
    if not slash:
        return "has no prefix length", f"{address}/{_DEFAULT_PREFIX_LENGTHS[name][network.version]}"
    if stripped != part:
        return "is not a valid CIDR", str(network)
    if not length.isdigit():
        return "has a netmask instead of a prefix length", str(network)
    if str(network.network_address) != str(parse_address(address)):
        return "has host bits set", str(network)
    return None


def check_reserved_ranges(inventory: Inventory) -> Iterator[Finding]:
    """Check that a CIDR does not overlap a reserved range, such as the loopback addresses."""
    for name in CIDR_VARIABLES:
        for network in networks(inventory, name):
            reserved_range = next((other for other in RESERVED if overlap(network, other)), None)
            if reserved_range is not None:
                problem = f"overlaps the reserved range {reserved_range}"
                fix = f"choose another CIDR{_example(inventory, name, str(network))}"
                yield _for_new_clusters(about(inventory, "E0315", name, problem, fix, observed=str(network)))


def check_cidr_overlap(inventory: Inventory) -> Iterator[Finding]:
    """Check that pod and Service CIDRs do not overlap."""
    for pod in inventory.pod_networks():
        for service in inventory.service_networks():
            if overlap(pod, service):
                name, outer, other, inner = (POD, pod, SERVICE, service)
                if pod.prefixlen > service.prefixlen:
                    name, outer, other, inner = SERVICE, service, POD, pod
                verb = "is the same as" if outer == inner else "contains"
                fix = f"choose CIDRs that do not overlap{_example(inventory, POD, str(pod))}"
                fix += f" for {POD}" if name == SERVICE else ""
                problem = f"{verb} {other} {inner}"
                yield _for_new_clusters(about(inventory, "E0303", name, problem, fix, observed=str(outer)))


def check_hosts_outside_cidrs(inventory: Inventory) -> Iterator[Finding]:
    """Check that the CIDRs do not contain the address of a host or of the API endpoint."""
    for name in CIDR_VARIABLES:
        for network in networks(inventory, name):
            inside = [
                (owner, address) for owner, address in host_and_endpoint_addresses(inventory) if address in network
            ]
            example = _example(inventory, name, str(network)) if inside else ""
            for owner, address in inside:
                problem = f"contains {address}, the address of {owner}"
                fix = f"choose a CIDR that excludes the hosts' addresses{example}"
                finding = about(inventory, "E0304", name, problem, fix, observed=str(network))
                yield _for_new_clusters(finding, owner != "kube_api_vip" or inside[0][0] in inventory.hosts)


def check_repositories_outside_cidrs(inventory: Inventory) -> Iterator[Finding]:
    """Check that registries and repositories are outside the CIDRs: nodes need them before the pod network is up."""
    for variable, host, address in sources(inventory):
        for name in CIDR_VARIABLES:
            for network in networks(inventory, name):
                if address in network:
                    problem = f"is in {name} {network}, which is reachable only while the cluster is running"
                    fix = "use an address outside this CIDR, unless you know that it is reachable"
                    yield about(inventory, "W0418", variable, problem, fix, host=host, observed=str(address))


def check_service_cidr_size(inventory: Inventory) -> Iterator[Finding]:
    """Check that a Service CIDR has at least 10 addresses, and at most 20 bits for the host part."""
    for network in inventory.service_networks():
        shortest, longest = SERVICE_LENGTHS[network.version]
        if not shortest <= network.prefixlen <= longest:
            problem = f"has a prefix length of /{network.prefixlen}; Kubernetes accepts /{shortest} to /{longest}"
            resized = f"{network.network_address}/{min(max(network.prefixlen, shortest), longest)}"
            fix = f"use a mask from /{shortest} to /{longest}{_example(inventory, SERVICE, str(network), resized)}"
            finding = about(inventory, "E0307", SERVICE, problem, fix, observed=str(network))
            yield _for_new_clusters(finding, network.prefixlen < shortest)


def _split_networks(inventory: Inventory) -> tuple[IPNetwork, ...]:
    """The pod CIDRs that Kubernetes splits into node CIDRs. A CNI plugin with its own IPAM may turn that off."""
    flag = settings.control_plane_settings(inventory, settings.CONTROLLER_MANAGER).get("allocate-node-cidrs")
    return () if flag and not settings.is_true(flag.value) else inventory.pod_networks()


def check_node_cidr_size(inventory: Inventory) -> Iterator[Finding]:
    """Check that the node CIDR mask size splits the pod CIDR into enough node CIDRs for all nodes."""
    for network in _split_networks(inventory):
        name = NODE_MASKS[network.version]
        mask = inventory.number(name)
        width = network.max_prefixlen
        if mask <= network.prefixlen or mask > width - 2:
            problem = (
                "is out of range: the mask size must be greater than the pod CIDR's "
                f"prefix length ({network.prefixlen}) and at most {width - 2}"
            )
            finding = about(inventory, "E0308", name, problem, _node_mask_fix(inventory, network))
            yield _for_new_clusters(finding, mask == network.prefixlen and _may_have_own_ipam(inventory))
        elif mask - network.prefixlen > MAX_MASK_DIFFERENCE:
            problem = (
                f"exceeds the pod CIDR's prefix length ({network.prefixlen}) "
                "by more than the 16 bits that Kubernetes allows"
            )
            yield about(inventory, "E0308", name, problem, _node_mask_fix(inventory, network))
        elif len(inventory.nodes) > 1 << (mask - network.prefixlen):
            capacity = 1 << (mask - network.prefixlen)
            problem = f"holds only {capacity} node CIDRs of /{mask}, but there are {len(inventory.nodes)} nodes"
            finding = about(inventory, "E0309", POD, problem, _node_mask_fix(inventory, network), observed=str(network))
            yield _for_new_clusters(finding, _may_have_own_ipam(inventory))


def _node_mask_fix(inventory: Inventory, network: IPNetwork) -> str:
    new_mask = node_mask(inventory, network)
    if new_mask:
        return f"set {NODE_MASKS[network.version]} to {new_mask}"
    return f"use a larger {POD}{_example(inventory, POD, str(network))}"


def check_pods_per_node(inventory: Inventory) -> Iterator[Finding]:
    """Check that a node CIDR has an address for each of its pods."""
    name = "kube_kubelet_config"
    max_pods = nested(inventory.mapping(name), "maxPods")
    limit = max_pods if isinstance(max_pods, int) and not isinstance(max_pods, bool) else DEFAULT_PODS
    for network in _split_networks(inventory):
        variable = NODE_MASKS[network.version]
        mask = inventory.number(variable)
        if not network.prefixlen < mask <= network.max_prefixlen - 2:
            continue
        capacity = (1 << (network.max_prefixlen - mask)) - 2
        if limit <= capacity:
            continue
        problem = f"exceeds the {capacity} usable addresses of a /{mask} node CIDR"
        new_mask = node_mask(inventory, network)
        fix = f"set maxPods in {name} to {capacity}" + (f", or {variable} to {new_mask}" if new_mask else "")
        finding = about(
            inventory, "W0317" if max_pods is None else "E0310", name, problem, fix, observed=f"maxPods {limit}"
        )
        yield _for_new_clusters(finding, _may_have_own_ipam(inventory))


def check_max_pods_flag(inventory: Inventory) -> Iterator[Finding]:
    """Warn if the kubelet flag --max-pods exceeds the node CIDR. The node works until it runs out of IPs."""
    for host in inventory.nodes:
        flag = settings.kubelet_settings(inventory, host).get("maxPods")
        if not (flag and flag.host and isinstance(flag.value, int)):
            continue
        for network in _split_networks(inventory):
            mask = inventory.number(NODE_MASKS[network.version])
            capacity = (1 << (network.max_prefixlen - mask)) - 2 if 0 < mask < network.max_prefixlen - 1 else flag.value
            if flag.value > capacity:
                problem = f"exceeds the {capacity} usable addresses of a /{mask} node CIDR"
                yield flag.finding(inventory, "W0317", problem, f"remove it, or lower it to {capacity}")


def check_service_ip_families(inventory: Inventory) -> Iterator[Finding]:
    """Check that Services use only IP families that pods use too."""
    pods = {network.version for network in inventory.pod_networks()}
    for network in inventory.service_networks():
        if pods and network.version not in pods:
            problem = f"is IPv{network.version}, but {POD} has no CIDR of that family"
            fix = f"remove it, or add an IPv{network.version} CIDR to {POD}"
            yield about(inventory, "E0312", SERVICE, problem, fix, observed=str(network))


def check_node_ip_families(inventory: Inventory) -> Iterator[Finding]:
    """Check that kube_node_ip is of an IP family that pods use. SSH may use another one."""
    pods = {network.version for network in inventory.pod_networks()}
    for host in inventory.nodes:
        declared = map(parse_address, split_list(inventory.text("kube_node_ip", host)))
        host_families = {address.version for address in declared if address is not None and not address.is_link_local}
        if pods and host_families and not host_families & pods:
            missing = min(pods)
            problem = f"has no IPv{missing} address, but {POD} is IPv{missing} only"
            fix = f"set kube_node_ip to its IPv{missing} address"
            yield Finding("E0313", "", "", problem, fix, host, inventory.origin("kube_node_ip", host))


def check_dns_address(inventory: Inventory) -> Iterator[Finding]:
    """Check that clusterDNS is in the Service CIDR, and is not its first address, which the API server uses.

    A DNS cache on every node (NodeLocal DNSCache) listens on a link-local address, or with IPv6 on a unique local one.
    """
    name = "kube_kubelet_config"
    listed = nested(inventory.mapping(name), "clusterDNS")
    services = inventory.service_networks()
    for text in listed if isinstance(listed, list) else []:
        address = parse_address(str(text))
        inside = next((network for network in services if address is not None and address in network), None)
        if address is not None and inside is None and address in _UNIQUE_LOCAL:
            problem = f"is outside {SERVICE}, so only NodeLocal DNSCache can serve it"
            fix = "run NodeLocal DNSCache on every node, or omit clusterDNS"
            yield about(inventory, "W0318", name, problem, fix, observed=f"clusterDNS {text}")
            continue
        if address is not None and inside is None and services and not address.is_link_local:
            problem = f"is outside {SERVICE} {', '.join(str(network) for network in services)}"
        elif inside is not None and address == inside.network_address + 1:
            problem = f"is the first address of {inside}, which is reserved for the Service 'kubernetes'"
        else:
            continue
        fix = "omit clusterDNS: kubeadm uses the tenth address of the Service CIDR"
        yield about(inventory, "E0314", name, problem, fix, observed=f"clusterDNS {text}")


INVENTORY_RULES = (
    Rule("E0301", check_cidr_syntax),
    Rule("E0315", check_reserved_ranges),
    Rule("E0303", check_cidr_overlap),
    Rule("E0304", check_hosts_outside_cidrs),
    Rule("W0418", check_repositories_outside_cidrs),
    Rule("E0307", check_service_cidr_size),
    Rule("E0308", check_node_cidr_size),
    Rule("E0310", check_pods_per_node),
    Rule("W0317", check_max_pods_flag),
    Rule("E0312", check_service_ip_families),
    Rule("E0313", check_node_ip_families),
    Rule("E0314", check_dns_address),
)
