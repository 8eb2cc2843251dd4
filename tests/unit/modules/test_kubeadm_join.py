# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_join: commands, idempotence and check mode."""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import Outcome
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import client as etcd_client
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard, raft_snapshot
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import (
    cluster_facts,
    disk_facts,
    documents,
    host_state,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import joining
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_join
from ansible_collections.quorum.kubernetes.plugins.modules.kubeadm_join import join
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import API_SERVER, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.long_command import FakeLongCommand
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_kubeadm_init import SETTINGS
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import EC, PINS, RSA

TOKEN = "abcdef.0123456789abcdef"
JOIN = {
    "documents": documents.kubeadm_documents(SETTINGS, "join"),
    "token": TOKEN,
    "ca_cert_hashes": [f"sha256:{PINS[EC]}"],
    "certificate_key": "f" * 64,
    "endpoint": "10.0.0.100:6443",
    "ignore_preflight_errors": [],
    "clean": True,
    "removed_from_etcd": False,
    "local_etcd": True,
    "after": [],
    "trial": {},
    "timeout": 60,
}


def join_host(host: Host, check: bool = False, command: FakeLongCommand | None = None, **more: Any) -> dict[str, Any]:
    runner = FakeRunner().on("kubeadm version")
    return join({**JOIN, **more}, check, runner, host.disk, command or FakeLongCommand())


def test_join_pins_the_ca_and_passes_secrets_only_in_the_file(tmp_path: Path) -> None:
    command = FakeLongCommand()
    result = join_host(Host(tmp_path), command=command, ignore_preflight_errors=["Swap", "Mem"])
    sent = json.loads(command.configs[0])
    assert sent["discovery"]["bootstrapToken"]["caCertHashes"] == JOIN["ca_cert_hashes"]
    assert sent["controlPlane"]["certificateKey"] == "f" * 64
    assert command.started == [
        [
            "kubeadm",
            "join",
            f"--config={command.config_path}",
            "--ignore-preflight-errors=Swap,Mem,DirAvailable--var-lib-etcd",
        ]
    ]
    assert sent["patches"] == {"directory": data_guard.PATCHES}
    assert TOKEN not in json.dumps([result, command.started]) and "f" * 64 not in json.dumps(result)


class SlowJoin(FakeLongCommand):
    """Polls five times while kubeadm runs, which writes the API server's manifest on a control plane."""

    def __init__(self, host: Host, control_plane: bool) -> None:
        super().__init__()
        self._host, self._control_plane = host, control_plane

    def run(self, title: str, argv: Any, timeout: float, config: str = "", meanwhile: Any = None) -> Outcome:
        if self._control_plane:
            self._host.write(paths.API_SERVER_MANIFEST, API_SERVER)
        for _look in range(5):
            meanwhile()
        return super().run(title, argv, timeout, config)


@pytest.mark.parametrize(("control_plane", "answers", "polls"), [(True, 3, 3), (True, 9, 5), (False, 1, 0)])
def test_control_plane_kubelet_retries_once_its_api_server_exists(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, control_plane: bool, answers: int, polls: int
) -> None:
    node = {**SETTINGS["node"], "control_plane": control_plane}
    runner, desired = (
        FakeRunner().on("kubeadm version"),
        documents.kubeadm_documents({**SETTINGS, "node": node}, "join"),
    )
    restarts: list[int] = []

    def readyz(*_arguments: Any) -> str:
        restarts.append(_restarts(runner))
        return "" if len(restarts) == answers else "connection refused"

    monkeypatch.setattr(cluster_facts, "readyz", readyz)
    host = Host(tmp_path)
    join({**JOIN, "documents": desired}, False, runner, host.disk, SlowJoin(host, control_plane))
    assert restarts == [0] * polls
    assert _restarts(runner) == int(control_plane)


def _restarts(runner: FakeRunner) -> int:
    return [call.line for call in runner.calls].count("systemctl restart kubelet.service")


def test_ca_hash_is_required(tmp_path: Path) -> None:
    command = FakeLongCommand()
    with pytest.raises(QuorumError, match="E2152"):
        join_host(Host(tmp_path), command=command, ca_cert_hashes=[])
    assert not command.started


def test_check_mode_needs_no_secrets(tmp_path: Path) -> None:
    command = FakeLongCommand()
    assert join_host(Host(tmp_path), True, command, token="", ca_cert_hashes=[], certificate_key="")["changed"]
    assert not command.started


def test_joined_worker_is_unchanged(tmp_path: Path) -> None:
    host, command = Host(tmp_path).worker(), FakeLongCommand()
    assert join_host(host, command=command)["changed"] is False
    assert not command.started


def test_finished_join_only_removes_the_bootstrap_kubeconfig(tmp_path: Path) -> None:
    host, command = Host(tmp_path).worker().write(paths.BOOTSTRAP_CONF), FakeLongCommand()
    assert join_host(host, True, command)["removed"] == [paths.BOOTSTRAP_CONF]
    assert paths.BOOTSTRAP_CONF in host.files()
    assert join_host(host, command=command)["changed"]
    assert paths.BOOTSTRAP_CONF not in host.files() and not command.started
    assert join_host(host, command=command)["changed"] is False


def test_reset_requires_the_clean_option(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match="E2110"):
        join_host(Host(tmp_path).write(paths.BOOTSTRAP_CONF), clean=False)


def test_interrupted_join_is_reset_and_retried(tmp_path: Path) -> None:
    host, command = Host(tmp_path).write(paths.BOOTSTRAP_CONF).write(paths.CA_CERTIFICATE), FakeLongCommand()
    result = join_host(host, command=command)
    assert [argv[1] for argv in command.started] == ["reset", "join"]
    assert result["removed"] == [f"contents of {paths.PKI}", paths.BOOTSTRAP_CONF]
    assert host.files() == {data_guard.PATCH, data_guard.KUBELET_DROP_IN}


def test_waits_while_the_old_node_is_still_ready(tmp_path: Path) -> None:
    refusal = Outcome("exit-code", 'error: a Node with name "cp1" and status "Ready" already exists in the cluster.\n')
    clock, command = FakeClock(), FakeLongCommand()
    command.outcomes = [refusal, Outcome("success"), refusal, Outcome("success"), Outcome("success")]
    disk = Host(tmp_path).disk
    kubeadm_join.run(JOIN, FakeRunner().on("kubeadm version"), disk, command, True, clock, clock.sleep)
    assert [argv[1] for argv in command.started] == ["join", "reset", "join", "reset", "join"]
    command.outcomes, command.outcome = [], refusal
    with pytest.raises(QuorumError, match=r'E2111 kubeadm join failed: a Node with name "cp1"'):
        kubeadm_join.run(JOIN, FakeRunner(), disk, command, True, clock, clock.sleep)
    assert 120 < sum(clock.slept) < 150


def test_a_worker_whose_node_object_is_gone_joins_again(tmp_path: Path) -> None:
    gone = Result(1, "", 'Error from server (NotFound): nodes "w1" not found')
    runner = FakeRunner().on("kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node", gone)
    command = FakeLongCommand()
    result = join({**JOIN}, False, runner.on("kubeadm version"), Host(tmp_path).worker().disk, command)
    assert result["reasons"] == ["the cluster has no Node object for this host"]
    assert [argv[1] for argv in command.started] == ["reset", "join"]


def test_control_plane_removed_from_etcd_rejoins(tmp_path: Path) -> None:
    host, command = Host(tmp_path).control_plane(), FakeLongCommand()
    assert join_host(host, command=command)["changed"] is False
    result = join_host(host, command=command, removed_from_etcd=True)
    assert (result["state"], result["reasons"]) == (host_state.PARTIAL, ["this host is not an etcd member"])
    assert [argv[1] for argv in command.started] == ["reset", "join"]


@pytest.mark.parametrize("ca", [None, RSA], ids=["unknown", "another"])
def test_the_data_of_another_clusters_etcd_is_never_removed(tmp_path: Path, ca: str | None) -> None:
    host, command = Host(tmp_path).write(f"{paths.ETCD_DATA}/member/wal/0.wal"), FakeLongCommand()
    if ca:
        host.write(paths.CA_CERTIFICATE, ca)
    before = host.files()
    for more in ({}, {"ca_cert_hashes": []}):
        with pytest.raises(QuorumError, match=r"E2114 /var/lib/etcd "):
            join_host(host, command=command, **more)
    with pytest.raises(QuorumError, match="E2114"):
        join_host(host, True, command)
    assert join_host(host, True, command, ca_cert_hashes=[])["changed"], "check mode may have no pin"
    assert not command.started and host.files() == before


def test_leftovers_of_a_killed_join_are_reset(tmp_path: Path) -> None:
    host, command = Host(tmp_path).write(f"{paths.ETCD_DATA}/member/wal/0.wal"), FakeLongCommand()
    host.write(paths.CA_CERTIFICATE, EC).write(f"{paths.MANIFESTS}/etcd.yaml")
    join_host(host, command=command)
    assert [argv[1] for argv in command.started] == ["reset", "join"]
    (copy,) = copies(host)
    assert host.files() == {data_guard.PATCH, data_guard.KUBELET_DROP_IN, f"{copy}/wal/0.wal"}


def copies(host: Host) -> list[str]:
    return [f"{paths.ETCD_DATA}/{name}" for name in host.disk.names(paths.ETCD_DATA) if name != "member"]


def test_a_rejoin_renames_the_data_and_keeps_earlier_copies(tmp_path: Path) -> None:
    host = Host(tmp_path).control_plane().write(f"{paths.ETCD_DATA}/member/snap/db", "newest")
    earlier = [f"{paths.ETCD_DATA}/{name}/snap/db" for name in ("member.before-1", "kubeadm-backup-etcd-1/member")]
    for path in earlier:
        host.write(path)
    before = host.files()
    planned = join_host(host, True, removed_from_etcd=True)
    assert host.files() == before and not any(paths.ETCD_DATA in line for line in planned["removed"])
    kept = join_host(host, removed_from_etcd=True)["kept"]
    assert host.disk.read(f"{kept}/snap/db") == "newest"
    assert set(earlier) < host.files() and not data_guard.has_data(host.disk)


def test_a_rejoin_that_was_killed_after_the_reset_is_finished(tmp_path: Path) -> None:
    host, command = Host(tmp_path).write(f"{paths.ETCD_DATA}/member.before-1/wal/0.wal"), FakeLongCommand()
    assert join_host(host, command=command)["state"] == host_state.NONE
    assert [argv[1] for argv in command.started] == ["join"]
    assert copies(host) == [f"{paths.ETCD_DATA}/member.before-1"]


def test_a_join_that_failed_before_etcd_started_leaves_no_copy(tmp_path: Path) -> None:
    host = Host(tmp_path).write(paths.CA_CERTIFICATE, EC)
    data_guard.prepare(host.disk)
    assert (join_host(host)["kept"], copies(host)) == ("", [])


class EmptiesPki(FakeLongCommand):
    """Like kubeadm reset. With `is_killed` the module ends right after it."""

    def __init__(self, host: Host, is_killed: bool) -> None:
        super().__init__()
        self._host, self._is_killed = host, is_killed

    def run(self, title: str, argv: Any, timeout: float, config: str = "", meanwhile: Any = None) -> Outcome:
        if argv[1] == "reset":
            self._host.disk.empty(paths.PKI)
            if self._is_killed:
                raise InterruptedError
        return super().run(title, argv, timeout, config)


@pytest.mark.parametrize("is_killed", [False, True])
def test_a_rejoin_keeps_the_administrators_files_in_the_pki_directory(tmp_path: Path, is_killed: bool) -> None:
    files = {f"{paths.PKI}/encryption.yaml", f"{paths.PKI}/oidc/ca.crt"}
    host = Host(tmp_path).control_plane()
    for path in files:
        host.write(path, path)
    if is_killed:
        with pytest.raises(InterruptedError):
            join_host(host, command=EmptiesPki(host, True), removed_from_etcd=True)
    join_host(host, command=EmptiesPki(host, False), removed_from_etcd=True)
    assert {path for path in host.files() if path.startswith(paths.PKI)} == files
    assert all(host.disk.read(path) == path for path in files)


def test_voting_member_is_never_reset(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    members = [
        {"name": "cp1", "peer_urls": ["https://10.0.0.11:2380"], "is_learner": False},
        {"name": "cp2", "peer_urls": ["https://10.0.0.12:2380"], "is_learner": False},
    ]
    monkeypatch.setattr(etcd_client, "describe", lambda *_unused, **_also: {"members": members})
    host, command = Host(tmp_path).control_plane(), FakeLongCommand()
    (tmp_path / paths.ADMIN_CONF.lstrip("/")).unlink()
    before = host.files()
    with pytest.raises(QuorumError, match=r"E2113 .* 2 members"):
        join_host(host, command=command)
    assert not command.started and host.files() == before
    members[0]["is_learner"] = True
    join_host(host, command=command)
    assert [argv[1] for argv in command.started] == ["reset", "join"]


@pytest.mark.parametrize(
    ("local_etcd", "early"), [(True, ["download-certs", "certs", "kubeconfig", "10.0.0.12"]), (False, [])]
)
def test_etcd_member_generates_certificates_before_waiting_for_earlier_joins(tmp_path, monkeypatch, local_etcd, early):
    command = FakeLongCommand()
    monkeypatch.setattr(
        kubeadm_join.join_order, "wait_for", lambda after, _gateway: command.started.append([*after, ""])
    )
    join_host(Host(tmp_path), command=command, after=["10.0.0.12"], local_etcd=local_etcd)
    *before, last = command.started
    assert [argv[-2] for argv in before] == early
    assert last[:3] == ["kubeadm", "join", f"--config={command.config_path}"]
    assert all(JOIN["ca_cert_hashes"][0] in text for text in command.configs)


def test_during_a_rotation_the_files_are_aligned_before_the_kubelet_starts(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    command = FakeLongCommand()
    monkeypatch.setattr(kubeadm_join.stages, "is_joining", lambda _disk: True)
    monkeypatch.setattr(joining, "align", lambda *_arguments: command.started.append(["align"]))
    join_host(Host(tmp_path), command=command)
    preflight, prepare, align, remaining = command.started
    assert (preflight[3], prepare[3], align) == ("preflight", "control-plane-prepare", ["align"])
    assert remaining[-1] == "--skip-phases=preflight,control-plane-prepare"


def without_etcd_data(root):
    host = Host(root).control_plane()
    shutil.rmtree(host.disk.path(paths.ETCD_DATA))
    return host


def replace_member(host, command, is_kubelet_active=True, on_restart=lambda *_call: Result(0)):
    runner = FakeRunner().on("kubeadm version").on("ps", Result(0, '{"containers": []}'))
    runner.on("systemctl restart", on_restart)
    runner.on("systemctl is-active", Result(int(not is_kubelet_active)))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(cluster_facts, "readyz", lambda *_arguments: "")
        join({**JOIN, "keep_node": True}, False, runner, host.disk, command)
    return runner.lines()


def test_a_member_without_data_is_replaced_while_the_kubelet_runs(tmp_path):
    host, command = without_etcd_data(tmp_path).write(f"{paths.MANIFESTS}/kube-vip.yaml"), FakeLongCommand()
    before = host.files()
    assert not [line for line in replace_member(host, command) if "systemctl stop" in line or "--all" in line]
    assert before - host.files() == {data_guard.MANIFEST}
    assert "--skip-phases=preflight,control-plane-prepare,kubelet-start" in command.started[0][-1]


def test_the_kubelet_forgets_the_old_member_before_it_could_start_without_data(tmp_path):
    host, seen = without_etcd_data(tmp_path), []

    def on_restart(*_call):
        seen.append([host.disk.exists(path) for path in (data_guard.MANIFEST, f"{paths.ETCD_DATA}/member")])
        return Result(0)

    replace_member(host, FakeLongCommand(), on_restart=on_restart)
    assert seen[0] == [False, False]


def test_an_interrupted_replacement_is_repeated(tmp_path):
    host = without_etcd_data(tmp_path)
    with pytest.raises(QuorumError, match="E2111"):
        replace_member(host, FakeLongCommand("failure"))
    assert "interrupted" in host_state.classify(disk_facts.read(host.disk).observed).data_loss
    assert "systemctl stop kubelet.service" not in replace_member(host, FakeLongCommand())


@pytest.mark.parametrize(("missing", "is_kubelet_active"), [(paths.ADMIN_CONF, True), ("/nothing", False)])
def test_a_node_with_further_damage_joins_again(tmp_path, missing, is_kubelet_active):
    host = without_etcd_data(tmp_path)
    host.disk.remove(missing)
    assert "systemctl stop kubelet.service" in replace_member(host, FakeLongCommand(), is_kubelet_active)


def test_a_removed_member_that_still_lists_itself_rejoins(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    members = [{"name": f"cp{n}", "peer_urls": [f"https://10.0.0.1{n}:2380"], "is_learner": False} for n in (1, 2)]
    monkeypatch.setattr(etcd_client, "describe", lambda *_unused, **_also: {"members": members})
    host, command = Host(tmp_path).control_plane(), FakeLongCommand()
    (tmp_path / paths.ADMIN_CONF.lstrip("/")).unlink()
    assert join_host(host, command=command, removed_from_etcd=True)["kept"]


@pytest.mark.parametrize(
    ("tag", "log", "expected"), [("3.6.18-0", "PUT /0/version", 1), ("3.6.18-0", "", 0), ("3.5.37-0", "/0/version", 0)]
)
def test_a_member_of_3_6_that_got_a_log_of_3_5_writes_a_raft_snapshot(tmp_path, monkeypatch, tag, log, expected):
    host, calls = Host(tmp_path), []

    def run(*_arguments, **_options):
        host.write(f"{paths.MANIFESTS}/etcd.yaml", f"    image: registry.k8s.io/etcd:{tag}\n")
        host.write(f"{paths.ETCD_DATA}/member/wal/0000000000000000-0000000000000000.wal", log)

    monkeypatch.setattr(kubeadm_join, "run", run)
    monkeypatch.setattr(raft_snapshot, "ensure", lambda *arguments: calls.append(arguments))
    join_host(host)
    assert len(calls) == expected


def test_the_raft_snapshot_after_a_join_is_looked_for_in_the_members_own_directory(tmp_path, monkeypatch):
    host, calls = Host(tmp_path), []
    flags = "    - --data-dir=/data/etcd\n    - --advertise-client-urls=https://10.0.0.12:2379\n"
    host.write(f"{paths.MANIFESTS}/etcd.yaml", f"{flags}    image: registry.k8s.io/etcd:3.6.18-0\n")
    host.write("/data/etcd/member/wal/0000000000000000-0000000000000000.wal", "PUT /0/version")
    monkeypatch.setattr(raft_snapshot, "ensure", lambda _disk, data, _gateway, url: calls.append((data, url)))
    kubeadm_join.ensure_raft_snapshot(host.disk)
    assert calls == [("/data/etcd", "https://10.0.0.12:2379")]
