# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Find crashed containers and their last log lines through the CRI, which works without an API server."""

from __future__ import annotations

import contextlib
import json
import re
from collections.abc import Iterator, Sequence
from typing import TypedDict

from .._core import log_lines
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import RC_TIMEOUT, Runner, run_checked
from .._host.runtime import Runtime
from .._kubeadm import disk_facts
from . import static_pods
from .static_pods import CriContainer

# A container that has restarted this often and has just started again is in a crash loop. In a new cluster, some
# containers exit once or twice until the API server is up.
CRASH_LOOP_RESTARTS = 4
JUST_STARTED_SECONDS = 60.0
# The restart count includes reboots and planned restarts. The kubelet's back-off tells of recent exits: it is 0, 10, 20
# and then 40 seconds.
CRASH_LOOP_BACKOFF_SECONDS = 30.0
# The kubelet's restart back-off is at most five minutes. A container that is down for longer has completed.
MAX_BACKOFF_SECONDS = 360.0
MAX_INSPECTED = 12
SYSTEM = "kube-system"
TERMINATION_LOG = "/dev/termination-log"  # mounted from the pod's directory
FIX = "correct the changed variable and run again"

# A component also exits if the old container still holds the port, or while etcd or the API server is restarting.
_TRANSIENT = re.compile(
    r"address already in use|connection refused|deadline exceeded|timed out|leader ?election lost", re.IGNORECASE
)
_SIGNAL_EXIT_CODES = (137, 143)
TRANSIENT_RESTARTS = 3


class Exited(TypedDict):
    """A container instance that has exited."""

    id: str
    name: str
    pod: str
    namespace: str
    restarts: int
    crash_loop: bool  # whether the container is in a crash loop
    replaced_at: float  # when its running successor was created; 0 if it is down


class Crash(Exited):
    """A container that failed or is in a crash loop."""

    exit_code: int
    message: str  # the log line that best explains the exit


class Containers(TypedDict, total=False):
    """The state of the containers on a host."""

    running: list[str]  # the names of the running kube-system containers
    exited: list[Crash]
    error: str  # the error message if the container runtime could not be queried


class _Status(TypedDict, total=False):
    id: str
    exitCode: int
    reason: str
    finishedAt: str
    logPath: str
    mounts: list[dict[str, str]]


def read(runner: Runner, disk: Disk, now: float) -> Containers:
    """Inspect the containers of this host. Raises QuorumError if the container runtime does not respond."""
    runtime = disk_facts.runtime(disk)
    argv = [*runtime.crictl, "ps", "--all", "--output", "json"]
    containers = static_pods.parse(
        run_checked(runner, argv, "E2541", static_pods.fix(runtime), timeout=10).stdout, runtime
    )
    running = [
        one for one in containers if one.get("state") == "CONTAINER_RUNNING" and _pod_label(one, "namespace") == SYSTEM
    ]
    exited = list(last_exits(containers, now))[:MAX_INSPECTED]
    inspected = _inspect(runner, runtime, [one["id"] for one in exited])
    statuses = {status["id"]: status for status in inspected if not _pod_is_deleted(disk, status)}
    return {
        "running": sorted(set(map(_name, running))),
        "exited": [
            {**one, "exit_code": status.get("exitCode", 0), "message": _last_log(disk, status)}
            for one in exited
            if (status := statuses.get(one["id"])) and _has_crashed(one, status)
        ],
    }


def _has_crashed(exited: Exited, status: _Status) -> bool:
    """Whether a container is down after a failure, or keeps crashing although it runs at the moment."""
    if not exited["replaced_at"]:
        return bool(status.get("exitCode") or exited["crash_loop"])
    if status.get("exitCode", 0) in (0, *_SIGNAL_EXIT_CODES) and status.get("reason") != "OOMKilled":
        return False  # it was stopped
    try:
        finished = log_lines.epoch(status.get("finishedAt", ""))
    except ValueError:
        return True
    return exited["replaced_at"] - finished >= CRASH_LOOP_BACKOFF_SECONDS


def last_exits(containers: Sequence[CriContainer], now: float) -> Iterator[Exited]:
    """The last exited instance of each container that is down or in a crash loop, system pods first."""
    instances: dict[tuple[str, str], list[CriContainer]] = {}
    last_of_pod: dict[str, CriContainer] = {}
    for one in sorted(containers, key=lambda one: int(one.get("createdAt") or 0), reverse=True):
        last_of_pod.setdefault(_pod_label(one, "uid"), one)
        instances.setdefault((_pod_label(one, "uid"), _name(one)), []).append(one)
    for newest, *older in sorted(instances.values(), key=lambda group: _pod_label(group[0], "namespace") != SYSTEM):
        attempt = (newest.get("metadata") or {}).get("attempt") or 0
        age = now - int(newest.get("createdAt") or 0) / static_pods.NANOSECONDS
        is_looping = attempt >= CRASH_LOOP_RESTARTS and age < MAX_BACKOFF_SECONDS
        if newest.get("state") == "CONTAINER_EXITED":
            exited = newest
            # An init container runs again after each reboot, and is followed by the pod's other containers.
            is_looping = is_looping and newest is last_of_pod[_pod_label(newest, "uid")]
        elif newest.get("state") == "CONTAINER_RUNNING" and older and is_looping and age < JUST_STARTED_SECONDS:
            exited = older[0]
            if exited.get("podSandboxId") != newest.get("podSandboxId"):  # as after a reboot
                continue
        else:
            continue
        yield Exited(
            id=str(exited.get("id")),
            name=_name(exited),
            pod=_pod_label(exited, "name"),
            namespace=_pod_label(exited, "namespace"),
            restarts=attempt,
            crash_loop=is_looping,
            replaced_at=0 if exited is newest else now - age,
        )


def is_crash_loop(restarts: int, exit_code: int, reason: str) -> bool:
    """Whether an exited container is in a crash loop. One restart is allowed, or more after a transient error."""
    transient = exit_code in (0, *_SIGNAL_EXIT_CODES) or bool(_TRANSIENT.search(reason))
    return restarts >= (TRANSIENT_RESTARTS if transient else 1)


def newest_containers(runner: Runner, disk: Disk, names: Sequence[str]) -> dict[str, CriContainer]:
    """The newest container of each of these components, running or not. Empty if the runtime does not respond."""
    runtime = disk_facts.runtime(disk)
    result = runner.run([*runtime.crictl, "ps", "--all", "--output", "json"], timeout=30)
    containers = static_pods.parse(result.stdout, runtime) if result.ok else []
    containers.sort(key=lambda one: int(one.get("createdAt") or 0))
    return {name: one for name in names for one in static_pods.component_containers(containers, name)}


def restart_count(container: CriContainer) -> int:
    return int((container.get("metadata") or {}).get("attempt") or 0)


def require_no_crash_loop(runner: Runner, disk: Disk, container: CriContainer, excused_restarts: int = 0) -> None:
    """Raise QuorumError with the container's error if it has exited and is in a crash loop."""
    restarts = restart_count(container) - excused_restarts
    if container.get("state") == "CONTAINER_EXITED" and restarts > 0:
        exit_code, reason = _exit_details(runner, disk, container)
        if is_crash_loop(restarts, exit_code, reason):
            problem = f"{_name(container)} is in CrashLoopBackOff (exit code {exit_code}): {reason}"
            raise QuorumError("E2574", problem, FIX)


def with_last_log(runner: Runner, disk: Disk, error: QuorumError, container: CriContainer | None) -> QuorumError:
    """Add the most relevant log line of a container to the timeout of a wait for it."""
    last_log = _exit_details(runner, disk, container)[1] if container and error.code == "E2572" else ""
    return QuorumError(error.code, f"{error.problem}; the component logged: {last_log}", FIX) if last_log else error


def _exit_details(runner: Runner, disk: Disk, container: CriContainer) -> tuple[int, str]:
    """A container's exit code, and the most relevant line of its log, else the runtime's message."""
    result = runner.run([*disk_facts.runtime(disk).crictl, "inspect", "--output", "json", container["id"]], timeout=30)
    try:
        status = json.loads(result.stdout)["status"]
    except (ValueError, KeyError):
        return 0, ""  # the kubelet has removed it
    last_log = log_lines.exit_reason(parse_log(disk.tail(str(status.get("logPath") or ""))))
    return int(status.get("exitCode") or 0), last_log or log_lines.sanitized(str(status.get("message") or ""))


def _name(container: CriContainer) -> str:
    return (container.get("metadata") or {}).get("name", "")


def _pod_label(container: CriContainer, label: str) -> str:
    return (container.get("labels") or {}).get(f"io.kubernetes.pod.{label}", "")


def _inspect(runner: Runner, runtime: Runtime, ids: Sequence[str]) -> list[_Status]:
    """Inspect containers in one call. If one was removed meanwhile, crictl prints nothing, so retry one by one."""
    if not ids:
        return []
    result = runner.run([*runtime.crictl, "inspect", "--output", "json", *ids], timeout=10)
    if result.rc == RC_TIMEOUT:
        raise QuorumError("E2541", f"crictl inspect failed: {result.reason()}", static_pods.fix(runtime))
    if not result.ok or "\n}\n{" in result.stdout:  # before 1.31, crictl prints one document for each container
        return [status for one in ids for status in _inspect(runner, runtime, [one])] if len(ids) > 1 else []
    parsed = json.loads(result.stdout)
    return [one["status"] for one in (parsed if isinstance(parsed, list) else [parsed])]


def _pod_is_deleted(disk: Disk, status: _Status) -> bool:
    """The kubelet removes a deleted pod's directory at once, but may leave its killed containers for a minute."""
    mounts = status.get("mounts") or ()
    return any(one["containerPath"] == TERMINATION_LOG and not disk.exists(one["hostPath"]) for one in mounts)


def _last_log(disk: Disk, status: _Status) -> str:
    """The last log lines, prefixed with the termination reason if that is specific, such as OOMKilled."""
    log = log_lines.exit_reason(parse_log(disk.tail(status.get("logPath") or "")))
    reason = status.get("reason") or ""
    return log if reason in ("", "Error", "Completed") else f"{reason} {log}".strip()


def parse_log(text: str) -> list[str]:
    """The messages in a container's log. Like the kubelet, this reads the CRI format and JSON lines."""
    messages = []
    for line in text.splitlines():
        if line.startswith('{"log":'):
            with contextlib.suppress(ValueError):  # the line is still being written
                messages.append(json.loads(line)["log"].rstrip("\n"))
        else:
            messages += line.split(" ", 3)[3:]
    return messages
