# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reading the stored and the running configuration."""

from __future__ import annotations

import json
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_facts, config_facts
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import (
    API_SERVER,
    FIRST_KUBELET_CONF,
    KUBELET_CONF,
    Host,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, read_yaml


def test_the_stored_configuration_is_read_with_kubectl() -> None:
    data = {"kubeadm-config": {"ClusterConfiguration": "clusterName: a\n"}, "kubelet-config": {"kubelet": "b: 1\n"}}
    data["kube-proxy"] = {"config.conf": "c: 2\n", "kubeconfig.conf": KUBELET_CONF}
    items = [{"metadata": {"name": name}, "data": kept} for name, kept in data.items()]
    runner = FakeRunner().on("get configmap", Result(0, json.dumps({"items": items}))).on("patch", read_yaml)
    runner.on("get configmap cluster-info", Result(0, json.dumps({"data": {"kubeconfig": FIRST_KUBELET_CONF}})))
    found = config_facts.stored(cluster_facts.local_kubectl(runner, ("10.0.0.11", "6443")))
    assert (found.cluster, found.kubelet, found.proxy) == ({"clusterName": "a"}, {"b": 1}, {"c": 2})
    assert found.servers == {"cluster-info": "https://10.0.0.11:6443", "kube-proxy": "https://10.0.0.100:6443"}


def test_a_kubelet_may_use_the_local_api_server_and_an_administrator_the_endpoint(tmp_path: Path) -> None:
    host = Host(tmp_path).write(paths.API_SERVER_MANIFEST, API_SERVER).write(paths.KUBELET_CONFIG, "a: 1\n")
    host.write(paths.KUBELET_CONF, FIRST_KUBELET_CONF).write(paths.ADMIN_CONF, FIRST_KUBELET_CONF)
    kubectl = Kubectl(FakeRunner().on("patch --local", read_yaml))
    assert config_facts.running(kubectl, host.disk).servers == {"admin.conf": "https://10.0.0.11:6443"}
    host.write(paths.KUBELET_CONF, KUBELET_CONF)
    assert config_facts.running(kubectl, host.disk).servers["kubelet.conf"] == "https://10.0.0.100:6443"


def test_the_text_of_the_stored_configuration() -> None:
    maps = [{"metadata": {"name": "kubeadm-config"}, "data": {"ClusterConfiguration": "a: 1\n"}}]
    assert config_facts.yaml_texts(maps) == {"kubeadm-config": "a: 1\n", "kubelet-config": "", "kube-proxy": ""}


def test_the_logind_drop_in_that_overrides_the_kubelets(tmp_path: Path) -> None:
    host, name = Host(tmp_path), "systemd/logind.conf.d/unattended-upgrades-logind-maxdelay.conf"
    host.write("/etc/systemd/logind.conf.d/10-early.conf", "InhibitDelayMaxSec=5\n")
    assert config_facts.shutdown_limit(host.disk) == {}
    host.write(f"/usr/lib/{name}", "[Login]\n# InhibitDelayMaxSec=1\nInhibitDelayMaxSec=30\n")
    assert config_facts.shutdown_limit(host.disk) == {f"/usr/lib/{name}": 30}
    assert config_facts.shutdown_limit(host.write(f"/etc/{name}", "").disk) == {}
