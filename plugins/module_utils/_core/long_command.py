# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run long kubeadm commands so that they survive a lost SSH connection or a killed module.

Each runs as the transient systemd unit `quorum-kubeadm.service`. Unit names are unique, so two playbook runs cannot
start two commands: the second finds the active unit and waits for it. The kubeadm configuration may contain secrets, so
it is stored on a tmpfs in a directory that only root can read. It is removed when the unit stops, for any reason.
"""

from __future__ import annotations

import contextlib
import fcntl
import glob
import os
import re
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Callable

from . import progress
from .disk import Disk
from .errors import QuorumError, one_line
from .module import warn
from .runner import RC_TIMEOUT, Runner

UNIT = "quorum-kubeadm.service"
RUN_DIRECTORY = "/run/quorum"

POLL_SECONDS = 0.2
# The result file appears when the unit stops. Writing it can fail, so also query systemd periodically.
POLLS_PER_UNIT_CHECK = 10

# Extra time for systemd to stop a command that has reached its time limit.
GRACE_SECONDS = 30

RUNNING_STATES = ("active", "activating", "deactivating", "reloading")

_BOOTSTRAP_TOKEN = re.compile(r"\b([a-z0-9]{6})\.[a-z0-9]{16}\b")
_LONG_HEX = re.compile(r"(?<!sha256:)\b[0-9a-f]{64}\b")
_PREFLIGHT = re.compile(r"^\s*\[ERROR ([^\]]+)\]: (.*)$")
_PHASE = re.compile(r"^error execution phase ([^:]+): ")
_API_WARNING = re.compile(r'warnings\.go:\d+\] (?:"Warning: )?(.*?)"?$', re.MULTILINE)
_STACK_TRACE_HINT = "To see the stack trace of this error"
# The result that systemd reports for a command that exited with a non-zero status.
EXIT_CODE_RESULT = "exit-code"
REASON_LENGTH = 600


@dataclass(frozen=True)
class Outcome:
    """A finished command: systemd's result (`success`, `exit-code`, `signal`, `timeout`) and the output."""

    result: str
    log: str = ""

    @property
    def ok(self) -> bool:
        """Whether the command exited with status 0."""
        return self.result == "success"


def _timeout_error(problem: str) -> QuorumError:
    fix = "check what kubeadm is waiting for (journalctl -u kubelet, crictl ps -a), then run the playbook again"
    return QuorumError("E2102", problem, fix)


class LongCommand:
    """Starts and waits for long commands. A host runs only one at a time.

    `directory` holds the command's configuration, output and result files, which are named after this process's PID.
    It also holds `log_path`, the output of the last command that failed. Only root can read these files.
    """

    def __init__(
        self,
        runner: Runner,
        directory: str = RUN_DIRECTORY,
        clock: Callable[[], float] = time.monotonic,
        sleep: Callable[[float], None] = time.sleep,
    ) -> None:
        self._runner = runner
        self._directory = directory
        self._clock = clock
        self._sleep = sleep
        self.log_path = os.path.join(directory, "kubeadm.log")
        self.config_path = os.path.join(directory, f"run-{os.getpid()}.json")
        self._output_path = os.path.join(directory, f"run-{os.getpid()}.log")
        self._result_path = os.path.join(directory, f"run-{os.getpid()}.result")
        self._cleanup_script = os.path.join(directory, f"run-{os.getpid()}.end")

    def running(self) -> bool:
        """Whether a long command is running on this host, started by this run or by an earlier one."""
        return is_unit_active(self._runner)

    def wait_for_running(self, timeout: float) -> bool:
        """Wait up to `timeout` seconds for commands that an earlier run started. Return whether there were any."""
        if not os.path.isdir(self._directory):
            return False
        with self.sequence(timeout) as waited:
            return waited

    @contextlib.contextmanager
    def sequence(self, timeout: float) -> Iterator[bool]:
        """Hold an exclusive lock across several commands. Yields True if another run had to finish first.

        A module keeps running if its playbook run is killed. If the module dies too, its lock is released, but its
        command may still run. So take the lock first, then wait for the command: nothing can start in between.
        """
        os.makedirs(self._directory, mode=0o700, exist_ok=True)
        directory = os.open(self._directory, os.O_RDONLY)
        try:
            waited = self._lock(directory, timeout)
            if self.running():
                waited = True
                self._wait(timeout)
            yield waited
        finally:
            os.close(directory)

    def _lock(self, descriptor: int, timeout: float) -> bool:
        deadline = self._clock() + timeout
        waited = False
        while True:
            try:
                fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                return waited
            except BlockingIOError:
                waited = True
            if self._clock() > deadline:
                raise _timeout_error(f"another playbook run is still using kubeadm on this host after {timeout:g} s")
            progress.report("Waiting for a task of an earlier run")
            self._sleep(POLL_SECONDS)

    def run(
        self,
        title: str,
        argv: Sequence[str],
        timeout: float,
        config: str = "",
        meanwhile: Callable[[], None] = lambda: None,
    ) -> Outcome:
        """Run argv and return the outcome. systemd stops the command after `timeout` seconds.

        `config` is written to `config_path` while the command runs. It may contain secrets, argv must not. `meanwhile`
        is called repeatedly until the command exits.
        """
        self._prepare(config)
        try:
            started = self._runner.run(self._systemd_run(title, argv, timeout))
            if not started.ok:
                raise QuorumError(
                    "E2101",
                    f"systemd could not start {title}: {started.reason()}",
                    f"read the log with journalctl -u {UNIT}, then run again",
                )
            self._wait(timeout + GRACE_SECONDS, meanwhile)
        finally:
            if not self.running():
                remove_files([self.config_path, self._cleanup_script])
        return self._outcome()

    def _prepare(self, config: str) -> None:
        os.makedirs(self._directory, mode=0o700, exist_ok=True)
        os.chmod(self._directory, 0o700)
        # No command is running, so these files are from runs that were killed before their unit started.
        remove_files(glob.glob(os.path.join(self._directory, "run-*")))
        write_private(self._output_path, "")
        # Use a script: systemd 252 misparses `;` and `$` in a transient unit after a daemon-reload, which kubeadm
        # triggers. systemd sets $SERVICE_RESULT. Remove the configuration first, so that it is gone by the time
        # the result file appears.
        cleanup = f"rm -f {self.config_path} {self._cleanup_script}"
        write_private(self._cleanup_script, f"{cleanup}\numask 077\necho $SERVICE_RESULT >{self._result_path}\n")
        if config:
            write_private(self.config_path, config)

    def _systemd_run(self, title: str, argv: Sequence[str], timeout: float) -> list[str]:
        properties = [
            "Type=exec",
            f"RuntimeMaxSec={int(timeout)}",
            f"StandardOutput=append:{self._output_path}",
            f"StandardError=append:{self._output_path}",
            f"ExecStopPost=/bin/sh {self._cleanup_script}",
        ]
        options = ["systemd-run", f"--unit={UNIT}", f"--description=quorum.kubernetes: {title}", "--collect", "--quiet"]
        return [*options, *(f"--property={value}" for value in properties), "--", *argv]

    def _wait(self, timeout: float, meanwhile: Callable[[], None] = lambda: None) -> None:
        deadline = self._clock() + timeout
        polls = 0
        while True:
            if os.path.exists(self._result_path) and not self.running():
                return
            polls += 1
            if polls % POLLS_PER_UNIT_CHECK == 0 and not self.running():
                return
            if self._clock() > deadline:
                raise _timeout_error(f"kubeadm (systemd unit {UNIT}) is still running after {timeout:g} s")
            meanwhile()
            self._sleep(POLL_SECONDS)

    def _outcome(self) -> Outcome:
        """Collect the outcome. The output is saved only after a failure, with secrets masked."""
        result = Disk().read(self._result_path).strip() or "lost"
        log = masked(Disk().read(self._output_path))
        remove_files([self._result_path, self._output_path])
        for warning in _API_WARNING.findall(log.replace('\\"', '"')):
            warn(f"W2016 the API server warns about a request of kubeadm: {_truncated(warning)}")
        if result != "success":
            write_private(self.log_path, log)
        return Outcome(result, log)


def is_unit_active(runner: Runner) -> bool:
    """Whether the unit is active. If systemctl times out, assume that it is."""
    state = runner.run(["systemctl", "show", UNIT, "--property=ActiveState", "--value"], timeout=30)
    return state.rc == RC_TIMEOUT or state.stdout.strip() in RUNNING_STATES


def failure(title: str, outcome: Outcome, log_path: str, code: str) -> QuorumError:
    """The error of a failed long command, with kubeadm's reason."""
    return QuorumError(
        code,
        f"{title} failed: {reason(outcome)}",
        f"{'resolve the error and ' if outcome.result == EXIT_CODE_RESULT else ''}run again; "
        f"the output is in {log_path} on this host",
    )


def reason(outcome: Outcome) -> str:
    """kubeadm's reason in one line: its fatal preflight checks, else its last error, else its last line."""
    lines = [line.rstrip() for line in outcome.log.splitlines() if line.strip()]
    lines = [line for line in lines if _STACK_TRACE_HINT not in line]
    fatal = [match.groups() for match in map(_PREFLIGHT.match, lines) if match]
    if fatal:
        return _truncated("; ".join(f"{text} ({check})" for check, text in fatal))
    error_indexes = [index for index, line in enumerate(lines) if line.lower().startswith("error")]
    if error_indexes:
        text = one_line(" ".join(lines[error_indexes[-1] :]))
        text = text[len("error: ") :] if text.lower().startswith("error: ") else text
        return _truncated(_PHASE.sub(r"\1: ", text))
    if outcome.result != EXIT_CODE_RESULT:
        return f"it was terminated (systemd result: {outcome.result})"
    return _truncated(one_line(lines[-1])) if lines else "it printed no output"


def masked(text: str) -> str:
    """The text without certificate keys and the secret half of bootstrap tokens. CA hashes are public and stay."""
    return _LONG_HEX.sub("<hidden>", _BOOTSTRAP_TOKEN.sub(r"\1.<hidden>", text))


def write_private(path: str, content: str) -> None:
    """Write a file that only root can read. An existing file is replaced."""
    remove_files([path])
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    with os.fdopen(descriptor, "w") as stream:
        stream.write(content)


def remove_files(paths: Iterable[str]) -> None:
    """Remove files, if they exist."""
    for path in paths:
        Disk().remove(path)


def _truncated(text: str) -> str:
    return text if len(text) <= REASON_LENGTH else text[: REASON_LENGTH - 4] + " ..."
