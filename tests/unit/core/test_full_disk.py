# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Every module that fails names the file systems that are full."""

from __future__ import annotations

import errno
import os
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.module import finish
from ansible_collections.quorum.kubernetes.tests.unit.core.test_module import Module

MOUNTS = """\
/dev/vda1 / ext4 rw 0 0
/dev/vdb /data\\040disk xfs rw 0 0
/dev/vdb /var/lib/containerd xfs rw 0 0
/dev/loop0 /snap/core squashfs ro 0 0
/dev/vdc /media/image ext4 ro 0 0
nas:/a /mnt/nas nfs4 rw 0 0
/dev/vdd /var/lib/kubelet/pods/a/volumes/b ext4 rw 0 0
"""


@pytest.fixture
def disks(monkeypatch):
    """The available blocks and inodes by mount point. All others are full, and must not be named."""
    free = {"/": (5000, 10), "/data disk": (5000, 10)}

    def statvfs(path):
        blocks, inodes = free.get(path.replace("/var/lib/containerd", "/data disk"), (0, 0))
        return SimpleNamespace(f_frsize=1 << 20, f_blocks=10000, f_bavail=blocks, f_files=100, f_ffree=inodes)

    monkeypatch.setattr(Disk, "read", lambda _self, _path: MOUNTS)
    monkeypatch.setattr(os, "statvfs", statvfs)
    return free


def ended(outcome):
    def work():
        if isinstance(outcome, Exception):
            raise outcome
        return outcome

    module = Module()
    finish(module, work)
    return module.ended


@pytest.mark.parametrize("number", [errno.ENOSPC, errno.EDQUOT])
def test_an_unhandled_write_error_gets_a_code(disks, number):
    disks["/"] = (0, 10)
    result = ended(OSError(number, os.strerror(number), "/etc/a"))
    assert result["code"] == "E2472"
    assert all(part in result["msg"] for part in ("/etc/a", "/ (0 MiB available)"))


def test_other_errors_of_the_system_are_not_blamed_on_the_disk(disks):
    with pytest.raises(PermissionError):
        ended(PermissionError(errno.EACCES, "Permission denied"))


def test_a_failure_that_does_not_mention_space_names_the_full_disk(disks):
    disks["/data disk"] = (5000, 0)
    result = ended(QuorumError("E9", "timed out", "read the log"))
    assert result["code"] == "E9"
    assert result["msg"].startswith("E9 timed out.")
    assert "/data disk (no free inodes)" in result["msg"]
    assert "/var/lib/containerd" not in result["msg"], "it is the same file system"
    assert result["msg"].endswith("Fix: read the log")


def test_free_space_is_the_first_advice_also_after_the_writer_has_cleaned_up(disks):
    message = str(QuorumError("E9", "write /a: no space left on device", "check the registry"))
    assert ended({"failed": True, "msg": message})["msg"].partition("Fix: ")[2].startswith("free up disk space")


def test_other_failures_and_successes_are_unchanged(disks):
    assert ended(QuorumError("E9", "broken", "repair it"))["msg"] == "E9 broken. Fix: repair it"
    disks["/"] = (0, 0)
    assert ended({"msg": "done"})["msg"] == "done"
