# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Detecting configuration drift in a running cluster."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.documents import cluster_documents
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration, Running

Json = dict[str, Any]


def arguments(**values: str) -> list[Json]:
    """extraArgs; _ stands for -."""
    return [{"name": name.replace("_", "-"), "value": value} for name, value in values.items()]


def cluster(**parts: Any) -> Json:
    """A ClusterConfiguration."""
    return {"kind": "ClusterConfiguration", "kubernetesVersion": "v1.37.1", **parts}


DEFAULTS = drift.desired_configuration(cluster_documents({"version": "1.37.1"}))

# The stored configuration, and a control plane's running one.
STORED = Configuration(
    cluster(
        networking=DEFAULTS.cluster["networking"],
        apiServer={"certSANs": ["api.example.com"], "extraArgs": arguments(profiling="false")},
        controllerManager={},
        scheduler={},
        etcd={"local": {"dataDir": "/var/lib/etcd"}},
    ),
    {**DEFAULTS.kubelet, "syncFrequency": "1m0s", "memorySwap": {}},
    DEFAULTS.proxy,
)
HOST = Running(
    {
        "etcd": ["--name=cp1", data_guard.MOUNT],
        "kube-apiserver": ["--secure-port=6443", "--profiling=false"],
        "kube-controller-manager": ["--leader-elect=true"],
        "kube-scheduler": ["--leader-elect=true"],
    },
    ["cp1", "10.96.0.1", "api.example.com"],
    {**STORED.kubelet, "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock", "resolvConf": "/run/x"},
    ["--node-ip=10.0.0.11"],
)


def wanting(kubelet: Json | None = None, **parts: Any) -> Configuration:
    """The desired configuration: the stored one with these overrides."""
    return replace(STORED, cluster={**STORED.cluster, **parts}, kubelet={**STORED.kubelet, **(kubelet or {})})


def test_the_desired_state_has_no_changes() -> None:
    assert drift.host_changes(HOST, STORED, STORED) == {}
    assert drift.stored_changes(STORED, STORED) == {}
    assert drift.to_store(STORED, STORED) == STORED


def test_added_and_removed_arguments_are_named() -> None:
    wanted = wanting(apiServer={**STORED.cluster["apiServer"], "extraArgs": arguments(audit_log_path="-")})
    assert drift.host_changes(HOST, STORED, wanted) == {
        "kube-apiserver": ["- --profiling=false", "+ --audit-log-path=-"]
    }
    assert drift.stored_changes(STORED, wanted) == {
        "kubeadm-config": ["- kube-apiserver --profiling=false", "+ kube-apiserver --audit-log-path=-"]
    }


def test_api_servers_follow_external_etcd_which_keeps_its_files() -> None:
    before, after = "https://10.0.1.1:2379,https://10.0.1.2:2379", "https://10.0.1.1:2379,https://10.0.1.9:2379"
    stored = replace(STORED, cluster=cluster(etcd={"external": {"endpoints": before.split(","), "caFile": "/ca.crt"}}))
    wanted = replace(STORED, cluster=cluster(etcd={"external": {"endpoints": after.split(",")}}))
    host = Running({"kube-apiserver": ["--secure-port=6443", f"--etcd-servers={before}"]})
    lines = [f"- --etcd-servers={before}", f"+ --etcd-servers={after}"]
    assert drift.host_changes(host, stored, wanted) == {"kube-apiserver": lines}
    assert drift.host_changes(host, stored, stored) == {}
    external = drift.to_store(stored, wanted).cluster["etcd"]["external"]
    assert external == {"endpoints": after.split(","), "caFile": "/ca.crt"}


def test_a_member_that_could_start_without_its_data_is_changed() -> None:
    unprotected = replace(HOST, components={**HOST.components, "etcd": ["--name=cp1"]})
    assert drift.host_changes(unprotected, STORED, STORED) == {"etcd": [f"+ {data_guard.MOUNT}"]}


def test_bootstrap_settings_of_a_member_are_kept_and_cause_no_restart() -> None:
    wanted = wanting(etcd={"local": {"dataDir": "/var/lib/etcd", "extraArgs": [data_guard.EXISTING]}})
    assert drift.host_changes(HOST, STORED, wanted) == {}
    assert drift.stored_changes(STORED, wanted) == {"kubeadm-config": ["+ etcd --initial-cluster-state=existing"]}


def test_a_host_that_an_interrupted_run_finished_is_left_alone() -> None:
    wanted = wanting(scheduler={"extraArgs": arguments(v="3")})
    done = replace(HOST, components={**HOST.components, "kube-scheduler": ["--leader-elect=true", "--v=3"]})
    assert drift.host_changes(done, STORED, wanted) == {}
    assert drift.host_changes(HOST, STORED, wanted) == {"kube-scheduler": ["+ --v=3"]}


def test_a_skipped_host_is_found_when_the_stored_configuration_is_current() -> None:
    wanted = wanting(scheduler={"extraArgs": arguments(v="3")})
    assert drift.host_changes(HOST, wanted, wanted) == {"kube-scheduler": ["+ --v=3"]}


def test_kubeadms_own_arguments_are_never_removed() -> None:
    assert (
        drift.host_changes(replace(HOST, components={"kube-apiserver": ["--a=b", "--profiling=false"]}), STORED, STORED)
        == {}
    )


def test_sans_are_added_and_removed_in_any_notation() -> None:
    wanted = wanting(apiServer={**STORED.cluster["apiServer"], "certSANs": ["CP1", "fd00:0::1", "10.96.0.1"]})
    assert drift.host_changes(HOST, STORED, wanted) == {"apiserver.crt": ["- api.example.com", "+ fd00::1"]}


def test_a_worker_has_nothing_but_its_kubelet() -> None:
    wanted = wanting({"maxPods": 50}, apiServer={"certSANs": ["new.example.com"]})
    worker = Running(kubelet=HOST.kubelet)
    assert drift.host_changes(worker, Configuration(), wanted) == {"kubelet": ["+ maxPods: 50"]}
    assert drift.host_changes(Running(), Configuration(), wanted) == {}


@pytest.mark.parametrize(
    ("kubelet", "changes"),
    [
        ({"syncFrequency": "60s"}, []),
        ({"syncFrequency": "1m1s"}, ['+ syncFrequency: "1m1s"']),
        ({"memorySwap": {"swapBehavior": "NoSwap"}}, ['+ memorySwap.swapBehavior: "NoSwap"']),
        ({"featureGates": {}, "allowedUnsafeSysctls": [], "protectKernelDefaults": False, "failSwapOn": True}, []),
        ({"failCgroupV1": False}, ["+ failCgroupV1: false"]),
        (
            {"reservedSystemCPUs": "0", "enforceNodeAllocatable": ["pods"]},
            ['+ reservedSystemCPUs: "0"', '+ enforceNodeAllocatable: ["pods"]'],
        ),
    ],
)
def test_kubelet_settings_are_compared_semantically(kubelet: Json, changes: list[str]) -> None:
    expected = {"kubelet": changes} if changes else {}
    assert drift.host_changes(HOST, STORED, wanting(kubelet)) == expected
    assert drift.stored_changes(STORED, wanting(kubelet)) == ({"kubelet-config": changes} if changes else {})


def test_kubeadm_defaults_are_not_drift() -> None:
    kubelet, proxy = yaml.safe_load_all(Path(__file__).with_name("kubeadm_defaults.yml").read_text())
    assert kubelet["kind"] == "KubeletConfiguration"
    assert drift.stored_changes(Configuration(DEFAULTS.cluster, kubelet, proxy), DEFAULTS) == {}


def test_settings_that_kubeadm_enforces_are_not_drift() -> None:
    kubelet = {"kind": "KubeletConfiguration", "cgroupDriver": "systemd", "rotateCertificates": False}
    written = replace(DEFAULTS, kubelet={**DEFAULTS.kubelet, "rotateCertificates": True})
    assert drift.stored_changes(written, drift.desired_configuration([DEFAULTS.cluster, kubelet])) == {}


@pytest.mark.parametrize(
    ("stored", "changes"),
    [
        ({"maxPods": 50}, ["- maxPods: 50"]),
        ({"failSwapOn": False}, ["- failSwapOn: false"]),
        (
            {"featureGates": {"A": False}, "evictionHard": {"memory.available": "5%"}},
            ["- featureGates.A: false", '- evictionHard.memory.available: "5%"'],
        ),
        ({"clusterDNS": ["169.254.20.10"], "healthzPort": 1}, ['+ clusterDNS: ["10.96.0.10"]', "+ healthzPort: 10248"]),
        ({"imageMaximumGCAge": "0s", "logging": {"flushFrequency": 0}, "registerWithTaints": []}, []),
    ],
)
def test_a_removed_kubelet_setting_reverts_to_the_default(stored: Json, changes: list[str]) -> None:
    before = replace(STORED, kubelet={**STORED.kubelet, **stored})
    expected = {"kubelet": changes} if changes else {}
    assert drift.host_changes(replace(HOST, kubelet=before.kubelet), before, STORED) == expected
    assert drift.stored_changes(before, STORED) == ({"kubelet-config": changes} if changes else {})
    assert drift.to_store(before, STORED).kubelet == STORED.kubelet


def test_a_removed_kube_proxy_setting_reverts_to_the_default() -> None:
    stored = replace(STORED, proxy={**STORED.proxy, "ipvs": {"strictARP": True, "scheduler": "rr"}})
    assert drift.stored_changes(stored, STORED) == {"kube-proxy": ['- ipvs.scheduler: "rr"', "+ ipvs.strictARP: false"]}
    assert drift.to_store(stored, STORED).proxy == STORED.proxy
    assert drift.to_store(replace(stored, proxy={}), STORED).proxy == {}


FLAGS_FILE = 'KUBELET_KUBEADM_ARGS="--hostname-override=cp1 --node-ip=10.0.0.11 --v=2"\n'


def test_kubelet_flags_are_added_and_removed_and_join_flags_stay() -> None:
    wanted = replace(STORED, kubelet_args=arguments(v="4", max_pods="50", register_with_taints="a:NoSchedule"))
    host = replace(HOST, kubelet_flags=drift.kubelet_flags(FLAGS_FILE))
    assert drift.host_changes(host, STORED, wanted) == {"kubeadm-flags.env": ["- --v=2", "+ --v=4", "+ --max-pods=50"]}
    assert drift.flags_text(FLAGS_FILE, wanted.kubelet_args) == (
        'KUBELET_KUBEADM_ARGS="--hostname-override=cp1 --node-ip=10.0.0.11 --v=4 --max-pods=50"\n'
    )


@pytest.mark.parametrize("text", ["", "SOMETHING_ELSE=1\n", 'KUBELET_KUBEADM_ARGS=""\n'])
def test_a_file_without_flags_gets_the_desired_ones(text: str) -> None:
    assert drift.kubelet_flags(text) == []
    assert drift.kubelet_flags(drift.flags_text(text, arguments(v="2"))) == ["--v=2"]


def test_only_mutable_settings_are_merged_into_the_stored_configuration() -> None:
    wanted = Configuration(
        cluster(
            kubernetesVersion="v1.38.0",
            networking={"podSubnet": "10.9.0.0/16"},
            scheduler={"extraArgs": arguments(v="3")},
            etcd={"local": {"extraArgs": arguments(quota_backend_bytes="1")}},
        ),
        {"maxPods": 50},
        DEFAULTS.proxy,
    )
    assert drift.to_store(STORED, wanted) == Configuration(
        {
            **STORED.cluster,
            "apiServer": {},
            "scheduler": {"extraArgs": arguments(v="3")},
            "etcd": {"local": {"dataDir": "/var/lib/etcd", "extraArgs": arguments(quota_backend_bytes="1")}},
        },
        {"maxPods": 50},
        DEFAULTS.proxy,
    )
    assert STORED.cluster["scheduler"] == {}


def test_external_etcd_gets_no_local_section() -> None:
    stored = replace(STORED, cluster=cluster(etcd={"external": {"endpoints": ["https://e:2379"]}}))
    assert drift.to_store(stored, stored) == stored


def test_no_drift_is_reported_without_the_stored_configuration() -> None:
    assert drift.stored_changes(Configuration(), STORED) == {}


def test_settings_of_a_pod_are_its_arguments_and_mounts() -> None:
    volumes = [{"name": "a", "hostPath": {"path": "/etc/a"}}, {"name": "b", "hostPath": {"path": "/var/b"}}]
    mounts = [{"name": "a", "mountPath": "/a", "readOnly": True}, {"name": "b", "mountPath": "/b"}]
    container = {"command": ["kube-apiserver", "--a=b: c", "--d"], "volumeMounts": mounts}
    pod = {"spec": {"containers": [container], "volumes": volumes}}
    assert drift.pod_settings(pod) == ["--a=b: c", "--d", "mount /etc/a at /a read-only", "mount /var/b at /b"]
    assert drift.pod_settings({}) == []


def test_a_desired_mount_is_compared_with_that_of_the_pod() -> None:
    volume = {"name": "a", "hostPath": "/etc/a", "mountPath": "/a", "readOnly": True, "pathType": "File"}
    wanted = wanting(scheduler={"extraVolumes": [volume]})
    assert drift.host_changes(HOST, STORED, wanted) == {"kube-scheduler": ["+ mount /etc/a at /a read-only"]}
    there = {**HOST.components, "kube-scheduler": ["mount /etc/a at /a read-only"]}
    assert drift.host_changes(replace(HOST, components=there), STORED, wanted) == {}


@pytest.mark.parametrize(("actual", "desired"), [("0s", "0"), ("0", "0s"), ("30m0s", ".5h")])
def test_spellings_of_a_duration_are_equivalent(actual: str, desired: str) -> None:
    assert drift.equivalent(actual, desired)
    assert not drift.equivalent("1s", desired)
