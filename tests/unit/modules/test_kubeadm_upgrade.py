"""Test kubeadm_upgrade: choosing the command, and skipping hosts that are up to date."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import kubelet
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import LongCommand, Outcome
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import raft_snapshot
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import (
    cluster_facts,
    config_facts,
    drift,
    kubelet_patch,
    trial,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.journal import Journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import upgrade as kubeadm_upgrade
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import upgrade_kubelet, upgrade_pods
from ansible_collections.quorum.kubernetes.plugins.modules.kubeadm_upgrade import upgrade
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.long_command import FakeLongCommand
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import container, items, node, pod
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import MARKS, owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, read_yaml
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import daemon_set

Json = dict[str, Any]

MIB = 1024 * 1024
ETCD_FLAGS = """\
    - --etcd-cafile=ca.crt
    - --etcd-certfile=client.crt
    - --etcd-keyfile=client.key
    - --etcd-servers=https://10.0.0.1:2379
"""
COMPONENTS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")


class FakeCommand(FakeLongCommand):
    """Commands that end with these outcomes, and do what kubeadm does to the host when they succeed."""

    def __init__(self, host: FakeHost, *outcomes: Outcome) -> None:
        super().__init__()
        self.config_path = "/run/quorum/run-1.json"
        self.host = host
        self.outcomes = list(outcomes)
        self.leaves: Path | None = None
        self.found: list[str] = []
        self.before: Callable[[], None] = lambda: None

    @property
    def ran(self) -> list[str]:
        """The commands, a line each."""
        return [" ".join(argv) for argv in self.started]

    def run(self, title: str, argv: Any, timeout: float, config: str = "", meanwhile: Any = None) -> Outcome:
        """Record the command, leave an etcd backup if configured, and return the outcome."""
        self.before()
        if self.leaves:
            self.found = os.listdir(self.leaves.parents[2])
            self.leaves.mkdir(parents=True)
        outcome = super().run(title, argv, timeout, config)
        if outcome.ok:
            self.host.upgraded(apply="apply" in argv)
        meanwhile()
        return outcome


class FakeHost:
    """A host of a cluster that is at 1.36.3."""

    def __init__(self, root: Path, control_plane: bool = True, configured: str = "1.36.3") -> None:
        self.root = root
        self.control_plane = control_plane
        self.configured = configured
        self.disabled: list[str] = []
        self.etcd = FakeEtcd("cp1")
        self.kubelet = "1.36.3"
        self.other_kubelet = "1.36.3"
        self.runner = (
            FakeRunner()
            .on("kubelet --version", lambda _argv, _stdin: Result(0, f"Kubernetes v{self.kubelet}\n"))
            .on("kubeadm version", Result(0, "v1.37.1\n"))
            .on("kubectl get configmap kubeadm-config", self._configmap)
            .on("kubectl get nodes", self._nodes)
            .on("get daemonset", Result(1, "", "(NotFound)"))
            .on("get configmap coredns", Result(1, "", "(NotFound)"))
            .on("get deployment", Result(1, "", "(NotFound)"))
            .on("kubectl get configmap kubeadm-config kubelet-config", self._configmaps)
            .on("kubectl get configmap cluster-info", Result(0, "{}"))
            .on("patch --local", self._read_yaml)
        )
        if control_plane:
            self.write_manifests("1.36.3")

    def write_manifests(self, version: str) -> None:
        """Write the manifests of a version."""
        folder = self.root / "etc/kubernetes/manifests"
        folder.mkdir(parents=True, exist_ok=True)
        for name in COMPONENTS:
            text = f"spec:\n  containers:\n  - command:\n    - {name}\n{ETCD_FLAGS}"
            text += f"    image: registry.k8s.io/{name}:v{version}\n"
            folder.joinpath(f"{name}.yaml").write_text(text, encoding="utf-8")

    def upgraded(self, apply: bool) -> None:
        """Simulate kubeadm."""
        if self.control_plane:
            self.write_manifests("1.37.1")
        if apply:
            self.configured = "1.37.1"

    def _configmap(self, _argv: list[str], _stdin: str | None) -> Result:
        text = f"clusterName: kubernetes\nkubernetesVersion: v{self.configured}\n"
        return Result(0, json.dumps({"data": {"ClusterConfiguration": text}}))

    def _configmaps(self, argv: list[str], stdin: str | None) -> Result:
        stored = {"metadata": {"name": "kubeadm-config"}, **json.loads(self._configmap(argv, stdin).stdout)}
        return Result(0, json.dumps({"items": [stored]}))

    def _read_yaml(self, argv: list[str], stdin: str | None) -> Result:
        return Result(0, read_yaml(argv, stdin).stdout.replace("null", "{}"))

    def _nodes(self, _argv: list[str], _stdin: str | None) -> Result:
        kubelets = (self.kubelet, self.other_kubelet)
        return Result(0, json.dumps({"items": [node(f"cp{n}", version=one) for n, one in enumerate(kubelets)]}))

    def run(self, command: LongCommand, check_mode: bool = False, drained: bool = False, **more: Any) -> Json:
        """Run the module."""
        params: Json = {
            "version": "1.37.1",
            "ignore_preflight_errors": ["SystemVerification"],
            "timeouts": {"kubernetesAPICall": "2m0s"},
            "drained": drained,
            "disabled_addons": self.disabled,
            "timeout": 60,
            **more,
        }
        return upgrade(params, check_mode, self.runner, Disk(str(self.root)), command, lambda _credentials: self.etcd)

    def stacked(self) -> list[Path]:
        """Add an etcd member and the backups of earlier upgrades. Return the backups."""
        manifest = self.root / "etc/kubernetes/manifests/etcd.yaml"
        manifest.write_text("    image: registry.k8s.io/etcd:3.6.8-0\n", encoding="utf-8")
        places = ("etc/kubernetes/tmp", "var/lib/etcd")
        copies = [self.root / place / "kubeadm-backup-etcd-2026-11-29-01-30-00" for place in places]
        for one in (*copies, self.root / "var/lib/etcd"):
            (one / "member").mkdir(parents=True)
            (one / "member/db").write_bytes(b"x" * MIB)
        return copies


@pytest.fixture(autouse=True)
def _kubeadm_replaces_the_pods(monkeypatch):
    monkeypatch.setattr(upgrade_pods, "is_applicable", lambda *_arguments: False)


@pytest.mark.parametrize("passes", [True, False])
def test_the_pods_restart_together_only_after_the_preflight_checks(tmp_path, monkeypatch, passes):
    host = FakeHost(tmp_path)
    command = FakeCommand(host, Outcome("success" if passes else "exit-code", "error: some fatal thing"))
    monkeypatch.setattr(upgrade_pods, "is_applicable", lambda *_arguments: True)
    monkeypatch.setattr(upgrade_pods.PodUpgrade, "run", lambda *_arguments: command.started.append(["pods"]))
    with contextlib.nullcontext() if passes else pytest.raises(QuorumError, match="E2561"):
        host.run(command)
    steps = ["kubeadm upgrade apply phase preflight", "pods", "kubeadm upgrade apply"]
    assert [line.partition(" --")[0] for line in command.ran] == (steps if passes else steps[:1])
    assert ("preflight" in json.loads(command.configs[-1])["apply"]["skipPhases"]) == passes


def test_check_mode_and_idempotence(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    command = FakeCommand(host)
    predicted = host.run(command, check_mode=True)
    assert command.ran == []
    done = host.run(command)
    assert predicted | {"previous_kubelet": "1.36.3"} == done
    assert done["reasons"] == [
        *(f"{name} is at version 1.36.3" for name in COMPONENTS),
        "the version in kubeadm-config is 1.36.3",
        "the kubelet is 1.36.3",
    ]
    assert command.ran == ["kubeadm upgrade apply --yes --config=/run/quorum/run-1.json"]
    assert any("crictl" in line for line in host.runner.lines()), "the old API server has to make way"
    expected = kubeadm_upgrade.configuration(
        "1.37.1", ["SystemVerification"], {"kubernetesAPICall": "2m0s"}, ["addon kube-proxy"]
    )
    assert json.loads(command.configs[0]) == expected
    host.kubelet = "1.37.1"
    for check_mode in (True, False):
        assert host.run(command, check_mode) == {"changed": False, "reasons": [], "previous_kubelet": "1.36.3"}


@pytest.mark.parametrize("control_plane", [True, False])
def test_the_other_hosts_follow_the_clusters_configuration(tmp_path: Path, control_plane: bool) -> None:
    host = FakeHost(tmp_path, control_plane, configured="1.37.1")
    host.other_kubelet = "1.37.1"
    command = FakeCommand(host)
    assert host.run(command)["changed"] is True
    assert command.ran == ["kubeadm upgrade node --config=/run/quorum/run-1.json"]


def test_etcd_backups_are_removed_once_the_member_is_healthy(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    earlier = host.stacked()
    host.run(FakeCommand(host), check_mode=True)
    assert all(one.exists() for one in earlier)
    command = FakeCommand(host)
    command.leaves = tmp_path / "etc/kubernetes/tmp/kubeadm-backup-etcd-2026-12-24-01-30-00/etcd/member"
    host.run(command)
    assert command.found == ["quorum-kubelet.json"]
    assert os.listdir(tmp_path / "etc/kubernetes/tmp") == ["quorum-kubelet.json"]
    assert [one.name for one in (tmp_path / "var/lib/etcd").iterdir()] == ["member"]


@pytest.mark.parametrize(
    ("drained", "stacked", "alone"),
    [(True, True, False), (True, True, True), (True, False, False), (False, True, False)],
)
def test_drained_api_server_stops_before_etcd(tmp_path: Path, drained: bool, stacked: bool, alone: bool) -> None:
    host = FakeHost(tmp_path)
    if alone:
        host.runner.on("kubectl get nodes -o json", items(node("cp0", version="1.36.3")))
    if stacked:
        host.stacked()
    host.runner.on("crictl ps", Result(0, json.dumps({"containers": [container("kube-apiserver")]}))).on("crictl stop")
    command = FakeCommand(host)
    command.before = lambda: stops.extend(line for line in host.runner.lines() if " stop " in line)
    stops: list[str] = []
    host.run(command, drained=drained)
    assert len(stops) == (drained and stacked and not alone)


@pytest.mark.parametrize("fault", [{"up": False}, {"alarm": "CORRUPT"}, {"learner": True}])
def test_etcd_backups_are_kept_while_the_member_is_unhealthy(tmp_path: Path, fault: Json) -> None:
    host = FakeHost(tmp_path)
    copies = host.stacked()
    vars(host.etcd.members[0]).update(fault)
    host.run(FakeCommand(host))
    assert all(one.exists() for one in copies)


@pytest.mark.parametrize("check_mode", [True, False])
def test_upgrade_needs_free_space_for_the_etcd_backup(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, check_mode: bool
) -> None:
    """The existing backup is removed first, so its space counts as free."""
    host = FakeHost(tmp_path)
    host.stacked()
    command = FakeCommand(host)
    usage = shutil.disk_usage(tmp_path)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage._replace(free=127 * MIB))
    with pytest.raises(QuorumError, match=r"E2346 .* needs 128 MiB .* has only 127 MiB free"):
        host.run(command, check_mode)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage._replace(free=128 * MIB))
    host.run(command, check_mode)
    assert len(command.ran) == (0 if check_mode else 1)


def test_upgrade_interrupted_before_the_kubelet_resumes(tmp_path: Path) -> None:
    host = FakeHost(tmp_path, configured="1.37.1")
    host.write_manifests("1.37.1")
    assert host.run(FakeCommand(host))["reasons"] == ["the kubelet is 1.36.3"]


def test_dropped_connection_is_retried_once(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    eof = Outcome("exit-code", "error: failed to get config map: unexpected EOF\n")
    command = FakeCommand(host, eof, Outcome("success", ""))
    host.run(command)
    assert len(command.ran) == 2
    with pytest.raises(QuorumError, match=r"E2561 kubeadm upgrade apply failed: .*unexpected EOF"):
        FakeHost(tmp_path / "b").run(FakeCommand(host, eof, eof))


@pytest.mark.parametrize(
    "text",
    [
        "failed to back up etcd data, output: \"cp: cannot stat '/var/lib/etcd/member/wal/1.tmp': No such file\"",
        '[ERROR CreateJob]: Job "upgrade-health-check-1" did not complete in 1m0s: no condition of type Complete',
    ],
)
def test_a_transient_error_does_not_fail_the_upgrade(tmp_path: Path, text: str) -> None:
    host = FakeHost(tmp_path)
    command = FakeCommand(host, Outcome("exit-code", f"error: {text}\n"), Outcome("success", ""))
    host.run(command)
    assert len(command.ran) == 2


def test_kubeadm_error_is_reported(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    command = FakeCommand(host, Outcome("exit-code", "error: some fatal thing\n"))
    with pytest.raises(QuorumError, match="E2561 kubeadm upgrade apply failed: some fatal thing"):
        host.run(command)
    assert len(command.ran) == 1


def test_an_older_kubeadm_is_not_used(tmp_path: Path) -> None:
    host = FakeHost(tmp_path)
    host.runner.on("kubeadm version --output=short", Result(0, "v1.36.3\n"))
    with pytest.raises(QuorumError, match=r"E2560 .*1\.37\.1.*1\.36\.3"):
        host.run(FakeCommand(host))


@pytest.mark.parametrize("check_mode", [True, False])
def test_manually_moved_etcd_data_blocks_the_upgrade(tmp_path: Path, check_mode: bool) -> None:
    host = FakeHost(tmp_path)
    host.stacked()
    manifest = {"spec": {"containers": [{"command": ["etcd", "--data-dir=/var/lib/etcd/restored"]}]}}
    (tmp_path / "etc/kubernetes/manifests/etcd.yaml").write_text(json.dumps(manifest))
    command = FakeCommand(host)
    with pytest.raises(QuorumError, match="E2576"):
        host.run(command, check_mode)
    assert command.ran == []


@pytest.mark.parametrize(("own_patch", "count"), [("replicas: 3", 1), ("resources: {}", 0)])
def test_coredns_keeps_its_resources_unless_a_patch_sets_them(tmp_path: Path, own_patch: str, count: int) -> None:
    host, patches = FakeHost(tmp_path), tmp_path / "etc/kubernetes/patches"
    patches.mkdir()
    (patches / "corednsdeployment.yaml").write_text(own_patch)
    spec = {"containers": [{"name": "coredns", "resources": {"limits": {"memory": "1Gi"}}}]}
    host.runner.on("get deployment coredns", Result(0, json.dumps({"spec": {"template": {"spec": spec}}})))
    command, seen = FakeCommand(host), []
    command.before = lambda: seen.extend(path.read_text() for path in patches.iterdir())
    host.run(command)
    assert sum("1Gi" in text for text in seen) == count
    assert os.listdir(patches) == ["corednsdeployment.yaml"]


@pytest.mark.parametrize(("disabled", "count"), [([], 1), (["dns"], 0)])
def test_a_manual_upstream_is_protected_before_kubeadm_runs(tmp_path: Path, disabled: list[str], count: int) -> None:
    host, text = FakeHost(tmp_path), ".:53 {\n  forward . 10.0.0.1\n  cache 30\n}\n"
    host.disabled = disabled
    host.runner.on("kubectl get configmap coredns", Result(0, json.dumps({"data": {"Corefile": text}})))
    host.runner.on("patch configmap coredns", Result(0))
    command, seen = FakeCommand(host), []
    command.before = lambda: seen.append(sum("patch configmap coredns" in line for line in host.runner.lines()))
    host.run(command)
    assert seen[0] == count


@pytest.mark.parametrize("control_plane", [True, False])
def test_patches_apply_without_stacked_etcd(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, control_plane: bool
) -> None:
    host = FakeHost(tmp_path, control_plane)
    (tmp_path / "etc/kubernetes/patches").mkdir(parents=True)
    command, given = FakeCommand(host), []
    monkeypatch.setattr(command, "run", lambda *_unused, config, **_more: given.append(config) or Outcome("success"))
    host.run(command)
    assert json.loads(given[0])["apply"]["patches"] == {"directory": "/etc/kubernetes/patches"}


def test_no_file_of_the_old_version_is_left_for_a_rollback(tmp_path: Path) -> None:
    host, journal = FakeHost(tmp_path), Journal(Disk(str(tmp_path)))
    journal.begin("kube-apiserver", "old")
    host.run(FakeCommand(host))
    assert journal.unverified() == []


@pytest.mark.parametrize(
    ("tool", "disabled", "skipped"),
    [
        ("", [], None),
        ("", ["proxy"], ["addon/kube-proxy"]),
        ("", ["dns"], ["addon/coredns"]),
        *((tool, [], ["addon/coredns", "addon/kube-proxy"]) for tool in MARKS),
    ],
)
def test_owned_and_disabled_addons_are_skipped(tmp_path: Path, tool: str, disabled: list[str], skipped: Any) -> None:
    host = FakeHost(tmp_path)
    host.disabled, live = disabled, daemon_set("kube-proxy:v1.36.3")
    for kind in ("daemonset", "deployment"):
        host.runner.on(f"get {kind} -o", Result(0, json.dumps(owned(live, tool) if tool else live)))
    command = FakeCommand(host)
    host.run(command)
    for section in map(json.loads(command.configs[0]).get, ("apply", "node")):
        assert section.get("skipPhases") == skipped
        assert ("CoreDNSMigration" in section["ignorePreflightErrors"]) == ("addon/coredns" in (skipped or ()))


def test_a_removed_kube_proxy_does_not_return(tmp_path: Path) -> None:
    command = FakeCommand(FakeHost(tmp_path))
    command.host.run(command)
    assert json.loads(command.configs[0])["apply"].get("skipPhases") == ["addon/kube-proxy"]


@pytest.mark.parametrize("disabled", [[], ["proxy"]])
def test_a_skipped_kube_proxy_is_no_reason_to_upgrade_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, disabled: list[str]
) -> None:
    host = FakeHost(tmp_path)
    host.run(FakeCommand(host))
    host.disabled, host.kubelet, host.other_kubelet = disabled, "1.37.1", "1.37.1"
    host.runner.on("get daemonset -o", Result(0, json.dumps(daemon_set("kube-proxy:v1.36.3"))))
    stored = kubeadm_upgrade.Configuration(proxy={"mode": "iptables"})
    monkeypatch.setattr(kubeadm_upgrade.config_facts, "stored", lambda _kubectl: stored)
    assert host.run(FakeCommand(host))["changed"] == (not disabled)


@pytest.mark.parametrize("check_mode", [False, True])
def test_the_node_name_is_pinned(tmp_path: Path, check_mode: bool) -> None:
    files = Host(tmp_path).write(paths.KUBELET_CONF, FIRST_KUBELET_CONF)
    files.write(paths.KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS=""')
    host = FakeHost(tmp_path)
    host.run(FakeCommand(host), check_mode=check_mode)
    assert ("--hostname-override=cp1" in files.disk.read(paths.KUBELET_FLAGS)) is not check_mode


def test_a_worker_that_skips_1_35_loses_the_removed_flag(tmp_path: Path) -> None:
    host, disk = FakeHost(tmp_path, control_plane=False), Disk(str(tmp_path))
    host.kubelet = "1.34.2"
    Journal(disk).write(paths.KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--v=2 --pod-infra-container-image=a/pause:3"\n')
    assert host.run(FakeCommand(host))["previous_kubelet"] == "1.34.2"
    assert disk.read(paths.KUBELET_FLAGS) == 'KUBELET_KUBEADM_ARGS="--v=2"\n'


@pytest.mark.parametrize("kubelet", ["1.37.3", "1.37.1"])
def test_a_finished_or_stopped_patch_upgrade_is_undone_with_apply(tmp_path: Path, kubelet: str) -> None:
    host = FakeHost(tmp_path, configured="1.37.3")
    host.write_manifests("1.37.3")
    host.kubelet = host.other_kubelet = kubelet
    command = FakeCommand(host)
    assert ("previous_kubelet" in host.run(command)) == (kubelet == "1.37.3")
    assert [argv[2] for argv in command.started] == ["apply"]


def test_a_commit_ends_the_emulation_although_the_kubelet_was_upgraded_manually(tmp_path: Path) -> None:
    host, disk = FakeHost(tmp_path, configured="1.37.1"), Disk(str(tmp_path))
    host.kubelet = "1.37.1"
    host.runner.on("get pods", Result(0, '{"items": []}'))
    trial.write_record(disk, trial.Trial("1.37.1", "1.36", "1.36.3", committed=True))
    for name in COMPONENTS:
        path = paths.manifest(name)
        Journal(disk).write(path, trial.edited_manifest(disk.read(path), name, "1.37.1", "1.36"))
    assert [host.run(FakeCommand(host))["changed"] for _ in range(2)] == [True, False]


@pytest.mark.parametrize(
    ("version", "owner", "is_joint"),
    [("1.34.3", "ReplicaSet", False), ("1.34.3", "DaemonSet", True), ("1.35.0", "ReplicaSet", True)],
)
def test_an_old_kubelet_is_not_restarted_under_applications(tmp_path, monkeypatch, version, owner, is_joint):
    host, joint_restarts = FakeHost(tmp_path), []
    host.kubelet = version
    monkeypatch.setattr(kubelet, "pods", lambda _disk: [pod("web", owner, containers=[{"readinessProbe": {}}])])
    monkeypatch.setattr(upgrade_pods, "is_applicable", lambda *_arguments: True)
    monkeypatch.setattr(upgrade_pods.PodUpgrade, "run", lambda *_arguments: joint_restarts.append(1))
    monkeypatch.setattr(cluster_facts, "readyz", lambda *_arguments, **_options: "")
    host.run(FakeCommand(host))
    assert bool(joint_restarts) == ("systemctl restart kubelet.service" in host.runner.lines()) == is_joint


def test_a_failure_is_recorded_and_the_next_run_writes_the_corrected_kubelet_settings(tmp_path):
    host, disk = FakeHost(tmp_path, control_plane=False), Disk(str(tmp_path))
    old = 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.1 --v=high"\n'
    Journal(disk).write(paths.KUBELET_FLAGS, old)
    with pytest.raises(QuorumError):
        host.run(FakeCommand(host, Outcome("exit-code", "error: invalid")))
    assert upgrade_kubelet.load(disk).failed
    host.run(FakeCommand(host), kubelet={"flags": [{"name": "v", "value": "2"}], "patch": {"maxPods": 50}})
    assert (disk.read(paths.KUBELET_FLAGS), kubelet_patch.read(disk)) == (old.replace("high", "2"), {"maxPods": 50})
    assert upgrade_kubelet.load(disk).files[paths.KUBELET_FLAGS] == old


def test_the_new_binaries_validate_the_stored_flags(tmp_path, monkeypatch):
    stored = drift.Configuration({"scheduler": {"extraArgs": [{"name": "v", "value": "high"}]}})
    monkeypatch.setattr(config_facts, "stored", lambda _kubectl: stored)
    host = FakeHost(tmp_path)
    host.runner.on("kube-scheduler --version --v=high", Result(1, "", 'Error: invalid argument "high"'))
    with pytest.raises(QuorumError, match=r"E2562 .*kube-scheduler:v1.37.1 rejects .*high"):
        host.run(FakeCommand(host), check_mode=True, images=[f"registry.k8s.io/{one}:v1.37.1" for one in COMPONENTS])


@pytest.mark.parametrize(
    ("installed", "error", "is_broken"),
    [("1.37.1", "refused", True), ("1.37.1", "", False), ("1.36.3", "refused", False)],
)
def test_a_recovery_reports_a_new_kubelet_that_does_not_run(tmp_path, monkeypatch, installed, error, is_broken):
    monkeypatch.setattr(kubelet, "health_error", lambda _disk: error)
    host = FakeHost(tmp_path)
    upgrade_kubelet.save(Disk(str(tmp_path)), "1.36.3", "1.37.1")
    host.kubelet, command = installed, FakeCommand(host)
    result = host.run(command, recover=True)
    assert (result, command.ran) == (
        {"changed": False, "kubelet_is_broken": is_broken, "previous_kubelet": "1.36.3"},
        [],
    )


@pytest.mark.parametrize("found_in", ["instance configuration", "annotation", None])
def test_kubeadm_finds_the_cri_socket_after_a_rollback(tmp_path, found_in):
    annotated = {"annotations": {"kubeadm.alpha.kubernetes.io/cri-socket": "unix:///a.sock"}}
    host, disk = FakeHost(tmp_path, control_plane=False), Disk(str(tmp_path))
    Journal(disk).write(paths.KUBELET_FLAGS, 'KUBELET_KUBEADM_ARGS="--container-runtime-endpoint=unix:///a.sock"\n')
    if found_in == "instance configuration":
        Journal(disk).write(paths.KUBELET_INSTANCE_CONFIG, "containerRuntimeEndpoint: unix:///a.sock\n")
    node = {"metadata": annotated if found_in == "annotation" else {}}
    host.runner.on(f"{paths.KUBELET_CONF} get node", Result(0, json.dumps(node)))
    host.runner.on(f"{paths.KUBELET_CONF} patch node")
    host.run(FakeCommand(host))
    patches = [json.loads(call.stdin)["metadata"] for call in host.runner.calls if "patch node" in call.line]
    assert patches == ([] if found_in else [annotated])


def test_a_wrong_correction_cannot_stop_the_kubelet_while_static_pods_are_replaced(tmp_path):
    host, disk = FakeHost(tmp_path), Disk(str(tmp_path))
    old = 'KUBELET_KUBEADM_ARGS="--v=2"\n'
    Journal(disk).write(paths.KUBELET_FLAGS, old)
    with pytest.raises(QuorumError):
        host.run(
            FakeCommand(host, Outcome("exit-code", "error: invalid")),
            kubelet={"flags": [{"name": "v", "value": "high"}], "patch": {}},
        )
    assert disk.read(paths.KUBELET_FLAGS) == old


def test_etcd_3_5_writes_a_raft_snapshot_before_kubeadm_runs(tmp_path, monkeypatch):
    host, calls = FakeHost(tmp_path), []
    host.stacked()
    (tmp_path / "etc/kubernetes/manifests/etcd.yaml").write_text(
        "    command:\n    - --advertise-client-urls=https://10.0.0.1:2379\n    image: registry.k8s.io/etcd:3.5.21-0\n"
    )
    command = FakeCommand(host, Outcome("success", ""))
    monkeypatch.setattr(
        raft_snapshot, "ensure", lambda _disk, data, _gateway, url: calls.append((data, url, command.ran))
    )
    host.run(command, check_mode=True)
    host.run(command)
    assert calls == [("/var/lib/etcd", "https://10.0.0.1:2379", [])]
