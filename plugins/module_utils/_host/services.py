# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The state of systemd services, and the actions that bring them to the desired state.

A service is restarted if one of its files is newer than the service's start time. So if a run is killed after writing
a file, the next run still restarts the service.
"""

from __future__ import annotations

import functools
import re
import time
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from .._core import log_lines
from .._core.disk import Disk
from .._core.runner import Runner

# Arguments of systemctl; the name of the service follows.
SHOW = (
    "show",
    "--property=LoadState,ActiveState,UnitFileState,NeedDaemonReload,ActiveEnterTimestampMonotonic,"
    "ExecMainStartTimestampMonotonic,StateChangeTimestampMonotonic",
)
LOG_LINES = 40
# These follow a panic, and do not count.
_GO_STACK, _STACK_LINES = (
    re.compile(r"\s*(?:goroutine \d|created by |\S+\(.*\)$|\S+\.(?:go|s):\d+(?: \+0x.*)?$|$)"),
    2000,
)
_RUNNING = ("active", "activating", "reloading")


@dataclass(frozen=True)
class DesiredService:
    """The desired state of a service. `state` is started or stopped. None leaves `state` or `enabled` unchanged."""

    name: str
    state: str | None = None
    enabled: bool | None = None
    restart_on: Sequence[str] = ()
    reload_on: Sequence[str] = ()


@dataclass(frozen=True)
class ServiceStatus:
    """The current state of a service. Times are Unix timestamps, or 0 if it never started.

    An activating service is `running` but not `ready`. `settled_at` is the time of its last state change or reload.
    """

    exists: bool = False
    running: bool = False
    enabled: bool = False
    needs_daemon_reload: bool = False
    started_at: float = 0.0
    settled_at: float = 0.0
    ready: bool = False


@functools.lru_cache(maxsize=1)
def boot_time() -> float:
    """The wall-clock time at which the monotonic clock was zero. Cached, so that start times are comparable."""
    return time.time() - time.clock_gettime(time.CLOCK_MONOTONIC)


def is_kubelet_active(runner: Runner) -> bool:
    return runner.run(["systemctl", "is-active", "--quiet", "kubelet.service"], timeout=30).ok


def drop_ins(disk: Disk, name: str) -> list[str]:
    """The texts of a service's local drop-ins, in the order in which systemd applies them."""
    directory = f"/etc/systemd/system/{name}.service.d"
    return [disk.read(f"{directory}/{file}") for file in disk.names(directory) if file.endswith(".conf")]


def path_flag(texts: Iterable[str], flag: str) -> str:
    """The last absolute path that these unit or environment files give to a flag, "" if there is none."""
    lines = (line for text in texts for line in text.splitlines() if not line.lstrip().startswith(("#", ";")))
    values = re.findall(rf"""--{flag}[= ]["']?(/[^\s"'\\]*)""", "\n".join(lines))
    return values[-1] if values else ""


def log_tail(runner: Runner, unit: str) -> str:
    """The most relevant recent log line of a service. Avoids `--unit`, which would include systemd's own messages."""
    argv = ["journalctl", f"_SYSTEMD_UNIT={unit}.service", "--lines", str(_STACK_LINES), "--output", "cat", "--quiet"]
    lines = [line for line in runner.run(argv, timeout=10).stdout.splitlines() if not _GO_STACK.match(line)]
    return log_lines.exit_reason(lines[-LOG_LINES:])


def file_times(service: DesiredService) -> dict[str, float]:
    """The modification time of each file in `restart_on` and `reload_on`; 0 for a missing file."""
    return {path: Disk().modified(path) for path in (*service.restart_on, *service.reload_on)}


def parse_show(text: str, booted: float) -> ServiceStatus:
    """Parse the output of ``systemctl show``. `booted` is the result of `boot_time`."""
    values = dict(line.split("=", 1) for line in text.splitlines() if "=" in line)

    def timestamp(name: str) -> float:
        microseconds = int(values.get(name) or 0)
        return booted + microseconds / 1e6 if microseconds else 0.0

    return ServiceStatus(
        exists=values.get("LoadState") == "loaded",
        running=values.get("ActiveState") in _RUNNING,
        enabled=values.get("UnitFileState", "").startswith("enabled"),
        needs_daemon_reload=values.get("NeedDaemonReload") == "yes",
        # Timers have no process.
        started_at=timestamp("ExecMainStartTimestampMonotonic") or timestamp("ActiveEnterTimestampMonotonic"),
        settled_at=timestamp("StateChangeTimestampMonotonic"),
        ready=values.get("ActiveState") == "active",
    )


def needs_daemon_reload(desired: DesiredService, current: ServiceStatus, changed: Iterable[str]) -> bool:
    """Whether systemd has to reread the unit. It does not notice a drop-in in a new directory by itself."""
    listed = [path for path in desired.restart_on if f"/{desired.name}.service.d/" in path]
    # A service that stays stopped would remain older than its files in every run.
    mtimes = file_times(desired) if current.running or desired.state == "started" else {}
    has_new_drop_in = any(f"/{desired.name}.service.d/" in path for path in changed)
    return current.needs_daemon_reload or has_new_drop_in or _is_newer(listed, current.started_at, changed, mtimes)


def actions(
    desired: DesiredService, current: ServiceStatus, changed: Iterable[str], mtimes: dict[str, float]
) -> list[str]:
    """The systemctl verbs that bring a service to its desired state, in order.

    `changed` are the paths that this run changes, and `mtimes` is the result of `file_times`.
    """
    verbs: list[str] = []
    if desired.enabled is not None and desired.enabled != current.enabled:
        verbs.append("enable" if desired.enabled else "disable")
    if desired.state == "stopped":
        return verbs + (["stop"] if current.running else [])
    if not current.running:
        return verbs + (["start"] if desired.state == "started" else [])
    if _is_newer(desired.restart_on, current.started_at, changed, mtimes):
        return [*verbs, "restart"]
    if _is_newer(desired.reload_on, current.settled_at, changed, mtimes):
        return [*verbs, "reload"]
    return verbs


def _is_newer(paths: Iterable[str], since: float, changed: Iterable[str], mtimes: dict[str, float]) -> bool:
    changed_paths = set(changed)
    return any(path in changed_paths or mtimes.get(path, 0.0) > since for path in paths)
