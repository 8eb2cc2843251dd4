# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Output for large clusters: the progress of a running module, and summaries of long lists."""

from __future__ import annotations

import atexit
import contextlib
import os
import time
from collections.abc import Iterator, Sequence

DIRECTORY = "/run/quorum"
#: The environment variable in which the action plugin names the file that it reads during a slow task.
VARIABLE = "QUORUM_PROGRESS"
MAX_LENGTH = 200
#: A second file changes whenever the module advances. The controller gives up on a host where it does not.
HEARTBEAT_SUFFIX = ".heartbeat"
_BRIEF_SECONDS, _UNLIMITED_SECONDS = 30, 3600
_started = time.monotonic()
_command_timeouts: list[float] = []


def report(text: str) -> None:
    """Record what the module is doing, such as "Rewrote 500 of 20000 Secrets". The text must not contain secrets.

    Never raises, and costs one write to a tmpfs, so any loop may call it. Does nothing outside a watched task.
    """
    if path := os.environ.get(VARIABLE):
        _beat(path)
        line = " ".join(text.split())
        _write(path, line if len(line) <= MAX_LENGTH else f"{line[: MAX_LENGTH - 3]}...")


@contextlib.contextmanager
def running_command(timeout: float | None) -> Iterator[None]:
    """Count the start of a command as progress, and let the controller wait for as long as it may run."""
    seconds, path = timeout or _UNLIMITED_SECONDS, os.environ.get(VARIABLE)
    _command_timeouts.append(seconds)  # threads run several at once
    try:
        if path and max(seconds, time.monotonic() - _started) > _BRIEF_SECONDS:
            _beat(path)
        yield
    finally:
        _command_timeouts.remove(seconds)


def _beat(path: str) -> None:
    atexit.unregister(_remove)
    atexit.register(_remove, path)
    atexit.register(_remove, path + HEARTBEAT_SUFFIX)
    _write(path + HEARTBEAT_SUFFIX, f"heartbeat {time.monotonic():.3f} {max(_command_timeouts, default=0):.0f}")


def summarize(lines: Sequence[str], name: str, limit: int = 10, directory: str = "") -> list[str]:
    """Return a short list unchanged. Of a long one, return `limit` lines and one that names the file with all.

    The file is NAME.txt on this machine, by default on a tmpfs. If it cannot be written, the rest is only counted.
    """
    if len(lines) <= limit + 1:
        return list(lines)
    path, rest = os.path.join(directory or DIRECTORY, f"{name}.txt"), f"and {len(lines) - limit} more"
    if _write(path, "\n".join(lines)):
        rest += f" (full list: {path} on {os.uname().nodename})"
    return [*lines[:limit], rest]


def _write(path: str, text: str) -> bool:
    try:
        os.makedirs(os.path.dirname(path), mode=0o700, exist_ok=True)
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW, 0o600), "wb") as stream:
            stream.write(f"{text}\n".encode(errors="replace"))
    except OSError:
        return False
    return True


def _remove(path: str) -> None:
    with contextlib.suppress(OSError):
        os.unlink(path)
