# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Ties the cluster lock to the life of a run, with one background process, a keeper, for each locked host.

Ansible runs no task during another task or after a failure, so tasks can neither renew nor release the lock reliably.
A keeper is forked from the worker that acquired the lock, and inherits its connection and become settings. It renews
the lock until it is told to stop or ansible-playbook has died, and then releases it.

The processes of a run communicate through files in a private directory:

    HOST.keeper   flocked while the keeper lives; removing it tells the keeper to stop
    HOST.status   the outcome of the last renewal that the host answered; removed when the lock is released
    lost          why the run has lost the lock, which is final
    result        how the run has ended, for the history on the hosts
"""

import contextlib
import fcntl
import json
import os
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import IO, NamedTuple
from urllib.parse import quote, unquote

from ...module_utils._core import run_lock
from ...module_utils._core.module import Result
from . import run_identity
from .forks import fork, run_with_timeout

POLL_SECONDS = 0.1

ModuleCall = Callable[[str], Result]
"""Runs the module kube_lock on a host with this `state`."""


@dataclass(frozen=True)
class Timing:
    """Durations in seconds."""

    renew: float = 20  # between renewals
    retry: float = 5  # after a failed renewal
    call: float = 45  # after which a module call is killed
    valid: float = run_lock.VALID_SECONDS
    confirm: float = 120  # for which a task waits until the lock is confirmed
    release: float = 30  # for which the run waits until the lock is released


class Status(NamedTuple):
    """`sent` is wall-clock time, because the monotonic clock stops while a laptop is suspended."""

    sent: float
    refused: bool


@dataclass(frozen=True)
class Keepers:
    """The keepers of the run whose main process is `pid`."""

    directory: Path
    pid: int
    timing: Timing = Timing()

    def hosts(self) -> list[str]:
        """The hosts on which this run keeps the lock."""
        return sorted(unquote(path.stem) for path in self.directory.glob("*.keeper"))

    def start(self, host: str, call: ModuleCall, sent: float) -> None:
        """Keep the lock that `host` granted to a request at the time `sent`. A host gets only one keeper."""
        self.directory.mkdir(exist_ok=True)
        self._record(host, Status(sent, refused=False))
        with self._path(host, "keeper").open("a") as marker:
            if _try_flock(marker):
                fork(lambda: self._keep(host, call, marker, sent))

    def stop(self, result: str = "") -> list[str]:
        """Release the lock on all hosts, and return those on which that failed."""
        markers, deadline = {}, time.monotonic() + self.timing.release
        if self.hosts():
            _write(self.directory / "result", result)
        with contextlib.ExitStack() as files:
            for host in self.hosts():
                with contextlib.suppress(FileNotFoundError):  # another worker is stopping it
                    markers[host] = files.enter_context(self._path(host, "keeper").open())
                    self._path(host, "keeper").unlink()
            while not all(_try_flock(one, fcntl.LOCK_SH) for one in markers.values()) and time.monotonic() < deadline:
                time.sleep(POLL_SECONDS)
        return [host for host in markers if self._path(host, "status").exists()]

    def result(self) -> str:
        """What `stop` was given. "" if the run was killed."""
        return _read(self.directory / "result") if run_identity.is_running(self.pid) else ""

    def confirm(self) -> None:
        """Wait until this run is known to hold the lock, or raise QuorumError. Does nothing in a run without keepers.

        One host's confirmation is enough, because another run needs the lock on every host that it can reach. Such a
        run may briefly hold it on a host that has rebooted, until the next host refuses.
        """
        deadline = time.monotonic() + self.timing.confirm
        while not self._loss() and (doubt := self._doubt()):
            if time.monotonic() > deadline:
                _write(self.directory / "lost", doubt)
            time.sleep(POLL_SECONDS)
        self.fail_if_lost()

    def fail_if_lost(self) -> None:
        if reason := self._loss():
            raise run_lock.lost(reason)

    def _loss(self) -> str:
        return _read(self.directory / "lost")

    def _doubt(self) -> str:
        texts = {host: _read(self._path(host, "status")) for host in self.hosts()}
        statuses = {host: Status(*json.loads(text)) for host, text in texts.items() if text}
        if refusing := [host for host, status in statuses.items() if status.refused]:
            return f"another run holds it on {', '.join(refusing)}"
        if statuses and all(time.time() - status.sent > self.timing.valid for status in statuses.values()):
            return f"it could not be renewed on {', '.join(statuses)}"
        return ""

    def _keep(self, host: str, call: ModuleCall, marker: IO[str], sent: float) -> bool:
        pause = self.timing.renew
        while _is_linked(marker) and run_identity.is_running(self.pid):
            if abs(time.time() - sent) >= pause and not self._loss():  # the clock may be set back
                sent = time.time()
                renewed = run_with_timeout(lambda: self._renew(host, call), self.timing.call)
                pause = self.timing.renew if renewed else self.timing.retry
            time.sleep(POLL_SECONDS)
        released = run_with_timeout(lambda: not call("absent").get("failed"), self.timing.call)
        if released:
            self._path(host, "status").unlink()
        return released

    def _renew(self, host: str, call: ModuleCall) -> bool:
        sent, result = time.time(), call("present")
        if result.get("code") == run_lock.LOST:
            _write(self.directory / "lost", f"another run took it over on {host}")
        elif result.get("code") == run_lock.HELD or not result.get("failed"):
            self._record(host, Status(sent, refused=bool(result.get("failed"))))
        return not result.get("failed")

    def _record(self, host: str, status: Status) -> None:
        _write(self._path(host, "status"), json.dumps(status))

    def _path(self, host: str, suffix: str) -> Path:
        return self.directory / f"{quote(host, safe='')}.{suffix}"


def _try_flock(stream: IO[str], kind: int = fcntl.LOCK_EX) -> bool:
    try:
        fcntl.flock(stream, kind | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _is_linked(stream: IO[str]) -> bool:
    try:
        return os.path.samestat(os.fstat(stream.fileno()), os.stat(stream.name))
    except FileNotFoundError:
        return False


def _read(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8")
    except FileNotFoundError:
        return ""


def _write(path: Path, text: str) -> None:
    draft = path.with_name(f"{os.getpid()}.draft")
    draft.write_text(text, encoding="utf-8")
    draft.replace(path)
