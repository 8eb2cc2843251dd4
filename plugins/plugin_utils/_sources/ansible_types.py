# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Types for the objects that Ansible passes to plugins. ansible-core ships no type information."""

from collections.abc import Mapping
from typing import Any, Protocol, TypedDict

from ansible.inventory.manager import InventoryManager


class HostVars(Protocol):
    """Ansible's `hostvars`."""

    _inventory: InventoryManager  # private: callers must handle AttributeError

    def __getitem__(self, host: str) -> Mapping[str, object]:
        """All variables of a host, with templates rendered."""

    def raw_get(self, host: str) -> Mapping[str, Any]:
        """All variables of a host, including registered results. Templates are not rendered."""


class UnifiedTaskResult(Protocol):
    """A task's result while ansible-core builds it. The class is private."""

    unreachable: bool | None
    result_data: dict[str, object]


class TaskVars(TypedDict, total=False):
    """The special variables that this collection reads from `task_vars`. `get` also returns any other variable."""

    ansible_inventory_sources: list[str]
    ansible_limit: str
    ansible_run_tags: list[str]
    ansible_play_hosts: list[str]
    ansible_play_hosts_all: list[str]
    groups: dict[str, list[str]]
    hostvars: HostVars
    inventory_dir: str
    inventory_hostname: str
    playbook_dir: str
