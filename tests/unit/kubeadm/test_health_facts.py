"""What a host says about its health, whatever is broken there."""

from __future__ import annotations

import json
import os
import threading
import time
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils.kubeadm import health_facts
from ansible_collections.quorum.kubernetes.plugins.module_utils.kubeadm.health_facts import Asked
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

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


def test_services_that_ended_by_themselves_have_their_last_words() -> None:
    runner = FakeRunner().on("systemctl show", Result(0, SHOWN.format(containerd="active", kubelet="exit-code")))
    runner.on(
        "journalctl _SYSTEMD_UNIT=kubelet.service",
        Result(0, 'E1223 17:00:00.1  1 run.go:5] "failed" err="swap"\nStopped\n'),
    )
    found = health_facts.units(runner)
    assert list(found) == ["containerd", "kubelet"]
    assert (found["containerd"]["ready"], found["containerd"]["said"]) == (True, "")
    assert (found["kubelet"]["ready"], found["kubelet"]["said"]) == (False, '"failed" err="swap"')
    assert found["kubelet"]["since"] > 0
    stopped = FakeRunner().on("systemctl show", Result(0, SHOWN.format(containerd="active", kubelet="success")))
    assert health_facts.units(stopped)["kubelet"]["said"] == ""


def test_a_host_without_anything_answers_too(tmp_path: Path) -> None:
    facts = health_facts.gather(FakeRunner(), Host(tmp_path).disk, Asked(["/"]))
    assert (facts["services"], facts["addresses"], facts["certificates"], facts["late"]) == (None, None, [], [])
    assert set(facts["failed"]) == {"services", "addresses"}, "a missing systemctl is not a missing kubelet"
    assert {"containers", "kubelet", "dns", "endpoint", "cluster"}.isdisjoint(facts)
    assert facts["disk"]["/"]["inodes"] >= facts["disk"]["/"]["free_inodes"]
    json.dumps(facts)


def test_a_dead_api_is_a_fact(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health_facts.overview, "objects", lambda *_unused: 1 / 0)
    monkeypatch.setattr(health_facts.cluster_facts, "readyz", lambda *_unused: "connection refused")
    monkeypatch.setattr(health_facts.cluster_facts, "etcd", lambda _manifest: {"members": []})
    host = Host(tmp_path).control_plane()
    facts = health_facts.gather(FakeRunner(), host.disk, Asked(["/"]))
    assert facts["cluster"] == {
        "api": "connection refused",
        "etcd": {"members": []},
        "objects": None,
        "missing": None,
        "refused": None,
        "unmanaged_cni": None,
        "static": None,
        "waiting": None,
    }
    assert facts["endpoint"] == "connection refused"
    assert "/etc/kubernetes/pki/apiserver.crt" in facts["certificates"][0]["wrong"]


@pytest.mark.parametrize(
    ("speaker", "said", "tells"),
    [
        ("", "", True),
        ("10.0.0.11", "", True),
        ("10.0.0.12", "", False),
        ("10.0.0.12", "timed out", True),
        ("cp2.example.com", "", True),
    ],
)
def test_one_control_plane_tells_for_all_what_is_the_same_on_each(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, speaker: str, said: str, tells: bool
) -> None:
    monkeypatch.setattr(health_facts.cluster_facts, "readyz", lambda *_unused: said)
    disk = Host(tmp_path).control_plane().disk
    questions = health_facts.cluster(FakeRunner(), disk, ("10.0.0.11", "6443"), Asked([], speaker=speaker))
    assert ("waiting" in questions, "objects" in questions) == (tells, True)


def test_only_a_question_that_hangs_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    end = threading.Event()
    monkeypatch.setattr(health_facts, "seconds_left", lambda: 0.2)
    monkeypatch.setattr(health_facts, "units", lambda _runner: end.wait(60))
    monkeypatch.setattr(health_facts, "memory", lambda _text: 1 / 0)
    facts = health_facts.gather(FakeRunner(), Host(tmp_path).disk, Asked([]))
    end.set()
    assert (facts["late"], facts["services"], facts["memory"]) == (["services"], None, None)
    assert facts["failed"]["memory"].startswith("ZeroDivisionError")


def test_the_start_of_a_slow_program_takes_from_the_time_for_questions(monkeypatch: pytest.MonkeyPatch) -> None:
    now = time.clock_gettime(time.CLOCK_BOOTTIME)
    ticks = int((now - 5) * os.sysconf("SC_CLK_TCK"))
    stat = f"1 (python (3)) S {' '.join('0' * 18)} {ticks} 0"
    monkeypatch.setattr(health_facts.Disk, "read", lambda _disk, _path: stat)
    assert health_facts.SECONDS - 6 < health_facts.seconds_left() < health_facts.SECONDS - 4.9
    monkeypatch.setattr(health_facts.time, "clock_gettime", lambda _clock: now + 99)
    assert health_facts.seconds_left() == health_facts.LEAST_SECONDS


def test_the_clusters_dns_is_asked_as_the_kubelet_tells_pods(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health_facts.dns, "unanswered", lambda server, name: f"{server} {name}")
    configuration = 'clusterDNS:\n- 10.96.0.10\nclusterDomain: "cluster.local"\n'
    assert health_facts.name_service(configuration) == "10.96.0.10 kubernetes.default.svc.cluster.local"
    assert health_facts.name_service("maxPods: 5\n") == ""


def test_the_kernel_must_forward_ipv6_only_where_pods_have_it(tmp_path: Path) -> None:
    host = Host(tmp_path).write("/proc/sys/net/ipv4/ip_forward", "1\n")
    host.write("/proc/sys/net/ipv6/conf/all/forwarding", "0\n")
    assert health_facts.forwarding(host.disk) == {"ipv4/ip_forward": "1", "bridge/bridge-nf-call-iptables": ""}
    host.write("/etc/sysctl.d/90-kubernetes.conf", "net.ipv6.conf.all.forwarding = 1\n")
    assert health_facts.forwarding(host.disk)["ipv6/conf/all/forwarding"] == "0"


def test_memory() -> None:
    meminfo = "MemTotal:  8192000 kB\nMemFree: 1 kB\nMemAvailable: 1024000 kB\n"
    assert health_facts.memory(meminfo) == {"total_mib": 8000, "available_mib": 1000}


def test_what_the_kubelet_says_about_a_manifest_that_it_cannot_read() -> None:
    line = r'file.go:186] "Could not process manifest file" err="/m/a.yaml: couldn\'t parse" path="/m/a"'
    runner = FakeRunner().on("journalctl _SYSTEMD_UNIT=kubelet.service --since=-25s", Result(0, f"{line}\n{line}\nx\n"))
    assert health_facts.refused_manifests(runner) == [r"/m/a.yaml: couldn\'t parse"]


def test_name_servers_that_say_anything_are_good(monkeypatch: pytest.MonkeyPatch) -> None:
    said = {"10.96.0.10": "server failure", "10.0.0.1": "no such name", "10.0.0.2": "no answer"}
    monkeypatch.setattr(health_facts.dns, "unanswered", lambda server, _name: said[server])
    configuration = "clusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\n"
    found = health_facts.outside(configuration, ["10.0.0.1", "10.0.0.2"], "a.b")
    assert found == {"pods": "server failure", "silent": ["10.0.0.2"], "answered": 1}
    assert health_facts.outside("", [], "a.b") == {"pods": "", "silent": [], "answered": 0}
    closed = {"pods": "server failure", "silent": [], "answered": 0}
    assert health_facts.outside(configuration, ["10.0.0.2"], "") == closed, "a site that needs no names of others"


def test_a_node_tells_whom_it_does_not_reach_in_the_pod_network(monkeypatch: pytest.MonkeyPatch) -> None:
    state = {"own": "10.244.0.0", "mtu": 1450, "down": [], "routes": ["10.244.1.0", "10.244.2.0", "10.244.3.0"]}
    monkeypatch.setattr(health_facts.overlay, "reaches", lambda _runner, address: address != "10.244.1.0")
    monkeypatch.setattr(health_facts.overlay, "takes_large", lambda _runner, address, _mtu: address != "10.244.2.0")
    found = health_facts.pod_network(FakeRunner(), state)
    assert (found["unreached"], found["only_small"]) == (["10.244.1.0"], ["10.244.2.0"])


def test_kubelets_that_say_they_are_well_and_do_not_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    def node(name: str, ready: str = "True") -> dict[str, object]:
        status = {
            "addresses": [{"type": "InternalIP", "address": name}],
            "conditions": [{"type": "Ready", "status": ready}],
            "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
        }
        return {"metadata": {"name": name}, "status": status}

    said = {("w1", 10250): "no answer", ("w2", 10250): ""}
    monkeypatch.setattr(health_facts.service_path, "unreached", lambda *place: said[place])
    assert health_facts.unheard([node("w1"), node("w2"), node("w3", "Unknown"), {"metadata": {"name": "w4"}}]) == ["w1"]


def test_the_kubelet_says_why_it_does_not_start_a_component(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    waits = {"containerStatuses": [{"state": {"waiting": {"reason": "ErrImagePull", "message": "not found"}}}]}
    static = {"annotations": {"kubernetes.io/config.source": "file"}}
    pods = [
        {"metadata": metadata, "spec": {"containers": [{"name": name, "command": [name, "--v=3"]}]}, "status": status}
        for name, metadata, status in (("a", static, waits), ("b", static, {}), ("c", {}, waits))
    ]
    monkeypatch.setattr(health_facts.kubelet, "pods", lambda _disk: pods)
    assert health_facts.static_pods(Host(tmp_path).disk) == {
        "a": {"said": "ErrImagePull: not found", "settings": ["--v=3"]},
        "b": {"said": "", "settings": ["--v=3"]},
    }


def test_a_refused_query_has_its_reason(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health_facts.cluster_facts, "readyz", lambda *_unused: "")
    monkeypatch.setattr(health_facts.cluster_facts, "etcd", lambda _manifest: {"members": []})
    runner = FakeRunner().on("kubectl", Result(1, "", "error: You must be logged in to the server (Unauthorized)"))
    failed = health_facts.gather(runner, Host(tmp_path).control_plane().disk, Asked([]))["failed"]
    queries = {"objects", "missing", "waiting", "refused", "unmanaged_cni", "configuration"}
    assert {name for name in failed if "Unauthorized" in failed[name]} == queries


def test_a_probe_that_raises_blames_no_peer(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health_facts.overlay, "reaches", lambda *_unused: 1 / 0)
    with pytest.raises(QuorumError, match="E2710"):
        health_facts.pod_network(FakeRunner(), {"own": "10.244.0.0", "mtu": 1450, "routes": ["10.244.1.0"]})
