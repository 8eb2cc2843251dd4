# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Access to Ansible's inventory.

No task can remove a host from a group. That needs a play's `hosts` or `serial`, which the main process evaluates.
"""

from collections.abc import Collection
from functools import cache

from ansible import context
from ansible.inventory.manager import InventoryManager

from .._sources.ansible_types import TaskVars


def inventory_of(variables: TaskVars | None) -> InventoryManager | None:
    """None before the first play, and if plays are only listed or checked."""
    return variables["hostvars"]._inventory if variables and "hostvars" in variables else None


def filled_by_tasks(variables: TaskVars) -> set[str]:
    inventory = variables["hostvars"]._inventory
    names = {name for added in inventory._cached_dynamic_hosts for name in added.parent_group_names or ()}
    return names | {added.group_name for _host, added in inventory._cached_dynamic_grouping}


def forget(inventory: InventoryManager, names: Collection[str]) -> None:
    """Empty these groups. Missing ones are created, because Ansible warns about a play without its group."""
    for name in names:
        group = inventory.groups[inventory.add_group(name)]
        for host in list(group.hosts):
            group.remove_host(host)
        if group.child_groups:  # an inventory has used a reserved name
            del inventory.groups[name]
            inventory.add_group(name)
    # meta: refresh_inventory, as in a hook, repeats these additions.
    for added in inventory._cached_dynamic_hosts:
        if added.parent_group_names:
            added.parent_group_names[:] = [name for name in added.parent_group_names if name not in names]
    inventory._cached_dynamic_grouping[:] = [
        (host, added) for host, added in inventory._cached_dynamic_grouping if added.group_name not in names
    ]
    inventory.reconcile_inventory()


@cache
def accept_missing(names: tuple[str, ...]) -> None:
    """If plays are only listed or checked, nothing creates these groups. Keep Ansible from warning about each."""
    if any(map(context.CLIARGS.get, ("syntax", "listhosts", "listtasks", "listtags"))):
        matches = InventoryManager._enumerate_matches
        InventoryManager._enumerate_matches = lambda self, pattern: [] if pattern in names else matches(self, pattern)
