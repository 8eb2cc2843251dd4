# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Changes of control plane files. modules/test_kubeadm_config.py covers manifests and the kubelet."""

import hashlib
import json
import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import kubelet
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import control_plane_files, journal
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_kubeadm_config import CLUSTER, Fake, KilledError, pod

CONFIG, AUTHENTICATION = f"{paths.PKI}/scheduler.yaml", f"{paths.PKI}/authentication.yaml"
FLAGS = {
    "scheduler": {"extraArgs": [{"name": "config", "value": CONFIG}]},
    "apiServer": {**CLUSTER["apiServer"], "extraArgs": [{"name": "authentication-config", "value": AUTHENTICATION}]},
}


class ControlPlane(Fake):
    """The scheduler reads CONFIG when it starts, and the API server reloads AUTHENTICATION. Both reject "bad"."""

    def __init__(self, root, monkeypatch):
        super().__init__(root, monkeypatch)
        self.disk, self.starts, self.kill = self.host.disk, [], False
        self.stored["kubeadm-config"] = {**CLUSTER, **FLAGS}
        self.write_pod(pod("kube-scheduler", f"--config={CONFIG}"))
        self.write_pod(
            pod("kube-apiserver", "--advertise-address=10.0.0.11", f"--authentication-config={AUTHENTICATION}")
        )
        self.runner.on("crictl ps --output", self._containers).on("crictl stop", self._stop)
        self.runner.on("get --raw /metrics", self._metrics)
        monkeypatch.setattr(kubelet, "restart", self._end_backoff)
        monkeypatch.setattr(kubelet, "passes_probe", lambda *_unused: True)
        self.apply(part="files")

    def apply(self, config="old", authentication="old", flags=FLAGS, **options):
        contents = {CONFIG: config, AUTHENTICATION: authentication}
        self.managed_files = [
            {"path": path, "content": text, "mode": "0600", "secret": True} for path, text in contents.items()
        ]
        return self.change(flags, **options)

    def _stop(self, _argv, _stdin):
        if self.kill:
            self.kill = False
            raise KilledError
        self.starts.append(self.disk.read(CONFIG))
        return Result(0)

    def _containers(self, argv, _stdin):
        # A new manifest also starts a container, which reads the file.
        config = self.disk.read(CONFIG) if self.ran else ["old", *self.starts][-1]
        container = {
            "id": f"c{len(self.starts)}",
            "metadata": {"name": "kube-scheduler", "attempt": 1 + len(self.starts)},
            "labels": {"io.kubernetes.pod.namespace": "kube-system"},
            "state": "CONTAINER_EXITED" if config == "bad" else "CONTAINER_RUNNING",
            "createdAt": str(time.time_ns()),
        }
        return Result(0, json.dumps({"containers": [container] if config != "bad" or "--all" in argv else []}))

    def _end_backoff(self, _runner):
        if self.starts[-1:] == ["bad"]:
            self.starts.append(self.disk.read(CONFIG))

    def _metrics(self, _argv, _stdin):
        digest = hashlib.sha256(self.disk.read(AUTHENTICATION).replace("bad", "old").encode()).hexdigest()
        return Result(0, f'apiserver_authentication_config_controller_last_config_info{{hash="sha256:{digest}"}} 1')


@pytest.fixture
def server(tmp_path, monkeypatch):
    return ControlPlane(tmp_path, monkeypatch)


def test_a_changed_file_restarts_its_reader_once(server):
    assert list(server.apply("new")["changes"]) == ["kube-scheduler files"]
    assert server.apply("new")["changed"] is False
    assert (server.starts, server.ran) == (["new"], [])


def test_a_reloaded_file_restarts_nothing(server):
    assert list(server.apply(authentication="new")["changes"]) == [control_plane_files.RELOAD]
    assert server.apply(authentication="new")["changed"] is False
    assert (server.starts, server.ran) == ([], [])


def test_check_mode_writes_and_reveals_nothing(server):
    result = server.apply("hunter2", check=True)
    assert CONFIG in result["diff"]["prepared"]
    assert "hunter2" not in json.dumps(result)
    assert server.disk.read(CONFIG) == "old"


@pytest.mark.parametrize(
    ("change", "code", "starts"),
    [({"config": "bad"}, "E2574", ["bad", "old"]), ({"authentication": "bad"}, "E2581", [])],
)
def test_a_rejected_file_is_rolled_back(server, change, code, starts):
    with pytest.raises(QuorumError, match=code):
        server.apply(**change)
    assert server.apply()["changed"] is False
    assert server.starts == starts
    assert not server.disk.exists(journal.PREVIOUS)


def test_a_file_and_a_flag_are_rolled_back_together(server):
    flags = {**FLAGS, "scheduler": {"extraArgs": [*FLAGS["scheduler"]["extraArgs"], {"name": "v", "value": "3"}]}}
    assert list(server.apply("bad", flags=flags, check=True)["changes"]) == ["kube-scheduler"]
    with pytest.raises(QuorumError, match="E2574"):
        server.apply("bad", flags=flags)
    assert server.apply()["changed"] is False


@pytest.mark.parametrize(("content", "starts"), [("new", ["new"]), ("bad", ["bad", "old"])])
def test_a_change_that_is_killed_before_the_restart_is_finished_or_rolled_back(server, content, starts):
    server.kill = True
    with pytest.raises(KilledError):
        server.apply(content)
    server.apply(part="unverified")
    assert server.starts == starts
    assert server.apply(starts[-1])["changed"] is False


def test_a_shared_file_is_rolled_back_if_its_second_reader_fails(server, monkeypatch):
    server.write_pod(pod("kube-controller-manager", f"--cloud-config={CONFIG}"))
    restarts = []

    def restart(name):
        restarts.append(f"{name} {server.disk.read(CONFIG)}")
        if restarts[-1] == "kube-scheduler bad":
            raise QuorumError("E2574", "crashed")

    monkeypatch.setattr(server.changer, "_restart_pod", restart)
    with pytest.raises(QuorumError, match="E2574"):
        server.apply("bad")
    assert restarts == [
        f"kube-{name} {text}" for text in ("bad", "old") for name in ("controller-manager", "scheduler")
    ]
