# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Containers of this host that ended with an error, and their last words. This needs no API server."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence

from ..core import last_words
from ..core.disk import Disk
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.runner import RC_TIMEOUT, Runner, run_checked
from . import static_pods

# A container that ended this often and runs for so short a time will end again. In a new cluster some end once or twice
# until the API server answers.
OFTEN = 4
SHORT_SECONDS = 60.0
# The kubelet waits at most five minutes before it starts one again. After that a job has done its work.
AGAIN_SECONDS = 360.0
# The first ones show the cause.
INSPECTED = 12
SYSTEM = "kube-system"


def read(runner: Runner, disk: Disk, now: float) -> Json:
    """The containers that ended with an error or again and again, and the names of system containers that run.

    Raises QuorumError if the container runtime does not answer.
    """
    argv = [*static_pods.CRICTL, "ps", "--all", "--output", "json"]
    listed = static_pods.parse(run_checked(runner, argv, "E2541", static_pods.FIX, timeout=10).stdout)
    running = [one for one in listed if one.get("state") == "CONTAINER_RUNNING" and _namespace(one) == SYSTEM]
    ended = list(ended_lately(listed, now))[:INSPECTED]
    found = {status["id"]: status for status in _statuses(runner, [one["id"] for one in ended])}
    known = [(one, found[one["id"]]) for one in ended if one["id"] in found]
    return {
        "running": sorted({str((one.get("metadata") or {}).get("name")) for one in running}),
        "ended": [
            {**one, "exit_code": status.get("exitCode", 0), "said": _said(disk, status)}
            for one, status in known
            if status.get("exitCode") or one["again"]
        ],
    }


def ended_lately(listed: Sequence[Json], now: float) -> Iterator[Json]:
    """Of each container of a pod the last one, if it has ended or has just been started again; system pods first."""
    lives: dict[tuple[str, str], list[Json]] = {}
    for one in sorted(listed, key=lambda one: int(one.get("createdAt") or 0), reverse=True):
        labels = one.get("labels") or {}
        name = str((one.get("metadata") or {}).get("name", ""))
        lives.setdefault((str(labels.get("io.kubernetes.pod.uid")), name), []).append(one)
    for (_uid, name), (last, *before) in sorted(lives.items(), key=lambda life: _namespace(life[1][0]) != SYSTEM):
        attempt = int((last.get("metadata") or {}).get("attempt") or 0)
        age = now - int(last.get("createdAt") or 0) / static_pods.NANOSECONDS
        if last.get("state") == "CONTAINER_RUNNING":
            if not (before and age < SHORT_SECONDS and attempt >= OFTEN):
                continue
            last = before[0]
        elif last.get("state") != "CONTAINER_EXITED":
            continue
        labels = last.get("labels") or {}
        yield {
            "id": str(last.get("id")),
            "name": name,
            "pod": str(labels.get("io.kubernetes.pod.name", "")),
            "namespace": _namespace(last),
            "restarts": attempt,
            "again": attempt >= OFTEN and age < AGAIN_SECONDS,
        }


def _namespace(one: Json) -> str:
    return str((one.get("labels") or {}).get("io.kubernetes.pod.namespace", ""))


def _statuses(runner: Runner, ids: Sequence[str]) -> list[Json]:
    """How containers ended, in one call. If one is gone meanwhile, crictl says nothing of the others either."""
    if not ids:
        return []
    answer = runner.run([*static_pods.CRICTL, "inspect", "--output", "json", *ids], timeout=10)
    if answer.rc == RC_TIMEOUT:
        raise QuorumError("E2541", f"crictl inspect failed: {answer.reason()}", static_pods.FIX)
    if not answer.ok:
        return [status for one in ids for status in _statuses(runner, [one])] if len(ids) > 1 else []
    found = json.loads(answer.stdout)
    return [one["status"] for one in (found if isinstance(found, list) else [found])]


def _said(disk: Disk, status: Json) -> str:
    """The last words of a container, after the reason that the runtime gives if it tells more."""
    said = last_words.of(log_lines(disk.tail(str(status.get("logPath") or ""))))
    reason = str(status.get("reason") or "")
    return said if reason in ("", "Error", "Completed") else f"{reason} {said}".strip()


def log_lines(text: str) -> list[str]:
    """The lines of a container's log without what the runtime adds: time, stream and a mark for whole lines."""
    return [line.split(" ", 3)[3] for line in text.splitlines() if line.count(" ") >= 3]
