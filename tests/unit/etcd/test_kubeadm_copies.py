# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""kubeadm's copies of the etcd data are removed from both locations and count as free space."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import kubeadm_copies
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

MIB = 1024 * 1024
COPY = "kubeadm-backup-etcd-2026-11-29-01-30-00"


@pytest.fixture
def host(tmp_path: Path) -> Host:
    """A member of 1 MiB, with a copy in each place."""
    host = Host(tmp_path).write(f"{paths.KUBERNETES}/tmp/kubeadm-upgraded-manifests/etcd.yaml")
    for directory in (f"{paths.KUBEADM_SCRATCH}/{COPY}/etcd", f"{paths.ETCD_DATA}/{COPY}", paths.ETCD_DATA):
        host.write(f"{directory}/member/snap/db", "x" * MIB)
    return host


def test_mounted_wal_disk_is_not_touched(host: Host) -> None:
    host.write("/proc/self/mounts", f"disk {paths.ETCD_DATA}/member/wal ext4 rw 0 0\n")
    kubeadm_copies.remove(host.disk)
    assert host.files() == {
        "/proc/self/mounts",
        f"{paths.KUBEADM_SCRATCH}/kubeadm-upgraded-manifests/etcd.yaml",
        f"{paths.ETCD_DATA}/member/snap/db",
    }


def test_old_copy_counts_as_free_space(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    usage = shutil.disk_usage(host.root)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage._replace(free=128 * MIB))
    kubeadm_copies.require_space_for_copy(host.disk)
    kubeadm_copies.remove(host.disk)
    with pytest.raises(QuorumError, match=r"E2346 .* needs 129 MiB .* has only 128 MiB free"):
        kubeadm_copies.require_space_for_copy(host.disk)
