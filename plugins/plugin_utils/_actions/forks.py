# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Background processes that are forked from an Ansible worker, and inherit its connection and become settings."""

import os
import signal
from collections.abc import Callable
from types import SimpleNamespace

from ansible.utils.display import Display


def fork(work: Callable[[], bool]) -> int:
    """Start `work` in a session of its own, which Ctrl-C does not reach. Its exit status is 0 if it returns True."""
    if pid := os.fork():
        return pid
    succeeded = False
    try:
        os.setsid()
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, signal.SIG_DFL)  # the worker's handlers would signal the worker
        succeeded = work()
    finally:
        os._exit(0 if succeeded else 1)


def run_with_timeout(work: Callable[[], bool], seconds: float) -> bool:
    """False also if `work` raises or times out. ssh can hang for many minutes on a host that has lost power."""

    def limited() -> bool:
        signal.signal(signal.SIGALRM, lambda *_: os.killpg(os.getpid(), signal.SIGKILL))
        signal.setitimer(signal.ITIMER_REAL, seconds)
        return work()

    return os.waitpid(fork(limited), 0)[1] == 0


def mute() -> None:
    """Discard this process's messages. Nothing reads their queue after the last play, so writing to it could block."""
    Display().set_queue(SimpleNamespace(send_display=lambda *_args, **_kwargs: None))
