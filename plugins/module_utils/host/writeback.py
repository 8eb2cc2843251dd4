# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Brings large writes to the disk in small portions, so that an etcd on the same storage does not wait for them.

Left alone, the kernel collects hundreds of MiB and then writes them at once. etcd confirms nothing until its own few
bytes are on the disk behind these, and every client of the API waits as long. Virtual machines may share their storage,
so this is for workers too.
"""

from __future__ import annotations

import contextlib
import re
import threading
from collections.abc import Iterator

from ..core.disk import Disk
from ..core.paths import KUBELET_CONFIG
from ..core.runner import Runner

PORTION_KIB = 4096
LOOK_SECONDS = 0.05
SYNC_SECONDS = 60.0
# The kernel counts dirty pages for the whole host, so a busy database would cause one flush after another.
PAUSE_SECONDS = 0.2

_DIRTY = re.compile(r"^Dirty:\s+(\d+) kB", re.MULTILINE)


@contextlib.contextmanager
def in_portions(runner: Runner, disk: Disk, *directories: str) -> Iterator[None]:
    """While the block runs, flush the file systems of these directories whenever another portion waits in memory.

    A host that is no node yet writes as fast as it can.
    """
    if not disk.filled(KUBELET_CONFIG):
        yield
        return
    done = threading.Event()

    def flush(left: int) -> None:
        # Only growth counts, because what a flush leaves belongs to other file systems.
        while not done.wait(LOOK_SECONDS):
            waiting = _waiting_kib(disk)
            left = min(left, waiting)
            if waiting - left >= PORTION_KIB:
                runner.run(["sync", "--file-system", *directories], timeout=SYNC_SECONDS)
                left = _waiting_kib(disk)
                done.wait(PAUSE_SECONDS)

    thread = threading.Thread(target=flush, args=[_waiting_kib(disk)], daemon=True)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()


def _waiting_kib(disk: Disk) -> int:
    found = _DIRTY.search(disk.read("/proc/meminfo"))
    return int(found[1]) if found else 0
