# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Format the result of a check as terminal lines and as a JSON report."""

import time
from collections import Counter
from collections.abc import Collection, Sequence
from typing import TypedDict

from ...module_utils._distro.kubespray import MANAGED
from . import kubespray, status, trial
from .control_plane import voting_members
from .diagnosis import CONDITIONS, Problem
from .machines import DAY
from .model import ERROR, Cluster, abridged
from .network import service_diagnosis
from .status import Status

_MAX_EFFECTS_SHOWN = 4
_MAX_PROBLEMS_SHOWN = 10  # of each condition
_INDENT = " " * 9


class _Effect(TypedDict):
    condition: str
    state: str
    hosts: list[str]
    seen: str  # the message
    detail: str


class _RootCause(_Effect):
    why: str
    fix: str
    effects: list[_Effect]
    errors: list[str]


class Report(TypedDict):
    """The JSON report, a part of the stable interface. docs/check.md describes its keys."""

    checked: str
    state: str
    conditions: dict[str, str]
    troubles: list[_RootCause]  # the root causes, the worst first
    trial: dict[str, object]
    status: Status


def state(problems: Sequence[Problem]) -> str:
    """The worst state of the problems, or "ok"."""
    return min((one.fault.state for one in problems), default="ok")


def lines(cluster: Cluster, problems: Sequence[Problem]) -> list[tuple[str, str]]:
    """The terminal report as (state, text) pairs. The state selects the color."""
    service = service_diagnosis(cluster)
    output = [("ok", f"{service['name']} is reachable: {service['path']}.")] if service.get("path") else []
    if cluster.kubespray == MANAGED:
        output.insert(0, ("", kubespray.NOTE))
    if note := trial.note(cluster):
        output.insert(0, ("", note))
    if not problems:
        return [*output, ("ok", healthy_summary(cluster))]
    width = max(len(one.condition.name) for one in problems)
    counts: Counter[str] = Counter()
    for one in problems:
        counts[one.condition.name] += 1
        if counts[one.condition.name] > _MAX_PROBLEMS_SHOWN:
            continue
        output.append((one.fault.state, f"{one.fault.state:<7}  {one.condition.name:<{width}}  {sentence(one)}"))
        if rest := one.effects[1:]:
            more = f"; and {len(rest) - _MAX_EFFECTS_SHOWN} more" if len(rest) > _MAX_EFFECTS_SHOWN else ""
            output.append(("", f"{_INDENT}Also: {'; '.join(map(clause, rest[:_MAX_EFFECTS_SHOWN]))}{more}."))
        output += [("", f"{_INDENT}{line}") for line in error_lines(cluster, [one])]
        output.append(("", f"{_INDENT}Why it matters: {one.condition.why}"))
        output.append(("", f"{_INDENT}Fix: {one.fix}."))
    for name, total in counts.items():
        if total > _MAX_PROBLEMS_SHOWN:
            output.append(("", f"{name}: {total - _MAX_PROBLEMS_SHOWN} more; -e kube_check_json=FILE writes all."))
    if all(one.fault.state != ERROR for one in problems):
        output.append(("", f"No errors, {tally(problems)}."))
    return output


def sentence(problem: Problem) -> str:
    """The root cause with its detail and its worst effect."""
    detail = f": {problem.fault.detail.rstrip('.')}" if problem.fault.detail else ""
    effect = f" Impact: {clause(problem.effects[0], problem)}." if problem.effects else ""
    return f"{clause(problem)}{detail}.{effect}"


def errors(cluster: Cluster, problems: Sequence[Problem]) -> list[str]:
    """The components' own errors, except that of the first problem's `sentence`. A host that is down reports none."""
    hosts: dict[str, dict[str, None]] = {}
    for fault in (fault for one in problems for fault in one.errors):
        if fault.detail != problems[0].fault.detail and not cluster.facts.keys().isdisjoint(fault.hosts):
            hosts.setdefault(f"{fault.message}: {fault.detail.rstrip('.')}", {}).update(dict.fromkeys(fault.hosts))
    return [f"{abridged(list(names))}: {text}" for text, names in hosts.items()]


def error_lines(cluster: Cluster, problems: Sequence[Problem]) -> list[str]:
    found = [f"Error on {text}." for text in errors(cluster, problems)]
    more = len(found) - _MAX_PROBLEMS_SHOWN
    return found if more <= 0 else [*found[:-more], f"{more} more; -e kube_check_json=FILE writes all."]


def clause(problem: Problem, cause: Problem | None = None) -> str:
    """The fault's message, prefixed with its hosts unless they are the same as those of `cause`."""
    hosts, message = problem.fault.hosts, problem.fault.message
    if not hosts or (cause and hosts == cause.fault.hosts):
        return message
    return f"{abridged(hosts)}: {message}"


def healthy_summary(cluster: Cluster) -> str:
    """The single line for a healthy cluster."""
    voters = voting_members(cluster)
    leader = next((f" (leader {one['name']})" for one in voters if one["is_leader"]), "")
    remaining = [one["not_after"] - facts.epoch for facts in cluster.facts.values() for one in facts.certificates or ()]
    expiry = f", the first certificate expires in {min(remaining) / DAY:.0f} days" if remaining else ""
    counts = f"{count(cluster.hosts, 'host')}, {count(cluster.nodes, 'node')}, {count(voters, 'etcd member')}"
    return f"Healthy: {counts}{leader}{expiry}."


def tally(problems: Sequence[Problem]) -> str:
    """The number of errors and warnings, such as "1 error, 2 warnings"."""
    states = sorted({one.fault.state for one in problems})
    return ", ".join(count([one for one in problems if one.fault.state == name], name) for name in states)


def count(items: Collection[object], noun: str) -> str:
    """The number of items with the noun in singular or plural."""
    return f"{len(items)} {noun}{'' if len(items) == 1 else 's'}"


def document(cluster: Cluster, problems: Sequence[Problem], accepted: Collection[str]) -> Report:
    """The JSON report: the state of each condition, and the problems in order of severity."""
    states = {one.name: "accepted" if one.name in accepted else "ok" for one in CONDITIONS}
    failing: dict[str, str] = {}
    for one in (member for problem in problems for member in (problem, *problem.effects)):
        failing[one.condition.name] = min(one.fault.state, failing.get(one.condition.name, one.fault.state))
    return {
        "checked": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(cluster.now)),
        "state": state(problems),
        "conditions": {**states, **failing},
        "trial": trial.record(cluster),
        "status": status.of(cluster, accepted),
        "troubles": [
            {
                **_entry(one),
                "why": one.condition.why,
                "fix": one.fix,
                "effects": list(map(_entry, one.effects)),
                "errors": errors(cluster, [one]),
            }
            for one in problems
        ],
    }


def _entry(problem: Problem) -> _Effect:
    name, fault = problem.condition.name, problem.fault
    return _Effect(condition=name, state=fault.state, hosts=list(fault.hosts), seen=fault.message, detail=fault.detail)
