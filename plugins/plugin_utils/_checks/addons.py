# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of add-ons: their names, and their compatibility with the Kubernetes version and other settings."""

import ipaddress
from collections.abc import Iterator
from dataclasses import replace

from ...module_utils._core import versions
from .._inventory.model import UNLESS_CLUSTER_EXISTS, Inventory, IPAddress, IPNetwork, parse_address
from .._inventory.spelling import closest
from .._inventory.values import show
from .._inventory.variables import CIDR_VARIABLES
from .._plan import addons, endpoint
from .address_space import gathered_uses, host_and_endpoint_addresses, networks, other_host_addresses, overlap
from .common import Rule, about, nested
from .context import ALL, BUILD, UPGRADE, Context, HostRule
from .endpoints import PORTS, free_port
from .findings import Finding
from .releases import target, untested

ADDONS, ADDRESSES, PROXY_CONFIG = "kube_addons", "kube_load_balancer_addresses", "kube_proxy_config"
LB_ADDON = "load-balancer"
_USE_FREE_ADDRESSES = "choose unused addresses in the node network"


def check_addon_names(inventory: Inventory) -> Iterator[Finding]:
    """Check that each entry names a known add-on."""
    for name in inventory.strings(ADDONS):
        if name not in inventory.addons:
            similar = closest(name, inventory.addons)
            fix = f"change it to {similar}" if similar else f"use one of {', '.join(inventory.addons)}"
            yield about(inventory, "E0460", ADDONS, "is not an add-on of this collection", fix, observed=show(name))


def check_kubernetes_version(inventory: Inventory) -> Iterator[Finding]:
    """Check that each add-on supports the Kubernetes version. A version newer than the tested one is only a warning."""
    desired = target(inventory)
    for name, addon in addons.enabled_addons(inventory).items():
        min_version = str(addon["kubernetes"])
        if desired and versions.minor_number(desired.line) < versions.minor_number(min_version):
            problem = f"needs Kubernetes {min_version} or later, but kube_version is {desired}"
            yield about(
                inventory, "E0461", ADDONS, problem, "remove the add-on until the cluster is upgraded", observed=name
            )
        if "tested" in addon:
            yield from untested(inventory, "W0475", f"the {name} add-on", str(addon["tested"]), "collection release")


def check_kubelet_certificates(inventory: Inventory) -> Iterator[Finding]:
    """Check that kubelets have signed serving certificates if an add-on verifies them."""
    settings = inventory.mapping("kube_kubelet_config")
    verifying_addons = [
        name for name, addon in addons.enabled_addons(inventory).items() if addon.get("checks_kubelets")
    ]
    if verifying_addons and settings.get(addons.SERVER_TLS_BOOTSTRAP) is False:
        problem = f"disables the signed kubelet serving certificates that {verifying_addons[0]} requires"
        yield about(
            inventory,
            "E0462",
            "kube_kubelet_config",
            problem,
            "remove it",
            observed=f"{addons.SERVER_TLS_BOOTSTRAP}: false",
        )


def check_required_variables(inventory: Inventory) -> Iterator[Finding]:
    """Check that the variables that an add-on requires are set."""
    for name, addon in addons.enabled_addons(inventory).items():
        variable = str(addon.get("needs", ""))
        if variable and not inventory.value(variable):
            fix = "list unused addresses in the node network, such as [10.0.0.200-10.0.0.220]"
            yield about(
                inventory, "E0463", variable, f"contains no addresses, but the {name} add-on needs at least one", fix
            )


def _networks_of(text: str) -> tuple[IPNetwork, ...]:
    """The networks that make up an address range; empty if it is neither `first-last` nor a CIDR."""
    first, dash, last = (part.strip() for part in text.partition("-"))
    try:
        if dash:
            ends = ipaddress.ip_address(first), ipaddress.ip_address(last)
            return tuple(ipaddress.summarize_address_range(*ends))
        return (ipaddress.ip_network(text),) if "/" in text else ()
    except TypeError, ValueError:
        return ()


def check_load_balancer_addresses(inventory: Inventory) -> Iterator[Finding]:
    """Check that the addresses for LoadBalancer Services are valid and unused."""
    in_use = {f"{name} {network}": network for name in CIDR_VARIABLES for network in networks(inventory, name)}
    for owner, address in host_and_endpoint_addresses(inventory):
        in_use[f"{address}, the address of {owner}"] = ipaddress.ip_network(address)
    for text in inventory.strings(ADDRESSES):
        parts = _networks_of(text)
        if not parts:
            fix = "use the form 10.0.0.200-10.0.0.220 or 10.0.0.192/27"
            yield about(inventory, "E0464", ADDRESSES, "is not an address range", fix, observed=show(text))
        found = next((what for what, other in in_use.items() if any(overlap(one, other) for one in parts)), "")
        if found:
            yield about(inventory, "E0465", ADDRESSES, f"overlaps {found}", _USE_FREE_ADDRESSES, observed=show(text))


def check_other_hosts(inventory: Inventory) -> Iterator[Finding]:
    """Check that the addresses for LoadBalancer Services exclude the inventory's hosts outside the cluster."""
    yield from _in_pool(inventory, [(one, f"the address of {host}") for host, one in other_host_addresses(inventory)])


def _in_pool(inventory: Inventory, used: list[tuple[IPAddress, str]]) -> Iterator[Finding]:
    """A finding for each range that contains a used address. In a running cluster, a Service may be what uses it."""
    for text in inventory.strings(ADDRESSES) if LB_ADDON in addons.enabled_addons(inventory) else ():
        parts = _networks_of(text)
        if found := next((f"{one}, {what}" for one, what in used if any(one in part for part in parts)), ""):
            finding = about(
                inventory, "E0465", ADDRESSES, f"contains {found}", _USE_FREE_ADDRESSES, observed=show(text)
            )
            yield replace(finding, blocks=UNLESS_CLUSTER_EXISTS)


def check_strict_arp(inventory: Inventory) -> Iterator[Finding]:
    """Check for strictARP in IPVS mode. Without it, every node would answer ARP requests for all Service IPs."""
    is_strict = nested(inventory.mapping(PROXY_CONFIG), "ipvs", "strictARP") is True
    if LB_ADDON in addons.enabled_addons(inventory) and inventory.text("kube_proxy_mode") == "ipvs" and not is_strict:
        problem = "lacks strictARP, so in IPVS mode every node would answer ARP requests for LoadBalancer IPs"
        yield about(inventory, "E0466", PROXY_CONFIG, problem, "add ipvs: {strictARP: true}, or use nftables mode")


def check_host_port_conflicts(inventory: Inventory) -> Iterator[Finding]:
    """Check that no API port is also a hostPort of an add-on, which would receive all its connections."""
    local = inventory.nodes if endpoint.kind_of(inventory) == endpoint.LOCAL else ()
    listening = zip(PORTS, (inventory.control_planes, inventory.load_balancers, local), strict=True)
    for name, hosts in listening:
        port = inventory.number(name)
        if any(port in addons.host_ports(inventory, host) for host in hosts):
            problem = "is also a hostPort of the gateway add-on"
            fix = f"enable the load-balancer add-on too, or choose a port such as {free_port(inventory, name)}"
            yield about(inventory, "E0470", name, problem, fix)


def _cilium_assigns_ips(inventory: Inventory) -> bool:
    values = inventory.mapping("kube_cilium_values")
    enabled = any(nested(values, part, "enabled") is True for part in ("l2announcements", "bgpControlPlane"))
    return enabled and inventory.text("kube_network_plugin") == "cilium"


def check_single_load_balancer(inventory: Inventory) -> Iterator[Finding]:
    """Check that only one controller assigns LoadBalancer IPs."""
    if LB_ADDON in addons.enabled_addons(inventory) and _cilium_assigns_ips(inventory):
        problem = "conflicts with Cilium, which also assigns LoadBalancer IPs (see kube_cilium_values)"
        yield about(inventory, "E0469", ADDONS, problem, "remove the add-on or those Cilium values", observed=LB_ADDON)


def check_cilium_host_ports(inventory: Inventory) -> Iterator[Finding]:
    """Check that Cilium supports hostPorts if an add-on needs them. With kube-proxy, that requires portmap."""
    name = "kube_cilium_values"
    values = inventory.mapping(name)
    without_proxy = nested(inventory.mapping("kube_cluster_configuration"), "proxy", "disabled") is True
    reachable = without_proxy or nested(values, "cni", "chainingMode") == "portmap" or _cilium_assigns_ips(inventory)
    needed = any(addons.host_ports(inventory, host) for host in inventory.nodes)
    if inventory.text("kube_network_plugin") == "cilium" and needed and not reachable:
        problem = "does not enable hostPort support, which the gateway add-on needs"
        fix = "add cni: {chainingMode: portmap}, or enable the load-balancer add-on too"
        yield about(inventory, "E0471", name, problem, fix)


def check_host_address_overlap(context: Context) -> Iterator[Finding]:
    """Check that the addresses for LoadBalancer Services exclude the gathered addresses of all hosts."""
    ranges = {text: _networks_of(text) for text in context.inventory.strings(ADDRESSES)}
    for host, _facts in context.found(context.inventory.hosts if ranges else ()):
        assigned = [parse_address(address) for address in context.addresses(host)]
        for text, parts in ranges.items():
            if any(address in network for address in assigned if address for network in parts):
                problem = f"contains the address of {host}"
                yield about(context.inventory, "E0465", ADDRESSES, problem, _USE_FREE_ADDRESSES, observed=show(text))


def check_other_uses(context: Context) -> Iterator[Finding]:
    """Check that the addresses for LoadBalancer Services exclude the other addresses that the facts show in use."""
    if not context.inventory.strings(ADDRESSES):
        return
    first = context.first_control_plane()
    is_installed = first is not None and LB_ADDON in first.stored_config.addons  # the name server may be a Service
    node_ips = {parse_address(one) for host in context.facts for one in context.addresses(host)}
    uses = (use for use in gathered_uses(context.facts) if not (use.is_name_server and is_installed))
    yield from _in_pool(
        context.inventory, [(use.address, use.description) for use in uses if use.address not in node_ips]
    )


def check_kubelet_certificates_on_upgrade(context: Context) -> Iterator[Finding]:
    """Check that kubelets have the serving certificates that an add-on verifies. upgrade.yml does not set them up."""
    first = context.first_control_plane()
    if first is None or first.kubelet_certificates:
        return
    for name, addon in addons.enabled_addons(context.inventory).items():
        if addon.get("checks_kubelets"):
            problem = "needs signed kubelet serving certificates, which upgrade.yml does not set up"
            fix = "run cluster.yml with the current kube_version first, or enable the add-on after the upgrade"
            yield about(context.inventory, "E0467", ADDONS, problem, fix, observed=name)


def check_pod_network(context: Context) -> Iterator[Finding]:
    """Check that a new cluster has a pod network for the webhook of the load-balancer add-on."""
    inventory = context.inventory
    is_new = not (context.existing() or inventory.is_for_restore)
    if is_new and inventory.text("kube_network_plugin") == "none" and LB_ADDON in addons.enabled_addons(inventory):
        problem = "needs a pod network, but kube_network_plugin is none, so the new cluster will have no CNI plugin"
        yield about(inventory, "E0468", ADDONS, problem, "enable it after installing a CNI plugin", observed=LB_ADDON)


HOST_RULES = (
    HostRule("E0465", check_host_address_overlap, runs_for=ALL, in_repair=False),
    HostRule("E0465", check_other_uses, runs_for={BUILD, UPGRADE}, in_repair=False),
    HostRule("E0467", check_kubelet_certificates_on_upgrade, runs_for={UPGRADE}, in_repair=False),
    HostRule("E0468", check_pod_network, runs_for={BUILD}, in_repair=False),
)
INVENTORY_RULES = (
    Rule("E0460", check_addon_names),
    Rule("E0461", check_kubernetes_version),
    Rule("E0462", check_kubelet_certificates),
    Rule("E0463", check_required_variables),
    Rule("E0464", check_load_balancer_addresses),
    Rule("E0465", check_other_hosts),
    Rule("E0466", check_strict_arp),
    Rule("E0469", check_single_load_balancer),
    Rule("E0470", check_host_port_conflicts),
    Rule("E0471", check_cilium_host_ports),
)
