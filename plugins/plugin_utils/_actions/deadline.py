# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A time limit for a call to a host. It uses SIGALRM, which is safe because each task runs in a process of its own."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NoReturn


class Expired(BaseException):
    """The deadline has passed. Derives from BaseException so that Ansible's handlers do not catch it."""


@contextmanager
def watch(seconds: float) -> Iterator[None]:
    """Raise Expired in the block after `seconds`."""
    previous = signal.signal(signal.SIGALRM, _expire)
    restart(seconds)
    try:
        yield
    finally:
        restart(0)
        signal.signal(signal.SIGALRM, previous)


@contextmanager
def paused() -> Iterator[None]:
    """Do not count the time that the block takes."""
    remaining, _interval = signal.getitimer(signal.ITIMER_REAL)
    restart(0)
    try:
        yield
    finally:
        restart(remaining)


def restart(seconds: float) -> None:
    """Move the deadline, if there is one, to `seconds` from now. Any thread may call it."""
    if is_armed():
        signal.setitimer(signal.ITIMER_REAL, seconds)


def is_armed() -> bool:
    return signal.getsignal(signal.SIGALRM) is _expire


def _expire(_number: int, _frame: object) -> NoReturn:
    raise Expired
