# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure the peak memory of a process tree."""

import re
import threading
from pathlib import Path

from tests.support.runs.playbook import descendants

INTERVAL = 0.5  # seconds
ALL, ANONYMOUS = "Pss", "Pss_Anon"  # the second excludes file-backed pages


class Memory:
    """Samples the processes during its `with` block. Shared pages count once."""

    def __init__(self, pid: int, kind: str = ALL) -> None:
        self.mib = 0.0
        self._pid, self._kind = pid, kind
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._watch)

    def __enter__(self) -> Memory:
        self._thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._ended.set()
        self._thread.join()

    def _watch(self) -> None:
        while not self._ended.wait(INTERVAL):
            self.mib = max(self.mib, sum(share(pid, self._kind) for pid in descendants(self._pid)) / 1024)


def share(pid: int, kind: str = ALL) -> int:
    """Return a process's proportional set size in KiB, or 0 if it has exited."""
    try:
        text = Path(f"/proc/{pid}/smaps_rollup").read_text(encoding="utf-8")
    except OSError:
        return 0
    found = re.search(rf"^{kind}: +(\d+)", text, re.MULTILINE)
    return int(found[1]) if found else 0
