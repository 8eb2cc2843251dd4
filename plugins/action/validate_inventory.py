# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

import time
from datetime import date
from typing import ClassVar

from ansible.utils.vars import load_extra_vars

from ..module_utils._core.module import Result
from ..plugin_utils._actions import groups, output_paths, run_record, upgrade_route
from ..plugin_utils._actions.controller_action import ControllerAction
from ..plugin_utils._checks import options, report, scope
from ..plugin_utils._inventory.model import RawInventory
from ..plugin_utils._inventory.reading import inventory_of
from ..plugin_utils._inventory.variables import CONFIRMATIONS
from ..plugin_utils._output import output
from ..plugin_utils._plan import steps
from ..plugin_utils._sources import broken_variables, inventory_reader, inventory_sources, orphans, play_variables
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(ControllerAction):
    """Validates the whole inventory and prints all errors and warnings."""

    ARGUMENT_SPEC: ClassVar = {
        "confirmations": {"type": "list", "elements": "str"},
        "warnings": {"type": "bool", "default": True},
        "operation": {"type": "str", "choices": list(scope.SCOPES), "default": scope.INVENTORY},
    }

    def execute(self, task_vars: TaskVars) -> Result:
        """Fail if the inventory has an error; otherwise return its warnings."""
        if task_vars.get("__required_group"):  # cluster.yml as a later part of a playbook, whose start may be skipped
            run_record.check()
        variables_of = play_variables.of_task(self._task, task_vars)
        source_problems = inventory_sources.unread(task_vars, self._loader, variables_of)
        raw = RawInventory()
        if not any(problem.is_fatal for problem in source_problems):
            confirmations = self.arguments["confirmations"]
            confirmations = CONFIRMATIONS if confirmations is None else confirmations
            task_vars = {**task_vars, "groups": inventory_sources.groups(task_vars)}
            raw = inventory_reader.read(task_vars, self._templar, self._loader, confirmations, variables_of)
            source_problems += tuple(broken_variables.invisible_characters(task_vars, self._loader))
            raw.orphans = orphans.find(task_vars, raw.groups, raw.values)
            declared = {name for name, hosts in raw.groups.items() if hosts} - groups.filled_by_tasks(task_vars)
            raw.reserved = tuple(name for name in steps.GROUPS if name in declared or name in raw.values)
            raw.outputs = output_paths.find(raw, self.arguments["operation"], variables_of, self._templar, self._loader)
        raw.unread, raw.deferred = source_problems, {}  # ignore findings deferred by an earlier playbook
        check_report = report.check_inventory(raw, date.today(), self.arguments["operation"])
        if check_report.errors and upgrade_route.is_wanted(inventory_of(raw, date.today()), task_vars):
            check_report = report.postpone_removed_settings(check_report)
        result = output.report_findings(check_report, "the inventory", warnings=self.arguments["warnings"])
        if not result["failed"]:
            outputs = output_paths.deferred(raw.outputs, self.arguments["operation"])
            result["deferred"] = {**check_report.deferred, **outputs, "time": time.monotonic()}
            result["control_plane_files"] = list(check_report.control_plane_files)
            result["vip"] = check_report.vip
            if run_record.applies_to(self._task):
                self._check_options(raw, task_vars)
                run_record.add(run_record.VALIDATED)
        return result

    def _check_options(self, raw: RawInventory, task_vars: TaskVars) -> None:
        operation, limit = self.arguments["operation"], task_vars.get("ansible_limit")
        options.check_strategy(operation, self._task.get_play().strategy)
        options.check_namespaces(operation, load_extra_vars(self._loader))
        if limit is not None:  # the play then has all hosts that it selects
            selected = set(task_vars["ansible_play_hosts_all"])
            options.check_limit(operation, inventory_of(raw, date.today()), limit, selected)
