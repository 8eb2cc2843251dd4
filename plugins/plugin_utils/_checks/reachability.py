# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of hosts that are unreachable or excluded by --limit."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from ...module_utils._core.advice import HostAction, Route, Run, advise, routes_of
from ...module_utils._core.module import Json
from .._inventory import access
from .._inventory.model import split_list
from .._plan import cluster
from .context import ALL, BUILD, MAINTAIN, RESTORE, Context, HostRule
from .findings import Finding
from .restore import rebuild

_START = HostAction.START.of()
_REMOVE = Route(Run("remove_node", {"kube_remove_hosts": "HOST"}), when="for a node that is not needed")
_REPLACE = Route(HostAction.REPLACE.of(), Run("cluster"), when="if it is lost for good")


def failure_reason(result: Json) -> str:
    """Why a host has no facts, given the result of the task that gathers them."""
    if failure := access.of_result(result):
        return failure.problem
    return "is unreachable" if result.get("unreachable") else "failed to report its facts"


def by_cause(
    failures: Mapping[str, access.Failure], errors: Mapping[str, str], playbook: str = ""
) -> Iterator[Finding]:
    """Findings that merge into one for each cause. `errors` has the code of each host that stops the `playbook`."""
    groups: dict[tuple[str, str], list[str]] = {}
    for host, one in failures.items():
        groups.setdefault((one.cause, one.evidence if one.cause == access.OTHER else ""), []).append(host)
    for hosts in groups.values():
        first, needed = failures[hosts[0]], [host for host in hosts if host in errors]
        code, fix = errors[needed[0]] if needed else "W1011", first.fix
        is_shared = all(failures[host] == first for host in hosts)
        problem = f"{first.problem} ({first.evidence if is_shared else f'on {hosts[0]}: {first.evidence}'})"
        problem += "" if needed else "; the playbook can continue without it"
        if code == "E1015" and playbook and len(errors) == 1:
            fix += f"; or to skip it, {Run(playbook, limit=f'!{needed[0]}')}"
        yield from (Finding(code, "", "", problem, fix, host) for host in hosts)


def with_cause(context: Context, finding: Finding) -> Finding:
    """The finding, without advice that takes a host for lost although it responds."""
    fix = access.corrected_fix(routes_of(finding.fix), context.unusable, finding.host)
    return replace(finding, fix=fix) if fix else finding


def without_control_plane(context: Context, errors: Sequence[Finding]) -> list[Finding]:
    """What to report instead of `errors` if no control plane has facts, and the controller's side may be why."""
    control_planes = set(context.inventory.control_planes)
    code = {MAINTAIN: "E2650", RESTORE: "E2364"}.get(context.purpose, "E1012")
    if needed := control_planes & context.unusable.keys():
        return list(by_cause(context.unusable, dict.fromkeys(needed, code)))
    if context.facts or context.unusable or not control_planes <= context.lost.keys():
        return []
    refusals = [replace(one, fix=f"{access.CHECK_CONTROLLER}; or {one.fix}") for one in errors if one.code == code]
    return refusals or [
        Finding(code, "control planes", "", "are all unreachable", f"{access.CHECK_CONTROLLER}; or start one")
    ]


def check_missing_hosts(context: Context) -> Iterator[Finding]:
    """Report hosts without facts: by their cause if it is known, and otherwise as down."""
    found = list(_missing_hosts(context))
    yield from (one for one in found if one.host not in context.unusable)
    errors = {one.host: one.code for one in found if one.code != "W1011"}
    if context.purpose == RESTORE:
        servers = {*context.inventory.control_planes, *context.inventory.etcd_hosts}
        errors |= dict.fromkeys(servers.difference(context.inventory.confirmed_lost), "E2364")
    if context.operation == "maintenance":
        errors |= dict.fromkeys(split_list(context.inventory.text("kube_confirm_powered_off")), "E2517")
    yield from by_cause(context.unusable, errors, context.playbook)


def _missing_hosts(context: Context) -> Iterator[Finding]:
    """Unreachable workers are skipped; any other host must be excluded with --limit."""
    inventory, exists = context.inventory, bool(context.existing())
    for host in (host for host in inventory.hosts if host not in context.facts and host not in context.skipped):
        is_server = inventory.is_control_plane(host) or host in inventory.etcd_hosts
        if inventory.is_for_restore and (host in inventory.confirmed_lost or (is_server and context.maintains)):
            continue  # see restore.py
        if context.operation == "backup" and host in inventory.confirmed_lost:
            continue  # see lost_quorum.py
        if context.operation == "remove_node" and host in split_list(inventory.text("kube_remove_hosts")):
            continue  # the removal's report says what to do with it
        if inventory.is_control_plane(host) and not exists:
            if not context.maintains:
                lost = Route(
                    HostAction.REPLACE.of(), *rebuild(context).steps, when="if it had a cluster and is lost for good"
                )
                reason = context.lost.get(host, "is excluded by --limit")
                routes = (_START, lost, HostAction.REMOVE_FROM_INVENTORY.of())
                fix = advise(*routes) if host in context.lost else "include it in the run"
                yield Finding("E1012", "", "", f"{reason}, and may already belong to a cluster", fix, host)
        elif host not in context.lost:
            yield Finding(
                "W1011", "", "", "is excluded by --limit and will be skipped", "include it in a later run", host
            )
        elif not context.patches and (
            context.maintains
            or (inventory.is_for_restore and not is_server)
            or (host in inventory.workers and host not in inventory.load_balancers)
        ):
            fix = advise(_START, _REPLACE, _REMOVE)
            yield Finding("W1011", "", "", f"{context.lost[host]}; the playbook can continue without it", fix, host)
        else:
            fix = advise(_START, _REPLACE, Route(Run(context.playbook, limit=f"!{host}"), when="to skip it"))
            yield Finding("E1015", "", "", f"{context.lost[host]}; the playbook cannot continue without it", fix, host)


def check_cluster_wide_changes(context: Context) -> Iterator[Finding]:
    """Warn if cluster-wide changes are postponed because --limit excludes all control planes."""
    existing = context.existing()
    if not existing or existing[0] not in context.delegates:
        return
    parts = cluster.stored_changes(context.facts[existing[0]], context.plan["configuration"])
    if parts:
        problem = f"differs from the inventory ({', '.join(parts)}), and --limit excludes all control planes"
        yield Finding("W1016", "cluster configuration", "", problem, "run cluster.yml without --limit to apply it")


HOST_RULES = (
    HostRule("E1012", check_missing_hosts, runs_for=ALL),
    HostRule("W1016", check_cluster_wide_changes, runs_for={BUILD}),
)
