# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Format the result of a check in Prometheus' text exposition format."""

from .model import ERROR, WARNING
from .report import Report

STATES = ("ok", WARNING, ERROR, "accepted")
_ESCAPES = str.maketrans({"\\": r"\\", '"': r"\"", "\n": r"\n"})


def render(report: Report, cluster_name: str, now: float) -> str:
    """Every series is always present, so that a missing one means that the check did not run."""
    cluster = f'cluster="{cluster_name.translate(_ESCAPES)}"'
    conditions = {
        f'{cluster},condition="{name}",state="{state}"': int(state == current)
        for name, current in report["conditions"].items()
        for state in STATES
    }
    causes = [cause["state"] for cause in report["troubles"]]
    problems = {f'{cluster},state="{state}"': causes.count(state) for state in (WARNING, ERROR)}
    return (
        _gauge("quorum_check_condition", "Whether the condition is in this state.", conditions)
        + _gauge("quorum_check_problems", "Number of root causes.", problems)
        + _gauge("quorum_check_timestamp_seconds", "Unix time of the check.", {cluster: int(now)})
    )


def _gauge(name: str, description: str, values_by_labels: dict[str, int]) -> str:
    samples = "".join(f"{name}{{{labels}}} {value}\n" for labels, value in values_by_labels.items())
    return f"# HELP {name} {description}\n# TYPE {name} gauge\n{samples}"
