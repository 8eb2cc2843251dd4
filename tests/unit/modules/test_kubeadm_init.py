# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_init: commands, idempotence and check mode."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import documents
from ansible_collections.quorum.kubernetes.plugins.modules.kubeadm_init import initialize
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.long_command import FakeLongCommand
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import EC, PINS

from tests.support.servers.company_pki import intermediate

SETTINGS: dict[str, Any] = {
    "version": "1.37.1",
    "endpoint": "10.0.0.100:6443",
    "node": {"name": "cp1", "ip": "10.0.0.11", "control_plane": True},
}
INIT = {
    "documents": documents.kubeadm_documents(SETTINGS, "init"),
    "ignore_preflight_errors": ["Swap"],
    "certificate_authorities": {},
    "clean": True,
    "timeout": 60,
}


def _documents(text: str) -> list[dict[str, Any]]:
    return [json.loads(part) for part in text.split("---\n")]


def init(host: Host, check: bool = False, command: FakeLongCommand | None = None, **more: Any) -> dict[str, Any]:
    return initialize({**INIT, **more}, check, FakeRunner(), host.disk, command or FakeLongCommand())


def test_a_fresh_host(tmp_path: Path) -> None:
    command = FakeLongCommand()
    result = init(Host(tmp_path), command=command, clean=False)
    assert (result["changed"], result["state"]) == (True, "none")
    assert "--ignore-preflight-errors=Swap,DirAvailable--var-lib-etcd" in command.started[0]
    assert [json.loads(part)["kind"] for part in command.configs[0].split("---\n")] == [
        "InitConfiguration",
        "ClusterConfiguration",
        "KubeletConfiguration",
        "KubeProxyConfiguration",
    ]


def test_provided_cas_are_installed_but_replace_none(tmp_path: Path) -> None:
    host, provided = Host(tmp_path), {"ca": intermediate(), "etcd-ca": intermediate()}
    init(host, check=True, certificate_authorities=provided)
    assert host.files() == set()
    host.write(f"{paths.PKI}/ca.key", "left by an interrupted run")
    for entries in (provided, {"ca": intermediate()}):
        init(host, certificate_authorities=entries)
        found = [host.disk.read(f"{paths.PKI}/{name}") for name in ("ca.crt", "ca.key", "etcd/ca.crt", "etcd/ca.key")]
        assert found == [*provided["ca"].values(), *provided["etcd-ca"].values()]
    assert Path(host.disk.path(f"{paths.PKI}/ca.key")).stat().st_mode & 0o777 == 0o600


def test_only_the_first_start_may_bootstrap_etcd(tmp_path: Path) -> None:
    host, command = Host(tmp_path), FakeLongCommand()
    init(host, command=command)
    first, stored = (documents.find(_documents(text), "ClusterConfiguration") for text in command.configs)
    assert "initial-cluster-state" not in json.dumps(first)
    assert stored and stored["etcd"]["local"]["extraArgs"] == [data_guard.EXISTING]
    assert "upload-config kubeadm" in command.started[1][2]
    assert host.disk.exists(f"{paths.ETCD_DATA}/member/wal") and host.disk.exists(data_guard.PATCH)


def test_external_etcd_needs_no_files_on_a_control_plane(tmp_path: Path) -> None:
    host, command = Host(tmp_path), FakeLongCommand()
    etcd = {"endpoints": ["https://10.0.0.41:2379"], "ca_file": "a", "cert_file": "b", "key_file": "c"}
    desired = documents.kubeadm_documents({**SETTINGS, "external_etcd": etcd}, "init")
    init(host, command=command, documents=desired)
    assert host.files() == set() and "initial-cluster-state" not in "".join(command.configs)


def test_unrelated_files_in_the_etcd_directory_are_refused(tmp_path: Path) -> None:
    host, command = Host(tmp_path).write(f"{paths.ETCD_DATA}/notes.txt"), FakeLongCommand()
    for check in (True, False):
        with pytest.raises(QuorumError, match=r"E2122 .*notes\.txt"):
            init(host, check, command)
    assert not command.started


def test_check_mode_only_shows_the_configuration(tmp_path: Path) -> None:
    command = FakeLongCommand()
    result = init(Host(tmp_path), check=True, command=command)
    assert result["changed"] and not command.started
    assert '"kubernetesVersion": "v1.37.1"' in result["diff"]["after"]
    assert result["cluster"] == {"ca_cert_hash": None}


def test_initialized_host_is_unchanged(tmp_path: Path) -> None:
    host, command = Host(tmp_path).control_plane(), FakeLongCommand()
    before = host.files()
    result = init(host, command=command)
    assert (result["changed"], result["state"]) == (False, "complete")
    assert not command.started and host.files() == before
    assert result["cluster"]["ca_cert_hash"] == f"sha256:{PINS[EC]}"


def test_init_finished_by_an_earlier_run_is_reported_as_changed(tmp_path: Path) -> None:
    command = FakeLongCommand(running=True)
    assert init(Host(tmp_path).control_plane(), command=command)["changed"]
    assert not command.started


def test_interrupted_init_resumes_with_its_data(tmp_path: Path) -> None:
    host = Host(tmp_path).control_plane().write(paths.KUBELET_CONF, FIRST_KUBELET_CONF)
    command = FakeLongCommand()
    assert init(host, command=command)["state"] == "partial"
    assert "DirAvailable--var-lib-etcd" in command.started[0][-1]
    left = host.files()
    assert {
        f"{paths.ETCD_DATA}/member/wal/0.wal",
        f"{paths.PKI}/ca.key",
        f"{paths.PKI}/etcd/ca.key",
        f"{paths.PKI}/sa.key",
    } <= left
    assert f"{paths.PKI}/apiserver.crt" not in left and paths.ADMIN_CONF not in left


def test_etcd_data_without_a_ca_is_never_touched(tmp_path: Path) -> None:
    host, command = Host(tmp_path).write(f"{paths.ETCD_DATA}/member/wal/0.wal"), FakeLongCommand()
    with pytest.raises(QuorumError, match="E2112"):
        init(host, command=command)
    assert not command.started and host.files() == {f"{paths.ETCD_DATA}/member/wal/0.wal"}


def test_kubeadm_error_is_reported(tmp_path: Path) -> None:
    command = FakeLongCommand(
        "exit-code", "\t[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2\n"
    )
    with pytest.raises(QuorumError, match=r"^E2111 kubeadm init failed: the number of available CPUs 1 .*\(NumCPU\)"):
        init(Host(tmp_path), command=command)


def test_join_configuration_is_refused(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match="E2151"):
        init(Host(tmp_path), documents=documents.kubeadm_documents(SETTINGS, "join"))
