"""The Docker back end, through host_setup: it keeps the administrator's settings and containers."""

import json
import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.configuration import HostConfig
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.kernel import KernelView
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.runtime import CONTAINERD, DOCKER
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import (
    cri_dockerd,
    docker,
    registry_credentials,
    runtime_backends,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_host_setup import set_up
from ansible_collections.quorum.kubernetes.tests.unit.runtime.test_cri_dockerd import offer

STORE = [["driver-type", "io.containerd.snapshotter.v1"]]
MIRRORS = {"quay.io": ["http://mirror.example.com"]}


class Node(Host):
    """Its services run, and its CRI fails while daemon.json has the key `fatal`."""

    def __init__(self, root, digest):
        super().__init__(root)
        self.directory, self.digest = root, digest
        self.info = {"ServerVersion": "29.7.2", "DriverStatus": STORE, "ContainersRunning": 0}
        started = f"ExecMainStartTimestampMonotonic={int((time.monotonic() + 3600) * 1e6)}"
        status = Result(0, f"LoadState=loaded\nActiveState=active\nUnitFileState=enabled\n{started}")
        self.runner = FakeRunner().on("systemctl").on("systemctl show", status).on("dockerd")
        self.runner.on("docker info", lambda *_call: Result(0, json.dumps(self.info)))
        self.runner.on("crictl", lambda *_call: Result(int("fatal" in self.settings)))

    @property
    def settings(self):
        return json.loads(self.disk.read(DOCKER.config))

    def run(self, step="none", check_mode=False, registries=(), packages=(), **backend):
        backend.update(name="docker", checksum=f"sha256:{self.digest}")
        rollout = {"step": step, "cri_socket": DOCKER.cri_socket, "timeout": 0}
        steps = {"images": {}, "configurations": [], "backend": backend, "rollout": rollout}
        steps["packages"] = {"packages": list(packages)}
        return set_up(self.directory, self.runner, check_mode=check_mode, registries=registries, **steps)


@pytest.fixture
def node(tmp_path, monkeypatch, root_owns_files):
    return Node(tmp_path, offer(monkeypatch))


def test_a_new_host_is_predicted_and_set_up_once(node):
    options = {"config": {"debug": True}, "mirrors": MIRRORS}
    predicted = node.run(check_mode=True, **options)["changes"]
    assert node.files() == set()
    assert node.run(**options)["changes"] == predicted
    assert node.settings == {**docker.INITIAL_SETTINGS, "debug": True}
    assert node.disk.read(cri_dockerd.binary(node.digest)) == "ELF"
    assert node.run(**options)["changes"] == []


def test_an_existing_docker_is_neither_configured_nor_restarted(node):
    node.write(docker.DAEMON)
    assert "restart docker" not in node.run(mirrors=MIRRORS)["changes"]
    assert not node.disk.exists(DOCKER.config)


def test_a_key_that_leaves_the_inventory_gets_its_earlier_value(node):
    original = {"mtu": 1400, "log-opts": {"splunk-token": "hunter2"}}
    node.write(DOCKER.config, json.dumps(original))
    assert "hunter2" not in str(node.run(config={"mtu": 1300, "debug": True}))
    assert node.settings == {**original, "mtu": 1300, "debug": True}
    node.run(config={"mtu": 1200})
    assert "restart docker" in node.run()["changes"]
    assert (node.settings, node.disk.exists(docker.REPLACED)) == (original, False)


@pytest.mark.parametrize("step", ["none", "stage", "apply"])
@pytest.mark.parametrize("before", [True, False])
def test_a_restart_that_would_stop_containers_is_refused(node, step, before):
    node.write(DOCKER.config, json.dumps({"live-restore": before}))
    node.info.update(ContainersRunning=1, LiveRestoreEnabled=before)
    result = node.run(step, config={"live-restore": not before})
    assert (result["code"], result["changes"]) == ("E2931", [])


def test_a_setting_that_breaks_the_runtime_is_rolled_back(node):
    node.run()
    node.info.update(ContainersRunning=1, LiveRestoreEnabled=True)
    assert node.run("apply", config={"fatal": True})["code"] == "E2440"
    assert (node.settings, node.disk.exists(docker.REPLACED)) == (docker.INITIAL_SETTINGS, False)


@pytest.mark.parametrize("text", ["{", "[]"])
def test_a_corrupt_configuration_is_kept(node, text):
    node.write(DOCKER.config, text)
    assert (node.run()["code"], node.files()) == ("E2932", {DOCKER.config})


@pytest.mark.parametrize(
    ("info", "codes"), [({}, []), ({"ServerVersion": "27.5.1"}, ["W2934"]), ({"DriverStatus": []}, ["W2934"])]
)
def test_ignored_mirrors_are_reported(node, info, codes):
    node.info.update(info)
    assert [warning.split()[0] for warning in node.run(mirrors=MIRRORS)["warnings"]] == codes


def test_a_reset_leaves_docker_and_unmanaged_files(node):
    def reset():
        host = HostConfig(node.runner, KernelView(node.disk.path("/")), check_mode=False)
        runtime_backends.uninstall(host, node.disk, check_mode=False)
        return host.services

    certificate = f"{docker.REGISTRIES}/quay.io/ca.crt"
    node.write(certificate)
    node.run(mirrors=MIRRORS)
    assert (sorted(reset()), reset()) == (["cri-docker", "cri-docker.socket"], {})
    assert node.files() == {DOCKER.config, certificate, "/run/quorum/host-setup.json"}


def test_systemd_reads_a_new_drop_in_before_the_restart(node):
    assert node.run()["changes"][-2:] == ["reload systemd", "restart cri-docker"]


def test_a_password_is_sent_only_to_its_registry_and_is_removed_with_it(node, monkeypatch):
    def login(runtime, image):
        return registry_credentials.environment(node.disk, runtime, image)

    monkeypatch.setattr(docker.registry_login, "verify", lambda *_arguments, **_options: [])
    registries = [{"name": "docker.io", "auth": "bWU6cHc="}]
    node.run(registries=registries)
    assert login(DOCKER, "nginx") == {"CRICTL_CREDS": "me:pw"}
    assert login(DOCKER, "quay.io/nginx") == login(CONTAINERD, "nginx") == {}
    assert "bWU6cHc=" not in str(node.run(registries=[{"name": "docker.io", "auth": "YTpi"}]))
    node.run()
    assert not node.disk.exists(DOCKER.credentials)
    node.write(DOCKER.credentials, "{}")
    assert node.run(registries=registries)["code"] == "E2426"


def test_the_data_of_a_removed_docker_keeps_its_image_store(node):
    node.write("/var/lib/docker/image/overlay2/repositories.json")
    node.run(config={"debug": True})
    assert node.settings == {"debug": True}


def test_forwarding_is_on_before_the_package_starts_docker(node):
    path, seen = "/proc/sys/net/ipv4/ip_forward", []
    node.write(path, "0\n")
    node.runner.on("apt-get", lambda *_call: seen.append(node.disk.read(path).strip()) or Result(0))
    node.run(packages=[{"name": "docker-ce"}])
    assert set(seen) == {"1"}
