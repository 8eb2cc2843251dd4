# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A running node flushes large writes in batches."""

import threading
import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import writeback
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


class Memory(Disk):
    """A host with these amounts of dirty memory in MiB, one per read."""

    def __init__(self, *waiting, is_node=True):
        self.waiting, self.is_node, self.all_seen = list(waiting), is_node, threading.Event()

    def has_content(self, _path):
        return self.is_node

    def read(self, _path):
        if not self.waiting:
            self.all_seen.set()
            return ""
        return f"Cached: 99999 kB\nDirty:   {self.waiting.pop(0) * 1024} kB\n"


@pytest.mark.parametrize(
    ("waiting", "flushes"),
    [
        pytest.param((0, 1, 3), 0, id="less than a portion"),
        pytest.param((0, 2, 5, 0, 9, 0), 2, id="two portions"),
        pytest.param((500, 500, 505, 501, 502), 1, id="much waits for another disk"),
        pytest.param((500, 0, 5, 0), 1, id="the other disk has got it"),
    ],
)
def test_each_batch_is_flushed(waiting, flushes):
    runner, memory = FakeRunner(), Memory(*waiting)
    with writeback.batched_sync(runner, memory, "/usr", "/var"):
        assert memory.all_seen.wait(30)
    assert runner.lines() == ["sync --file-system /usr /var"] * flushes


def test_continuous_writes_get_a_pause_after_each_flush():
    runner, memory, start = FakeRunner(), Memory(0, 9, 0, 9, 0, 9, 0), time.monotonic()
    with writeback.batched_sync(runner, memory, "/usr"):
        assert memory.all_seen.wait(30)
    assert len(runner.lines()) == 3
    assert time.monotonic() - start >= 3 * writeback.PAUSE_SECONDS


def test_a_new_host_is_not_slowed_down():
    memory = Memory(0, 100, is_node=False)
    with writeback.batched_sync(FakeRunner(), memory, "/usr"):
        assert memory.waiting == [0, 100]


def test_flushing_stops_when_the_block_raises():
    before = set(threading.enumerate())
    with pytest.raises(OSError, match="full"), writeback.batched_sync(FakeRunner(), Memory(), "/usr"):
        raise OSError("full")
    assert set(threading.enumerate()) <= before
