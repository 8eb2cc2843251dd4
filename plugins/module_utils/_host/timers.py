# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""systemd timers that run a program of this collection: install them, remove them, and tell if they are up to date.

Each host's facts include a fingerprint of its timers. If it matches the desired `Timer`, playbooks skip the task.
"""

from __future__ import annotations

import hashlib
import os
import re
import secrets
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from .._core.disk import Disk
from .._core.runner import Runner, run_checked
from . import files as host_files
from . import services
from .files import DesiredFile
from .services import DesiredService

if TYPE_CHECKING:
    from .configuration import HostConfig

UNITS = "/etc/systemd/system"
SETTINGS = "/etc/quorum-timers"
PUBLIC, PRIVATE = 0o644, 0o600
#: Prefix of the comments that list the paths a service needs. AssertPathExists= is not used, because a failed assertion
#: does not mark the unit as failed.
REQUIRES = "# Requires "

_TIMER_UNIT = re.compile(r"(quorum-.+)\.timer")
_REQUIRED_PATH = re.compile(rf"^(?:{REQUIRES}|AssertPathExists=)(.+)$", re.MULTILINE)


class Paths(NamedTuple):
    """The files of a timer, in the order of their removal. In `stamp`, systemd records the last run."""

    settings: str
    program: str
    service: str
    stamp: str
    timer: str


@dataclass(frozen=True)
class Timer:
    """The desired state of a timer. `name` starts with quorum-, and `service` and `timer` are the unit files.

    `program` comes from `zipapp.build`. `settings` is the content of a file that only root can read, "" for no file.
    """

    name: str
    schedule: str
    program: bytes = field(repr=False)
    service: str
    timer: str
    settings: str = field(default="", repr=False)


def paths_of(name: str) -> Paths:
    return Paths(
        f"{SETTINGS}/{name}.json",
        f"/usr/local/lib/{name}.pyz",
        f"{UNITS}/{name}.service",
        f"/var/lib/systemd/timers/stamp-{name}.timer",
        f"{UNITS}/{name}.timer",
    )


def timer_unit(description: str, schedule: str, spread: str = "5min", interval: int = 0) -> str:
    """A timer unit. Each host adds its own fixed delay of up to `spread`, and catches up on a run that it missed.

    With `interval`, it also runs that many seconds after the boot and after each run.
    """
    repeat = f"OnActiveSec={interval}\nOnUnitInactiveSec={interval}\nAccuracySec=1\n" if interval else ""
    return (
        f"# Ansible managed\n\n[Unit]\nDescription={description}\n\n"
        f"[Timer]\nOnCalendar={schedule}\nRandomizedDelaySec={spread}\nFixedRandomDelay=yes\nPersistent=yes\n{repeat}\n"
        "[Install]\nWantedBy=timers.target\n"
    )


def install(timer: Timer, host: HostConfig, disk: Disk, check_mode: bool) -> None:
    """Write the files that differ, and start the timer. The diff shows only the units."""
    paths = _paths_on(disk, timer.name)
    # Fact gathering finds timers by their timer unit. Write it first, so that a partial installation is detected.
    unit = DesiredFile(paths.timer, timer.timer, validate=("systemd-analyze", "calendar", timer.schedule))
    host.write_files([unit, DesiredFile(paths.service, timer.service)])
    write(paths.program, timer.program, PUBLIC, host, check_mode)
    if timer.settings:
        write(paths.settings, timer.settings.encode(), PRIVATE, host, check_mode)
    else:
        host.remove_files([paths.settings])
    host.apply_services(_services(paths))


def remove(name: str, host: HostConfig, runner: Runner, disk: Disk, check_mode: bool) -> None:
    """Stop the timer and its running job, and remove its files."""
    paths = _paths_on(disk, name)
    existing = [path for path in paths if os.path.lexists(path)]
    for path, verb in ((paths.timer, ["disable", "--now"]), (paths.service, ["stop"])):
        if path in existing and not check_mode:
            run_checked(runner, ["systemctl", *verb, os.path.basename(path)], "E2356", timeout=120)
    host.remove_files(existing)
    if existing and not check_mode:
        disk.remove_if_empty(SETTINGS)
        run_checked(runner, ["systemctl", "daemon-reload"], "E2356", timeout=60)


def fingerprints(runner: Runner, disk: Disk) -> dict[str, str]:
    """The fingerprint of each installed timer, by name.

    It is "" if the timer is stopped, disabled or not reloaded, or if a path that its service requires is missing.
    """
    names = [match[1] for match in map(_TIMER_UNIT.fullmatch, disk.names(UNITS)) if match]
    return {name: _installed_fingerprint(runner, disk, name) for name in names}


def matches(timer: Timer, fingerprint: str) -> bool:
    """Whether `install` would change nothing on the host that reported this fingerprint."""
    contents = (timer.program, timer.service.encode(), timer.timer.encode())
    return fingerprint == _fingerprint(contents, timer.settings.encode(), fingerprint.rpartition(":")[2])


def _installed_fingerprint(runner: Runner, disk: Disk, name: str) -> str:
    paths = _paths_on(disk, name)
    for service in _services(paths):
        shown = runner.run(["systemctl", *services.SHOW, service.name], timeout=30).stdout
        status = services.parse_show(shown, services.boot_time())
        if status.needs_daemon_reload or services.actions(service, status, (), services.file_times(service)):
            return ""
    required = _REQUIRED_PATH.findall(disk.read(paths_of(name).service))
    settings = _read(paths.settings, PRIVATE)
    has_invalid_settings = os.path.lexists(paths.settings) and not settings
    if has_invalid_settings or not all(disk.exists(path.replace("%%", "%")) for path in required):
        return ""
    contents = [_read(path, PUBLIC) for path in (paths.program, paths.service, paths.timer)]
    return _fingerprint(contents, settings, secrets.token_hex(16))


def _fingerprint(contents: Sequence[bytes], settings: bytes, salt: str) -> str:
    digest = hashlib.sha256(b"".join(hashlib.sha256(content).digest() for content in contents)).digest()
    if not settings:
        return f"sha256:{digest.hex()}"
    # Settings may contain passwords, and facts may be logged. So this is a salted, FIPS-approved password hash.
    key = hashlib.pbkdf2_hmac("sha256", digest + settings, salt.encode(), 600_000)
    return f"pbkdf2:{key.hex()}:{salt}"


def _paths_on(disk: Disk, name: str) -> Paths:
    return Paths(*map(disk.path, paths_of(name)))


def _services(paths: Paths) -> list[DesiredService]:
    service, timer = os.path.basename(paths.service), os.path.basename(paths.timer)
    return [DesiredService(service), DesiredService(timer, "started", enabled=True, restart_on=(paths.timer,))]


def _read(path: str, mode: int) -> bytes:
    """A file's content. Empty if the file is missing, or has another mode or owner."""
    try:
        with open(path, "rb") as file:
            info = os.fstat(file.fileno())
            return file.read() if (info.st_mode & 0o7777, info.st_uid) == (mode, os.geteuid()) else b""
    except FileNotFoundError:
        return b""


def write(path: str, content: bytes, mode: int, host: HostConfig, check_mode: bool) -> None:
    """Write a file that does not appear in the diff."""
    if _read(path, mode) != content:
        host.changes.append(f"write {path}")
        if not check_mode:
            host_files.replace(path, content, lambda new: os.chmod(new, mode))
