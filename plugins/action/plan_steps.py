# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fills the groups of the plays that follow. Does not connect to any host."""

from collections.abc import Callable, Iterator, Sequence
from typing import ClassVar, NamedTuple, cast

from ..module_utils._core.module import Json, Result
from ..plugin_utils._actions import run_record
from ..plugin_utils._actions.controller_action import ControllerAction
from ..plugin_utils._plan import cluster_steps, operation_steps, upgrade_steps
from ..plugin_utils._plan.model import Plan
from ..plugin_utils._plan.steps import Rollout, Run, Steps, among
from ..plugin_utils._sources.ansible_types import TaskVars

#: The phases that directly follow cluster_plan, by its `purpose`.
PURPOSES: dict[str, Callable[[Run], Steps]] = {
    "build": cluster_steps.build,
    "maintain": cluster_steps.common,
    "upgrade": upgrade_steps.start,
    "restore": operation_steps.restore,
}
PHASES = PURPOSES | {
    "bundle": cluster_steps.bundle,
    "host_changes": cluster_steps.host_changes,
    "changes": cluster_steps.changes,
    "upgrade_nodes": upgrade_steps.nodes,
    "adoption": operation_steps.adoption,
    "patch": operation_steps.patch,
    "renewal": operation_steps.renewal,
    "rotation": operation_steps.rotation,
}


class Group(NamedTuple):
    name: str
    variables: dict[str, Json]  # by host, in the order of the play


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {
        "phase": {"type": "str", "choices": list(PHASES), "required": True},
        "apart": {"type": "list", "elements": "list"},
    }

    def execute(self, task_vars: TaskVars) -> Result:
        if run_record.applies_to(self._task):
            run_record.check()
        phase, apart = self.arguments["phase"], self.arguments["apart"]
        run = _run(task_vars, is_new_plan=phase in PURPOSES, is_check=self._task.check_mode)
        steps = PHASES[phase](run)
        names = {host: one["node_name"] for host, one in run.plan["hosts"].items()}
        sharing = run.may_share_applications(step for step in steps.values() if isinstance(step, Rollout))
        if sharing and apart is None:
            return {"changed": False, "nodes": [names[host] for host in sharing]}
        hosts = {names[host]: host for host in sharing}
        groups = list(_groups(run, steps, [[hosts[name] for name in group] for group in apart or ()]))
        if phase in PURPOSES:
            # With quorum_host, roles need not template the whole plan for every host.
            lost = among(run.hosts, run.plan["unreachable"])
            for name, members in (("quorum_planned", run.planned), ("quorum_unreachable", lost)):
                groups.append(Group(name, {host: {"quorum_host": run.plan["hosts"][host]} for host in members}))
        self._add(groups, run.hosts)
        return {"changed": False, "nodes": []}

    def _add(self, groups: Sequence[Group], order: Sequence[str]) -> None:
        """Each call walks the whole inventory, so the groups that have the play's order share one for each host."""
        shared = [group for group in groups if list(group.variables) == among(order, group.variables)]
        for host in order:
            if own := [group for group in shared if host in group.variables]:
                variables = {name: value for group in own for name, value in group.variables[host].items()}
                self.add_host(host, parent_group_names=[group.name for group in own], host_vars=variables)
        for group in (group for group in groups if group not in shared):
            for host, variables in group.variables.items():
                self.add_host(host, parent_group_names=[group.name], host_vars=variables)


def _run(task_vars: TaskVars, is_new_plan: bool, is_check: bool) -> Run:
    def result(host: str, name: str) -> Json:
        return cast("Json", task_vars["hostvars"].raw_get(host).get(name) or {})

    groups = {**task_vars["groups"], **({"quorum_planned": []} if is_new_plan else {})}
    return Run(cast(Plan, task_vars.get("quorum_plan")), task_vars["ansible_play_hosts"], groups, is_check, result)


def _groups(run: Run, steps: Steps, apart: Sequence[Sequence[str]]) -> Iterator[Group]:
    """The lookup `batches` and the role rollout read a host's part of a rollout from the variable __GROUP."""
    for name, step in steps.items():
        if not isinstance(step, Rollout):
            yield Group(name, {host: {} for host in step})
            continue
        gated, variables = set(run.gated(step)), {}
        for number, batch in enumerate(run.batches(step, apart)):
            for host in batch:
                part = {
                    "batch": number,
                    "gated": host in gated,
                    "resumed": host in step.resumed,
                    "later": list(step.later),
                }
                variables[host] = {f"__{name}": part}
        yield Group(name, variables)
