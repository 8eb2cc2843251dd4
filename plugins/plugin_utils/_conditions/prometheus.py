# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Format the result of a check in Prometheus' text exposition format."""

from datetime import UTC, datetime

from . import risks
from .model import ERROR, WARNING
from .report import Report

STATES = ("ok", WARNING, ERROR, "accepted")
_ESCAPES = str.maketrans({"\\": r"\\", '"': r"\"", "\n": r"\n"})


def render(report: Report, cluster_name: str, now: float) -> str:
    """Conditions and risks always have a series, so that a missing one means that the check did not run."""
    cluster = f'cluster="{cluster_name.translate(_ESCAPES)}"'
    conditions = {
        f'{cluster},condition="{name}",state="{state}"': int(state == current)
        for name, current in report["conditions"].items()
        for state in STATES
    }
    causes = [cause["state"] for cause in report["troubles"]]
    problems = {f'{cluster},state="{state}"': causes.count(state) for state in (WARNING, ERROR)}
    status = report["status"]
    found = {one["name"] for one in status["risks"]}
    known = {f'{cluster},risk="{name}"': int(name in found) for name in risks.NAMES}
    last = {f'{cluster},kind="{name}"': at for name, at in status["last"].items()}
    days = [datetime.fromisoformat(one["date"]).replace(tzinfo=UTC) for one in status["due"]]
    due = {cluster: int(min(days).timestamp())} if days else {}
    versions = {
        f'{cluster},component="{name}",version="{version.translate(_ESCAPES)}"': len(hosts)
        for name, by_version in status["versions"].items()
        for version, hosts in by_version.items()
    }
    run = {
        f'{cluster},playbook="{one["playbook"].translate(_ESCAPES)}",result="{one["result"]}"': int(one["started"])
        for one in status["runs"][:1]
    }
    return (
        _gauge("quorum_check_condition", "Whether the condition is in this state.", conditions)
        + _gauge("quorum_check_problems", "Number of root causes.", problems)
        + _gauge("quorum_check_risk", "Whether the cluster has this risk, and it is not accepted.", known)
        + _gauge("quorum_check_last_timestamp_seconds", "Unix time of the newest one of this kind, or 0.", last)
        + _gauge("quorum_check_due_timestamp_seconds", "Unix time of the next day on which something is due.", due)
        + _gauge("quorum_check_version_hosts", "Number of hosts that run this version.", versions)
        + _gauge("quorum_check_run_timestamp_seconds", "Unix time at which the last playbook started.", run)
        + _gauge("quorum_check_timestamp_seconds", "Unix time of the check.", {cluster: int(now)})
    )


def _gauge(name: str, description: str, values_by_labels: dict[str, int]) -> str:
    samples = "".join(f"{name}{{{labels}}} {value}\n" for labels, value in values_by_labels.items())
    return f"# HELP {name} {description}\n# TYPE {name} gauge\n{samples}"
