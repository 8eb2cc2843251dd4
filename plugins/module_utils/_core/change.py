# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Apply a change, verify it, and roll it back if either fails.

    save_previous_state()
    with Change(restore, ROLLBACK_FAILED, discard=delete_previous_state):
        apply()
        verify()

The caller stores the previous state, and decides what the next run does with the state that a killed run left.
"""

from __future__ import annotations

import contextlib
import fcntl
import os
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from .errors import QuorumError


class Failure(NamedTuple):
    """The code and the fix of an error."""

    code: str
    fix: str

    def error(self, problem: str) -> QuorumError:
        return QuorumError(self.code, problem, self.fix)


def _advice_of(cause: QuorumError) -> Failure:
    return Failure(cause.code, cause.fix or "correct the changed variable and run again")


@dataclass(frozen=True)
class Change:
    """Rolls back if its `with` block raises QuorumError or OSError, and then raises QuorumError with the cause.

    - `restore` puts the previous state back. Its failure is reported as `rollback_failed`.
    - `verify_restored` waits until that state works, unless `restore` does. Its failure is `not_recovered`, if given.
    - `discard` deletes the saved state, after a successful change or rollback.
    - `rolled_back` gives the code and the fix after a successful rollback. They default to those of the cause.
    """

    restore: Callable[[], None]
    rollback_failed: Failure
    verify_restored: Callable[[QuorumError], None] = lambda _cause: None
    not_recovered: Failure | None = None
    discard: Callable[[], None] = lambda: None
    rolled_back: Callable[[QuorumError], Failure] = _advice_of

    def __enter__(self) -> None:
        pass

    def __exit__(self, _type: object, error: BaseException | None, _traceback: object) -> None:
        if error is None:
            self.discard()
        elif isinstance(error, (QuorumError, OSError)):
            cause = _as_quorum_error(error)
            self.roll_back(cause)
            raise self.rolled_back(cause).error(f"{cause.problem.rstrip('.')}. The change was rolled back") from error

    def roll_back(self, cause: QuorumError) -> None:
        """Restore and verify the previous state. Raises QuorumError with both causes if that fails."""
        problem = cause.problem.rstrip(".")
        with _reported_as(self.rollback_failed, f"{problem}. The rollback failed too: "):
            self.restore()
        advice = self.not_recovered or self.rollback_failed
        with _reported_as(advice, f"{problem}. The previous state was restored, but does not work either: "):
            self.verify_restored(cause)
        self.discard()


@contextlib.contextmanager
def _reported_as(advice: Failure, prefix: str) -> Iterator[None]:
    """Give the errors of the block this code and this fix."""
    try:
        yield
    except (QuorumError, OSError) as error:
        raise advice.error(prefix + _as_quorum_error(error).problem) from error


@contextlib.contextmanager
def exclusive(path: str) -> Iterator[None]:
    """Lock an existing file or directory, to allow one change at a time on this host.

    If ansible-playbook was killed, its module may still be applying or rolling back.
    """
    with contextlib.ExitStack() as stack:
        with contextlib.suppress(OSError):  # the block reports a path that it needs and cannot read
            descriptor = os.open(path, os.O_RDONLY)
            stack.callback(os.close, descriptor)
            fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield


def _as_quorum_error(error: QuorumError | OSError) -> QuorumError:
    if isinstance(error, QuorumError):
        return error
    fix = "correct that error, such as a full disk or a read-only file, then run again"
    return QuorumError("E2440", f"the operating system reported {error}", fix)
