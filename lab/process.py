# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs commands, and turns their failures into readable errors."""

import os
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from lab.errors import INSTALL, LabError

_TAIL_LINES = 15


def run(
    argv: Sequence[str],
    *,
    stdin: str | None = None,
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    fix: str = "",
) -> str:
    """Run a command and return its standard output.

    `env` is added to the environment. A failure raises LabError with the last lines of the output, and with `fix`.
    """
    result = attempt(argv, stdin=stdin, env=env, cwd=cwd)
    if result.returncode != 0:
        raise LabError(f"`{' '.join(argv[:6])}` exited with status {result.returncode}:\n{tail(result)}", fix)
    return result.stdout


def bound(argv: Sequence[str]) -> list[str]:
    """Wrap a command so that it is killed when this process exits or is killed.

    An orphaned build would write into the directory of the next one. Call this from the main thread: PR_SET_PDEATHSIG
    refers to the parent thread (prctl(2)).
    """
    return ["setpriv", "--pdeathsig", "TERM", *argv]


def attempt(
    argv: Sequence[str],
    *,
    stdin: str | None = None,
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    timeout: float | None = None,
) -> subprocess.CompletedProcess[str]:
    """Run a command without checking its exit status. Raises LabError if it is missing or times out."""
    try:
        return subprocess.run(
            list(argv),
            input=stdin,
            stdin=subprocess.DEVNULL if stdin is None else None,
            capture_output=True,
            text=True,
            errors="replace",
            check=False,
            cwd=cwd,
            env={**os.environ, **(env or {})},
            timeout=timeout,
        )
    except FileNotFoundError as missing:
        raise LabError(f"`{argv[0]}` is not installed", INSTALL) from missing
    except subprocess.TimeoutExpired as late:
        raise LabError(f"`{' '.join(argv[:6])}` timed out after {timeout} s") from late


def tail(result: subprocess.CompletedProcess[str]) -> str:
    """Return the last lines of a command's output, indented."""
    lines = (result.stdout + result.stderr).strip().splitlines()[-_TAIL_LINES:]
    return "\n".join(f"    {line}" for line in lines)
