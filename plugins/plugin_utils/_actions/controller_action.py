# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Base class of the action plugins that run on the controller only."""

from abc import abstractmethod
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import ClassVar, cast

from ansible.plugins.action import ActionBase

from ...module_utils._core.errors import QuorumError
from ...module_utils._core.module import Json, Result
from .._inventory import access, reading
from .._inventory.model import Inventory, Joined, RawInventory
from .._sources import inventory_reader, play_variables
from .._sources.ansible_types import TaskVars


class ControllerAction(ActionBase):  # type: ignore[misc]  # ActionBase is untyped
    """Validates the task's arguments against ARGUMENT_SPEC and calls `execute`. Connects to no host."""

    ARGUMENT_SPEC: ClassVar[Mapping[str, Mapping[str, object]]] = {}
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: TaskVars | None = None) -> Result:
        """See ActionBase.run."""
        super().run(tmp, task_vars)
        _validation, self.arguments = self.validate_argument_spec(self.ARGUMENT_SPEC)
        try:
            return self.execute(task_vars or {})
        except QuorumError as error:
            return {"failed": True, "msg": str(error), "code": error.code}

    @abstractmethod
    def execute(self, task_vars: TaskVars) -> Result:
        """Run the action and return the task's result. The validated arguments are in `self.arguments`."""


def read_raw_inventory(action: ActionBase, task_vars: TaskVars) -> RawInventory:
    variables_of = play_variables.of_task(action._task, task_vars)
    return inventory_reader.read(task_vars, action._templar, action._loader, variables_of=variables_of)


def read_inventory(action: ActionBase, task_vars: TaskVars) -> Inventory:
    """The whole inventory with typed values, regardless of `--limit`."""
    return reading.inventory_of(read_raw_inventory(action, task_vars), date.today())


def planned_inventory(action: ActionBase, task_vars: TaskVars) -> Inventory:
    """The inventory with the node names that the run's plan has read from the hosts."""
    hosts = cast("Json", task_vars.get("quorum_plan") or {}).get("hosts") or {}
    return read_inventory(action, task_vars).with_joined(Joined({host: hosts[host]["node_name"] for host in hosts}))


def registered(task_vars: TaskVars, variable: str, key: str) -> Iterator[tuple[str, Json]]:
    """A key of a registered result, for each host of the play that has it and is still reachable."""
    for host in task_vars["ansible_play_hosts"]:
        result = task_vars["hostvars"].raw_get(host).get(variable)
        if isinstance(result, dict) and result.get(key):
            yield host, result[key]


def unusable_hosts(task_vars: TaskVars, variable: str, hosts: Iterable[str]) -> dict[str, access.Failure]:
    """Those of the hosts whose registered result shows a problem with the login, sudo or Python."""
    results = {host: task_vars["hostvars"].raw_get(host).get(variable) for host in hosts}
    return {host: found for host, one in results.items() if isinstance(one, dict) and (found := access.of_result(one))}
