# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What check.yml reports below its verdict: versions, backups, what falls due, known risks and the last runs."""

import re
import shlex
from collections.abc import Collection, Iterable, Iterator
from datetime import UTC, date, datetime, timedelta
from typing import TypedDict

from ...module_utils._core import log_lines
from ...module_utils._host.run_history import FAILED, INTERRUPTED, PARTIAL, RUNNING, SUCCEEDED, Run
from . import risks
from .control_plane import voting_members
from .machines import duration, renewal_fix
from .model import WARNING, Cluster, abridged

DUE_DAYS = 90
_REHEARSAL = re.compile(r"--tags (\S+,)?rehearse\b")
_RUNS_SHOWN, _RUNS_REPORTED, _DUE_SHOWN = 3, 20, 10
#: If the control planes disagree about a run, the last of these is true. One that was down has missed the end.
_CERTAINTY = (INTERRUPTED, RUNNING, FAILED, PARTIAL, SUCCEEDED)


class Due(TypedDict):
    date: str
    subject: str
    fix: str


class Status(TypedDict):
    """A part of the JSON report. Times are epoch seconds."""

    versions: dict[str, dict[str, list[str]]]  # the hosts of each version of each component, the commonest first
    last: dict[str, int]  # 0 if none was found
    due: list[Due]
    risks: list[risks.Found]
    runs: list[Run]  # newest first


def of(cluster: Cluster, accepted: Collection[str]) -> Status:
    facts, runs = cluster.facts.values(), _runs(cluster)
    saved = {"snapshot": [one.snapshots for one in facts], "backup": [one.backup for one in facts]}
    saved["upload"] = [one.upload for one in facts]
    times = {name: [one.get("last", 0) for one in found if one] for name, found in saved.items()}
    finished = (one for one in runs if one["result"] in (SUCCEEDED, PARTIAL))
    times["rehearsal"] = [one["started"] for one in finished if _REHEARSAL.search(one["playbook"])]
    horizon = cluster.today + timedelta(DUE_DAYS)
    return {
        "versions": _versions(cluster),
        "last": {name: int(max(found, default=0)) for name, found in times.items()},
        "due": [
            Due(date=str(day), subject=log_lines.printable(subject), fix=log_lines.printable(fix))
            for day, subject, fix in sorted(_due(cluster))
            if cluster.today <= day <= horizon
        ],
        "risks": risks.find(cluster, accepted),
        "runs": runs[:_RUNS_REPORTED],
    }


def rows(status: Status, now: float) -> Iterator[tuple[str, str, str]]:
    """The state, label and text of each row in the terminal and on the page."""
    if status["versions"]:
        yield "", "versions", ", ".join(f"{name} {_spread(found)}" for name, found in status["versions"].items())
        ages = (f"{name} {f'{duration(now - at)} ago' if at else 'none'}" for name, at in status["last"].items())
        yield "", "last", ", ".join(ages)
    for due in status["due"][:_DUE_SHOWN]:
        yield WARNING, "due", f"{due['date']}: {due['subject']}. Fix: {due['fix']}."
    if (more := len(status["due"]) - _DUE_SHOWN) > 0:
        yield "", "due", f"{more} more; -e kube_check_json=FILE writes all."
    for risk in status["risks"]:
        yield WARNING, "risk", f"{risk['name']}: {risk['seen']}. Fix: {risk['fix']}."
    for run in status["runs"][:_RUNS_SHOWN]:
        started, command = datetime.fromtimestamp(run["started"], UTC), f"{run['playbook']} {run['options']}".strip()
        source = ", ".join(filter(None, (run["who"], run["collection"], run["commit"] and f"git {run['commit']}")))
        state = WARNING if run["result"] in (FAILED, INTERRUPTED, PARTIAL) else ""
        yield state, "run", log_lines.printable(f"{started:%Y-%m-%d %H:%M} UTC {command} {run['result']} ({source})")


def _spread(hosts_by_version: dict[str, list[str]]) -> str:
    usual, *others = hosts_by_version
    return usual + "".join(f" ({abridged(hosts_by_version[one])}: {one})" for one in others)


def _versions(cluster: Cluster) -> dict[str, dict[str, list[str]]]:
    packages = ((host, one.runtime_versions) for host, one in cluster.facts.items())
    found = {
        "Kubernetes": _by_version((node["name"], node["version"]) for node in cluster.objects.nodes),
        "etcd": _by_version((member["name"], member["version"]) for member in voting_members(cluster)),
        "containerd": _by_version((host, one.installed.partition("-")[0]) for host, one in packages if one),
    }
    return {name: hosts for name, hosts in found.items() if hosts}


def _by_version(pairs: Iterable[tuple[str, str | None]]) -> dict[str, list[str]]:
    hosts: dict[str, list[str]] = {}
    for host, version in pairs:
        if version:
            hosts.setdefault(log_lines.printable(version).removeprefix("v"), []).append(log_lines.printable(host))
    return dict(sorted(hosts.items(), key=lambda item: -len(item[1])))


def _due(cluster: Cluster) -> Iterator[tuple[date, str, str]]:
    for line, release in risks.ends_of_life(cluster):
        yield (
            release.end_of_life,
            f"Kubernetes {line} reaches its end of life",
            "raise kube_version, then run upgrade.yml",
        )
    certificates: dict[tuple[date, str], list[tuple[str, str]]] = {}
    for host, facts in cluster.facts.items():
        usual = f"{'wait for the renewal timer, or ' if facts.renews else ''}run renew_certs.yml"
        for one in facts.certificates or ():
            # A kubelet rotates its own after 70 to 90 % of their lifetime. CertificatesAreValid reports a failure.
            if not (one.get("error") or one["name"].startswith("kubelet-")):
                key = _day(one["not_after"]), renewal_fix(one["name"]) or usual
                certificates.setdefault(key, []).append((host, one["name"]))
    for (day, fix), pairs in certificates.items():
        hosts, names = (sorted(set(column)) for column in zip(*pairs, strict=True))
        yield day, f"certificates expire on {abridged(hosts)}: {abridged(names, 3)}", fix
    grants = sorted({one for view in cluster.views.values() for one in view.users or ()}, key=lambda one: one.expires)
    for grant in {(one.user, one.role, one.namespace): one for one in grants}.values():
        values = {"kube_user": grant.user, "kube_user_role": grant.role, "kube_user_namespace": grant.namespace}
        options = " ".join(f"-e {shlex.quote(f'{name}={value}')}" for name, value in values.items() if value)
        yield _day(grant.expires), f"the kubeconfig of {grant.user} expires", f"run kubeconfig.yml {options}"


def _day(timestamp: float) -> date:
    return datetime.fromtimestamp(min(timestamp, 2**37), UTC).date()  # a user can edit the annotation


def _runs(cluster: Cluster) -> list[Run]:
    found = (run for facts in cluster.facts.values() for run in facts.runs or () if run["result"] in _CERTAINTY)
    merged = {run["id"]: run for run in sorted(found, key=lambda run: _CERTAINTY.index(run["result"]))}
    return sorted(merged.values(), key=lambda run: -run["started"])
