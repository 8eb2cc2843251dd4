# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Shows the progress of a module while it runs.

Ansible delivers a module's output only at its end. So the module writes its progress to a file (_core/progress.py),
and a thread of the worker reads that file at intervals. A task that ends within one interval costs no round trip.

Connection and become plugins are not thread-safe, so each read happens in a forked process with a time limit. The task
never waits for it.
"""

import contextlib
import contextvars
import os
import re
import tempfile
import threading
import time
from collections.abc import Callable, Iterator

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ...module_utils._core import progress
from .._output.layout import Layout
from .._output.status_line import StatusLine
from .._sources.ansible_types import TaskVars
from . import connections, forks

INTERVAL_SECONDS, READ_SECONDS = 30.0, 10.0
#: These start a process for each command. Others may have a socket, which two processes cannot share.
TRANSPORTS = ("ssh", "local")
# The shell's startup files may print lines before it.
_REPORT = re.compile(r"^heartbeat (?P<beat>[\d.]+) (?P<seconds>\d{1,7})\s+(?P<text>.*)", re.MULTILINE)


@contextlib.contextmanager
def show_progress(action: ActionBase, task_vars: TaskVars, on_progress: Callable[[int], None]) -> Iterator[None]:
    """Print the progress of the modules that `action` runs during the block.

    Whenever a module has advanced, `on_progress` gets the seconds for which its current command may run.
    """
    task, started, last_beat = action._task, time.monotonic(), ""
    path = f"{progress.DIRECTORY}/progress-{os.urandom(8).hex()}"

    def line() -> str:
        nonlocal last_beat
        title, report = f"{task_vars.get('inventory_hostname')}: {task.name or task.action}", _read(action, path)
        if report and report["beat"] != last_beat:
            last_beat = report["beat"]
            on_progress(int(report["seconds"]))
        text = "".join(filter(str.isprintable, report["text"])) if report and not task.no_log else ""
        return f"{title} ({time.monotonic() - started:.0f} s): {text[: progress.MAX_LENGTH] or 'still running'}"

    environment = task.environment
    task.environment = [*(environment if isinstance(environment, list) else [environment]), {progress.VARIABLE: path}]
    try:
        with _printing(line):
            yield
    finally:
        task.environment = environment


@contextlib.contextmanager
def _printing(line: Callable[[], str]) -> Iterator[None]:
    # A worker that exited in the middle of a message would leave the queue of all workers locked.
    finished, sending = threading.Event(), threading.Lock()

    def repeat() -> None:
        while not finished.wait(INTERVAL_SECONDS):
            text = Layout.current.format(f"{' ' * 10}{line()}")
            with sending:
                if not finished.is_set():
                    # Standard output may be JSON, and Ansible does not flush it.
                    Display().display(f"{StatusLine.eraser}{text}", stderr=True, screen_only=True)

    with contextlib.suppress(RuntimeError):  # the limit of threads is reached
        threading.Thread(target=contextvars.copy_context().run, args=(repeat,), daemon=True).start()
    try:
        yield
    finally:
        with sending:
            finished.set()


def _read(action: ActionBase, path: str) -> re.Match[str] | None:
    """The module's last report, or None if it has none or the host does not respond."""
    if action._connection.transport not in TRANSPORTS:
        return None
    files = f"{path}{progress.HEARTBEAT_SUFFIX} {path}"
    try:
        with tempfile.TemporaryFile(buffering=0) as output:

            def copy() -> bool:
                forks.mute()
                # Without input, SSH allocates a terminal, and the host records a login for every read.
                if action._connection.is_pipelining_enabled():
                    result = action._low_level_execute_command(f"cat - {files} 2>/dev/null", in_data=b"\n")
                else:
                    result = action._low_level_execute_command(f"cat {files} 2>/dev/null")
                return bool(output.write(result["stdout"].encode(errors="replace")))

            forks.run_with_timeout(copy, READ_SECONDS + connections.timeout(action))
            output.seek(0)
            return _REPORT.search(output.read().decode())
    except OSError:
        return None
