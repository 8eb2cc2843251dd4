# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks a whole route before its first change, and selects the step that upgrade.yml takes next."""

import copy
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from ...module_utils._api.nodes import CONTROL_PLANE_ROLE
from ...module_utils._core import versions
from ...module_utils._core.advice import HostAction, advise
from ...module_utils._core.versions import Version
from .._plan import route, state
from .._plan.upgrade import Action
from . import pod_network, report, runtime_ownership, scope, stacked_etcd
from .context import UPGRADE, Context
from .findings import Finding
from .releases import target
from .report import Report


class Decision(NamedTuple):
    """`context` and `report` are those of the first of the `steps`.

    `obstacles` would stop a later step. `pause` has the reasons why the steps end before kube_version.
    `stops` are all those that the CNI plugin needs until then.
    """

    context: Context
    report: Report
    steps: Sequence[route.Step] = ()
    obstacles: Sequence[Finding] = ()
    pause: Sequence[Finding] = ()
    stops: Sequence[pod_network.Stop] = ()


def decide(context: Context, is_first: bool) -> Decision:
    """`is_first` is false if this run has just finished a step. Without steps, it is a plain upgrade."""
    path = _path(context, is_first)
    if not path:
        return Decision(context, report.check_hosts(context))
    held, inventory = report.postponed(context.inventory), copy.copy(context.inventory)
    inventory.deferred = {**inventory.deferred, "postponed": []}
    context = replace(context, inventory=inventory, in_route=True)
    stops = sorted(pod_network.stops(context, [context.version, *path])) if context.version and len(path) > 1 else []
    passable, pause = _until_pause(context, path, stops)
    steps = list(route.steps(inventory, context.facts, passable or path))
    first = _at(context, steps[0].version)
    result = report.check_hosts(first)
    ahead = [*held.errors, *_check_absent_nodes(context, path), *_look_ahead(context, path)]
    ahead += stacked_etcd.check_route(context)
    obstacles = [one for one in _errors(context, ahead) if one not in result.errors]
    if not (passable or any(one in result.errors for one in pause)):
        obstacles += pause
    # The defects of a version that the route only passes through do not last.
    findings = [one for one in result.findings if one.code != "W0611" or len(steps) == 1]
    findings += [one for one in held.findings if one not in held.errors]
    findings += [] if pause or len(path) == 1 else pod_network.check_tested_versions(context)
    if result.errors or not is_first:
        findings, obstacles = [*findings, *obstacles], []
    return Decision(
        first, replace(result, findings=tuple(findings)), steps, obstacles, pause if passable else (), stops
    )


def _path(context: Context, is_first: bool) -> list[Version]:
    inventory, facts, current, goal = context.inventory, context.facts, context.version, target(context.inventory)
    if context.action != Action.UPGRADE or not (current and goal) or current.line not in versions.SUPPORTED:
        return []
    path = route.versions_after(inventory, current, state.installed_versions(inventory, facts))
    if not path or len(path) != goal.minor - current.minor:
        return []
    has_skipped = any(one.minor < current.minor for one in state.kubelet_versions(inventory, facts).values())
    if is_first and len(path) == 1 and not (has_skipped or route.has_due_kubelets(inventory, facts, current)):
        return []
    return [current, *path] if is_first and route.must_finish(inventory, facts, current) else path


def _at(context: Context, version: Version) -> Context:
    return replace(context, inventory=route.at_step(context.inventory, version))


def _errors(context: Context, findings: Sequence[Finding]) -> list[Finding]:
    return list(report.report(context.inventory, findings, scope.SCOPES[UPGRADE], UPGRADE).errors)


def _until_pause(
    context: Context, path: list[Version], stops: Sequence[pod_network.Stop]
) -> tuple[list[Version], list[Finding]]:
    """The versions before the first that needs a newer runtime or CNI plugin, which upgrade.yml does not install."""
    for index, version in enumerate(path):
        found = list(runtime_ownership.check_version(_at(context, version)))
        found += [_as_pause(stop) for stop in stops if stop.following == version]
        if version != context.version and (errors := _errors(context, found)):
            return path[:index], errors
    return path, []


def _as_pause(stop: pod_network.Stop) -> Finding:
    fix = f"{stop.fix}; or, to try it anyway, set kube_version to {stop.following} and run upgrade.yml"
    return Finding("E0535", "Kubernetes", str(stop.following), stop.problem, fix)


def _look_ahead(context: Context, path: Sequence[Version]) -> Iterator[Finding]:
    """Each problem once, as the first step that has it reports it."""
    rules, seen = [rule for rule in report.HOST_RULES if rule.looks_ahead], set()
    for version in path:
        for one in report.run_rules(rules, _at(context, version)):
            if (key := (one.code, one.place, one.observed)) not in seen:
                seen.add(key)
                yield one


def _check_absent_nodes(context: Context, path: Sequence[Version]) -> Iterator[Finding]:
    """Check the nodes that this run does not upgrade."""
    hosts = {context.inventory.node_name(host): host for host in context.inventory.nodes}
    for node in context.cluster_nodes():
        name, kubelet = node["name"], versions.parse(node["version"])
        is_control_plane, host = CONTROL_PLANE_ROLE in node["roles"], hosts.get(name, "")
        if host in context.facts or (is_control_plane and host in context.lost):  # E1015 reports those
            continue
        fix = "include it in this run" if host else advise(HostAction.ADD_TO_INVENTORY.of(name))
        if is_control_plane:
            yield Finding("E1042", f"node {name}", "", "is not in this run, but each step upgrades it", fix)
        elif beyond := [one for one in path if kubelet and kubelet < one and versions.kubelet_problem(one, kubelet)]:
            problem = f"is not in this run, and would violate the version skew policy with API server {beyond[0]}"
            yield Finding("E0513", f"node {name}", f"kubelet {kubelet}", problem, f"{fix}, or remove the node")
