# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Text formatting for the timeline callback: durations, host lists, failures and the final summary."""

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import TypedDict

from .._inventory import access

NAMESPACE = "quorum.kubernetes."
MANY_HOSTS = 8
FAILURE_LINES = 40
STDERR_LINES = 5
# The password prompt of Ubuntu's new sudo: https://github.com/ansible/ansible/issues/86441
SUDO_TIMEOUT = re.compile("waiting for (privilege escalation|become success)")
SUDO_FIX = "Fix: raise ansible_timeout, or fix what delays sudo, such as DNS or LDAP."
UNREACHABLE = "E2981 the host is unreachable. Fix: reconnect or replace it, then run the playbook again"
AFTER_RESTORE = "; but do not repeat a restore that has finished: run cluster.yml"
# The next task reports the causes in these registered results, each once for all its hosts.
REPORTED_LATER = (
    "__preflight_info",
    "__preflight_delegated",
    "__reset_info",
    "__adopt_connection",
    "__kubeconfig_attempt",
)
# Ansible runs these for some host, but what they report concerns the inventory or the cluster.
CLUSTER_ACTIONS = re.compile(r"validate_inventory|check_report|cluster_bundle|cluster_downloads|\w+_plan")
RUN_ONCE_CLUSTER_ACTIONS = ("assert", "debug", "fail", "kube_health")
CENSORED = "the output is hidden because the task handles a secret (no_log)"
MAX_NODES = 20  # in the cluster summary
RECAP = ("ok", "changed", "unreachable", "failed", "skipped", "rescued", "ignored")


class NodeSummary(TypedDict, total=False):
    """One row of the node table."""

    name: str
    roles: str | list[str]
    version: str
    ready: bool
    unschedulable: bool
    internal_ip: str


class Summary(TypedDict, total=False):
    """The custom statistic `quorum_summary`, which the playbooks set. `next` has the lines under "Next steps"."""

    cluster: str
    version: str
    endpoint: str
    kubeconfig: str
    nodes: list[NodeSummary]
    next: list[str]


def clock(seconds: float) -> str:
    """Return seconds as `m:ss`, or as `h:mm:ss` from one hour on."""
    total = int(seconds)
    if total >= 3600:
        return f"{total // 3600}:{total // 60 % 60:02d}:{total % 60:02d}"
    return f"{total // 60}:{total % 60:02d}"


def duration(seconds: float) -> str:
    """Return a duration: with tenths of seconds below a minute, then in minutes and seconds."""
    if seconds < 60:
        return f"{seconds:.1f} s"
    total = round(seconds)
    return f"{total // 60} min {total % 60:02d} s"


def natural(name: str) -> list[tuple[int, int, str]]:
    """Return a key that sorts cp2 before cp10."""
    parts = re.split(r"(\d+)", name)
    return [(0, int(part), "") if part.isdigit() else (1, 0, part) for part in parts if part]


def host_list(hosts: Iterable[str]) -> str:
    """Return the names of the hosts in order. A long list is abbreviated and ends with a count."""
    names = sorted(hosts, key=natural)
    if len(names) <= MANY_HOSTS:
        return " ".join(names)
    return f"{' '.join(names[: MANY_HOSTS - 2])} ... {names[-1]} ({len(names)} hosts)"


def task_title(name: str) -> str:
    """Return a task's name without this collection's namespace: `node : Load kernel modules`."""
    return name.strip().removeprefix(NAMESPACE)


def change_counts(changes: Mapping[str, int]) -> str:
    """Return the number of changes by host, `cp1 (3) cp2 (1)`; for many hosts, only the total."""
    if len(changes) > MANY_HOSTS:
        return f"{len(changes)} hosts ({sum(changes.values())} in total)"
    return " ".join(f"{name} ({changes[name]})" for name in sorted(changes, key=natural))


def concerns_cluster(action: str, run_once: bool, result: Mapping[str, object]) -> bool:
    """Return whether a result says nothing about the host that Ansible attributes it to."""
    name, code = action.rpartition(".")[2], str(result.get("msg")).partition(" ")[0]
    if result.get("unreachable") or code == "E2981":
        return False
    if code == "E2124":  # another host was lost
        return True
    if action.startswith(NAMESPACE) and CLUSTER_ACTIONS.fullmatch(name):
        return True
    return run_once and name in RUN_ONCE_CLUSTER_ACTIONS


def access_failure(result: Mapping[str, object]) -> access.Failure | None:
    """Why Ansible could not use the host. The same words in the output of a command say nothing about that."""
    is_connection = result.get("unreachable") or "Error processing keyword" in str(result.get("msg"))
    return access.of_result(result) if is_connection else None


def failure_lines(result: Mapping[str, object], playbook: str = "") -> list[str]:
    """Return the message of a failed result, and the last lines of a command's standard error.

    Other fields, such as the module's arguments, are never shown. A user's own `playbook`, "", may include a restore.
    """
    if "censored" in result or result.get("_ansible_no_log"):
        return [CENSORED]
    lines = [line for line in str(result.get("msg") or "").splitlines() if line.strip()] or [
        "the task returned no error message"
    ]
    lines[0] = lines[0].removeprefix("Task failed: ")
    if failure := access_failure(result):
        lines += [] if "cause" in result else [f"Fix: {failure.fix}"]
    elif SUDO_TIMEOUT.search(lines[0]):
        lines.append(SUDO_FIX)
    elif result.get("unreachable"):
        lines.append(UNREACHABLE + (AFTER_RESTORE if playbook in ("restore", "") else ""))
    stderr = str(result.get("stderr") or result.get("module_stderr") or "").rstrip().splitlines()
    lines += [f"  {line}" for line in stderr[-STDERR_LINES:] if line.strip() and line.strip() not in "\n".join(lines)]
    if len(lines) > FAILURE_LINES:
        lines = [*lines[:FAILURE_LINES], f"... and {len(lines) - FAILURE_LINES} more lines (use -v to see them)"]
    return lines


def labelled(label: str, lines: Sequence[str], indent: int = 4) -> str:
    """Return a label with its lines. The second and later lines are indented."""
    return "\n".join([f"{label}{lines[0]}", *(f"{' ' * indent}{line}" for line in lines[1:])])


def note(host: str, lines: Sequence[str]) -> str:
    """Return the message of a debug task, after its host unless it starts with that name itself."""
    label = f"  {host}: " if host and not lines[0].startswith((f"{host}:", f"{host} ")) else "  "
    return labelled(label, lines, 4 if label.strip() else 2)


def columns(rows: Sequence[Sequence[str]], indent: int = 2) -> list[str]:
    """Return rows as lines with their columns aligned."""
    if not rows:
        return []
    widths = [max(len(cell) for cell in column) for column in zip(*rows, strict=True)]
    padding = " " * indent
    return [
        padding + "  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() for row in rows
    ]


def cluster_summary(summary: Summary) -> list[str]:
    """Return the cluster summary for the end of a run."""
    keys = ("cluster", "version", "endpoint", "kubeconfig")
    lines = [f"  {key:<10}  {value}" for key in keys if (value := summary.get(key))]
    nodes = [node_row(node) for node in summary.get("nodes") or ()]
    rest = []
    if len(nodes) > MAX_NODES:
        nodes.sort(key=lambda row: (row[1] == "Ready", row[1]))
        ready = sum(row[1].startswith("Ready") for row in nodes[MAX_NODES:])
        rest = [f"  and {len(nodes) - MAX_NODES} more ({ready} Ready); kubectl get nodes lists all"]
    if nodes:
        lines += ["", *columns([("NODE", "STATUS", "ROLES", "VERSION", "INTERNAL-IP"), *nodes[:MAX_NODES]]), *rest]
    next_steps = summary.get("next") or ()
    if next_steps:
        lines += ["", "Next steps", *(f"  {line}" for line in next_steps)]
    return lines


def node_row(node: NodeSummary) -> tuple[str, str, str, str, str]:
    roles = node.get("roles") or ()
    return (
        str(node.get("name", "")),
        ("Ready" if node.get("ready") else "NotReady") + (",SchedulingDisabled" if node.get("unschedulable") else ""),
        roles if isinstance(roles, str) else ",".join(str(role) for role in roles) or "-",
        str(node.get("version") or "-"),
        str(node.get("internal_ip") or "-"),
    )


def recap_line(host: str, width: int, totals: Mapping[str, int], is_short: bool = False) -> str:
    """Return the totals of a host as in Ansible's recap, which other programs parse. Short ones fit a terminal."""
    names = RECAP[:4] if is_short else RECAP
    shown = {name: totals["failures"] if name == "failed" else totals[name] for name in names}
    return f"{host:<{width}} : " + " ".join(f"{name}={value:<4}" for name, value in shown.items()).rstrip()
