# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The inventory reproduces what the cluster runs with."""

from datetime import date

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.documents import merge
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray import component_settings, node_settings
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray.description import describe
from ansible_collections.quorum.kubernetes.tests.unit.adoption.hosts import (
    ADDRESSES,
    KEY_FILE,
    SERVERS,
    changed,
    cluster,
    with_kubelet,
)


def flags(description):
    return {one["name"]: one["value"] for one in description.variables["kube_apiserver_extra_args"]}


def test_it_passes_the_inventory_checks():
    assert not report.check_inventory(describe(cluster()).raw(), date(2026, 12, 1), "build").errors


def test_groups_follow_from_the_hosts_and_their_taints():
    assert describe(cluster()).groups == {"kube_control_plane": list(SERVERS), "kube_node": ["cp3", "w1", "w2"]}


def test_manual_flags_are_kept_and_no_admission_plugin_is_added():
    found = describe(changed(cluster(), *SERVERS, flags=["--enable-admission-plugins=AlwaysPullImages"]))
    assert flags(found) == {
        "profiling": "False",
        "encryption-provider-config": KEY_FILE,
        "enable-admission-plugins": "AlwaysPullImages",
        "disable-admission-plugins": "NodeRestriction",
    }


def test_files_move_into_a_directory_and_their_content_stays_out_of_the_variables():
    found = describe(cluster())
    moved = "/etc/kubernetes/kube-scheduler/kubescheduler-config.yaml"
    assert found.variables["kube_scheduler_extra_args"] == [{"name": "config", "value": moved}]
    assert [one["path"] for one in found.variables["kube_control_plane_files"]] == [moved, KEY_FILE]
    assert found.variables["kube_cluster_configuration"] == {"dns": {"disabled": True}}
    assert "hunter2" in str(found.files)
    assert "hunter2" not in str(found.variables)


def test_kube_proxy_keeps_a_zero_that_matters():
    found = describe(cluster()).variables
    assert found["kube_proxy_mode"] == "ipvs"
    assert found["kube_proxy_config"] == {"conntrack": {"maxPerCore": 0}, "ipvs": {"strictARP": True}}


def test_etcd_gets_flags_that_later_versions_accept():
    expected = {"election-timeout": "5000", "watch-progress-notify-interval": "5s"}
    found = describe(cluster()).variables
    assert (found["kube_etcd_quota_mib"], found["kube_etcd_config"]) == (4096, {"election-timeout": "5000"})
    external = component_settings.etcd(cluster().hosts["cp1"], "3.6.10", is_stacked=False)
    assert external["kube_etcd_config"] == {**expected, "feature-gates": "InitialCorruptCheck=true"}
    assert external["kube_etcd_version"] == "3.6.10"


def test_only_a_load_balancer_stays_the_endpoint():
    base = cluster()
    assert describe(base).variables["kube_api_on_localhost"] is True
    assert describe(base).variables["kube_cert_extra_sans"] == ["api.example.com", *SERVERS]
    base.api.stored.cluster["controlPlaneEndpoint"] = "api.example.com:443"
    assert describe(base).variables["kube_api_endpoint"] == "api.example.com:443"
    assert "kube_api_on_localhost" not in describe(base).variables


@pytest.mark.parametrize(
    "fields",
    [{}, {"maxPods": 200}, {"kubeReserved": {"cpu": "1"}}, {"kubeReserved": None}, {"evictionHard": {"x": "1Gi"}}],
)
def test_each_kubelet_gets_exactly_its_settings(fields):
    base = with_kubelet(cluster(), "w2", address="10.0.0.5", **fields)
    found = describe(base)
    assert "address" not in found.variables["kube_kubelet_config"]
    for name, host in base.hosts.items():
        merged = merge(found.variables["kube_kubelet_config"], found.host_variables[name]["kube_node_kubelet_config"])
        assert merged == node_settings.kubelet(host, base.api.stored.cluster["networking"], base.version)
        assert (merged["address"], merged["clusterDNS"]) == (ADDRESSES[name], ["169.254.25.10"])
        assert ("evictionHard" in merged) == (merged.get("mergeDefaultEvictionSettings") is False)


def test_new_nodes_get_the_limits_of_containerd():
    found = describe(cluster()).variables
    assert [one["content"] for one in found["container_runtime_files"]] == ["{}", "[Service]\nLimitNOFILE=1048576\n"]
    assert "/usr/local/bin" not in str(found["kube_containerd_config"])
    assert found["kube_kubelet_extra_args"] == [{"name": "v", "value": "2"}]


@pytest.mark.parametrize(("line", "mirrors"), [("", {"docker.io": ["https://m"]}), ("skip_verify = true", None)])
def test_only_plain_mirrors_are_translated(line, mirrors):
    text = f'server = "https://docker.io"\n[host."https://m"]\ncapabilities = ["pull","resolve"]\n{line}'
    base = changed(cluster(), *ADDRESSES, texts={"/etc/containerd/certs.d/docker.io/hosts.toml": text})
    assert describe(base).variables.get("kube_registry_mirrors") == mirrors
