# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Version order, database errors and the need for a reboot."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import rpm
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

ASCENDING = ["2.4~rc1-1", "2.4-1", "2.4-1.el9", "2.4-1.2.el9", "2.4^git-1", "2.4a-1", "2.4.9-1", "2.4.10-1", "1:1-1"]


def test_versions_are_ordered_as_by_rpm():
    assert sorted([*ASCENDING[::-1]], key=rpm.sort_key) == ASCENDING


@pytest.mark.parametrize(
    "result", [Result(124), Result(1, "package a is not installed", "error: cannot open Packages")]
)
def test_a_failed_query_does_not_mean_that_nothing_is_installed(result):
    with pytest.raises(QuorumError, match="E2416"):
        rpm.query(FakeRunner().on("rpm", result), ["a"])


@pytest.mark.parametrize(
    ("kernel", "glibc_time", "is_needed"),
    [("570.el9", 1000, False), ("570.2.el9_6", 1000, True), ("99.el9", 1010, True)],
)
def test_a_reboot_is_needed_for_a_newer_kernel_or_a_library_installed_since_boot(
    tmp_path, kernel, glibc_time, is_needed
):
    (tmp_path / "proc/1").mkdir(parents=True)
    (tmp_path / "proc/stat").write_text("cpu 1\nbtime 1000\n")
    (tmp_path / "proc/1/stat").write_text("1 (systemd) S" + " 0" * 18 + " 500 0")
    runner = FakeRunner().on("kernel-core", Result(0, f"kernel-core\t5.14.0-{kernel}\n"))
    runner.on("glibc", Result(5, f"glibc\t{glibc_time}\n"))
    assert bool(rpm.reboot_reason(runner, Disk(str(tmp_path)), "5.14.0-570.el9.x86_64")) == is_needed
