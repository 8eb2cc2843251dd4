# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Static pods are up to date when their containers have the pod UIDs that the kubelet reports."""

from __future__ import annotations

import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import kubelet
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import kubelet_config
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.journal import Journal
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import container
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

Json = dict[str, Any]


def pod(uid: str, name: str, source: str = "file") -> Json:
    annotations = {"kubernetes.io/config.source": source}
    metadata = {"uid": uid, "name": f"{name}-cp1", "namespace": "kube-system", "annotations": annotations}
    return {"metadata": metadata, "spec": {"containers": [{"name": name}]}}


MANIFESTS = ["kube-apiserver", "etcd"]
WANTED = [pod("1", "kube-apiserver"), pod("2", "etcd"), pod("3", "coredns", source="api")]
API, ETCD = container("kube-apiserver", uid="1"), container("etcd", uid="2")
OLD_API, OLD_ETCD = container("kube-apiserver", uid="old"), container("etcd", uid="old")
OTHERS = {**OLD_ETCD, "labels": {**OLD_ETCD["labels"], "io.kubernetes.pod.name": "clustermesh-apiserver-6c9"}}


@pytest.mark.parametrize(
    ("wanted", "running", "lacking"),
    [
        (WANTED, [API, ETCD, OTHERS], []),
        (WANTED, [OLD_API, ETCD], ["kubelet is restarting kube-apiserver"]),
        (WANTED, [API, OLD_API, ETCD], ["the old kube-apiserver container is still running"]),  # it holds the port
        (WANTED, [API], ["kubelet is restarting etcd"]),
        (WANTED[:1], [API, OLD_ETCD], ["not read the etcd manifest"]),
        ([], [OLD_API], ["kube-apiserver manifest", "etcd manifest"]),
    ],
)
def test_static_pods_that_are_not_running_as_specified(
    wanted: list[Json], running: list[Json], lacking: list[str]
) -> None:
    found = kubelet.pending_restarts(wanted, running, MANIFESTS)
    assert len(found) == len(lacking)
    assert all(words in line for words, line in zip(lacking, found))


@pytest.mark.parametrize(
    ("configuration", "address"),
    [
        ("", ("127.0.0.1", 10250)),
        ("address: 0.0.0.0\nport: 10350\nreadOnlyPort: 0\n", ("127.0.0.1", 10350)),
        ('address: "10.0.0.11"\nhealthzPort: 10248\n', ("10.0.0.11", 10250)),
        ("address: '::'\n", ("127.0.0.1", 10250)),
    ],
)
def test_where_the_kubelet_listens(configuration: str, address: tuple[str, int]) -> None:
    assert kubelet.address(kubelet_config.parse(configuration)) == address


def test_a_component_works_with_its_settings_when_the_kubelet_knows_them_and_it_is_ready() -> None:
    container = {"name": "etcd", "command": ["etcd", "--v=3"]}
    status = {"containerStatuses": [{"name": "etcd", "ready": False}]}
    one = {**pod("1", "etcd"), "spec": {"containers": [container]}, "status": status}
    assert kubelet.not_ready_reasons([one], "etcd", ["--v=4"]) == ["the kubelet has not read the etcd manifest yet"]
    assert kubelet.not_ready_reasons([], "etcd", ["--v=3"]) == ["the kubelet has not read the etcd manifest yet"]
    assert kubelet.not_ready_reasons([one], "etcd", ["--v=3"]) == ["etcd is not ready with its new settings"]
    status["containerStatuses"][0]["ready"] = True
    assert kubelet.not_ready_reasons([one], "etcd", ["--v=3"]) == []


class Answer(BaseHTTPRequestHandler):
    """A component that is ready."""

    def do_GET(self) -> None:
        self.send_response(200 if self.path == "/readyz" else 404)
        self.end_headers()

    def log_message(self, *_unused: object) -> None:
        """Suppress the request log."""


@pytest.mark.parametrize(
    ("path", "state", "lacking"),
    [
        ("/readyz", {"running": {}}, []),
        ("/readyz", {"waiting": {}}, ["etcd is not ready with its new settings"]),  # the old one may still answer
        ("/livez", {"running": {}}, ["etcd is not ready with its new settings"]),
    ],
)
def test_a_new_container_is_probed_before_the_kubelet_probes_it(path: str, state: Json, lacking: list[str]) -> None:
    with HTTPServer(("127.0.0.1", 0), Answer) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        ports = [{"name": "probe-port", "containerPort": server.server_port}]
        probe = {"httpGet": {"host": "127.0.0.1", "path": path, "port": "probe-port", "scheme": "HTTP"}}
        container = {"name": "etcd", "command": ["etcd"], "ports": ports, "readinessProbe": probe}
        status = {"containerStatuses": [{"name": "etcd", "ready": False, "state": state}]}
        one = {**pod("1", "etcd"), "spec": {"containers": [container]}, "status": status}
        assert kubelet.not_ready_reasons([one], "etcd", []) == lacking
        server.shutdown()


def test_an_unresponsive_kubelet_is_not_healthy(tmp_path: Path) -> None:
    host = Host(tmp_path).write(paths.KUBELET_CONFIG, "healthzBindAddress: 127.0.0.1\nhealthzPort: 1\n")
    assert "refused" in kubelet.health_error(host.disk)
    host.write(paths.KUBELET_CONFIG, "healthzPort: 0\n")
    assert kubelet.health_error(host.disk) == ""


def test_a_pod_without_such_a_container_does_not_respond() -> None:
    assert kubelet.passes_probe({"spec": {"containers": [{"name": "other"}]}}, "coredns") is False


BACK_OFF = {"waiting": {"reason": "CrashLoopBackOff"}}


@pytest.mark.parametrize(
    ("name", "state", "runs", "api_ready", "paused"),
    [
        ("kube-scheduler", BACK_OFF, False, True, True),
        ("kube-controller-manager", {"terminated": {}}, False, True, True),
        ("kube-scheduler", BACK_OFF, False, False, False),  # it would crash again
        ("kube-scheduler", BACK_OFF, True, True, False),  # the kubelet has not seen it yet
        ("kube-scheduler", {"waiting": {"reason": "ContainerCreating"}}, False, True, False),
        ("etcd", BACK_OFF, False, True, False),
    ],
)
def test_a_component_that_exited_without_its_api_server_skips_the_backoff(
    monkeypatch, name, state, runs, api_ready, paused
):
    monkeypatch.setattr(kubelet, "passes_probe", lambda _pod, asked: api_ready and asked == "kube-apiserver")
    ended = {**pod("7", name), "status": {"containerStatuses": [{"name": name, "state": state}]}}
    running = [API, *[container(name, uid="7")] * runs]
    assert kubelet.in_backoff([WANTED[0], ended], running) == ["7"] * paused


@pytest.mark.parametrize(
    ("running", "actions"),
    [([API, ETCD], []), ([API], ["stop --timeout 0", "restart kubelet"]), ([ETCD], ["restart kubelet"])],
)
def test_a_new_kubelet_is_restarted_once_if_a_static_pod_stays_down(tmp_path, running, actions):
    host, pauses = Host(tmp_path), []
    for name in MANIFESTS:
        Journal(host.disk).write(paths.manifest(name), "kind: Pod\n")
    runner = FakeRunner().on("crictl ps", Result(0, json.dumps({"containers": running})))
    new = kubelet.NewVersion(runner.on("crictl stop").on("systemctl restart"), host.disk, pauses.append)
    new.poll()
    new.poll()
    assert re.findall("stop --timeout 0|restart kubelet", "\n".join(runner.lines())) == actions
    assert sum(pauses) == kubelet.REPLACEMENT_SECONDS
    assert new.restarted == bool(actions)
