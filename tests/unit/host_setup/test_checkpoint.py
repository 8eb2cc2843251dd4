"""A checkpoint restores files, sysctls and package versions, even in a later process."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.paths import HOST_CHECKPOINT
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_manager
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.configuration import HostConfig
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.services import DesiredService
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup import checkpoint
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.host.test_configuration import IDLE, mine


@pytest.fixture(autouse=True)
def nobody_holds_apt(monkeypatch, tmp_path):
    monkeypatch.setattr(apt_manager, "wait_for_locks", lambda _seconds: None)
    monkeypatch.setattr(apt_manager, "JOURNAL", str(tmp_path / "none"))


def restore(root, runner):
    saved = checkpoint.load(Disk(str(root)))
    checkpoint.restore(
        runner, HostConfig(runner, KernelView(str(root)), False), apt_manager.Apt(runner, False, 1, 0), saved
    )


def test_changed_new_and_removed_files_and_sysctls_are_restored(tmp_path):
    changed, new, removed, forward = (tmp_path / name for name in ("a", "b", "c", "proc/sys/net/forward"))
    forward.parent.mkdir(parents=True)
    for path in (changed, removed, forward):
        path.write_text("1\n")
    changed.chmod(0o600)
    kernel, runner = KernelView(str(tmp_path)), FakeRunner().on("systemctl").on("systemctl show", Result(0, IDLE))

    def change(host):
        host.write_files([mine(changed, "2"), mine(new, "2")])
        host.remove_files([str(removed)])
        host.set_sysctls({"net.forward": "0"})
        host.apply_services([DesiredService("containerd", restart_on=[str(changed)])])
        return host

    checkpoint.save(
        kernel.disk,
        checkpoint.take(apt_manager.Apt(runner, True, 0, 0), kernel, change(HostConfig(runner, kernel, True)), []),
    )
    assert (tmp_path / HOST_CHECKPOINT.lstrip("/")).stat().st_mode & 0o777 == 0o600
    change(HostConfig(runner, kernel, False))
    restore(tmp_path, runner)
    assert [path.read_text() for path in (changed, removed, forward)] == ["1\n"] * 3
    assert (new.exists(), changed.stat().st_mode & 0o777) == (False, 0o600)
    assert runner.lines().count("systemctl restart containerd") == 2
    checkpoint.discard(kernel.disk)
    assert checkpoint.load(kernel.disk) is None


def test_a_package_is_downgraded_and_the_service_restarts_even_if_that_fails(tmp_path):
    service = DesiredService("containerd", state="started")
    checkpoint.save(
        Disk(str(tmp_path)), checkpoint.Checkpoint(packages={"containerd.io": "2.3.7-1"}, services=[service])
    )
    runner = FakeRunner().on("dpkg-query", Result(0, "containerd.io\thi \t2.4.3-1\n")).on("apt-get update")
    runner.on("apt-get install", Result(100, "", "E: Version not found")).on("systemctl")
    with pytest.raises(QuorumError):
        restore(tmp_path, runner)
    (install,) = (call.argv for call in runner.calls if "install" in call.argv)
    assert {"--allow-downgrades", "containerd.io=2.3.7-1"} <= set(install)
    assert runner.lines()[-1] == "systemctl start containerd"


def test_corrupt_checkpoint_is_an_error(tmp_path):
    disk = Disk(str(tmp_path))
    checkpoint.save(disk, checkpoint.Checkpoint())
    (tmp_path / HOST_CHECKPOINT.lstrip("/")).write_text("{")
    with pytest.raises(QuorumError, match="E2444"):
        checkpoint.load(disk)


def test_a_sysctl_that_was_empty_is_restored(tmp_path):
    ports = tmp_path / "proc/sys/net/ipv4/ip_local_reserved_ports"
    ports.parent.mkdir(parents=True)
    ports.write_text("\n")
    kernel, runner = KernelView(str(tmp_path)), FakeRunner()
    planned = HostConfig(runner, kernel, True)
    planned.set_sysctls({"net.ipv4.ip_local_reserved_ports": "1024-65535", "net.absent": "1"})
    checkpoint.save(kernel.disk, checkpoint.take(apt_manager.Apt(runner, True, 0, 0), kernel, planned, []))
    ports.write_text("1024-65535\n")
    restore(tmp_path, runner)
    assert (ports.read_text(), (tmp_path / "proc/sys/net/absent").exists()) == ("\n", False)
