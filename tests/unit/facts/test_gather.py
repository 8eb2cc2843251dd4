# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Gathering host facts from files, commands and the cluster."""

from __future__ import annotations

import json
import socket
import threading
import time
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import RC_TIMEOUT, Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import gather
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import ClusterFacts, HostFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import Unknown, from_json, to_json
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_facts, disk_facts, host_state
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import balancer_files, neighbors
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import API_SERVER, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, read_yaml
from ansible_collections.quorum.kubernetes.tests.unit.kubeadm.test_cluster_facts import MEMBERS
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import WITH_NAMES

API = ("10.0.0.11", "6443")
PARAMS: gather.Options = {
    "node_name": "cp1",
    "resolve": [],
    "resolver_file": "",
    "ports": [6443],
    "files": [],
    "paths": ["/"],
    "api_timeout": 0,
}


@pytest.fixture(autouse=True)
def _no_connections(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_arguments: object, **_options: object) -> None:
        raise ConnectionRefusedError

    monkeypatch.setattr(socket, "create_connection", refuse)


def test_running_configuration_of_a_control_plane(tmp_path: Path) -> None:
    host = Host(tmp_path).write(f"{paths.MANIFESTS}/kube-apiserver.yaml", API_SERVER)
    host.write(paths.KUBELET_CONFIG, "maxPods: 50\n").write(f"{paths.PKI}/apiserver.crt", WITH_NAMES)
    found = gather.configuration(FakeRunner().on("patch --local", read_yaml), host.disk)
    assert found is not None
    assert found.components["kube-apiserver"][-1] == "--secure-port=6443"
    assert (found.sans[0], found.kubelet) == ("cp1", {"maxPods": 50})


def test_a_bare_host_has_no_running_configuration(tmp_path: Path) -> None:
    assert gather.configuration(FakeRunner(), Host(tmp_path).disk) is None


def test_only_a_new_virtual_ip_is_probed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(neighbors, "owner", lambda address, _own: f"owner of {address}")
    config = "vrrp_instance kube_api {\n  virtual_ipaddress {\n    10.0.0.9/24 dev eth0\n  }\n}\n"
    disk = Host(tmp_path).write(balancer_files.KEEPALIVED, config).disk
    found = [
        gather.host(FakeRunner(), disk, {**PARAMS, "vip": vip}).vip_neighbor for vip in ("", "10.0.0.9", "10.0.0.8")
    ]
    assert found == ["", "", "owner of 10.0.0.8"]


def test_a_bare_host_without_any_binary(tmp_path: Path) -> None:
    gathered = gather.host(FakeRunner(), Host(tmp_path).disk, {**PARAMS, "resolve": ["localhost"]})
    facts = json.loads(json.dumps(gathered.to_json()))
    assert HostFacts.from_json(facts).to_json() == facts
    assert facts["kubeadm"]["state"] == host_state.NONE
    assert facts["cluster"] is None
    assert facts["versions"] == {"kubeadm": "", "kubelet": "", "containerd": ""}
    assert (facts["packages"], facts["ports"], facts["addresses"], facts["running"]) == ({}, None, [], [])
    assert list(facts["failed"]) == ["default_routes", "ports"]
    assert "127.0.0.1" in facts["resolved"]["localhost"]
    assert abs(facts["epoch"] - time.time()) < 60


def test_a_host_with_unknown_state_is_never_mistaken_for_a_fresh_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(gather, "kubernetes_facts", lambda *_unused: 1 / 0)
    with pytest.raises(QuorumError, match="E2103 the state of kubeadm on this host could not be determined"):
        gather.host(FakeRunner(), Host(tmp_path).disk, PARAMS)


def test_a_control_plane_whose_api_is_down_stays_complete(tmp_path: Path) -> None:
    state, cluster = gather.kubernetes_facts(FakeRunner(), Host(tmp_path).control_plane().disk, PARAMS)
    assert cluster is not None
    assert state.state == host_state.COMPLETE
    found = to_json(cluster)
    assert found == {
        "runtime_classes": None,
        "proxy_image": None,
        "api_ready": False,
        "failed": {},
        "missing": None,
        "running_configuration": None,
        "nodes": [],
        "cluster_configuration": None,
        "kubelet_configuration": None,
        "proxy_configuration": None,
        "network": {},
        "servers": {},
        "addons": [],
        "flannel": {},
        "etcd": found["etcd"],
        "uid": "",
        "tokens": None,
        "dns": None,
        "manifests": None,
        "encryption": None,
        "admin": found["admin"],
    }
    assert not cluster.etcd_members


@pytest.mark.parametrize(("patience", "together"), [(0.0, True), (0.1, False)])
def test_etcd_is_queried_if_the_api_server_is_down_unless_both_may_be_starting(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, patience: float, together: bool
) -> None:
    asked = threading.Event()
    met: list[bool] = []

    def silent(*_unused: object) -> str:
        met.append(asked.wait(5 if together else 0.1))
        return "timed out"

    monkeypatch.setattr(cluster_facts, "readyz", silent)
    monkeypatch.setattr(cluster_facts, "cluster_uid", lambda _manifest: asked.set() or "6f")
    disk = Host(tmp_path).control_plane().disk
    found = gather.query_cluster(FakeRunner(), disk, API, patience)
    assert (met, found.api_ready, found.uid) == ([together], False, "6f")


def test_a_running_long_command_is_named(tmp_path: Path) -> None:
    runner = FakeRunner().on("systemctl show quorum-kubeadm.service", Result(0, "active\n"))
    assert gather.host(runner, Host(tmp_path).disk, PARAMS).running_commands == ["quorum-kubeadm.service"]


def test_the_command_may_still_run_if_systemd_times_out(tmp_path: Path) -> None:
    runner = FakeRunner().on("systemctl show quorum-kubeadm.service", Result(RC_TIMEOUT, "", "no answer"))
    assert gather.host(runner, Host(tmp_path).disk, PARAMS).running_commands == ["quorum-kubeadm.service"]


def test_a_member_that_serves_is_not_outdated_any_more(tmp_path: Path) -> None:
    on_disk = disk_facts.read(Host(tmp_path).control_plane().disk)
    for loss, uid, left in (
        (data_guard.STALE_DATA, "", data_guard.STALE_DATA),
        (data_guard.STALE_DATA, "6f", ""),
        ("has no data", "6f", "has no data"),
    ):
        observed = replace(on_disk, observed=replace(on_disk.observed, data_loss=loss))
        assert gather.observed_with_cluster(observed, ClusterFacts(uid=uid), "cp1").data_loss == left


def test_cluster_facts_complete_the_disk_facts(tmp_path: Path) -> None:
    on_disk = disk_facts.read(Host(tmp_path).control_plane().disk)
    cluster: dict[str, Any] = {"nodes": [{"name": "cp2"}], "etcd": {"members": list(MEMBERS)}}
    assert host_state.classify(
        gather.observed_with_cluster(on_disk, from_json(ClusterFacts, cluster), "cp1")
    ).reasons == ("the cluster has no Node object for this host",)
    cluster["nodes"].append({"name": "cp1"})
    assert (
        host_state.classify(gather.observed_with_cluster(on_disk, from_json(ClusterFacts, cluster), "cp1")).state
        == host_state.COMPLETE
    )


def test_a_query_that_a_ready_api_server_refuses_has_its_reason(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cluster_facts, "readyz", lambda *_unused: "")
    runner = FakeRunner().on("kubectl", Result(1, "", "error: You must be logged in to the server (Unauthorized)"))
    disk = Host(tmp_path).control_plane().disk
    failed = gather.query_cluster(runner, disk, API, 0).failed
    assert set(failed) == {
        "nodes",
        "configuration",
        "objects",
        "network",
        "flannel",
        "tokens",
        "dns",
        "manifests",
        "runtime_classes",
        "proxy_image",
    }
    assert all("Unauthorized" in reason for reason in failed.values())


def test_a_failed_host_probe_has_its_reason(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(gather, "configuration", lambda *_unused: 1 / 0)
    facts = gather.host(FakeRunner().on("ss").on("ip"), Host(tmp_path).disk, PARAMS)
    assert list(facts.failed) == ["configuration"]
    assert facts.to_json()["configuration"] is None
    assert HostFacts.from_json(facts.to_json()).configuration == Unknown(facts.failed["configuration"])
