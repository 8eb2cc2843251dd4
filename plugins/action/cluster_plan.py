# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks the facts that `kubeadm_info` gathered, and computes the plan. Does not connect to any host."""

import time
from collections.abc import Sequence
from dataclasses import replace
from typing import ClassVar, cast

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result
from ..module_utils._facts.model import HostFacts
from ..plugin_utils._actions import run_record, upgrade_route
from ..plugin_utils._actions.controller_action import ControllerAction, read_inventory, unusable_hosts
from ..plugin_utils._checks import reachability, report, route, scope
from ..plugin_utils._checks.context import BUILD, MAINTAIN, RESTORE, UPGRADE, Context
from ..plugin_utils._checks.findings import in_order
from ..plugin_utils._inventory import access
from ..plugin_utils._output import output
from ..plugin_utils._plan import cluster, deadline, identity, new_defaults, restore
from ..plugin_utils._sources import manifest_files
from ..plugin_utils._sources.ansible_types import HostVars, TaskVars
lazy from ..plugin_utils._bundle import checksums, defaults, needs  # runs without a bundle need not load them

INFO_VARIABLE = "__preflight_info"
"""The registered result of `kubeadm_info` on each host."""
DELEGATED_VARIABLE = "__preflight_delegated"
"""The registered result of the loop over the hosts that --limit excludes."""
DELEGATE = "__preflight_delegate"
"""The variable of that loop."""


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {
        "purpose": {"type": "str", "choices": [BUILD, UPGRADE, MAINTAIN, RESTORE], "default": BUILD}
    }

    def execute(self, task_vars: TaskVars) -> Result:
        """Check the hosts and the running cluster, and return the plan if there is no error."""
        if is_own_play := run_record.applies_to(self._task):
            run_record.check()
        inventory, purpose = read_inventory(self, task_vars), self.arguments["purpose"]
        results = {host: _registered_info(task_vars["hostvars"], host) for host in inventory.hosts}
        # A host that has become unreachable since an earlier plan still has the facts of that plan.
        dropped = set(task_vars["ansible_play_hosts_all"]).difference(task_vars["ansible_play_hosts"])
        if task_vars.get("__required_group"):  # a host that has returned since then has missed the steps in between
            dropped.update(cast("Json", task_vars.get("quorum_plan") or {}).get("unreachable", ()))
        gathered = {
            host: HostFacts.from_json(dict(info["host"]))
            for host, info in results.items()
            if isinstance(info.get("host"), dict) and info["host"] and host not in dropped
        }
        items = cast("Json", task_vars.get(DELEGATED_VARIABLE) or {}).get("results") or []
        delegated = {str(info[DELEGATE]): HostFacts.from_json(dict(info["host"])) for info in items if info.get("host")}
        # Facts from hosts that --limit excludes are only usable if a cluster exists.
        if not cluster.existing_control_planes(inventory, gathered | delegated):
            delegated = {}
        facts = cluster.correct_states(inventory, gathered | delegated)
        inventory = identity.as_joined(inventory, facts)
        inventory, outdated = defaults.apply(inventory) if inventory.text("kube_bundle") else (inventory, [])
        inventory = new_defaults.settle(inventory, facts, purpose == BUILD and not task_vars.get("ansible_limit"))
        in_play = set(task_vars["ansible_play_hosts_all"])
        failure_reasons = {
            host: reachability.failure_reason(info)
            for host, info in results.items()
            if host in in_play and host not in gathered
        }
        # Hosts that are missing from the play count as skipped, unless --limit may have excluded them.
        skipped = frozenset(() if task_vars.get("ansible_limit") else inventory.hosts) - in_play
        context = Context(inventory, facts, purpose, time.time(), skipped, failure_reasons, frozenset(delegated))
        unusable = {str(info[DELEGATE]): failure for info in items if (failure := access.of_result(info))}
        context = replace(context, unusable=unusable_hosts(task_vars, INFO_VARIABLE, failure_reasons) | unusable)
        number = cast(int, task_vars.get(upgrade_route.ROUND, 0))
        if upgrade_route.is_wanted(inventory, task_vars):
            decision = route.decide(context, is_first=not number)
        else:
            decision = route.Decision(context, report.check_hosts(context))
        context, check_report = decision.context, decision.report
        lacks_control_plane = is_own_play and not any(host in facts for host in inventory.control_planes)
        if lacks_control_plane and (refusals := reachability.without_control_plane(context, check_report.errors)):
            check_report = replace(check_report, findings=tuple(in_order(refusals)))
        result = output.report_findings(
            check_report,
            "the preflight checks",
            warnings=not number,
            changed=run_record.has(run_record.CHANGED),
            is_new=run_record.is_new_message,  # adopt.yml and restore.yml plan twice
        )
        if not result["failed"]:
            if lacks_control_plane:
                problem = "no control plane is available: each is unreachable or excluded by --limit"
                raise QuorumError(
                    "E2650", problem, "include one that is reachable; or, to see their state, run check.yml"
                )
            unreachable = [*context.lost, *(str(info[DELEGATE]) for info in items if not info.get("host"))]
            result["plan"] = plan = report.plan(context, check_report)
            plan["unreachable"] = unreachable
            earlier = cast("Json", task_vars.get("quorum_plan") or {}).get("stop", {})
            stop = deadline.plan(inventory.text(deadline.VARIABLE), context.now, earlier)
            plan["stop"] = stop and {**stop, "applies": purpose == UPGRADE or context.patches}
            if purpose == RESTORE:
                result["restore"] = restore.make(inventory, facts, plan)
            if decision.steps:
                result["route"] = upgrade_route.describe(inventory, decision, task_vars)
            if inventory.text("kube_bundle"):
                later_steps = [str(step.version) for step in decision.steps[1:] if not number]
                recorded = checksums.recorded(str(task_vars.get("inventory_dir") or ""), inventory.text("kube_version"))
                return _with_bundle(context, result, later_steps, outdated, recorded)
        return result


def _with_bundle(
    context: Context,
    result: Json,
    later_steps: Sequence[str] = (),
    outdated: Sequence[str] = (),
    recorded: Sequence[str] = (),
) -> Result:
    plan, hosts = result["plan"], [host for host in context.facts if host not in context.delegates]
    is_restored = context.operation == scope.AFTER_RESTORE
    # Other playbooks run although a manifest file is missing.
    manifests = [] if context.maintains or is_restored else manifest_files.contents(context.inventory)
    playbook = "backup" if context.operation == scope.OPEN_BACKUP else context.playbook  # both need only etcd's tools
    demand = needs.Demand(context.inventory, context.facts, plan, playbook, hosts, manifests, is_restored, recorded)
    found, warnings = demand.check(later_steps)
    for host in found:
        plan["hosts"][host]["groups"].append(needs.GROUP)
    return {
        **result,
        "bundle": found,
        "warnings": [*warnings, *outdated] if context.playbook in needs.SCOPES else warnings,
    }


def _registered_info(hostvars: HostVars, host: str) -> Json:
    result = hostvars.raw_get(host).get(INFO_VARIABLE)
    return result if isinstance(result, dict) else {}
