# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Flushes large writes to disk in small batches, so that they do not stall etcd on the same storage.

By default the kernel collects hundreds of MiB of dirty pages and writes them at once. etcd's fsync has to wait for
them, and so does every API client. This applies to workers too, because virtual machines may share their storage.
"""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Iterator

from .._core.disk import Disk
from .._core.paths import KUBELET_CONFIG
from .._core.runner import Runner

BATCH_KIB = 4096
POLL_SECONDS = 0.05
SYNC_SECONDS = 60.0
# Pause after each flush: dirty pages are counted host-wide, so a busy database would otherwise cause constant flushes.
PAUSE_SECONDS = 0.2


@contextlib.contextmanager
def batched_sync(runner: Runner, disk: Disk, *directories: str) -> Iterator[None]:
    """While the block runs, sync the file systems of these directories whenever a batch of dirty pages builds up.

    Does nothing on a host that has not joined the cluster yet.
    """
    if not disk.has_content(KUBELET_CONFIG):
        yield
        return
    done = threading.Event()

    def flush(baseline: int) -> None:
        # Only growth counts: pages that are still dirty after a sync belong to other file systems.
        while not done.wait(POLL_SECONDS):
            dirty = disk.memory_kib("Dirty")
            baseline = min(baseline, dirty)
            if dirty - baseline >= BATCH_KIB:
                runner.run(["sync", "--file-system", *directories], timeout=SYNC_SECONDS)
                baseline = disk.memory_kib("Dirty")
                done.wait(PAUSE_SECONDS)

    thread = threading.Thread(target=flush, args=[disk.memory_kib("Dirty")], daemon=True)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()
