# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_config: configuration changes, and rollback when a component fails."""

from __future__ import annotations

import json
import subprocess
import time
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import canary
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import rollout
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import kubelet
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.long_command import LongCommand, Outcome
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_facts, config_facts, journal
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import (
    CONFIG_MAP_KEYS,
    desired_configuration,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import reconfiguration
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.kube_proxy import RESTARTED_AT
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_config as module
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import FIRST_KUBELET_CONF, KUBELET_CONF, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, read_yaml
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import WITH_NAMES

Json = dict[str, Any]

CLUSTER: Json = {
    "kind": "ClusterConfiguration",
    "apiServer": {"certSANs": ["cp1"]},
    "networking": {"podSubnet": "10.244.0.0/16", "serviceSubnet": "10.96.0.0/12", "dnsDomain": "cluster.local"},
}
WRITTEN = desired_configuration(
    [
        CLUSTER,
        {"kind": "KubeletConfiguration", "maxPods": 100},
        {"kind": "KubeProxyConfiguration", "mode": "iptables"},
    ]
)
KUBELET, PROXY = WRITTEN.kubelet, WRITTEN.proxy
FLAGS = 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.11"\n'


SCHEDULER_MANIFEST = paths.manifest("kube-scheduler")
# What kubeadm prints for kube-proxy. The last separator is not followed by a line break.
KUBE_PROXY_MANIFEST = (
    "[patches] Reading\n---\nkind: Role\n\n---\nkind: ConfigMap\ndata: {}\n\n---apiVersion: apps/v1\nkind: DaemonSet\n"
)


class KilledError(BaseException):
    """Simulates that the module's process is killed."""


def pod(name: str, *arguments: str) -> Json:
    """A static pod."""
    return {
        "kind": "Pod",
        "metadata": {"annotations": {"kubernetes.io/config.source": "file"}},
        "spec": {"containers": [{"name": name, "command": [name, *arguments]}]},
        "status": {"containerStatuses": [{"name": name, "ready": True}]},
    }


class Fake:
    """A control plane whose kubeadm writes what it is given, and whose kubelet runs what is written."""

    def __init__(self, root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.host = Host(root)
        self.stored = {"kubeadm-config": CLUSTER, "kubelet-config": KUBELET}
        self.ran: list[list[str]] = []
        self.tried: list[str] = []
        self.given: Json = {}
        self.managed_files: list[Json] = []
        self.broken, self.restarts = "", 0
        self.clock = FakeClock()
        self.runner = FakeRunner().on("patch --local", read_yaml).on("get configmap", self._maps)
        self.runner.on("systemctl restart kubelet.service")
        self.runner.on("crictl ps --all", self._containers).on("crictl inspect", self._inspect)
        self.runner.on("systemctl show kubelet.service", self._unit).on("get lease", self._lease)
        self.runner.on(
            "journalctl", Result(0, 'E1226 10:00:00.0 1 run.go:72] "command failed" err="invalid maxPods"\n')
        )
        self.overwrite, self.always_broken, self.killed_at = False, False, ""
        self.write_pod(pod("kube-apiserver", "--advertise-address=10.0.0.11"))
        self.write_pod(pod("kube-scheduler", "--leader-elect=true"))
        self.host.write(paths.KUBELET_CONFIG, json.dumps(KUBELET)).write(f"{paths.PKI}/apiserver.crt", WITH_NAMES)
        self.host.write(paths.KUBELET_FLAGS, FLAGS)
        self.initial = self.files()
        command = LongCommand(self.runner, str(root / "run"))
        monkeypatch.setattr(command, "run", self._run)
        monkeypatch.setattr(kubelet, "pods", lambda _disk: [self._seen(name) for name in self.manifests()])
        monkeypatch.setattr(kubelet, "health_error", lambda _disk: "status 500" if self.fails("kubelet") else "")
        monkeypatch.setattr(config_facts, "missing_sans", lambda *_unused: [])
        self.changer = reconfiguration.Host(self.runner, self.host.disk, command, 0, self.clock.sleep, self.clock)

    def files(self) -> list[str]:
        """The files that a change may break."""
        return [self.host.disk.read(path) for path in (SCHEDULER_MANIFEST, paths.KUBELET_CONFIG, paths.KUBELET_FLAGS)]

    def fails(self, what: str) -> bool:
        """Whether this is what `broken` names. It fails, or the module is killed, only while a file is changed."""
        changed = self.files() != self.initial
        if changed and self.killed_at == what:
            self.killed_at = ""
            raise KilledError
        return self.broken == what and (changed or self.always_broken)

    def _containers(self, _argv: list[str], _stdin: str | None) -> Result:
        crashed = {
            "id": "c1",
            "metadata": {"name": "kube-scheduler", "attempt": max(self.restarts, 1)},
            "labels": {"io.kubernetes.pod.namespace": "kube-system"},
            "state": "CONTAINER_EXITED",
            "createdAt": str(time.time_ns()),
        }
        return Result(0, json.dumps({"containers": [crashed] if self.fails("container") else []}))

    def _inspect(self, _argv: list[str], _stdin: str | None) -> Result:
        self.host.write("/var/log/1.log", "2026-12-26T10:00:00Z stderr F Error: unknown flag: --v\n")
        return Result(0, json.dumps({"status": {"exitCode": 1, "logPath": "/var/log/1.log"}}))

    def _unit(self, _argv: list[str], _stdin: str | None) -> Result:
        started = int((time.clock_gettime(time.CLOCK_MONOTONIC) - 5) * 1e6)
        state = "auto-restart" if self.fails("unit") else "running"
        return Result(0, f"SubState={state}\nExecMainStartTimestampMonotonic={started}\n")

    def _lease(self, _argv: list[str], _stdin: str | None) -> Result:
        renewed = time.gmtime(time.time() - (8 if self.fails("lease") else 0))
        return Result(0, json.dumps({"spec": {"renewTime": time.strftime("%Y-%m-%dT%H:%M:%S.000000Z", renewed)}}))

    def manifests(self) -> list[str]:
        """Components with a manifest."""
        return [
            name for name in reconfiguration.POD_PHASES if self.host.disk.has_content(f"{paths.MANIFESTS}/{name}.yaml")
        ]

    def write_pod(self, manifest: Json) -> None:
        """Write a manifest."""
        name = manifest["spec"]["containers"][0]["name"]
        self.host.write(f"{paths.MANIFESTS}/{name}.yaml", yaml.safe_dump(manifest))

    def change(
        self,
        cluster: Json | None = None,
        node: Json | None = None,
        part: str = "host",
        check: bool = False,
        flags: dict[str, str] | None = None,
    ) -> Json:
        """Run the module."""
        documents = [{**CLUSTER, **(cluster or {})}, {"kind": "KubeletConfiguration", "maxPods": 100, **(node or {})}]
        arguments = [{"name": name, "value": value} for name, value in (flags or {}).items()]
        return self.run(documents, part, check, Kubectl(self.runner), arguments)

    def run(
        self,
        documents: list[Json],
        part: str,
        check: bool = False,
        kubectl: Kubectl | None = None,
        flags: list[Json] | None = None,
    ) -> Json:
        """Run the module with these documents."""
        params = {"documents": documents, "kubelet_extra_args": flags or [], "part": part, "overwrite": self.overwrite}
        return module.run({**params, "files": self.managed_files}, check, kubectl, self.changer)

    def _seen(self, name: str) -> Json:
        found: Json = yaml.safe_load(self.host.disk.read(f"{paths.MANIFESTS}/{name}.yaml"))
        status = {"name": name, "ready": not self.fails(name), "restartCount": self.restarts}
        found["status"] = {"containerStatuses": [status]}
        return found

    def name_endpoint(self, endpoint: str) -> None:
        """Point the stored configuration, this host's kubeconfigs and cluster-info at an endpoint."""
        info = json.dumps({"data": {"kubeconfig": KUBELET_CONF.replace("10.0.0.100:6443", endpoint)}})
        self.runner.on("get configmap cluster-info", Result(0, info)).on("patch configmap cluster-info")
        self.stored["kubeadm-config"] = {**CLUSTER, "controlPlaneEndpoint": endpoint}
        for path in (paths.ADMIN_CONF, paths.KUBELET_CONF):
            self.host.write(path, KUBELET_CONF.replace("10.0.0.100:6443", endpoint))

    def _maps(self, _argv: list[str], _stdin: str | None) -> Result:
        items = [
            {"metadata": {"name": n}, "data": {CONFIG_MAP_KEYS[n]: yaml.safe_dump(stored)}}
            for n, stored in self.stored.items()
        ]
        return Result(0, json.dumps({"items": items}))

    def _run(self, _title: str, argv: list[str], _timeout: float, config: str = "") -> Outcome:
        if "--dry-run" in argv[-1]:
            self.tried.append(argv[-1])
            if "kubelet-start" in argv[-1]:
                self.given = {one["kind"]: one for one in yaml.safe_load_all(config)}
                self.host.write(reconfiguration.GENERATED_FILE, json.dumps(self.given["KubeletConfiguration"]))
            return Outcome("success")
        self.ran.append(argv)
        if config.startswith(("KUBELET_KUBEADM_ARGS=", "clusters:")):
            files = (paths.KUBELET_FLAGS, *kubeconfigs.FILES.values())
            self.host.write(next(path for path in files if path in argv[-1]), config)
            return Outcome("success")
        if argv[-1].startswith("cp ") and paths.KUBELET_CONFIG in argv[-1]:
            self.host.write(paths.KUBELET_CONFIG, config)
            return Outcome("success")
        given = self.given = {one["kind"]: one for one in yaml.safe_load_all(config)} if config else {}
        phase = argv[3:5]
        if phase == ["upload-config", "kubelet"]:
            self.stored["kubelet-config"] = given["KubeletConfiguration"]
        elif phase == ["upload-config", "kubeadm"]:
            self.stored["kubeadm-config"] = given["ClusterConfiguration"]
        elif phase == ["control-plane", "scheduler"]:
            extra = given["ClusterConfiguration"].get("scheduler", {}).get("extraArgs", [])
            self.write_pod(pod("kube-scheduler", *(f"--{one['name']}={one['value']}" for one in extra)))
        elif "--print-manifest" in argv[-1]:
            data = {"config.conf": json.dumps(given["KubeProxyConfiguration"])}
            self.host.write(reconfiguration.GENERATED_FILE, KUBE_PROXY_MANIFEST.replace("{}", json.dumps(data)))
        elif "upgrade node phase kubelet-config" in argv[-1]:
            self.host.write(paths.KUBELET_CONFIG, json.dumps(self.stored["kubelet-config"]))
        return Outcome("success")


@pytest.fixture
def fake(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Fake:
    """A control plane that matches the stored configuration."""
    return Fake(tmp_path, monkeypatch)


SCHEDULER = {"scheduler": {"extraArgs": [{"name": "v", "value": "3"}]}}


def test_unchanged_configuration_runs_nothing(fake: Fake) -> None:
    assert fake.change()["changed"] is False
    assert fake.ran == []


def test_check_mode_reports_all_changes_and_runs_nothing(fake: Fake) -> None:
    result = fake.change(SCHEDULER, {"maxPods": 50}, check=True)
    assert result["changed"] is True
    assert result["diff"]["prepared"].splitlines() == [
        "kubelet-config: + maxPods: 50",
        "kube-scheduler: + --v=3",
        "kubelet: + maxPods: 50",
    ]
    assert fake.ran == []


def test_changes_are_applied_idempotently(fake: Fake) -> None:
    assert fake.change(SCHEDULER, {"maxPods": 50})["changed"] is True
    assert [argv[3:5] for argv in fake.ran[:2]] == [["upload-config", "kubelet"], ["control-plane", "scheduler"]]
    assert fake.ran[2][2] == "kubeadm upgrade node phase kubelet-config && systemctl restart kubelet.service"
    assert fake.change(SCHEDULER, {"maxPods": 50})["changed"] is False
    assert fake.change(SCHEDULER, {"maxPods": 50}, part="cluster")["changes"] == {
        "kubeadm-config": ["+ kube-scheduler --v=3"]
    }
    assert fake.change(SCHEDULER, {"maxPods": 50}, part="cluster")["changed"] is False


def test_a_canary_gets_new_kubelet_settings_that_the_cluster_has_not_stored(fake: Fake) -> None:
    assert fake.change(SCHEDULER, {"maxPods": 50}, part="kubelet")["changes"] == {"kubelet": ["+ maxPods: 50"]}
    assert json.loads(fake.host.disk.read(paths.KUBELET_CONFIG))["maxPods"] == 50
    assert fake.stored["kubelet-config"]["maxPods"] == 100
    assert fake.change(SCHEDULER, {"maxPods": 50}, part="kubelet")["changed"] is False


def test_a_canary_whose_kubelet_crashes_is_rolled_back(fake: Fake) -> None:
    fake.broken = "unit"
    with pytest.raises(QuorumError, match="E2574"):
        fake.change(node={"maxPods": 50}, part="kubelet")
    assert fake.files() == fake.initial


def test_unhealthy_component_is_rolled_back(fake: Fake) -> None:
    before, fake.broken = fake.host.disk.read(f"{paths.MANIFESTS}/kube-scheduler.yaml"), "kube-scheduler"
    with pytest.raises(QuorumError, match=r"E2572 .*kube-scheduler is not ready with its new settings.*rolled back"):
        fake.change(SCHEDULER)
    assert fake.host.disk.read(f"{paths.MANIFESTS}/kube-scheduler.yaml") == before


def test_kubelet_reports_a_crash_that_breaks_its_authorization(fake: Fake, monkeypatch: pytest.MonkeyPatch) -> None:
    answer, allowed = kubelet.pods, []

    def pods(disk: Disk) -> list[Json]:
        if fake.ran and not allowed:
            raise ValueError("status 500: Authorization error")
        allowed.append(True)
        return answer(disk)

    monkeypatch.setattr(kubelet, "pods", pods)
    fake.broken = "kube-scheduler"
    with pytest.raises(QuorumError, match=r"E2572 .*kube-scheduler is not ready with its new settings"):
        fake.change(SCHEDULER)


def test_crash_looping_component_fails_early(fake: Fake) -> None:
    before, fake.broken, fake.restarts = (
        fake.host.disk.read(f"{paths.MANIFESTS}/kube-scheduler.yaml"),
        "container",
        3,
    )
    with pytest.raises(QuorumError, match=r"E2574 kube-scheduler is in CrashLoopBackOff.*rolled back"):
        fake.change(SCHEDULER)
    assert fake.host.disk.read(f"{paths.MANIFESTS}/kube-scheduler.yaml") == before


def test_unhealthy_kubelet_is_rolled_back_and_restarted(fake: Fake) -> None:
    fake.broken = "kubelet"
    with pytest.raises(QuorumError, match=r"E2572 .*the kubelet is not healthy: status 500.*rolled back"):
        fake.change({}, {"maxPods": 50})
    assert json.loads(fake.host.disk.read(paths.KUBELET_CONFIG)) == KUBELET
    assert fake.stored["kubelet-config"] == KUBELET
    assert sum("restart kubelet.service" in line for line in fake.runner.lines()) == 1


def test_kubelet_flags_are_written_idempotently(fake: Fake) -> None:
    assert fake.change(flags={"v": "4"})["changes"] == {"kubeadm-flags.env": ["+ --v=4"]}
    assert fake.host.disk.read(paths.KUBELET_FLAGS) == 'KUBELET_KUBEADM_ARGS="--node-ip=10.0.0.11 --v=4"\n'
    (script,) = (argv[2] for argv in fake.ran)
    assert script.startswith("cp ")
    assert script.endswith(f"{paths.KUBELET_FLAGS} && systemctl restart kubelet.service")
    assert fake.change(flags={"v": "4"})["changed"] is False
    assert fake.change()["changes"] == {"kubeadm-flags.env": ["- --v=4"]}
    assert fake.host.disk.read(paths.KUBELET_FLAGS) == FLAGS


@pytest.mark.parametrize(
    ("change", "pinned"), [({}, False), ({"flags": {"v": "4"}}, True), ({"node": {"maxPods": 50}}, True)]
)
def test_the_node_name_is_pinned_only_if_the_kubelet_restarts(fake: Fake, change: dict, pinned: bool) -> None:
    fake.host.write(paths.KUBELET_CONF, FIRST_KUBELET_CONF)
    fake.change(**change)
    assert ("--hostname-override=cp1" in fake.host.disk.read(paths.KUBELET_FLAGS)) == pinned
    assert fake.change(**change)["changed"] is False


def test_invalid_kubelet_flag_is_rolled_back(fake: Fake) -> None:
    fake.broken = "kubelet"
    with pytest.raises(QuorumError, match=r"E2572 .*the kubelet is not healthy: status 500.*rolled back"):
        fake.change(flags={"v": "x"})
    assert fake.host.disk.read(paths.KUBELET_FLAGS) == FLAGS
    assert sum("restart kubelet.service" in line for line in fake.runner.lines()) == 1


def test_removed_kubelet_setting_is_dropped_from_cluster_and_host(fake: Fake) -> None:
    desired = [CLUSTER, {"kind": "KubeletConfiguration"}]
    result = fake.run(desired, "host", kubectl=Kubectl(fake.runner))
    assert result["changes"] == {"kubelet-config": ["- maxPods: 100"], "kubelet": ["- maxPods: 100"]}
    assert "maxPods" not in json.loads(fake.host.disk.read(paths.KUBELET_CONFIG))
    assert fake.run(desired, "host", kubectl=Kubectl(fake.runner))["changed"] is False


def test_certificate_is_generated_in_a_scratch_directory(fake: Fake) -> None:
    assert fake.change({"apiServer": {"certSANs": ["new.example.com"]}})["changes"] == {
        "apiserver.crt": ["- cp1", "+ new.example.com"]
    }
    script = fake.ran[0][2]
    assert script.index("phase certs apiserver") < script.index("apiserver.key") < script.index("apiserver.crt")
    assert f" rm {paths.PKI}" not in script


NFTABLES = [CLUSTER, KUBELET, {"kind": "KubeProxyConfiguration", "mode": "nftables"}]


class Proxy:
    """kube-proxy's ConfigMap and DaemonSet. A rollout of the mode nftables ends with `failure`."""

    def __init__(self, fake: Fake, monkeypatch: pytest.MonkeyPatch, failure: BaseException | None = None) -> None:
        self.data: Json = {"config.conf": json.dumps(PROXY)}
        self.spec: Json = {"minReadySeconds": None, "template": {"metadata": {"annotations": {RESTARTED_AT: "then"}}}}
        self.spec["updateStrategy"] = {"type": "RollingUpdate"}
        self.failure = failure
        self.rollouts: list[tuple[str, int, bool, str]] = []
        fake.stored["kube-proxy"] = PROXY
        fake.runner.on("get configmap kube-proxy -o json -n kube-system", self._config_map(fake))
        fake.runner.on("get daemonset", lambda *_unused: Result(0, json.dumps({"spec": self.spec})))
        fake.runner.on("patch configmap kube-proxy", partial(self._patch, self.data, "data"))
        fake.runner.on("patch daemonset", partial(self._patch, self.spec, "spec"))
        monkeypatch.setattr(rollout, "await_rollout", self._await)
        monkeypatch.setattr(canary.Canary, "run", lambda _canary, change: (change(), self._await()))

    def _config_map(self, fake: Fake) -> Any:
        def answer(argv: list[str], stdin: str | None) -> Result:
            return fake._maps(argv, stdin) if "kubeadm-config" in argv else Result(0, json.dumps({"data": self.data}))

        return answer

    def _patch(self, target: Json, key: str, _argv: list[str], stdin: str | None) -> Result:
        target.update(json.loads(stdin or "")[key])
        return Result(0)

    def _await(self, *_unused: object, **_more: object) -> None:
        mode = json.loads(self.data["config.conf"])["mode"]
        restarted = self.spec["template"]["metadata"]["annotations"][RESTARTED_AT] != "then"
        self.rollouts.append((mode, self.spec["minReadySeconds"], restarted, self.spec["updateStrategy"]["type"]))
        if mode == "nftables" and self.failure:
            raise self.failure


def test_kube_proxy_gets_its_configuration_and_is_restarted_node_by_node(fake, monkeypatch) -> None:
    proxy = Proxy(fake, monkeypatch)
    result = fake.run(NFTABLES, "cluster", kubectl=Kubectl(fake.runner))
    assert result["changes"] == {"kube-proxy": ['+ mode: "nftables"']}
    assert json.loads(proxy.data["config.conf"]) == {**PROXY, "mode": "nftables"}
    assert proxy.rollouts == [("nftables", 5, True, "OnDelete"), ("nftables", 5, True, "RollingUpdate")]
    assert (proxy.spec["minReadySeconds"], fake.changer.unverified()) == (None, [])


def test_a_failed_rollout_of_kube_proxy_is_rolled_back_without_restarting_other_pods(fake, monkeypatch) -> None:
    proxy = Proxy(fake, monkeypatch, QuorumError("E2761", "no nft"))
    with pytest.raises(QuorumError, match="E2761 no nft"):
        fake.run(NFTABLES, "cluster", kubectl=Kubectl(fake.runner))
    assert proxy.rollouts == [("nftables", 5, True, "OnDelete"), ("iptables", 5, False, "RollingUpdate")]
    assert (proxy.spec["minReadySeconds"], fake.changer.unverified()) == (None, [])


def test_an_interrupted_rollout_of_kube_proxy_is_rolled_back_by_the_next_run(fake, monkeypatch) -> None:
    proxy = Proxy(fake, monkeypatch, KilledError())
    with pytest.raises(KilledError):
        fake.run(NFTABLES, "cluster", kubectl=Kubectl(fake.runner))
    assert list(fake.change(part="unverified")["unverified"]) == ["kube-proxy"]
    assert proxy.rollouts[1:] == [("iptables", 5, False, "RollingUpdate")]
    assert (proxy.spec["minReadySeconds"], fake.changer.unverified()) == (None, [])


def test_absent_kube_proxy_is_not_installed(fake: Fake) -> None:
    desired = [CLUSTER, KUBELET, {"kind": "KubeProxyConfiguration", "mode": "nftables"}]
    result = fake.run(desired, "cluster", kubectl=Kubectl(fake.runner))
    assert (result["changed"], fake.ran) == (False, [])


def test_worker_does_not_need_control_plane_access(fake: Fake) -> None:
    for name in fake.manifests():
        fake.host.disk.remove(f"{paths.MANIFESTS}/{name}.yaml")
    desired = [CLUSTER, {"kind": "KubeletConfiguration", "maxPods": 50}]
    result = fake.run(desired, "host", check=True)
    assert result["changes"] == {"kubelet": ["+ maxPods: 50"]}


def test_failed_phase_reports_the_kubeadm_error(fake: Fake, monkeypatch: pytest.MonkeyPatch) -> None:
    failed = Outcome("exit-code", "error execution phase control-plane/scheduler: no space left\n")
    monkeypatch.setattr(fake.changer._command, "run", lambda *_unused, **_more: failed)
    with pytest.raises(QuorumError, match=r"E2571 kubeadm failed: control-plane/scheduler: no space left"):
        fake.change(SCHEDULER)
    assert not any("crictl" in line for line in fake.runner.lines()), "nothing has ended for it"


@pytest.mark.parametrize("change", [SCHEDULER, {"apiServer": {"certSANs": ["new.example.com"]}}])
def test_scratch_directory_is_removed_after_a_failure(fake, tmp_path, change):
    fake.change(change)
    script = (fake.tried or fake.ran[0][2:])[0]
    scratch = fake.host.disk.path(reconfiguration.SCRATCH)
    fake.host.write("/bin/kubeadm", f"#!/bin/sh\ntouch {scratch}/apiserver.key && exit 7\n")
    (tmp_path / "bin/kubeadm").chmod(0o755)
    process = subprocess.run(["/bin/sh", "-c", script], env={"PATH": f"{tmp_path}/bin:/usr/bin:/bin"}, check=False)
    assert (process.returncode, Path(scratch).exists()) == (7, False)


def test_phase_dry_run_does_not_touch_the_manifests(fake: Fake) -> None:
    fake.change(SCHEDULER)
    (script,) = fake.tried
    assert (
        f"KUBEADM_INIT_DRYRUN_DIR={fake.host.disk.path(reconfiguration.SCRATCH)} kubeadm init phase control-plane "
        in script
    )


def test_empty_manifest_is_rolled_back(fake: Fake, monkeypatch: pytest.MonkeyPatch) -> None:
    path = f"{paths.MANIFESTS}/kube-scheduler.yaml"
    before = fake.host.disk.read(path)

    def run(_title, argv, _timeout, config=""):
        if "--dry-run" in argv[-1]:
            return Outcome("success")
        fake.host.write(path, "")
        return Outcome("exit-code", "error: no space left")

    monkeypatch.setattr(fake.changer._command, "run", run)
    with pytest.raises(QuorumError, match=r"E2571 kubeadm init phase control-plane scheduler failed.*no space left"):
        fake.change(SCHEDULER)
    assert fake.host.disk.read(path) == before


def test_etcd_data_guard_is_installed_and_systemd_reloaded(fake: Fake) -> None:
    fake.write_pod(pod("etcd", "--name=cp1"))
    fake.runner.on("systemctl daemon-reload")
    assert list(fake.change()["changes"]) == ["etcd"]
    assert fake.host.disk.has_content(data_guard.KUBELET_DROP_IN)
    assert "systemctl daemon-reload" in fake.runner.lines(), "else the next run reports a change"


OLD, NEW = "10.0.0.9:6443", "10.0.0.100:6443"
MOVE = [f"- server: https://{OLD}", f"+ server: https://{NEW}"]


def test_endpoint_changes_once_an_api_server_responds_there(fake: Fake, monkeypatch: pytest.MonkeyPatch) -> None:
    probed: list[str] = []
    monkeypatch.setattr(cluster_facts, "readyz", lambda host, port, _ca: probed.append(f"{host}:{port}") or "")
    fake.name_endpoint(OLD)
    desired = {"controlPlaneEndpoint": NEW}
    assert fake.change(desired)["changed"] is False, "before all control planes have the certificate"
    assert fake.change(desired, part="cluster")["changes"] == {"kubeadm-config": MOVE, "cluster-info": MOVE}
    assert fake.stored["kubeadm-config"]["controlPlaneEndpoint"] == NEW
    (patch,) = (call.stdin or "" for call in fake.runner.calls if "patch configmap cluster-info" in call.line)
    assert json.loads(patch)["data"]["kubeconfig"] == KUBELET_CONF
    assert fake.change(desired, part="kubeconfigs")["changes"] == {"admin.conf": MOVE, "kubelet.conf": MOVE}
    assert fake.host.disk.read(paths.ADMIN_CONF) == fake.host.disk.read(paths.KUBELET_CONF) == KUBELET_CONF
    assert ["restart kubelet" in argv[-1] for argv in fake.ran[-2:]] == [False, True]
    assert fake.change(desired, part="kubeconfigs")["changed"] is False
    assert probed == [NEW, NEW]


@pytest.mark.parametrize("part", ["cluster", "kubeconfigs"])
def test_endpoint_of_another_cluster_is_refused_before_any_change(
    fake: Fake, monkeypatch: pytest.MonkeyPatch, part: str
) -> None:
    monkeypatch.setattr(cluster_facts, "readyz", lambda *_unused: "certificate verify failed")
    fake.name_endpoint(OLD)
    with pytest.raises(
        QuorumError, match=r"E2575 .*10.0.0.100:6443 does not reach an API server of this cluster: certificate verify"
    ):
        fake.change({"controlPlaneEndpoint": NEW}, part=part)
    assert fake.ran == []
    assert fake.host.disk.read(paths.ADMIN_CONF) != KUBELET_CONF


@pytest.mark.parametrize(
    ("broken", "change", "error"),
    [
        ("container", (SCHEDULER, {}), r"E2574 kube-scheduler is in CrashLoopBackOff .*unknown flag: --v"),
        ("unit", ({}, {"maxPods": -1}), r"E2574 the kubelet crashed: .*invalid maxPods"),
        ("lease", ({}, {"maxPods": 50}), r"E2572 .*has not renewed the node's Lease"),
    ],
)
def test_a_failure_is_rolled_back_and_has_the_components_reason(fake, broken, change, error) -> None:
    fake.broken = broken
    with pytest.raises(QuorumError, match=error):
        fake.change(*change)
    assert (fake.files(), fake.changer.unverified()) == (fake.initial, [])
    assert fake.change()["changed"] is False


def test_the_kubelet_does_not_wait_for_its_back_off_after_a_rollback(fake) -> None:
    fake.broken = "container"
    with pytest.raises(QuorumError, match="E2574"):
        fake.change(SCHEDULER)
    assert "systemctl restart kubelet.service" in fake.runner.lines()


def test_failed_rollback_is_reported(fake: Fake) -> None:
    fake.broken, fake.always_broken = "container", True
    with pytest.raises(QuorumError, match="E2579"):
        fake.change(SCHEDULER)
    assert fake.files() == fake.initial


@pytest.mark.parametrize(
    ("broken", "part", "change"),
    [("container", "kube-scheduler", (SCHEDULER,)), ("unit", "kubelet", ({}, {"maxPods": 5}))],
)
def test_the_run_after_a_kill_rolls_a_bad_change_back(fake, broken, part, change) -> None:
    fake.broken = fake.killed_at = broken
    with pytest.raises(KilledError):
        fake.change(*change)
    assert fake.changer.running().unverified == [part]
    assert Path(fake.host.disk.path(f"{journal.PREVIOUS}/{part}")).stat().st_mode & 0o777 == 0o600
    assert fake.change(part="unverified", check=True)["unverified"] == {part: "pending"}
    assert fake.files() != fake.initial
    assert fake.change(part="unverified")["unverified"][part].startswith("rolled back")
    assert (fake.files(), fake.changer.unverified()) == (fake.initial, [])


def test_the_run_after_a_kill_keeps_a_good_change(fake: Fake) -> None:
    fake.killed_at = "container"
    with pytest.raises(KilledError):
        fake.change(SCHEDULER)
    result = fake.change(SCHEDULER)
    assert (result["changed"], result["unverified"], result["changes"]) == (True, {"kube-scheduler": "verified"}, {})
    assert fake.change(SCHEDULER)["changed"] is False


def test_a_flag_that_was_never_stored_is_removed_when_the_inventory_drops_it(fake: Fake) -> None:
    fake.change(SCHEDULER)
    assert fake.change()["changes"] == {"kube-scheduler": ["- --v=3"]}
    assert fake.change()["changed"] is False


def test_a_manual_change_is_only_dropped_on_request(fake: Fake) -> None:
    fake.write_pod(pod("kube-scheduler", "--leader-elect=true", "--bind-address=::"))
    assert fake.change()["changed"] is False
    with pytest.raises(QuorumError, match=r"E2577 .*--bind-address=::"):
        fake.change(SCHEDULER, {"maxPods": 50})
    assert fake.ran == []
    fake.overwrite = True
    assert fake.change()["changes"] == {"kube-scheduler": ["- --bind-address=::"]}
    assert fake.change()["changed"] is False


@pytest.mark.parametrize("patched", [False, True], ids=["by the stored configuration", "by kubeadm's dry run"])
def test_etcd_is_never_started_on_another_directory(fake: Fake, patched: bool) -> None:
    moved = pod("etcd", "--data-dir=/var/lib/etcd")
    moved["spec"]["containers"][0]["volumeMounts"] = [{"name": "etcd-data", "mountPath": "/var/lib/etcd"}]
    moved["spec"]["volumes"] = [{"name": "etcd-data", "hostPath": {"path": "/var/lib/etcd-new"}}]
    fake.write_pod(moved)
    if patched:  # a patch that names the directory, and has no effect
        fake.host.write(f"{data_guard.PATCHES}/etcd.yaml", "path: /var/lib/etcd-new\n")
    fake.runner.on("systemctl daemon-reload")
    fake.overwrite = True
    with pytest.raises(QuorumError, match="E2576"):
        fake.change()
    assert (fake.ran, bool(fake.tried)) == ([], patched)


def test_empty_documents_are_refused():
    with pytest.raises(QuorumError, match="E2151"):
        module.converge({"documents": [], "part": "host"}, False, None, None)
