# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The restart of all static pods ahead of kubeadm upgrade. Its scripts run in a real shell, with fake binaries."""

import json
import os
import subprocess

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import Outcome
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.journal import Journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import upgrade, upgrade_pods
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF
from ansible_collections.quorum.kubernetes.tests.unit.fakes.long_command import FakeLongCommand
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import container, items
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, read_yaml

NAMES = upgrade_pods.START_ORDER
OLD, NEW = ["3.6.11-0", *["1.36.3"] * 3], ["3.7.0-0", *["1.37.3"] * 3]
BINARY = """#!/bin/sh
echo "${0##*/} $*" >>calls
[ -z "$KUBEADM_INIT_DRYRUN_DIR" ] || cp rendered/* "$KUBEADM_INIT_DRYRUN_DIR"
case "${0##*/} $*" in $FAILS) exit 1;; esac
"""


def pod(name, tag):
    return {
        "metadata": {},
        "spec": {"nodeName": "cp1", "containers": [{"command": [name], "image": f"registry/{name}:{tag}"}]},
    }


class Node(FakeLongCommand):
    """`fails` is a shell pattern of commands, and `broken` an image tag whose pods never become ready."""

    def __init__(self, root):
        super().__init__()
        self.root, self.disk = root, Disk(str(root))
        self.journal = Journal(self.disk)
        self.fails, self.broken, self.mirrors, self.has_exited, self.kubelet_error = "", "", None, False, ""
        self.journal.write(paths.KUBELET_CONF, FIRST_KUBELET_CONF)
        self.install(OLD)
        self.install(NEW, "/rendered")
        for name in ("kubeadm", "systemctl", "crictl"):
            (root / name).write_text(BINARY)
            (root / name).chmod(0o755)

    def install(self, tags, directory="/etc/kubernetes/manifests"):
        for name, tag in zip(NAMES, tags):
            self.journal.write(f"{directory}/{name}.yaml", yaml.safe_dump(pod(name, tag)))

    def tags(self):
        return [upgrade.manifest_tag(self.disk.read(paths.manifest(name))) for name in NAMES]

    def calls(self):
        return self.disk.read("/calls").splitlines()

    def run(self, title, argv, timeout, config=""):
        environment = {"PATH": f"{self.root}:{os.defpath}", "FAILS": self.fails}
        failed = subprocess.run(argv, cwd=self.root, env=environment, check=False).returncode
        return Outcome("exit-code" if failed else "success", "")

    def passes_probe(self, manifest, _name):
        return not manifest["spec"]["containers"][0]["image"].endswith(f":{self.broken}")

    def containers(self, *_call):
        names = [name for name, tag in zip(NAMES, self.tags()) if not (self.has_exited and tag == self.broken)]
        running = [container(name, 2**33) | {"state": "CONTAINER_RUNNING"} for name in names]
        return Result(0, json.dumps({"containers": running}))

    def upgrade(self):
        return self.pods().run("1.37.3")

    def pods(self):
        runner = FakeRunner().on("patch --local", read_yaml).on("get configmap", items())
        runner.on("crictl ps", self.containers)
        runner.on("get pods", lambda *_call: items(*map(pod, NAMES, self.mirrors or self.tags())))
        clock = FakeClock()
        return upgrade_pods.PodUpgrade(runner, self.disk, self, 5, clock.sleep, clock)


@pytest.fixture
def node(tmp_path, monkeypatch):
    made = Node(tmp_path)
    monkeypatch.setattr(upgrade_pods.kubelet, "passes_probe", made.passes_probe)
    monkeypatch.setattr(upgrade_pods.kubelet, "health_error", lambda _disk: made.kubelet_error)
    return made


def test_each_pod_stops_once_after_the_renewal_and_etcd_stops_last(node):
    assert node.upgrade()
    renewal, stop, *pods, start = node.calls()[2:]
    assert [line.split()[1] for line in (renewal, stop, start)] == ["certs", "stop", "start"]
    assert [line.split()[-1] for line in pods] == [f"id-{name}" for name in reversed(NAMES)]
    assert (node.tags(), node.disk.names(paths.KUBEADM_SCRATCH)) == (NEW, [])


def test_a_newer_etcd_is_kept(node):
    node.install(["3.7.3-0"])
    node.upgrade()
    assert node.tags() == ["3.7.3-0", *NEW[1:]]


@pytest.mark.parametrize("command", ["kubeadm init*", "kubeadm certs*"])
def test_if_the_preparation_fails_kubeadm_replaces_the_pods(node, command):
    node.fails = command
    assert not node.upgrade()
    assert (node.tags(), {line.split()[0] for line in node.calls()}) == (OLD, {"kubeadm"})


@pytest.mark.parametrize(
    ("fault", "etcd"),
    [
        ({"broken": NEW[0], "has_exited": True}, OLD[0]),
        ({"broken": NEW[0]}, NEW[0]),
        ({"broken": NEW[1]}, NEW[0]),
        ({"mirrors": OLD}, NEW[0]),
    ],
)
def test_a_failure_rolls_back_all_but_a_running_etcd(node, fault, etcd):
    vars(node).update(fault)
    with pytest.raises(QuorumError, match=r"E2561 .* rolled back"):
        node.upgrade()
    assert (node.tags(), node.disk.names(paths.KUBEADM_SCRATCH)) == ([etcd, *OLD[1:]], [])


def test_the_kubelet_starts_even_if_the_script_fails(node):
    node.fails = "systemctl stop*"
    with pytest.raises(QuorumError):
        node.upgrade()
    assert (node.tags(), node.calls()[-1]) == (OLD, "systemctl start kubelet.service")


def test_no_pod_stops_if_the_kubelet_does_not_restart(node):
    node.kubelet_error = "connection refused"
    with pytest.raises(QuorumError, match="kubelet"):
        node.upgrade()
    assert {line.split()[0] for line in node.calls()} == {"kubeadm"}


@pytest.mark.parametrize(
    "edit",
    [
        ("metadata: {}", "metadata: {annotations: {address: other}}"),
        ("nodeName: cp1", "securityContext: {runAsUser: 999}"),
        (f":{OLD[0]}", "@sha256:0"),
        (f":{OLD[0]}", ":3.6.0-unprobed"),
    ],
)
def test_an_unusual_manifest_is_left_to_kubeadm(node, edit):
    node.broken = "3.6.0-unprobed"
    node.journal.write(paths.manifest("etcd"), node.disk.read(paths.manifest("etcd")).replace(*edit))
    assert not node.upgrade()
    assert all("--dry-run" in line for line in node.calls())


def test_a_resumed_run_rolls_back_what_was_not_verified(node):
    node.install(NEW)
    node.install(OLD, upgrade_pods.PREVIOUS)
    node.broken = NEW[1]
    with pytest.raises(QuorumError, match="rolled back"):
        node.upgrade()
    assert node.tags() == [NEW[0], *OLD[1:]]


def test_a_resumed_run_only_waits_for_the_mirror_pods(node):
    node.install(NEW)
    node.mirrors = OLD
    with pytest.raises(QuorumError, match="mirror pod"):
        node.upgrade()
    assert all("--dry-run" in line for line in node.calls())


@pytest.mark.parametrize(
    ("control_planes", "version", "delay", "expected"),
    [(3, "1.32.3", 10, True), (2, "1.32.3", 0, False), (3, "1.31.14", 0, False), (3, "1.32.3", 30, False)],
)
def test_when_it_applies(node, control_planes, version, delay, expected):
    node.journal.write(paths.API_SERVER_MANIFEST, f"    - --shutdown-delay-duration={delay}s\n")
    versions = upgrade.Versions({"etcd": ""}, "", control_planes=("",) * control_planes)
    assert upgrade_pods.is_applicable(node.disk, versions, version) == expected


def test_a_recovery_rolls_back_without_kubeadm(node):
    node.install(NEW)
    node.install(OLD, upgrade_pods.PREVIOUS)
    node.broken = NEW[1]
    with pytest.raises(QuorumError, match=r"E2561 .*rolled back"):
        node.pods().recover()
    assert (node.tags(), {line.split()[0] for line in node.calls()}) == ([NEW[0], *OLD[1:]], {"systemctl", "crictl"})


@pytest.mark.parametrize(("previous", "broken"), [(OLD, ""), ([], NEW[1])])
def test_a_recovery_restarts_no_pod_that_works_or_was_verified(node, previous, broken):
    node.install(NEW)
    node.install(previous, upgrade_pods.PREVIOUS)
    node.broken = broken
    node.pods().recover()
    assert (node.tags(), node.calls()) == (NEW, [])
