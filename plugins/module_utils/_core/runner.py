# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run external commands through the Runner interface, which unit tests replace with a fake."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from . import progress
from .errors import QuorumError, one_line

RC_TIMEOUT = 124
RC_NOT_FOUND = 127

# The log format of ctr and crictl.
_LOGRUS_LINE = re.compile(r'time="[^"]*" level=\w+ msg="(.*)"')

SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


@dataclass(frozen=True)
class Result:
    """Exit status, standard output and standard error of a command."""

    rc: int
    stdout: str = ""
    stderr: str = ""

    @property
    def ok(self) -> bool:
        """Whether the command exited with status 0."""
        return self.rc == 0

    def reason(self) -> str:
        """The last line of standard error, else of standard output, else the exit status."""
        for text in (self.stderr, self.stdout):
            lines = [line.strip() for line in text.splitlines() if line.strip()]
            if lines:
                logged = _LOGRUS_LINE.fullmatch(lines[-1])
                return one_line(logged.group(1).replace('\\"', '"') if logged else lines[-1])
        return f"exit status {self.rc}"


class Runner(Protocol):
    """Runs a command and never raises. A missing binary gives status 127, a timeout 124."""

    def run(
        self,
        argv: Sequence[str],
        stdin: str | None = None,
        env: Mapping[str, str] | None = None,
        timeout: float | None = None,
    ) -> Result:
        """Run argv without a shell. `env` is added to the environment, `timeout` is in seconds."""


class SubprocessRunner:
    """Runs subprocesses with LC_ALL=C.UTF-8, so messages are in English. Invalid UTF-8 in the output is replaced."""

    def run(
        self,
        argv: Sequence[str],
        stdin: str | None = None,
        env: Mapping[str, str] | None = None,
        timeout: float | None = None,
    ) -> Result:
        path = os.environ.get("PATH", "")
        environment = dict(os.environ, LC_ALL="C.UTF-8", PATH=f"{path}:{SYSTEM_PATH}" if path else SYSTEM_PATH)
        # Kubernetes tools must reach the API server without the host's proxy. apt is unaffected: it reads no_proxy.
        environment["NO_PROXY"] = "*"
        environment.update(env or {})
        try:
            # AnsibleModule.run_command has no timeout and cannot be replaced by a test.
            with progress.running_command(timeout):
                proc = subprocess.run(  # pylint: disable=ansible-bad-function
                    list(argv),
                    input=None if stdin is None else stdin.encode(),
                    stdin=subprocess.DEVNULL if stdin is None else None,
                    capture_output=True,
                    env=environment,
                    timeout=timeout,
                    check=False,
                )
        except subprocess.TimeoutExpired:
            return Result(RC_TIMEOUT, "", f"{argv[0]} timed out after {round(timeout or 0, 2):g} s")
        except OSError as error:
            return Result(RC_NOT_FOUND, "", f"{argv[0]}: {error.strerror or error}")
        return Result(proc.returncode, proc.stdout.decode(errors="replace"), proc.stderr.decode(errors="replace"))


def run_checked(
    runner: Runner,
    argv: Sequence[str],
    code: str,
    fix: str = "",
    stdin: str | None = None,
    timeout: float | None = None,
) -> Result:
    """Run argv. If its status is not 0, raise QuorumError with the last line of its output."""
    result = runner.run(argv, stdin=stdin, timeout=timeout)
    if not result.ok:
        raise QuorumError(code, f"{argv[0]} failed: {result.reason()}", fix)
    return result
