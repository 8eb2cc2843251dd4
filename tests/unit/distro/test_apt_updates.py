# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""apt's pending updates, and the need for a reboot."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_updates
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Update
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

SIMULATION = """\
The following packages have been kept back:
  containerd.io
Inst openssl [3.0.20-1~deb12u2] (3.0.22-1~deb12u2 Debian-Security:12/oldstable-security [amd64]) []
Inst linux-image-6.1.0-59-amd64 (6.1.195-1 Debian-Security:12/oldstable-security [amd64])
Conf openssl (3.0.22-1~deb12u2 Debian-Security:12/oldstable-security [amd64])
"""
POLICY = """\
containerd.io:
  Version table:
     2.4.4-1 -1
        500 http://mirror.example/debian bookworm/stable amd64 Packages
     2.4.3-1 500
        500 http://mirror.example/debian bookworm/stable amd64 Packages
 *** 2.3.7-1 100
        100 /var/lib/dpkg/status
     2.3.6-1 500
"""


def test_updates_include_new_kernels() -> None:
    assert apt_updates.parse_simulation(SIMULATION) == [
        Update("linux-image-6.1.0-59-amd64", "", "6.1.195-1", is_kernel=True),
        Update("openssl", "3.0.20-1~deb12u2", "3.0.22-1~deb12u2"),
    ]


def test_older_and_forbidden_versions_are_not_offered() -> None:
    assert apt_updates.parse_newer_versions(POLICY) == ["2.4.3-1"]
    assert apt_updates.parse_newer_versions(POLICY.replace("***", "   ")) == []


@pytest.mark.parametrize(
    ("running", "file", "needed"),
    [
        ("6.1.0-9-amd64", "boot/vmlinuz-6.1.0-10-amd64", True),
        ("6.1.0-10-amd64", "boot/vmlinuz-6.1.0-9-amd64", False),
        ("6.1.0-9-amd64", "boot/vmlinuz-6.1.0-9-amd64", False),
        ("6.1.0-9-amd64", "boot/vmlinuz-6.12.100+deb12-amd64", True),
        ("6.12.90+deb13-amd64", "boot/vmlinuz-6.12.90+deb13.1-amd64", True),
        ("6.12.90+deb13.1-amd64", "boot/vmlinuz-6.12.90+deb13-amd64", False),
        ("6.12.74+deb13-cloud-arm64", "boot/vmlinuz-6.12.74+deb13+1-cloud-arm64", True),
        ("6.8.0-45-generic", "boot/vmlinuz-6.8.0-100-generic", True),
        ("6.8.0-45-generic", "boot/vmlinuz-6.8.0-1015-aws", False),
        ("6.6.51+rpt-rpi-v8", "boot/vmlinuz-6.6.51+rpt-rpi-2712", False),
        ("6.1.0-9-amd64", "run/reboot-required", True),
    ],
)
def test_a_newer_kernel_of_the_same_flavor_or_the_flag_needs_a_reboot(
    tmp_path: Path, running: str, file: str, needed: bool
) -> None:
    (tmp_path / file).parent.mkdir()
    (tmp_path / file).touch()
    assert bool(apt_updates.reboot_reason(Disk(str(tmp_path)), running)) == needed


@pytest.mark.parametrize("suffix", ["", "-unsigned"])
@pytest.mark.parametrize(("installed", "needed"), [(900, False), (1100, True), (2**33, False)])
def test_a_kernel_replaced_under_its_name_needs_one_reboot(
    tmp_path: Path, suffix: str, installed: int, needed: bool
) -> None:
    files = f"/var/lib/dpkg/info/linux-image-6.1.0-10-amd64{suffix}.list"
    disk = Host(tmp_path).write(files).write("/proc/stat", "ctxt 5\nbtime 1000\n").disk
    os.utime(disk.path(files), (installed, installed))
    assert bool(apt_updates.reboot_reason(disk, "6.1.0-10-amd64")) == needed
