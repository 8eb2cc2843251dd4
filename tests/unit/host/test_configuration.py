# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Host configuration changes only what differs, and is idempotent."""

from __future__ import annotations

import grp
import os
import pwd
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.configuration import HostConfig
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.files import DesiredFile
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import NO_SWAP, KernelView
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.services import DesiredService
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

OWNER = pwd.getpwuid(os.getuid()).pw_name
GROUP = grp.getgrgid(os.getgid()).gr_name
IDLE = "LoadState=loaded\nActiveState=active\nUnitFileState=enabled\nActiveEnterTimestampMonotonic=99999999999999999\n"


def config(root: Path, runner: FakeRunner | None = None) -> HostConfig:
    """The configuration of a host whose kernel, fstab and units are below `root`."""
    return HostConfig(runner or FakeRunner(), KernelView(str(root)), False)


def mine(path: Path, content: str, *validate: str) -> DesiredFile:
    """A file that the current user owns."""
    return DesiredFile(str(path), content, 0o640, OWNER, GROUP, validate)


def test_a_file_is_written_once_with_its_owner_and_mode(tmp_path: Path) -> None:
    target = tmp_path / "etc/deep/x.conf"
    first, second = config(tmp_path), config(tmp_path)
    first.write_files([mine(target, "a\n")])
    second.write_files([mine(target, "a\n")])
    assert (target.read_text(), target.stat().st_mode & 0o7777) == ("a\n", 0o640)
    assert first.changes == [f"write {target}"]
    assert first.diff == [{"before_header": str(target), "after_header": str(target), "before": "", "after": "a\n"}]
    assert second.changes == []
    assert [entry.name for entry in target.parent.iterdir()] == ["x.conf"]


def test_a_wrong_mode_is_set_without_writing_the_file(tmp_path: Path) -> None:
    target = tmp_path / "x.conf"
    target.write_text("a\n")
    inode, host = target.stat().st_ino, config(tmp_path)
    host.write_files([mine(target, "a\n")])
    assert host.changes == [f"set the owner and mode of {target}"]
    assert (target.stat().st_mode & 0o7777, target.stat().st_ino) == (0o640, inode)
    assert "mode 0640" in host.diff[0]["after"]


def test_no_file_is_written_if_one_fails_validation(tmp_path: Path) -> None:
    good, bad = tmp_path / "good", tmp_path / "bad"
    runner = FakeRunner().on("checker", Result(1, "", "line 1: nonsense"))
    with pytest.raises(QuorumError, match=r"bad .*: line 1: nonsense"):
        config(tmp_path, runner).write_files([mine(good, "a"), mine(bad, "b", "checker", "-f", "%s")])
    assert not good.exists()
    assert not bad.exists()
    assert runner.calls[0].argv[2].endswith("/bad")


def test_modules_are_loaded_and_sysctls_are_set(tmp_path: Path) -> None:
    Host(tmp_path).write("/proc/sys/net/ipv4/ip_forward", "0\n")
    runner = FakeRunner().on("modprobe br_netfilter")
    desired = config(tmp_path, runner)
    desired.load_modules(["br_netfilter"])
    desired.set_sysctls({"net.ipv4.ip_forward": "1"})
    assert runner.lines() == ["modprobe br_netfilter"]
    assert (tmp_path / "proc/sys/net/ipv4/ip_forward").read_text() == "1\n"


def swap_turned_off(host: Host, runner: FakeRunner) -> list[str]:
    """What changes when swap is turned off."""
    desired = config(host.root, runner)
    desired.turn_swap_off()
    return [change.replace(str(host.root), "") for change in desired.changes]


@pytest.mark.usefixtures("root_owns_files")
def test_swap_is_turned_off_persistently_and_can_be_restored(tmp_path: Path) -> None:
    fstab = "/dev/sda1 / ext4 defaults 0 1\n/dev/dm-1 none swap sw 0 0\n"
    host = Host(tmp_path).write("/etc/fstab", fstab).write("/proc/swaps", "Filename Type\n/dev/zram0 partition\n")
    runner = FakeRunner().on("swapoff -a").on("systemctl")
    assert swap_turned_off(host, runner) == ["write /etc/fstab", f"write {NO_SWAP}", "turn off swap on /dev/zram0"]
    assert "\n# commented out" in host.disk.read("/etc/fstab")
    assert "\nExecStartPre=-/sbin/swapoff --all\n" in host.disk.read(NO_SWAP)
    host.write("/proc/swaps", "Filename Type\n")
    assert swap_turned_off(host, runner) == []
    assert runner.lines() == ["swapoff -a"]
    config(tmp_path, runner).restore_swap()
    config(tmp_path, runner).restore_swap()
    assert (host.disk.read("/etc/fstab"), host.disk.exists("/etc/systemd/system/kubelet.service.d")) == (fstab, False)
    assert runner.lines()[1:] == ["systemctl daemon-reload", "systemctl start swap.target"]


@pytest.mark.usefixtures("root_owns_files")
def test_swap_drop_in_is_written_on_new_nodes_but_not_existing_ones_without_swap(
    tmp_path: Path,
) -> None:
    new, existing = Host(tmp_path / "new"), Host(tmp_path / "running").write("/var/lib/kubelet/config.yaml")
    assert swap_turned_off(new, FakeRunner()) == [f"write {NO_SWAP}"]
    assert swap_turned_off(existing, FakeRunner()) == []
    existing.write("/proc/swaps", "Filename Type\n/dev/sda3 partition\n")
    after_a_boot = swap_turned_off(existing, FakeRunner().on("swapoff -a"))
    assert after_a_boot == [f"write {NO_SWAP}", "turn off swap on /dev/sda3"]


def test_a_module_that_is_built_in_is_not_loaded(tmp_path: Path) -> None:
    Host(tmp_path).write("/proc/filesystems", "nodev overlay\n")
    host = config(tmp_path)
    host.load_modules(["overlay"])
    assert host.changes == []


def test_unknown_sysctl_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match=r"E2405 .* net\.nonsense = 1"):
        config(tmp_path).set_sysctls({"net.nonsense": "1"})


def settled(root: Path, runner: FakeRunner, *files: DesiredFile, **service: Any) -> HostConfig:
    """The host after these files were written and its service x was settled."""
    host = config(root, runner)
    host.write_files(list(files))
    host.apply_services([DesiredService("x", **{"state": "started", "enabled": True, **service})])
    return host


def test_service_restarts_only_when_its_files_change(tmp_path: Path) -> None:
    target = tmp_path / "x.conf"
    runner = FakeRunner().on("systemctl show", Result(0, IDLE)).on("systemctl restart x", Result(0))
    assert settled(tmp_path, runner, mine(target, "a"), restart_on=(str(target),)).services == {"x": ["restart"]}
    assert settled(tmp_path, runner, mine(target, "a"), restart_on=(str(target),)).services == {}
    assert runner.lines().count("systemctl restart x") == 1


def test_changed_unit_file_triggers_daemon_reload_first(tmp_path: Path) -> None:
    stopped = "LoadState=loaded\nActiveState=inactive\nUnitFileState=enabled\nNeedDaemonReload=yes\n"
    runner = FakeRunner().on("systemctl show", Result(0, stopped)).on("systemctl", Result(0))
    settled(tmp_path, runner)
    assert runner.lines()[1:] == ["systemctl daemon-reload", "systemctl start x"]


def test_failed_service_start_points_to_its_log(tmp_path: Path) -> None:
    stopped = "LoadState=loaded\nActiveState=failed\nUnitFileState=enabled\n"
    runner = FakeRunner().on("systemctl show", Result(0, stopped)).on("systemctl start", Result(1, "", "Job failed"))
    with pytest.raises(QuorumError, match=r"Job failed.*journalctl -u x"):
        settled(tmp_path, runner)


def test_a_service_that_is_not_installed_counts_as_stopped(tmp_path: Path) -> None:
    runner = FakeRunner().on("systemctl show", Result(0, "LoadState=not-found\nActiveState=inactive\n"))
    assert settled(tmp_path, runner, state="stopped", enabled=None).changes == []
