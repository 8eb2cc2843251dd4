# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of the API endpoint, ports, the virtual IP, and the SANs of the API server certificate."""

import re
from collections.abc import Iterator
from dataclasses import replace

from ...module_utils._core.addresses import ETCD_METRICS_PORT, ETCD_PORTS, join_host_port
from .._inventory.model import UNLESS_CLUSTER_EXISTS, Inventory, parse_address
from .._inventory.values import show
from .._inventory.variables import default_of
from .._plan import endpoint as plan_endpoint
from .address_space import other_host_addresses
from .common import Rule, about, is_host
from .findings import Finding
from .proposals import corrected, correction_fix, short

PORTS = ("kube_api_port", "kube_load_balancer_port", "kube_local_load_balancer_port")
NODE_PORTS = {
    **dict.fromkeys((*ETCD_PORTS, ETCD_METRICS_PORT), "etcd"),
    8472: "flannel",
    10248: "the kubelet",
    10249: "kube-proxy",
    10250: "the kubelet",
    10256: "kube-proxy",
    10257: "the controller manager",
    10259: "the scheduler",
}
"""Default ports of the Kubernetes components on a node."""

USE_FREE_ADDRESS = "choose an unused address in the same subnet"

_NODE_PORT_RANGE = range(30000, 32768)
_INTERFACE = re.compile(r"[^\s/'\"]{1,15}")
_COMMON_PORTS = (6443, 8443, 7443, 9443)


def user_endpoint(inventory: Inventory) -> plan_endpoint.Endpoint | None:
    """The endpoint in kube_api_endpoint, None if there is none or it is malformed."""
    text = inventory.text("kube_api_endpoint")
    if not text:
        return None
    try:
        return plan_endpoint.Endpoint(plan_endpoint.USER, *plan_endpoint.split_host_port(text))
    except ValueError:
        return None


def check_endpoint_syntax(inventory: Inventory) -> Iterator[Finding]:
    """Check that kube_api_endpoint is host:port with a DNS name or an IP address."""
    text = inventory.text("kube_api_endpoint")
    if not text:
        return
    found = _corrected_endpoint(inventory, text)
    fix = f"change it to '{found}'" if found else "use the form host:port, such as api.example.com:6443"
    try:
        host, _port = plan_endpoint.split_host_port(text)
    except plan_endpoint.BadPort as error:
        yield about(inventory, "E0403", "kube_api_endpoint", str(error), fix)
    except ValueError as error:
        yield about(inventory, "E0401", "kube_api_endpoint", str(error), fix)
    else:
        if not is_host(host):
            yield about(inventory, "E0401", "kube_api_endpoint", "has no valid IP address or DNS name", fix)


def _corrected_endpoint(inventory: Inventory, text: str) -> str:
    """The intended endpoint for a value with a scheme, a netmask or no port; "" if it cannot be guessed."""
    found = re.search(r":([0-9]{3,5})(/.*)?[\s'\"]*$", short(text))
    port = found[1] if found and int(found[1]) <= 65535 else str(inventory.number("kube_api_port"))
    hosts = (corrected(part, is_host) for part in (text[: found.start()] if found else text, text))
    return next((join_host_port(host, port) for host in hosts if host), "")


def check_ports(inventory: Inventory) -> Iterator[Finding]:
    """Check that ports are 1-65535 and do not collide with a Kubernetes component."""
    kind = plan_endpoint.kind_of(inventory)
    if not 0 <= inventory.number("kube_network_port") <= 65535:
        yield about(inventory, "E0403", "kube_network_port", "is not a valid port (1-65535)", "use a port such as 8473")
    for name in PORTS:
        port = inventory.number(name)
        if not 1 <= port <= 65535:
            fix = f"use a port such as {free_port(inventory, name)}"
            yield about(inventory, "E0403", name, "is not a valid port (1-65535)", fix)
        elif not _listens_on_nodes(inventory, name, kind):
            continue
        elif port in NODE_PORTS:
            problem = f"is already used by {NODE_PORTS[port]} on nodes"
            fix = f"choose another port, such as {free_port(inventory, name)}"
            yield about(inventory, "E0415", name, problem, fix)
        elif port in _NODE_PORT_RANGE:
            problem = "is in the NodePort range 30000-32767"
            fix = f"choose a port outside this range, such as {free_port(inventory, name)}"
            yield about(inventory, "W0417", name, problem, fix)


def free_port(inventory: Inventory, name: str) -> int:
    """A commonly used port for this variable that is still free on the same hosts."""
    on_control_planes = ["kube_api_port", "kube_local_load_balancer_port"]
    if any(map(inventory.is_control_plane, inventory.load_balancers)):
        on_control_planes = ["kube_api_port", "kube_load_balancer_port"]
    other_variables = [other for other in on_control_planes if other != name] if name in on_control_planes else []
    taken = {*NODE_PORTS, *map(inventory.number, other_variables)}
    return next(port for port in (default_of(name), *_COMMON_PORTS) if isinstance(port, int) and port not in taken)


def _listens_on_nodes(inventory: Inventory, name: str, kind: str) -> bool:
    if name == "kube_load_balancer_port":
        return any(host in inventory.nodes for host in inventory.load_balancers)
    return name == "kube_api_port" or kind == plan_endpoint.LOCAL


def check_virtual_ip(inventory: Inventory) -> Iterator[Finding]:
    """Check that the virtual IP is valid and unused, and there are load balancers to hold it."""
    text = inventory.text("kube_api_vip")
    if not text:
        return
    address = parse_address(text)
    if not _is_assignable(text):
        problem = "is not an IP address that can be assigned to a host"
        fix = correction_fix(text, _is_assignable, "use an unused address in the load balancers' subnet")
        yield about(inventory, "E0404", "kube_api_vip", problem, fix)
    if not inventory.load_balancers:
        fix = _load_balancer_fix(inventory)
        yield about(
            inventory, "E0402", "kube_api_vip", "cannot be assigned, because the load_balancer group is empty", fix
        )
    for host in inventory.hosts:
        if address is not None and address in [
            parse_address(declared) for declared in inventory.declared_addresses(host)
        ]:
            problem = f"is already the address of {host}"
            yield about(inventory, "E0408", "kube_api_vip", problem, USE_FREE_ADDRESS)
    for host, other in other_host_addresses(inventory):
        if other == address:  # in a running cluster, the host may be an alias of the virtual IP
            finding = about(inventory, "E0408", "kube_api_vip", f"is already the address of {host}", USE_FREE_ADDRESS)
            yield replace(finding, blocks=UNLESS_CLUSTER_EXISTS)


def _load_balancer_fix(inventory: Inventory) -> str:
    """The lines that make the control planes load balancers, and the alternatives."""
    taken = {*NODE_PORTS, inventory.number("kube_api_port")}
    lines = "the two lines '[load_balancer:children]' and 'kube_control_plane' to the inventory"
    if inventory.number("kube_load_balancer_port") in taken:
        port = next(port for port in _COMMON_PORTS if port not in taken)
        lines += f", and 'kube_load_balancer_port: {port}' to group_vars/all"
    return (
        f"to run it on the control planes, add {lines}. "
        "Or add other hosts to load_balancer, or set kube_api_endpoint instead if the address is managed elsewhere"
    )


def _is_assignable(text: str) -> bool:
    address = parse_address(text)
    return address is not None and not (address.is_loopback or address.is_multicast or address.is_unspecified)


def check_router_id(inventory: Inventory) -> Iterator[Finding]:
    """Check that the VRRP router ID fits into one byte."""
    if not 1 <= inventory.number("kube_api_vip_router_id") <= 255:
        problem = "is not a valid VRRP router ID (1-255)"
        yield about(
            inventory, "E0410", "kube_api_vip_router_id", problem, "use an ID that is unique in the network, such as 51"
        )


def check_interface_name(inventory: Inventory) -> Iterator[Finding]:
    """Check that the interface has a name that Linux allows."""
    for host in inventory.load_balancers:
        name = inventory.text("kube_api_vip_interface", host)
        if name and not _INTERFACE.fullmatch(name):
            problem = "is not a valid interface name (1-15 characters, no spaces or slashes)"
            fix = correction_fix(name, lambda text: bool(_INTERFACE.fullmatch(text)), "remove it")
            yield about(inventory, "E0416", "kube_api_vip_interface", problem, fix, host=host)


def check_single_point_of_failure(inventory: Inventory) -> Iterator[Finding]:
    """Check that the endpoint does not point to a single control plane if the cluster has several."""
    endpoint = user_endpoint(inventory)
    if endpoint is None:
        return
    if plan_endpoint.is_loopback(endpoint.host):
        problem = "is a loopback address, so every host would connect to itself"
        fix = "remove it; if the load_balancer group is empty, every node runs a local load balancer"
        yield about(inventory, "E0411", "kube_api_endpoint", problem, fix)
    address = parse_address(endpoint.host)
    for host in inventory.control_planes if len(inventory.control_planes) > 1 else ():
        names = {host, inventory.node_name(host), inventory.plain_text(host, "ansible_host")}
        declared = [parse_address(text) for text in inventory.declared_addresses(host)]
        if endpoint.host in names or (address is not None and address in declared):
            fix = "use a virtual IP or a load balancer"
            yield about(inventory, "E0407", "kube_api_endpoint", f"points only to {host}, so there is no failover", fix)


def check_endpoint_matches_vip(inventory: Inventory) -> Iterator[Finding]:
    """Check that the endpoint and the virtual IP are equal if both are IP addresses."""
    endpoint = user_endpoint(inventory)
    vip = parse_address(inventory.text("kube_api_vip"))
    address = parse_address(endpoint.host) if endpoint else None
    if vip is not None and address is not None and vip != address:
        problem = f"differs from kube_api_vip {vip}, so the virtual IP would be unused"
        yield about(inventory, "W0414", "kube_api_endpoint", problem, "remove either of the two variables")


def check_extra_sans(inventory: Inventory) -> Iterator[Finding]:
    """Check that extra SANs are IP addresses or DNS names. Only the first label may be a wildcard."""
    for name in inventory.strings("kube_cert_extra_sans"):
        if not _is_valid_san(name):
            problem = "is neither an IP address nor a DNS name"
            fix = correction_fix(name, _is_valid_san, "use a name such as api.example.com, without port or scheme")
            yield about(inventory, "E0413", "kube_cert_extra_sans", problem, fix, observed=show(name))


def _is_valid_san(name: str) -> bool:
    base_name = name[2:] if name.startswith("*.") else name
    return is_host(base_name.lower()) and (base_name == name or parse_address(base_name) is None)


def check_api_on_localhost(inventory: Inventory) -> Iterator[Finding]:
    """Check that workers run haproxy if they are to serve the API on localhost."""
    name = "kube_api_on_localhost"
    if inventory.flag(name) and (inventory.load_balancers or inventory.text("kube_api_endpoint")):
        problem = "cannot be combined with kube_api_endpoint or the group load_balancer"
        fix = "point the CNI plugin at an API endpoint other than localhost, then unset this variable"
        yield about(inventory, "E1325", name, problem, fix)


INVENTORY_RULES = (
    Rule("E0401", check_endpoint_syntax),
    Rule("E0403", check_ports),
    Rule("E0404", check_virtual_ip),
    Rule("E0410", check_router_id),
    Rule("E0416", check_interface_name),
    Rule("E0407", check_single_point_of_failure),
    Rule("W0414", check_endpoint_matches_vip),
    Rule("E0413", check_extra_sans),
    Rule("E1325", check_api_on_localhost),
)
