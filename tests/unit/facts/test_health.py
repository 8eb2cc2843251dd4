"""Gathering health facts, including on a broken host."""

from __future__ import annotations

import json
import os
import socket
import threading
import time
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts import health, health_api
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health import Options
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health_model import (
    ExternalDns,
    Memory,
    StaticPod,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import NOT_REPORTED
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import kubelet_config
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

SHOWN = """\
LoadState=loaded
ActiveState={containerd}
UnitFileState=enabled
StateChangeTimestampMonotonic=5000000

LoadState=loaded
ActiveState=activating
UnitFileState=enabled
StateChangeTimestampMonotonic=5000000
Result={kubelet}

LoadState=not-found
ActiveState=inactive

LoadState=not-found
ActiveState=inactive

LoadState=not-found
ActiveState=inactive
"""


@pytest.fixture(autouse=True)
def no_sockets(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep the probes away from the machine that runs the tests."""

    def refuse(*_unused: object, **_options: object) -> None:
        raise ConnectionRefusedError

    monkeypatch.setattr(socket, "socket", refuse)
    monkeypatch.setattr(socket, "create_connection", refuse)


def test_exited_services_have_their_last_log_lines() -> None:
    runner = FakeRunner().on("systemctl show", Result(0, SHOWN.format(containerd="active", kubelet="exit-code")))
    runner.on(
        "journalctl _SYSTEMD_UNIT=kubelet.service",
        Result(0, 'E1223 17:00:00.1  1 run.go:5] "failed" err="swap"\nStopped\n'),
    )
    found = health.units(runner, CONTAINERD)
    assert list(found) == ["containerd", "kubelet"]
    assert (found["containerd"].ready, found["containerd"].last_log) == (True, "")
    assert (found["kubelet"].ready, found["kubelet"].last_log) == (False, '"failed" err="swap"')
    assert found["kubelet"].since > 0
    stopped = FakeRunner().on("systemctl show", Result(0, SHOWN.format(containerd="active", kubelet="success")))
    assert health.units(stopped, CONTAINERD)["kubelet"].last_log == ""


def test_a_bare_host_returns_facts_too(tmp_path: Path) -> None:
    facts = health.collect(FakeRunner(), Host(tmp_path).disk, Options(["/"])).to_json()
    assert (facts["services"], facts["addresses"], facts["certificates"], facts["timed_out"]) == (None, None, [], [])
    assert set(facts["failed"]) == {"services", "addresses"}, "a missing systemctl is not a missing kubelet"
    assert {"containers", "kubelet", "dns", "endpoint", "cluster"}.isdisjoint(facts)
    assert facts["disk"]["/"]["inodes"] >= facts["disk"]["/"]["free_inodes"]
    json.dumps(facts)


def test_a_dead_api_is_a_fact(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health_api, "objects", lambda *_unused: 1 / 0)
    monkeypatch.setattr(health.cluster_facts, "readyz", lambda *_unused: "connection refused")
    monkeypatch.setattr(health.cluster_facts, "etcd_status", lambda _manifest: None)
    host = Host(tmp_path).control_plane()
    facts = health.collect(FakeRunner(), host.disk, Options(["/"])).to_json()
    assert facts["cluster"] == {
        "api": "connection refused",
        "etcd": {"members": []},
        "objects": None,
        "missing": None,
        "blocking_webhook": None,
        "unmanaged_cni": None,
        "only_ping": None,
        "static_pods": None,
        "pod_problems": None,
        "users": None,
        "ingress_nginx": None,
    }
    assert facts["endpoint"] == "connection refused"
    assert "/etc/kubernetes/pki/apiserver.crt" in facts["certificates"][0]["error"]


@pytest.mark.parametrize(
    ("delegate_address", "message", "tells"),
    [
        ("", "", True),
        ("10.0.0.11", "", True),
        ("10.0.0.12", "", False),
        ("10.0.0.12", "timed out", True),
        ("cp2.example.com", "", True),
    ],
)
def test_one_control_plane_gathers_the_cluster_wide_facts(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, delegate_address: str, message: str, tells: bool
) -> None:
    monkeypatch.setattr(health.cluster_facts, "readyz", lambda *_unused: message)
    monkeypatch.setattr(health.cluster_facts, "etcd_status", lambda _manifest: None)
    monkeypatch.setattr(health.kubelet, "pods", lambda _disk: [])
    disk = Host(tmp_path).control_plane().disk
    probe = health.Probes()
    build = health.cluster_probes(
        probe, FakeRunner(), disk, ("10.0.0.11", "6443"), Options([], delegate_address=delegate_address)
    )
    cluster = probe.run(build, 60)
    assert (cluster.pod_problems is not NOT_REPORTED, cluster.objects is not NOT_REPORTED) == (tells, True)


@pytest.mark.parametrize(("timeout", "expected"), [(3, {5, 11}), (25, {5, 11}), (300, {60})])
def test_request_timeouts_grow_with_the_check_timeout(tmp_path, monkeypatch, timeout, expected):
    monkeypatch.setattr(health.cluster_facts, "readyz", lambda *_arguments: "")
    monkeypatch.setattr(health.cluster_facts, "etcd_status", lambda _manifest: None)
    monkeypatch.setattr(health.kubelet, "pods", lambda _disk: [])
    probe, runner = health.Probes(), FakeRunner().on("kubectl", Result(0, '{"items": []}'))
    disk = Host(tmp_path).control_plane().disk
    probe.run(health.cluster_probes(probe, runner, disk, ("127.0.0.1", "1"), Options([], timeout=timeout)), 60)
    flags = {word for call in runner.calls for word in call.argv if word.startswith("--request-timeout")}
    assert flags == {f"--request-timeout={seconds}s" for seconds in expected}


def test_only_a_hanging_probe_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    end = threading.Event()
    monkeypatch.setattr(health, "seconds_left", lambda _timeout: 0.2)
    monkeypatch.setattr(health, "units", lambda *_arguments: end.wait(60))
    monkeypatch.setattr(health, "memory", lambda _text: 1 / 0)
    facts = health.collect(FakeRunner(), Host(tmp_path).disk, Options([])).to_json()
    end.set()
    assert (facts["timed_out"], facts["services"], facts["memory"]) == (["services"], None, None)
    assert facts["failed"]["memory"].startswith("ZeroDivisionError")


def test_slow_startup_counts_against_the_probe_deadline(monkeypatch: pytest.MonkeyPatch) -> None:
    now = time.clock_gettime(time.CLOCK_BOOTTIME)
    ticks = int((now - 5) * os.sysconf("SC_CLK_TCK"))
    stat = f"1 (python (3)) S {' '.join('0' * 18)} {ticks} 0"
    monkeypatch.setattr(health.Disk, "read", lambda _disk, _path: stat)
    assert 14 < health.seconds_left(25) < 15.1
    assert 234 < health.seconds_left(300) < 235.1
    monkeypatch.setattr(health.time, "clock_gettime", lambda _clock: now + 99)
    assert health.seconds_left(25) == health.MIN_PROBE_SECONDS


def test_cluster_dns_is_queried_at_the_address_from_the_kubelet(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health.dns, "lookup_error", lambda server, name: f"{server} {name}")
    configuration = 'clusterDNS:\n- 10.96.0.10\nclusterDomain: "cluster.local"\n'
    assert (
        health.cluster_dns_error(kubelet_config.parse(configuration))
        == "10.96.0.10 kubernetes.default.svc.cluster.local"
    )
    assert health.cluster_dns_error(kubelet_config.parse("maxPods: 5\n")) == ""


def test_the_kernel_must_forward_ipv6_only_where_pods_have_it(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/proc/sys/net/ipv4/ip_forward", "1\n")
    host.write("/proc/sys/net/ipv6/conf/all/forwarding", "0\n")
    assert health.forwarding(host.disk) == {"ipv4/ip_forward": "1", "bridge/bridge-nf-call-iptables": ""}
    host.write("/etc/sysctl.d/90-kubernetes.conf", "net.ipv6.conf.all.forwarding = 1\n")
    assert health.forwarding(host.disk)["ipv6/conf/all/forwarding"] == "0"


def test_memory(tmp_path: Path) -> None:
    host = Host(tmp_path)
    assert health.memory(host.disk) == Memory(0, 0)
    host.write("/proc/meminfo", "MemTotal:  8192000 kB\nMemFree: 1 kB\nMemAvailable: 1024000 kB\n")
    assert health.memory(host.disk) == Memory(8000, 1000)


def test_the_kubelet_error_for_an_invalid_manifest() -> None:
    line = r'file.go:186] "Could not process manifest file" err="/m/a.yaml: couldn\'t parse" path="/m/a"'
    runner = FakeRunner().on("journalctl _SYSTEMD_UNIT=kubelet.service --since=-25s", Result(0, f"{line}\n{line}\nx\n"))
    assert health.manifest_errors(runner) == [r"/m/a.yaml: couldn\'t parse"]


def test_any_response_shows_that_a_name_server_works(monkeypatch: pytest.MonkeyPatch) -> None:
    message = {"10.96.0.10": "server failure", "10.0.0.1": "no such name", "10.0.0.2": "no answer"}
    monkeypatch.setattr(health.dns, "lookup_error", lambda server, _name: message[server])
    configuration = "clusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\n"
    found = health.external_dns(kubelet_config.parse(configuration), ["10.96.0.10", "10.0.0.1", "10.0.0.2"], "a.b")
    assert found == ExternalDns("server failure", ["10.0.0.2"], 1)
    assert health.external_dns(kubelet_config.parse(""), [], "a.b") == ExternalDns("", [], 0)
    closed = ExternalDns("server failure", [], 0)
    assert health.external_dns(kubelet_config.parse(configuration), ["10.0.0.2"], "") == closed, (
        "a site that needs no names of others"
    )


def test_a_node_reports_unreachable_peers_in_the_pod_network(monkeypatch: pytest.MonkeyPatch) -> None:
    state = {"address": "10.244.0.0", "mtu": 1450, "down": [], "routes": ["10.244.1.0", "10.244.2.0", "10.244.3.0"]}
    monkeypatch.setattr(health.overlay, "lost_protocol", {"10.244.1.0": "TCP", "10.244.3.0": "TCP"}.get)
    monkeypatch.setattr(health.overlay, "pings", lambda _runner, address: address != "10.244.1.0")
    monkeypatch.setattr(health.overlay, "passes_full_mtu", lambda _runner, address, _mtu: address != "10.244.2.0")
    found = health.probe_overlay(FakeRunner(), state)
    assert (found["unreachable"], found["mtu_too_large"]) == (["10.244.1.0"], ["10.244.2.0"])
    assert found["only_ping"] == ["10.244.3.0"]


def test_coredns_pods_that_respond_only_to_ping(monkeypatch: pytest.MonkeyPatch) -> None:
    ready = [{"type": "Ready", "status": "True"}]
    pods = [
        {"metadata": {}, "spec": {"nodeName": name}, "status": {"podIP": f"ip-{name}", "conditions": ready}}
        for name in ("healthy", "down", "broken")
    ]
    monkeypatch.setattr(health.overlay, "lost_protocol", {"ip-down": "TCP", "ip-broken": "UDP"}.get)
    runner = FakeRunner().on("get pods", Result(0, json.dumps({"items": pods}))).on("ping ip-broken")
    assert health_api.only_ping(kubectl_of(runner), runner) == ["broken"]


def test_kubelets_that_are_ready_but_unreachable(monkeypatch: pytest.MonkeyPatch) -> None:
    def node(name: str, ready: str = "True") -> dict[str, object]:
        status = {
            "addresses": [{"type": "InternalIP", "address": name}],
            "conditions": [{"type": "Ready", "status": ready}],
            "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
        }
        return {"metadata": {"name": name}, "status": status}

    message = {("w1", 10250): "no answer", ("w2", 10250): ""}
    monkeypatch.setattr(health_api.tcp, "connect", lambda *place: message[place])
    assert health_api.unreachable_kubelets(
        [node("w1"), node("w2"), node("w3", "Unknown"), {"metadata": {"name": "w4"}}]
    ) == ["w1"]


def test_the_kubelet_reports_why_it_does_not_start_a_component(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    waits = {"containerStatuses": [{"state": {"waiting": {"reason": "ErrImagePull", "message": "not found"}}}]}
    static = {"annotations": {"kubernetes.io/config.source": "file"}}
    pods = [
        {"metadata": metadata, "spec": {"containers": [{"name": name, "command": [name, "--v=3"]}]}, "status": status}
        for name, metadata, status in (("a", static, waits), ("b", static, {}), ("c", {}, waits))
    ]
    monkeypatch.setattr(health.kubelet, "pods", lambda _disk: pods)
    assert health.static_pods(Host(tmp_path).disk) == {
        "a": StaticPod("ErrImagePull: not found", ["--v=3"]),
        "b": StaticPod("", ["--v=3"]),
    }


def test_a_refused_query_has_its_reason(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health.cluster_facts, "readyz", lambda *_unused: "")
    monkeypatch.setattr(health.cluster_facts, "etcd_status", lambda _manifest: None)
    runner = FakeRunner().on("kubectl", Result(1, "", "error: You must be logged in to the server (Unauthorized)"))
    failed = health.collect(runner, Host(tmp_path).control_plane().disk, Options([])).failed
    queries = {"objects", "missing", "pod_problems", "blocking_webhook", "unmanaged_cni", "only_ping", "configuration"}
    queries |= {"users", "ingress_nginx"}
    assert {name for name in failed if "Unauthorized" in failed[name]} == queries


def test_a_probe_that_raises_blames_no_peer(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health.overlay, "lost_protocol", lambda *_unused: 1 / 0)
    with pytest.raises(QuorumError, match="E2710"):
        health.probe_overlay(FakeRunner(), {"address": "10.244.0.0", "mtu": 1450, "routes": ["10.244.1.0"]})


def test_a_control_plane_reports_the_newest_upload(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health.cluster_facts, "readyz", lambda *_unused: "connection refused")
    monkeypatch.setattr(health.cluster_facts, "etcd_status", lambda _manifest: None)
    listed = [{"id": "a", "tags": [], "paths": [f"/k-1970010{day}T000000Z.tar"]} for day in (3, 2)]
    runner = FakeRunner().on("snapshots --json", Result(0, json.dumps(listed)))
    disk = Host(tmp_path).control_plane().write("/usr/bin/restic", "x").disk
    repository = json.dumps({"url": "rest:https://backup.example.com/", "password": "x" * 12})
    facts = health.collect(runner, disk, Options([], repository=repository, cluster="k"))
    assert facts.upload == {"last": 2 * 86400, "error": ""}
    assert "upload" not in health.collect(runner, disk, Options([])).to_json()


def test_the_log_of_an_etcd_member_has_its_last_error_and_warning(tmp_path: Path) -> None:
    entries = [
        {"level": "error", "msg": "Validation failed", "error": "ID exists"},
        *({"level": "warn", "msg": f"read {number} timed out"} for number in range(2000)),
        {"level": "info", "msg": "trace", "error": "fatal"},
    ]
    lines = [json.dumps(entry, separators=(",", ":")) for entry in entries]
    stacked = Host(tmp_path / "stacked").control_plane()
    stacked.write("/var/log/pods/kube-system_etcd-cp1_0a/etcd/2.log", "".join(f"T stderr F {one}\n" for one in lines))
    runner = FakeRunner().on("systemctl show", Result(0, "")).on("journalctl", Result(0, "\n".join(lines)))
    expected = "Validation failed: ID exists; read 1999 timed out"
    assert health.etcd_log(FakeRunner(), stacked.disk) == expected
    assert health.etcd_log(runner, Host(tmp_path / "external").disk) == expected
