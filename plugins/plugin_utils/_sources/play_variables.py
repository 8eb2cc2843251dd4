# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Each host's variables as the roles see them.

`hostvars` lacks everything that a playbook sets: `vars` of a play or an import, `vars_files`, and role parameters.
"""

import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible.playbook.task import Task

from .ansible_types import TaskVars

VariablesOf = Callable[[str], Mapping[str, Any]]
"""Returns the variables of a host. Templates are not rendered."""

COLLECTION = Path(__file__).resolve().parents[3]

# Ansible's variables that describe the current play or task. A setting must not depend on them.
_MAGIC = re.compile(
    r"ansible_(play|role|parent_role|dependent_role|collection)_\w+|play_hosts|role_(names?|path|uuid)|environment|vars"
)


def of_task(task: Task, task_vars: TaskVars) -> VariablesOf:
    """The variables that the task would have on any host, without the defaults of this collection's roles."""
    hostvars, play = task_vars["hostvars"], task.get_play()
    is_our_play = Path(task_vars["playbook_dir"]).resolve().is_relative_to(COLLECTION / "playbooks")
    defaults = _role_defaults(task)

    def variables_of(host: str) -> Mapping[str, object]:
        inventory = hostvars.raw_get(host)
        # Only the `vars` of an import can reach our plays, and precedence matters only if a name is set twice.
        if is_our_play and play.vars.keys().isdisjoint(inventory):
            return {**inventory, **play.vars}
        merged = play.get_variable_manager().get_vars(
            play=play, host=hostvars._inventory.get_host(host), task=task, include_hostvars=False
        )
        overrides = {
            name: value
            for name, value in merged.items()
            if (name in inventory or name in play.vars or (name, id(value)) not in defaults)
            and not _MAGIC.fullmatch(name)
        }
        return {**inventory, **overrides}

    return variables_of


def _role_defaults(task: Task) -> set[tuple[str, int]]:
    """The name and identity of each default. Checks and plan distinguish a default from an equal, explicit value."""
    roles = filter(None, [task._role, *task.get_play().get_roles()])
    return {
        (name, id(value))
        for parent in roles
        for role in (parent, *parent.get_all_dependencies())
        if Path(role.get_role_path()).resolve().parent == COLLECTION / "roles"
        for name, value in role.get_default_vars().items()
    }
