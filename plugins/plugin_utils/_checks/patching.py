# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of kube_hooks, and of the hosts that patch.yml is to patch."""

from collections.abc import Iterator

from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory import hooks
from .._inventory.model import Inventory, Source
from .._inventory.values import show
from .common import Rule, about
from .context import UPGRADE, Context, HostRule
from .findings import Finding


def check_hooks(inventory: Inventory) -> Iterator[Finding]:
    """Check that each hook has a known point and a task file."""
    name, fix = hooks.VARIABLE, "use the path of a task file, such as '{{ inventory_dir }}/hooks/drain.yml'"
    for host in inventory.holders(name):
        for point, path in hooks.entries(inventory.mapping(name, host)):
            if point not in hooks.POINTS:
                points = f"use one of {', '.join(hooks.POINTS)}"
                yield about(inventory, "E1100", name, "is not a hook point", points, host, show(point))
            elif not isinstance(path, str):
                yield about(inventory, "E1101", name, "is neither a path nor a list of paths", fix, host, point)
            elif problem := inventory.sources.get(path, Source()).problem:
                yield about(inventory, "E1101", name, problem, fix, host, show(path))


def check_hook_modules(inventory: Inventory) -> Iterator[Finding]:
    """Warn of hooks that Ansible cannot load. Most runs never reach them."""
    for host in inventory.holders(hooks.VARIABLE):
        for _point, path, name in _unresolved(inventory, host):
            yield _module_finding(inventory, "W1173", host, path, name)


def check_rollout_hooks(context: Context) -> Iterator[Finding]:
    """Stop a rollout that would fail in a hook. A short name may still resolve, in a role that the hook imports."""
    inventory = context.inventory
    for host, _facts in context.found(inventory.nodes):
        for point, path, name in _unresolved(inventory, host):
            if "." in name and point != hooks.AFTER_JOIN and host not in context.delegates:
                yield _module_finding(inventory, "E1174", host, path, name)


def _unresolved(inventory: Inventory, host: str) -> Iterator[tuple[str, str, str]]:
    for point, path in hooks.entries(inventory.mapping(hooks.VARIABLE, host)):
        yield from ((point, str(path), name) for name in inventory.sources.get(str(path), Source()).unresolved)


def _module_finding(inventory: Inventory, code: str, host: str, path: str, name: str) -> Finding:
    problem, fix = f"uses {name}, which is neither an installed module nor a task keyword", "correct the name"
    collection = ".".join(name.split(".")[:2]) if name.count(".") > 1 else "COLLECTION"
    if collection != "ansible.builtin":
        fix += f", or run: ansible-galaxy collection install {collection}"
    return about(inventory, code, hooks.VARIABLE, problem, fix, host, path)


def check_hosts_joined(context: Context) -> Iterator[Finding]:
    """Check that patch.yml can drain and verify every node."""
    if not context.existing():
        fix = "make a control plane reachable, or create the cluster with cluster.yml"
        yield Finding("E1102", "kube_control_plane", "", "has no reachable host that belongs to a cluster", fix)
        return
    for host, facts in context.found(context.inventory.nodes):
        if facts.state != COMPLETE and host not in context.delegates:
            fix = f"join it with cluster.yml, or continue without it: --limit '!{host}'"
            yield Finding("E1102", "", "", "has not joined the cluster, so it cannot be patched", fix, host)


INVENTORY_RULES = (Rule("E1100", check_hooks), Rule("W1173", check_hook_modules))
HOST_RULES = (
    HostRule("E1102", check_hosts_joined, runs_for={"patch"}),
    HostRule("E1174", check_rollout_hooks, runs_for={UPGRADE, "patch"}),
)
