# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the real checks and the real planner on a simulated cluster."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import NamedTuple

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import routes_of
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, route, scope, unfinished
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import BUILD, Context
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.findings import Finding
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.cluster import correct_states
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.identity import as_joined
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.model import Plan
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.new_defaults import settle
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.route import Step
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import NOW

from tests.support.recovery import facts
from tests.support.recovery.administrator import Message, Outcome
from tests.support.recovery.model import Cluster, Host, Inventory, initial

Variables = tuple[tuple[str, str], ...]


class Preflight(NamedTuple):
    context: Context
    plan: Plan | None  # only for the playbooks whose model follows it
    outcome: Outcome
    steps: Sequence[Step] = ()  # of a route


def run(
    cluster: Cluster, operation: str, variables: Mapping[str, str], roles: tuple[str, ...], is_first: bool = True
) -> Preflight:
    """`roles` are those of the queried hosts. Clusters that differ only in what no host reports share a result."""
    hosts = tuple(
        one if one.is_up else Host(one.name, False, kubelet=one.kubelet, is_moved=one.is_moved) for one in cluster.hosts
    )
    visible = replace(cluster, hosts=hosts, backup=initial(cluster.layout).backup)
    given = tuple(item for item in variables.items() if item[0] != "kube_restore_backup")
    return check(visible, operation, given, roles, is_first)


@cache
def check(
    cluster: Cluster, operation: str, variables: Variables, roles: tuple[str, ...], is_first: bool = True
) -> Preflight:
    validation = _validate(cluster.layout, cluster.inventory, operation)
    inventory, hosts = _inventory(cluster.layout, cluster.inventory, operation, variables), cluster.listed(*roles)
    found = correct_states(inventory, {one.name: facts.gather(cluster, one) for one in hosts if one.is_up})
    purpose = scope.SCOPES[operation].purpose
    inventory = settle(as_joined(inventory, found), found, purpose == BUILD)
    lost = {one.name: "is unreachable" for one in hosts if not one.is_up}
    skipped = cluster.inventory.hosts - {one.name for one in hosts}
    context = unfinished.restrict(Context(inventory, found, purpose, NOW, skipped, lost))
    if operation == "upgrade" and "kube_confirm_upgrade" in dict(variables) and not validation.errors:
        context, result, steps, obstacles, _pause, _stops = route.decide(context, is_first)
        result = replace(result, findings=(*result.findings, *obstacles))
    else:
        result, steps = validation if validation.errors else report.check_hosts(context), ()
    findings = (*result.findings, *validation.findings)
    assert not any(one.code == "E0999" for one in findings), result.lines
    outcome = Outcome(_messages(result.errors), _messages(one for one in findings if one.severity == "W"))
    needs_plan = not result.errors and context.playbook in ("cluster", "restore")
    return Preflight(context, report.plan(context, result) if needs_plan else None, outcome, steps)


@cache
def _validate(layout: str, inventory: Inventory, operation: str) -> report.Report:
    made = facts.world_of(layout, inventory)
    return report.check_inventory(made.raw, made.today, operation)


@cache
def _inventory(layout: str, inventory: Inventory, operation: str, variables: Variables):
    made = facts.world_of(layout, inventory)
    made.raw.deferred = _validate(layout, inventory, operation).deferred
    for name, value in variables:
        made.set(name, {"true": True, "false": False}.get(value, value))
    return made.inventory


def _messages(findings: Iterable[Finding]) -> list[Message]:
    return [
        Message(str(one)[:5], str(one), routes_of(one.fix), one.host.partition(" and ")[0].split(", "))
        for one in findings
    ]
