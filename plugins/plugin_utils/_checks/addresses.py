# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the hosts' networks: node IPs, the API endpoint, the virtual IP and interfaces."""

from collections.abc import Iterator, Sequence
from itertools import islice

from ...module_utils._facts.model import Address
from ...module_utils._kubeadm.host_state import COMPLETE, PARTIAL
from ...module_utils._lifecycle.cleanup import BRIDGE
from .._inventory.model import ALWAYS, UNLESS_CLUSTER_EXISTS, Inventory, IPNetwork, in_subnet, parse_address, split_list
from .._inventory.variables import CIDR_VARIABLES
from .._plan import endpoint as plan_endpoint
from .._plan import load_balancer
from .._plan.node_addresses import POD_INTERFACES
from .address_space import networks
from .common import about, duplicates
from .components import MIN_MTU
from .context import ALL, BUILD, RESTORE, UPGRADE, Context, HostRule
from .endpoints import user_endpoint
from .findings import Finding

_VXLAN_OVERHEAD = {4: 50, 6: 70}  # VXLAN header size in bytes, by IP family
# These interfaces survive `kubeadm reset`. They are harmless if the same CNI plugin is installed again.
_CNI_INTERFACES = {
    "flannel": ("flannel.1", "flannel-v6.1"),
    "calico": ("vxlan.calico", "vxlan-v6.calico"),
    "cilium": ("cilium_host",),
}


def check_address_assigned(context: Context) -> Iterator[Finding]:
    """Check that the host has the node address that the inventory asks for."""
    moved = context.moved()
    for host, facts in context.found(context.inventory.hosts):
        assigned = ", ".join(address.address for address in facts.addresses or ())
        is_explicit = bool(context.inventory.text("kube_node_ip", host))
        for text in context.inventory.declared_addresses(host):
            if not is_explicit and text not in context.addresses(host):
                continue  # it only says how to reach the host
            if assigned and facts.interface_of(text) is None and text != moved.get(host):
                name = "kube_node_ip" if is_explicit else "ansible_host"
                fix = (
                    "correct kube_node_ip" if name == "kube_node_ip" else "set kube_node_ip to an address of this host"
                )
                problem = f"is not assigned to any interface (the host has {assigned})"
                yield about(context.inventory, "E0207", name, problem, fix, host=host, observed=text)


def check_address_unchanged(context: Context) -> Iterator[Finding]:
    """Check that a node keeps its address, which is in its certificates, in the kubelet's flags and in etcd."""
    inventory, moved = context.inventory, context.moved()
    for host, facts in context.found(inventory.hosts):
        current, desired = context.addresses(host)[:1], split_list(inventory.text("kube_node_ip", host))[:1]
        if host in moved:
            assigned = ", ".join(
                address.address for address in facts.addresses or () if not address.interface.startswith(POD_INTERFACES)
            )
            fix = "assign the address to the host again, if necessary as a secondary address"
            if not set(inventory.control_planes) <= set(moved):  # removing a node needs a working control plane
                fix += ", or remove the node (remove_node.yml) and add it again"
            problem = f"was the node IP at join time, but is no longer assigned (the host has {assigned})"
            yield Finding("E1035", "address", moved[host], problem, fix, host)
        elif current and any(desired) and parse_address(desired[0]) != parse_address(current[0]):
            problem = (
                f"differs from {current[0]}, the address that the node joined with, and a node IP cannot be changed"
            )
            fix = f"set kube_node_ip: {current[0]}, or remove the node and add it again"
            yield Finding("W1036", "address", desired[0], problem, fix, host)


def check_address_known(context: Context) -> Iterator[Finding]:
    """Check that every host's node address is known, even for unreachable hosts that others connect to."""
    inventory = context.inventory
    servers = {*inventory.control_planes, *inventory.load_balancers, *inventory.etcd_hosts}
    for host in inventory.hosts:
        facts = context.facts.get(host)
        # Node removal and maintenance do not need the address of an unreachable host.
        if context.addresses(host) or (facts is None and (context.maintains or host not in servers)):
            continue
        assigned = ", ".join(address.address for address in facts.addresses or ()) or "none" if facts else ""
        problem = f"the host has {assigned}" if facts else "its facts were not gathered"
        fix = "set kube_node_ip to the address at which other nodes reach it"
        yield Finding("E0210", "node address", "", f"cannot be determined: {problem}", fix, host)


def check_unique_addresses(context: Context) -> Iterator[Finding]:
    """Check that no two hosts have the same node address. names.py compares the declared addresses."""
    inventory = context.inventory
    found = ((host, text) for host in inventory.hosts for text in context.addresses(host))
    for host, other, text in duplicates(found):
        if not all(text in inventory.declared_addresses(one) for one in (host, other)):
            problem = f"is also the address of {other}"
            yield Finding("E0211", "node address", text, problem, "give each host its own address", host)


def check_ip_families(context: Context) -> Iterator[Finding]:
    """Check that each node has an address in each IP family of the pod CIDRs."""
    required = {network.version for network in context.inventory.pod_networks()}
    for host, _facts in context.found(context.inventory.nodes):
        assigned = {address.version for text in context.addresses(host) if (address := parse_address(text))}
        for family in sorted(required - assigned) if assigned else ():
            problem = f"has no IPv{family} address, but kube_pod_subnet has an IPv{family} CIDR"
            fix = f"assign one, set kube_node_ip to both addresses (IPV4,IPV6), or remove the IPv{family} CIDR"
            yield Finding("E0313", "", "", problem, fix, host)


def check_interface_overlap(context: Context) -> Iterator[Finding]:
    """Check that no interface of a node is in the pod or Service CIDR, except those of the pod network itself."""
    inventory = context.inventory
    ranges = [(name, network) for name in CIDR_VARIABLES for network in networks(inventory, name)]
    for host, facts in context.joining():
        node_ips = [parse_address(text) for text in context.addresses(host)]
        for address in facts.addresses or ():
            if address.ip is None or (facts.state == PARTIAL and address.interface.startswith(POD_INTERFACES)):
                continue
            is_reused = address.interface in _CNI_INTERFACES.get(inventory.text("kube_network_plugin"), ())
            for name, network in ranges:
                if address.ip not in network or (is_reused and name == "kube_pod_subnet"):
                    continue
                code = "E0304" if address.ip in node_ips else "E0316"
                if code == "E0304" and _is_accepted_in(context, network, host, address.address):
                    continue
                observed = f"interface {address.interface} {address.address}/{address.prefix}"
                fix = f"choose another {name}, or remove the interface"
                if address.interface == BRIDGE:  # the bridge plugin refuses an old bridge with another address
                    fix = f"delete the bridge of an earlier cluster (ip link delete {BRIDGE}), or choose another {name}"
                yield Finding(code, "", observed, f"is inside {name} {network}", fix, host)


def _is_accepted_in(context: Context, network: IPNetwork, host: str, address: str) -> bool:
    """Whether the cluster already has nodes in the CIDR, or the inventory check has refused a new cluster for it."""
    if not context.existing():
        return context.inventory.is_for_restore or address in context.inventory.declared_addresses(host)
    running = (name for name, facts in context.facts.items() if facts.state == COMPLETE)
    return any(ip and ip in network for name in running for ip in map(parse_address, context.addresses(name)))


def check_endpoint_name(context: Context) -> Iterator[Finding]:
    """Check that the endpoint's name resolves to the same address on all nodes."""
    endpoint = user_endpoint(context.inventory)
    if endpoint is None or parse_address(endpoint.host) is not None:
        return
    reference: tuple[str, Sequence[str]] | None = None
    for host, facts in context.found(context.inventory.nodes):
        answers = (facts.resolved or {}).get(endpoint.host)
        if answers is None:
            continue
        if not answers:
            fix = "add the name to DNS, or to /etc/hosts on every node"
            yield Finding("E0405", "", "", f"cannot resolve {endpoint.host}", fix, host)
            continue
        reference = reference or (host, answers)
        if not set(answers) & set(reference[1]):
            problem = f"resolves to {reference[1][0]} on {reference[0]} but to {answers[0]} on {host}"
            fix = "correct DNS or /etc/hosts so that all nodes get the same address"
            yield about(context.inventory, "E0406", "kube_api_endpoint", problem, fix, observed=endpoint.host)


def check_endpoint_name_persists(context: Context) -> Iterator[Finding]:
    """Warn if the endpoint's name is in an /etc/hosts that cloud-init rewrites."""
    endpoint = user_endpoint(context.inventory)
    for host, facts in context.found(context.inventory.nodes):
        if endpoint and facts.existing_setup and endpoint.host in facts.existing_setup.cloud_init_names:
            problem = f"is managed by cloud-init, which removes the line for {endpoint.host} at the next boot"
            fix = "add the line to /etc/cloud/templates/hosts.*.tmpl too, or move the name to DNS"
            yield Finding("W0477", "/etc/hosts", "", problem, fix, host)


def check_stable_endpoint(context: Context) -> Iterator[Finding]:
    """Before the first build, warn if the endpoint would have to move when control planes are added."""
    inventory = context.inventory
    is_first = not context.existing()
    if is_first and inventory.control_planes and plan_endpoint.kind_of(inventory) == plan_endpoint.DIRECT:
        host = inventory.control_planes[0]
        problem = (
            "this host's IP address becomes the API endpoint, so adding high availability later requires a new endpoint"
        )
        fix = "to avoid this, set kube_api_endpoint to a DNS name and port, such as api.example.com:6443, "
        fix += f"which resolves to {host} now and to a load balancer later"
        yield Finding("W0125", "", "", problem, fix, host)


def check_virtual_ip(context: Context) -> Iterator[Finding]:
    """Check that the virtual IP is in a subnet of its interface."""
    inventory = context.inventory
    vip = parse_address(inventory.text("kube_api_vip"))
    for host, facts in context.found(inventory.load_balancers) if vip is not None else ():
        node_address = next(iter(context.addresses(host)), "")
        interface, _prefix = load_balancer.vip_interface(inventory, host, node_address, facts)
        subnets = [address for address in facts.addresses or () if address.interface == interface and address.ip != vip]
        if not interface:
            continue
        if not subnets:
            present = ", ".join(dict.fromkeys(address.interface for address in facts.addresses or ())) or "none"
            fix = "set it to one of these interfaces, or unset it"
            problem = f"does not exist or has no IP address (the host has {present})"
            yield about(inventory, "E0416", "kube_api_vip_interface", problem, fix, host=host, observed=interface)
        elif not any(in_subnet(str(vip), address.address, address.prefix) for address in subnets):
            listed = ", ".join(f"{address.address}/{address.prefix}" for address in subnets)
            problem = f"is not in any subnet of interface {interface} ({listed})"
            fix = "choose a free address in that subnet, or another kube_api_vip_interface"
            yield Finding("E0409", "kube_api_vip", str(vip), problem, fix, host, inventory.origin("kube_api_vip"))


def check_flannel_interface(context: Context) -> Iterator[Finding]:
    """Check that flannel's interface exists on every node, with a unique address. Otherwise flanneld fails."""
    inventory = context.inventory
    name = inventory.text("kube_flannel_interface")
    on_interface = [
        (host, one)
        for host, facts in context.found(inventory.nodes)
        for one in facts.addresses or ()
        if one.interface == name
    ]
    for host, other, address in islice(duplicates((host, one.address) for host, one in on_interface), 1):
        problem = f"has the same address {address} on {other} and {host}, so their pods would not reach each other"
        fix = "set it to an interface with a unique address on each node, or unset it"
        yield about(inventory, "E0847", "kube_flannel_interface", problem, fix, observed=name)
    for host, facts in context.found(inventory.nodes) if name else ():
        present = dict.fromkeys(address.interface for address in facts.addresses or ())
        if name not in present:
            problem = f"does not exist on {host} or has no IP address (available: {', '.join(present) or 'none'})"
            fix = "set it to an interface that all nodes have, or unset it"
            yield about(inventory, "E0834", "kube_flannel_interface", problem, fix, observed=name)


def _tunnel_links(context: Context) -> dict[str, Address]:
    """The interface through which each node tunnels pod traffic, if this collection installs the CNI plugin."""
    plugin, links = context.inventory.text("kube_network_plugin"), {}
    name = context.inventory.text("kube_flannel_interface") if plugin == "flannel" else ""
    for host, facts in context.found(context.inventory.nodes if plugin in _CNI_INTERFACES else ()):
        link = facts.interface_of(next(iter(context.addresses(host)), ""))
        if link and name and link.interface != name:
            link = next((one for one in facts.addresses or () if one.interface == name), None)
        if link and link.ip and link.mtu:
            links[host] = link
    return links


def _tunnel_overhead(inventory: Inventory) -> int:
    """The largest headers that pod traffic gets. Only Cilium tunnels IPv6 through IPv4."""
    families = {network.version for network in inventory.pod_networks()} or {4}
    return _VXLAN_OVERHEAD[min(families) if inventory.text("kube_network_plugin") == "cilium" else max(families)]


def check_mtu(context: Context) -> Iterator[Finding]:
    """Check that the MTU of pods plus the VXLAN headers fits the interfaces of all nodes."""
    inventory, links, name = context.inventory, _tunnel_links(context), "kube_network_mtu"
    size, overhead = inventory.number(name), _tunnel_overhead(inventory)
    has_ipv6 = any(network.version == 6 for network in inventory.pod_networks())
    is_tunneled = inventory.nested("kube_cilium_values", "routingMode") != "native"
    needed = MIN_MTU[6] + (overhead if is_tunneled else 0) if has_ipv6 else 0
    sizes = sorted({link.mtu for link in links.values()})
    advice = f"set it to {sizes[0] - overhead}" if sizes else ""
    for host, link in links.items():
        max_mtu = link.mtu - _VXLAN_OVERHEAD[6 if ":" in link.address else 4]
        if link.mtu < needed:
            problem = f"has an MTU of {link.mtu}, which leaves pods less than the {MIN_MTU[6]} bytes that IPv6 needs"
            fix = f"raise the MTU of this network to at least {needed}, or build the cluster without IPv6"
            blocks = ALWAYS if size > max_mtu else UNLESS_CLUSTER_EXISTS
            yield Finding("E0805", "interface", link.interface, problem, fix, host, blocks=blocks)
        elif size > max_mtu and sizes[0] >= needed:
            problem = (
                f"exceeds the maximum of {max_mtu} for VXLAN, "
                f"because {link.interface} on {host} has an MTU of {link.mtu}"
            )
            fix = advice if len(sizes) > 1 else f"{advice}, or to 0 to detect it automatically"
            yield about(inventory, "E0805", name, problem, fix)
    is_detected = not (size or inventory.nested("kube_cilium_values", "MTU"))
    if is_detected and len(sizes) > 1 and sizes[0] >= needed and not context.maintains:
        examples = {link.mtu: f"{link.mtu} on {host}" for host, link in reversed(links.items())}
        problem = f"lets each node detect its own MTU, but they differ ({', '.join(examples[one] for one in sizes)})"
        yield about(inventory, "W0891", name, problem, advice)


HOST_RULES = (
    HostRule("E0207", check_address_assigned, runs_for=ALL),
    HostRule("E1035", check_address_unchanged, runs_for={BUILD, UPGRADE}),
    HostRule("E0210", check_address_known, runs_for=ALL),
    HostRule("E0211", check_unique_addresses, runs_for=ALL),
    HostRule("E0313", check_ip_families, runs_for=ALL),
    HostRule("E0316", check_interface_overlap, runs_for={BUILD, UPGRADE, RESTORE}),
    HostRule("E0405", check_endpoint_name, runs_for=ALL),
    HostRule("W0477", check_endpoint_name_persists, runs_for=ALL),
    HostRule("W0125", check_stable_endpoint, runs_for={BUILD}),
    HostRule("E0409", check_virtual_ip, runs_for=ALL),
    HostRule("E0834", check_flannel_interface, runs_for=ALL),
    HostRule("E0805", check_mtu, runs_for=ALL),
)
