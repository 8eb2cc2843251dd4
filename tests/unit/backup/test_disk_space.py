# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Snapshots leave the kubelet and etcd their disk space."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.disk_space import Space, measure
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

GIB = 1 << 30


def space(free: int) -> Space:
    return Space("/var/backups", 100 * GIB, free, 15 * GIB, True)


@pytest.mark.parametrize(("free", "kept"), [(80, 10), (22, 4)], ids=["a tenth of the disk", "the eviction threshold"])
def test_a_schedule_that_does_not_fit_keeps_running_with_fewer_snapshots(free: int, kept: int) -> None:
    count = 0
    for _run in range(50):
        count -= space((free - count) * GIB).surplus([GIB] * count, GIB, 2)
        space((free - count) * GIB).require_no_pressure(GIB)
        count += 1
    assert count == kept


def test_snapshots_may_fill_a_file_system_of_their_own() -> None:
    assert Space("/backups", 100 * GIB, 20 * GIB, 0, False).surplus([GIB] * 80, GIB, 2) == 0


@pytest.mark.parametrize(
    ("sizes", "db_size", "deleted"),
    [([GIB] * 3, GIB, 2), ([GIB] * 3, 8 * GIB, 0), ([1 << 20] * 24, 1 << 20, 0), ([], GIB, 0)],
    ids=["the newest stays", "deleting is in vain", "others filled the disk", "first run"],
)
def test_limits_of_deletion(sizes: list[int], db_size: int, deleted: int) -> None:
    assert space(5 * GIB).surplus(sizes, db_size, 2) == deleted


def test_a_backup_is_refused_only_if_it_causes_the_disk_pressure() -> None:
    space(17 * GIB).require_no_pressure(GIB)
    space(14 * GIB).require_no_pressure(GIB)
    with pytest.raises(QuorumError, match="E2346"):
        space(16 * GIB).require_no_pressure(GIB)


def test_the_threshold_is_that_of_the_kubelet(tmp_path: Path) -> None:
    host = Host(tmp_path)
    assert measure(host.disk, str(tmp_path)).eviction == 0
    host.write(paths.KUBELET_CONFIG, "evictionHard:\n  nodefs.available: 2Gi\n")
    assert measure(host.disk, str(tmp_path)).eviction == 2 * GIB


@pytest.mark.parametrize(("free", "deleted"), [(15, 0), (14, 3)], ids=["in vain", "it ends the DiskPressure"])
def test_deletion_before_a_snapshot_that_will_be_refused(free: int, deleted: int) -> None:
    assert space(free * GIB).surplus([GIB] * 4, 2 * GIB, 2) == deleted
