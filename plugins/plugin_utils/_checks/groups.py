# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of inventory groups: their names, their sizes, and conflicts between the roles of a host."""

from collections.abc import Iterator

from ...module_utils._core.advice import HostAction, Route, Run, advise
from .._inventory.model import (
    ALWAYS,
    IF_CLUSTER_IS_NEW,
    UNLESS_CLUSTER_EXISTS,
    Inventory,
    RawInventory,
    parse_address,
    split_list,
)
from .._inventory.reading import own_groups
from .._inventory.spelling import groups_as_hosts, is_about_kubernetes, may_be_unrelated, misspelt_groups
from .._inventory.values import show
from .._inventory.variables import GROUPS
from .._plan import endpoint
from .common import Rule, about, duplicates
from .endpoints import free_port
from .findings import Finding

_MAX_CONTROL_PLANES = 7


def check_misspelled_groups(raw: RawInventory) -> Iterator[Finding]:
    """Report unknown groups whose name resembles a known group."""
    for name, intended in misspelt_groups(raw.groups, own_groups(raw)).items():
        problem = f"has hosts that are not in '{intended}'"
        fix = f"did you mean '{intended}'? Rename it, add it to [{intended}:children], or list it in kube_own_groups"
        blocks = ALWAYS
        if may_be_unrelated(name, intended):
            blocks = UNLESS_CLUSTER_EXISTS if is_about_kubernetes(name) else IF_CLUSTER_IS_NEW
        yield Finding("E0116", "inventory", f"unknown group '{name}'", problem, fix, blocks=blocks)


def check_groups_as_hosts(raw: RawInventory) -> Iterator[Finding]:
    """Report groups that are listed as a host of another group instead of as its child."""
    for host, name in groups_as_hosts(raw.groups).items():
        problem = f"is a group, but is listed as a host of '{name}'"
        fix = f"list it under [{name}:children], or under children in YAML"
        yield Finding("E0124", "inventory", f"'{host}'", problem, fix)


def check_reserved_names(raw: RawInventory) -> Iterator[Finding]:
    for name in raw.reserved:
        problem = "is reserved for a group that the playbooks empty and fill"
        yield Finding("E0128", "inventory", f"the name '{name}'", problem, "rename it, without the prefix quorum_")


def check_unused_hosts(inventory: Inventory) -> Iterator[Finding]:
    """Warn about hosts that are in no group of this collection, unless kube_own_groups covers them."""
    unmanaged_groups = {name for host in inventory.values for name in inventory.strings("kube_own_groups", host)}
    used = {
        *inventory.hosts,
        *unmanaged_groups,
        *(host for name in unmanaged_groups for host in inventory.groups.get(name, ())),
    }
    unused = [
        host for host in inventory.groups.get("all", ()) if host not in used and not _is_controller(inventory, host)
    ]
    names, ungrouped = [], set(unused)
    for name, members in sorted(inventory.groups.items(), key=lambda group: -len(group[1])):
        if name not in ("all", "ungrouped") and ungrouped & set(members) and not used & set(members):
            names.append(name)
            ungrouped -= set(members)
    problem = f"not in any of the groups {', '.join(GROUPS)}, and therefore ignored"
    fix = (
        f"add cluster hosts to one of these groups, or add {', '.join([*names, *sorted(ungrouped)])} to kube_own_groups"
    )
    yield from (Finding("W0123", "", "", problem, fix, host) for host in unused)  # merged into one line


def _is_controller(inventory: Inventory, host: str) -> bool:
    return endpoint.is_loopback(host) or inventory.plain_text(host, "ansible_connection") == "local"


def check_control_plane_count(inventory: Inventory) -> Iterator[Finding]:
    """Check that there is an odd number of control planes, from one to seven."""
    count = len(inventory.control_planes)
    if not count:
        present = "is empty" if "kube_control_plane" in inventory.groups else "is missing"
        fix = "add 1, 3 or 5 hosts to this group"
        yield Finding("E0101", "inventory", "group 'kube_control_plane'", present, fix)
    elif count > _MAX_CONTROL_PLANES:
        yield Finding(
            "E0103",
            "kube_control_plane",
            f"the group has {count} hosts,",
            "but the maximum is 7",
            "use 3, 5 or 7 control planes",
        )
    elif count % 2 == 0 and not inventory.etcd_hosts:
        problem = f"but an even number of etcd members tolerates no more failures than {count - 1} would"
        yield Finding(
            "W0102",
            "kube_control_plane",
            f"the group has {count} hosts,",
            problem,
            advise(
                Route(HostAction.ADD_TO_INVENTORY.of("NEW_HOST"), when=f"for {count + 1} control planes"),
                Route(Run("remove_node", {"kube_remove_hosts": "HOST"}), when=f"for {count - 1}"),
            ),
        )


def check_schedulable_nodes(inventory: Inventory) -> Iterator[Finding]:
    """Warn if no host accepts workload pods."""
    if inventory.control_planes and not inventory.groups.get("kube_node"):
        problem = "has no hosts, so workload pods would stay Pending"
        fix = "add workers, or also list the control planes in kube_node"
        yield Finding("W0104", "inventory", "group 'kube_node'", problem, fix)


def check_load_balancer_port(inventory: Inventory) -> Iterator[Finding]:
    """Check that haproxy and the API server use different ports if they share a host."""
    port = inventory.number("kube_load_balancer_port")
    for host in inventory.load_balancers:
        if inventory.is_control_plane(host) and port == inventory.number("kube_api_port"):
            problem = f"haproxy and the API server would both listen on port {port}"
            suggested_port = free_port(inventory, "kube_load_balancer_port")
            fix = f"set kube_load_balancer_port to {suggested_port}, or use another host"
            yield Finding("E0110", "load_balancer", "", problem, fix, host)


def check_local_load_balancer_port(inventory: Inventory) -> Iterator[Finding]:
    """Check that the local load balancer, which also runs on control planes, does not use the API server's port."""
    port = inventory.number("kube_local_load_balancer_port")
    if endpoint.kind_of(inventory) == endpoint.LOCAL and port == inventory.number("kube_api_port"):
        problem = "is also the API server's port, so the two would conflict on every control plane"
        fix = f"choose another port, such as {free_port(inventory, 'kube_local_load_balancer_port')}"
        yield about(inventory, "E0111", "kube_local_load_balancer_port", problem, fix)


def check_vip_required(inventory: Inventory) -> Iterator[Finding]:
    """Check that multiple load balancers have a virtual IP, or a user-provided endpoint in front of them."""
    count = len(inventory.load_balancers)
    if count > 1 and not inventory.text("kube_api_vip") and not inventory.text("kube_api_endpoint"):
        problem = "need a virtual IP for failover, but none is set"
        fix = "set kube_api_vip to a free address in their subnet"
        yield Finding("E0112", "kube_api_vip", f"{count} load balancers", problem, fix)


def check_loopback_hosts(inventory: Inventory) -> Iterator[Finding]:
    """Check that no host is known only by a loopback address, which other nodes cannot reach."""
    for host in inventory.hosts:
        address = inventory.plain_text(host, "ansible_host")
        by_name = endpoint.is_loopback(host)
        is_tunnel = inventory.plain_text(host, "ansible_port") not in ("", "22")
        if by_name or (endpoint.is_loopback(address) and not (is_tunnel or inventory.text("kube_node_ip", host))):
            subject, shown = ("", host) if by_name else ("ansible_host", address)
            fix = (
                "use the host's routable address in the inventory"
                if by_name
                else "set kube_node_ip to its routable address"
            )
            yield Finding("E0113", subject, shown, "is a loopback address, which other nodes cannot reach", fix, host)


def check_duplicate_connections(inventory: Inventory) -> Iterator[Finding]:
    """Check that no two hosts have the same connection address and port."""
    for host, other, target in duplicates((host, _connection(inventory, host)) for host in inventory.hosts):
        problem = (
            f"both have ansible_host {target[0]}" if target and target[0] else "both have ansible_connection local"
        )
        yield Finding("E0117", f"{other} and {host}", "", problem, "give each host its own address, or remove one")


def _connection(inventory: Inventory, host: str) -> tuple[str, str] | None:
    if inventory.plain_text(host, "ansible_connection") == "local":
        return "", ""
    # The legacy variables take precedence in Ansible's ssh plugin.
    address = inventory.plain_text(host, "ansible_ssh_host") or inventory.plain_text(host, "ansible_host")
    port = inventory.plain_text(host, "ansible_ssh_port") or inventory.plain_text(host, "ansible_port") or "22"
    if not address and parse_address(host):
        address = host
    return (str(parse_address(address) or address.lower()), port) if address else None


RAW_RULES = (
    Rule("E0116", check_misspelled_groups),
    Rule("E0124", check_groups_as_hosts),
    Rule("E0128", check_reserved_names),
)


def check_rebuilt_hosts(inventory: Inventory) -> Iterator[Finding]:
    if unknown := set(split_list(inventory.text("kube_rebuild_hosts"))) - {"", *inventory.nodes}:
        problem = "is neither in kube_control_plane nor in kube_node"
        yield Finding("E0902", "kube_rebuild_hosts", show(min(unknown)), problem, "name nodes as the inventory does")


INVENTORY_RULES = (
    Rule("E0902", check_rebuilt_hosts),
    Rule("W0123", check_unused_hosts),
    Rule("E0101", check_control_plane_count),
    Rule("W0104", check_schedulable_nodes),
    Rule("E0110", check_load_balancer_port),
    Rule("E0111", check_local_load_balancer_port),
    Rule("E0112", check_vip_required),
    Rule("E0113", check_loopback_hosts),
    Rule("E0117", check_duplicate_connections),
)
