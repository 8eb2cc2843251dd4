# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""kubeadm's deleted objects are restored, and existing ones are not changed."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import long_command, paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import (
    cluster_facts,
    config_facts,
    documents,
    drift,
    kubelet_patch,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.cluster_objects import ADDONS, OBJECTS
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_repair
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import API_SERVER, KUBELET_CONF, Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import items
from ansible_collections.quorum.kubernetes.tests.unit.fakes.owners import owned
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, read_yaml
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import daemon_set

COREDNS, DNS_ACCOUNT = "Deployment kube-system/coredns", "ServiceAccount kube-system/coredns"
KUBEADM, KUBELET = "ConfigMap kube-system/kubeadm-config", "ConfigMap kube-system/kubelet-config"
BINDING = "ClusterRoleBinding kubeadm:cluster-admins"
DATA = {
    "ClusterConfiguration": "kind: ClusterConfiguration",
    "kubelet": "kind: KubeletConfiguration",
    "kubeconfig": "x",
}
RUNS = """\
    - --service-cluster-ip-range=10.96.0.0/12
    image: mirror.example.com/k8s/kube-apiserver:v1.37.1
"""
CONTROLLER = "    - --cluster-cidr=10.244.0.0/16\n    - --cluster-name=shop\n    - --node-cidr-mask-size=25\n"


@pytest.fixture(autouse=True)
def no_retries(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster_facts, "REQUEST_SECONDS", 0)


class Cluster:
    """A control plane whose cluster lacks the `deleted` objects. `configs` has what each kubeadm command was given."""

    def __init__(self, root: Path, *deleted: str) -> None:
        self.host = Host(root).control_plane().write(paths.API_SERVER_MANIFEST, API_SERVER + RUNS)
        self.host.write(paths.manifest("kube-controller-manager"), CONTROLLER).write(paths.ADMIN_CONF, KUBELET_CONF)
        kubelet = "kind: KubeletConfiguration\nclusterDomain: cluster.local\nmaxPods: 50\nresolvConf: /own\n"
        self.host.write(paths.KUBELET_CONFIG, kubelet)
        self.deleted = set(deleted)
        self.labels: dict[str, str] = {}
        self.configs: dict[str, list[dict[str, Any]]] = {}
        self.runner = FakeRunner().on("patch --local", read_yaml).on("kubeadm", self._kubeadm)
        self.runner.on(
            "get --raw", lambda *_unused: Result(1, "", "(Forbidden)") if BINDING in self.deleted else Result(0)
        )
        self.runner.on("get -f -", lambda *_unused: items(*self._present()))
        self.runner.on("get configmap --ignore-not-found", lambda *_unused: items(*self._present("ConfigMap")))
        corefile = {"data": {"Corefile": ".:53 {\n  forward . 10.0.0.1\n  cache 30\n}\n"}}
        self.runner.on("get configmap coredns -o", Result(0, json.dumps(corefile))).on("patch configmap coredns")
        self.runner.on("get configmap cluster-info", Result(0, json.dumps({"data": DATA})))
        self.runner.on("create -f -", self._create).on("create clusterrolebinding", self._bind)
        self.runner.on("rollout restart").on("patch configmap")

    def repair(self, check: bool = False, refresh: str = "", **settings: Any) -> dict[str, Any]:
        """Run the module."""
        wanted = documents.cluster_documents({"version": "1.37.1", **settings})
        params = {
            "documents": wanted,
            "unmanaged_network": False,
            "joins": False,
            "version": refresh,
            "upgrade_addons": True,
        }
        return kubeadm_repair.run(params, check, self.runner, self.host.disk)

    def ran(self, words: str) -> list[Any]:
        """The calls with these words."""
        return [call for call in self.runner.calls if words in call.line]

    def _present(self, kind: str = "") -> list[dict[str, Any]]:
        found = [one.reference for one in OBJECTS if str(one) not in self.deleted and kind in ("", one.kind)]
        return [{**one, "metadata": {**one["metadata"], "labels": self.labels}, "data": DATA} for one in found]

    def _kubeadm(self, argv: list[str], _stdin: str | None) -> Result:
        phase = " ".join(word for word in argv[1:] if not word.startswith("-")).removeprefix("init phase ")
        self.configs[phase] = list(yaml.safe_load_all(Path(argv[-1].partition("=")[2]).read_text()))
        own = [one for one in OBJECTS if one.phase == phase]
        if phase in ADDONS and "--print-manifest" in argv:
            return Result(0, "[patches] Reading\n" + "".join(f"---{yaml.safe_dump(one.reference)}" for one in own))
        self.deleted -= set(map(str, own))
        return Result(0, "client-key-data: secret")

    def _create(self, _argv: list[str], stdin: str | None) -> Result:
        (name,) = (str(one) for one in OBJECTS if one.reference == json.loads(stdin or ""))
        self.deleted.remove(name)
        return Result(0)

    def _bind(self, argv: list[str], _stdin: str | None) -> Result:
        if argv[2] == paths.SUPER_ADMIN_CONF and not self.host.disk.exists(argv[2]):
            return Result(1, "", "no such file")
        self.deleted.remove(BINDING)
        return Result(0)


def test_everything_is_restored_and_a_second_run_changes_nothing(tmp_path: Path) -> None:
    every = [BINDING, *map(str, OBJECTS)]
    cluster = Cluster(tmp_path, *every)
    assert (cluster.repair()["restored"], cluster.deleted) == (every, set())
    assert cluster.repair() == {"changed": False, "restored": []}
    assert (
        documents.find(cluster.configs["bootstrap-token"], "InitConfiguration")["bootstrapTokens"][0]["ttl"] == "1m0s"
    )


def test_only_the_missing_objects_of_an_addon_are_written(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, COREDNS)
    cluster.repair()
    assert [json.loads(call.stdin)["kind"] for call in cluster.ran(" create ")] == ["Deployment"]
    assert cluster.ran("kubeadm init") == cluster.ran("--print-manifest")
    assert not cluster.ran("rollout restart")


def test_pods_are_restarted_for_a_new_service_account(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, DNS_ACCOUNT)
    cluster.repair()
    assert len(cluster.ran("rollout restart deployment coredns")) == 1


def test_config_maps_are_restored_as_the_cluster_runs_and_not_with_untested_settings(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, KUBEADM, KUBELET)
    cluster.repair(version="1.37.3", endpoint="new:6443", pod_subnet="10.1.0.0/16", kubelet_config={"maxPods": 1})
    stored = documents.find(cluster.configs["upload-config kubeadm"], "ClusterConfiguration")
    assert (stored["kubernetesVersion"], stored["controlPlaneEndpoint"]) == ("v1.37.1", "10.0.0.100:6443")
    assert (stored["networking"]["podSubnet"], stored["clusterName"]) == ("10.244.0.0/16", "shop")
    kubelet = documents.find(cluster.configs["upload-config kubelet"], "KubeletConfiguration")
    assert (kubelet["maxPods"], "resolvConf" in kubelet) == (50, False)


def test_the_kubelet_settings_of_one_node_are_not_stored_for_all(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, KUBELET)
    kubelet_patch.write(cluster.host.disk, {"maxPods": 50})
    cluster.repair()
    assert "maxPods" not in documents.find(cluster.configs["upload-config kubelet"], "KubeletConfiguration")


def test_an_existing_cluster_info_keeps_its_kubeconfig(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, "ClusterRoleBinding kubeadm:get-nodes")
    cluster.repair()
    assert [json.loads(call.stdin) for call in cluster.ran("patch configmap")] == [{"data": {"kubeconfig": "x"}}]


def test_without_super_admin_conf_a_short_lived_certificate_is_used_and_removed(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, BINDING)
    Path(cluster.host.disk.path(paths.SUPER_ADMIN_CONF)).unlink()
    assert cluster.repair()["restored"] == [BINDING]
    assert cluster.ran("--validity-period=10m") and not cluster.ran("secret")
    assert cluster.host.disk.names(long_command.RUN_DIRECTORY) == []


@pytest.mark.parametrize(
    ("deleted", "command", "result", "code"),
    [
        (BINDING, "kubectl create clusterrolebinding", Result(1, "", "already exists"), "E2213"),
        (
            KUBEADM,
            "kubeadm init",
            Result(1, "", "error: no\nTo see the stack trace of this error"),
            "E2214 .*error: no",
        ),
        (KUBEADM, "kubeadm init", Result(0), "E2215"),
    ],
)
def test_what_is_not_restored_fails_the_run(
    tmp_path: Path, deleted: str, command: str, result: Result, code: str
) -> None:
    cluster = Cluster(tmp_path, deleted)
    cluster.runner.on(command, result)
    with pytest.raises(QuorumError, match=code):
        cluster.repair()


@pytest.mark.parametrize("dns_phases", [["addon coredns"], []], ids=["kubeadm", "owned"])
def test_addons_are_upgraded_before_the_version_is_stored(tmp_path, monkeypatch, dns_phases):
    monkeypatch.setattr(config_facts, "running", lambda *_: drift.Running())
    cluster = Cluster(tmp_path)
    assert cluster.repair(check=True, refresh="1.37.1")["restored"] == [KUBEADM]
    assert not cluster.configs
    live = daemon_set("v1")
    cluster.runner.on("get daemonset kube-proxy", Result(0, json.dumps(live)))
    cluster.runner.on("get deployment coredns", Result(0, json.dumps(live if dns_phases else owned(live))))
    cluster.repair(refresh="1.37.1")
    assert list(cluster.configs) == ["addon kube-proxy", *dns_phases, "upload-config kubeadm"]
    assert sum("cache 30 ." in (call.stdin or "") for call in cluster.runner.calls) == len(dns_phases)
    assert {documents.find(one, "ClusterConfiguration")["kubernetesVersion"] for one in cluster.configs.values()} == {
        "v1.37.1"
    }


@pytest.mark.parametrize(
    ("restored", "expected"), [("3.6.14-0", "3.7.0-0"), ("3.7.1-0", "3.7.1-0"), ("custom", "custom"), ("", "")]
)
def test_a_restored_etcd_tag_does_not_stay_behind_the_members(tmp_path, monkeypatch, restored, expected):
    stored = {"kind": "ClusterConfiguration", "etcd": {"local": {"imageTag": restored}}}
    monkeypatch.setattr(config_facts, "running", lambda *_: drift.Running())
    monkeypatch.setattr(config_facts, "stored", lambda *_: drift.Configuration(stored, {"maxPods": 110}))
    cluster = Cluster(tmp_path)
    (tmp_path / "etc/kubernetes/manifests/etcd.yaml").write_text("    image: mirror:5000/etcd:3.7.0-0\n")
    for kind in ("daemonset kube-proxy", "deployment coredns"):
        cluster.runner.on(f"get {kind}", Result(0, json.dumps(daemon_set("v1"))))
    cluster.repair(refresh="1.37.1")
    uploaded = documents.find(cluster.configs["upload-config kubeadm"], "ClusterConfiguration")
    assert uploaded["etcd"]["local"]["imageTag"] == expected
