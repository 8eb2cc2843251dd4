# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A status line at the bottom of the terminal that is updated every second."""

import os
import shutil
import sys
import threading
from collections.abc import Callable
from typing import Protocol

CLEAR = "\r\x1b[K"


class Terminal(Protocol):
    """The part of a text stream that StatusLine uses."""

    def isatty(self) -> bool: ...
    def fileno(self) -> int: ...


class StatusLine:
    """Shows the status that the callback `text` returns. Does nothing without a terminal.

    The line is written to the file descriptor, because Ansible forks its workers while the thread runs: a child could
    inherit a locked stream.
    """

    #: What a worker, which cannot call `pause`, puts before a line on standard error.
    eraser = ""

    def __init__(self, text: Callable[[], str], interval: float = 1.0, stream: Terminal | None = None) -> None:
        self._text = text
        self._stream: Terminal = stream or sys.stdout
        self._interval = interval
        self._lock = threading.Lock()
        self._stopped = threading.Event()
        self._thread: threading.Thread | None = None
        self._paused = False
        self.enabled = self._stream.isatty() and os.environ.get("TERM", "dumb") != "dumb"

    def start(self) -> None:
        """Start the thread that redraws the line, unless it is running."""
        if self.enabled and self._thread is None:
            StatusLine.eraser = CLEAR if os.isatty(2) else ""
            self._thread = threading.Thread(target=self._run, name="status-line", daemon=True)
            self._thread.start()

    def stop(self) -> None:
        """Remove the line permanently."""
        self._stopped.set()
        self.pause()
        self.enabled = False

    def pause(self) -> None:
        """Hide the line until `resume`, so that other output can be printed."""
        with self._lock:
            if self.enabled and not self._paused:
                self._write(CLEAR)
            self._paused = True

    def resume(self) -> None:
        with self._lock:
            self._paused = False
        self._draw()

    def _run(self) -> None:
        while not self._stopped.wait(self._interval):
            self._draw()

    def _draw(self) -> None:
        with self._lock:
            if self.enabled and not self._paused and not self._stopped.is_set():
                width = shutil.get_terminal_size().columns - 1
                self._write(f"{CLEAR}{self._text()[:width]}\r")  # so that other output starts at the left

    def _write(self, text: str) -> None:
        try:
            os.write(self._stream.fileno(), text.encode("utf-8", errors="replace"))
        except OSError, ValueError:
            return  # the terminal is gone; the run continues without a status line
