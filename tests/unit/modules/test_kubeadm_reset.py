# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_reset: what is removed, and when a reset is refused or skipped."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client as etcd_client
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import COMMENT, NO_SWAP
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubelet_certificates
from ansible_collections.quorum.kubernetes.plugins.modules.kubeadm_reset import reset
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.long_command import FakeLongCommand
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.lifecycle.test_cleanup import programs, used_host

PARAMS: dict[str, Any] = {"leave_cluster": False, "quorum_lost": False, "timeout": 60}
VOTERS = [
    {"name": f"cp{number}", "peer_urls": [f"https://10.0.0.1{number}:2380"], "is_learner": False} for number in (1, 2)
]


def test_check_mode_lists_and_touches_nothing(tmp_path: Path) -> None:
    host, runner, command = used_host(tmp_path), programs(), FakeLongCommand()
    before = host.files()
    result = reset(PARAMS, True, runner, host.disk, command)
    assert result["removed"] == [
        "contents of /etc/kubernetes/pki",
        "contents of /var/lib/kubelet",
        "contents of /var/lib/cni",
        "/etc/kubernetes/kubelet.conf",
        "/etc/cni/net.d/10-flannel.conflist",
        "interface veth1",
        "interface cni0",
        "interface flannel.1",
        "chain iptables filter/FLANNEL-FWD",
        "chain iptables filter/KUBE-FIREWALL",
        "chain iptables filter/KUBE-FORWARD",
        "chain iptables nat/KUBE-POSTROUTING",
        "nftables table ip kube-proxy",
    ]
    assert host.files() == before and not command.started
    assert not [line for line in runner.lines() if "delete" in line or "restore" in line]


def test_swap_is_restored(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/etc/fstab", f"{COMMENT}/dev/dm-1 none swap sw 0 0\n").write(NO_SWAP)
    result = reset(PARAMS, False, FakeRunner(), host.disk, FakeLongCommand())
    assert result["removed"] == [f"write {tmp_path}/etc/fstab", f"remove {tmp_path}{NO_SWAP}"]
    assert (host.disk.read("/etc/fstab"), host.disk.exists(NO_SWAP)) == ("/dev/dm-1 none swap sw 0 0\n", False)


@pytest.mark.parametrize("check_mode", [True, False])
def test_the_approver_is_stopped_because_it_has_the_administrators_key(tmp_path: Path, check_mode: bool) -> None:
    host, runner = Host(tmp_path).write(kubelet_certificates.SERVICE), FakeRunner().on("systemctl")
    reset(PARAMS, check_mode, runner, host.disk, FakeLongCommand())
    assert ("systemctl stop quorum-kubelet-certificates.service" in runner.lines()) != check_mode
    assert host.disk.exists(kubelet_certificates.SERVICE) == check_mode


def test_clean_host_is_unchanged(tmp_path: Path) -> None:
    command = FakeLongCommand()
    assert reset(PARAMS, False, FakeRunner(), Host(tmp_path).disk, command) == {
        "changed": False,
        "removed": [],
        "diff": {"before": "", "after": ""},
    }
    assert not command.started


@pytest.mark.parametrize("check_mode", [True, False])
def test_voting_member_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, check_mode: bool) -> None:
    host, command = Host(tmp_path).control_plane(), FakeLongCommand()
    before, leaving = host.files(), {**PARAMS, "leave_cluster": True}
    monkeypatch.setattr(etcd_client, "describe", lambda *_unused, **_also: {"members": VOTERS})
    with pytest.raises(QuorumError, match=r"E2113 .* 2 members"):
        reset(leaving, check_mode, FakeRunner(), host.disk, command)
    assert not command.started and host.files() == before
    monkeypatch.setattr(etcd_client, "describe", lambda *_unused, **_also: {"members": VOTERS[:1]})
    assert reset(leaving, check_mode, FakeRunner(), host.disk, command)["changed"]


def test_a_stopped_member_is_kept_while_etcd_has_no_quorum(tmp_path, monkeypatch):
    host, lost = Host(tmp_path).control_plane(), {**PARAMS, "leave_cluster": True, "quorum_lost": True}
    before = host.files()
    monkeypatch.setattr(etcd_client, "describe", lambda *_unused, **_also: {"members": []})
    with pytest.raises(QuorumError, match="E2113"):
        reset(lost, False, FakeRunner(), host.disk, FakeLongCommand())
    assert host.files() == before
    for option in ("leave_cluster", "quorum_lost"):
        assert reset({**lost, option: False}, True, FakeRunner(), host.disk, FakeLongCommand())["changed"]


def test_the_mount_guards_are_removed(tmp_path: Path) -> None:
    host = Host(tmp_path)
    for service in ("kubelet", "containerd"):
        host.write(f"/etc/systemd/system/{service}.service.d/data-disks.conf")
    reset(PARAMS, False, FakeRunner(), host.disk, FakeLongCommand())
    assert host.disk.names("/etc/systemd/system") == []
