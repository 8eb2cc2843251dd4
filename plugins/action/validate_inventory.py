# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the whole inventory on the controller and prints all errors and warnings. Asks no host."""

from __future__ import annotations

from datetime import date
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.checks import report, scope
from ..module_utils.inventory.model import RawInventory
from ..module_utils.inventory.variables import CONFIRMATIONS
from ..plugin_utils import broken_variables, inventory_reader, inventory_sources, orphans, say


class ActionModule(ActionBase):
    """The action `quorum.kubernetes.validate_inventory`."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Check the inventory; return the warnings if there is no error."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        variables = task_vars or {}
        _validation, arguments = self.validate_argument_spec(
            {
                "confirmations": {"type": "list", "elements": "str"},
                "warnings": {"type": "bool", "default": True},
                "operation": {"type": "str", "choices": list(scope.SCOPES), "default": scope.INVENTORY},
            }
        )
        unread = inventory_sources.unread(variables, self._loader)
        raw = RawInventory()
        if not any(part.is_fatal for part in unread):
            confirmations = CONFIRMATIONS if arguments["confirmations"] is None else arguments["confirmations"]
            variables = {**variables, "groups": inventory_sources.groups(variables)}
            raw = inventory_reader.read(variables, self._templar, self._loader, confirmations)
            unread += tuple(broken_variables.misread_names(variables, self._loader))
            raw.orphans = orphans.find(variables, raw.groups, raw.values)
        raw.unread, raw.deferred = unread, {}  # an earlier playbook of this run may have deferred something
        found = report.check_inventory(raw, date.today(), arguments["operation"])
        result.update(say.outcome(found, "the inventory", warnings=arguments["warnings"]))
        if not result["failed"]:
            result["deferred"] = found.deferred
        return result
