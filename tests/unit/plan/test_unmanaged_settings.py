# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""kubeadm's defaults are ignored, and custom settings are reported with their inventory variable."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.documents import cluster_documents
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration, Running
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import unmanaged_settings

DOCUMENTS = cluster_documents({"version": "1.37.1"})
DEFAULTS = drift.desired_configuration(DOCUMENTS)
# Some of what kubeadm 1.37 writes into its manifests, and a kubelet's flag of each join.
KUBEADMS = Running(
    {
        "etcd": ["--name=cp1", "--data-dir=/var/lib/etcd", "--cert-file=/etc/kubernetes/pki/etcd/server.crt"],
        "kube-apiserver": ["--advertise-address=10.0.0.11", "--client-ca-file=/etc/kubernetes/pki/ca.crt"],
        "kube-scheduler": ["--leader-elect=true", "--kubeconfig=/etc/kubernetes/scheduler.conf"],
    },
    kubelet=DEFAULTS.kubelet,
    kubelet_flags=["--node-ip=10.0.0.11"],
)


def test_kubeadm_defaults_are_not_unmanaged_settings() -> None:
    stored = Configuration({"networking": DEFAULTS.cluster["networking"]}, DEFAULTS.kubelet, DEFAULTS.proxy)
    assert unmanaged_settings.settings(KUBEADMS, stored, DOCUMENTS, []) == {}


def test_an_unmanaged_setting_is_reported_with_its_variable() -> None:
    edited = {**KUBEADMS.components, "etcd": [*KUBEADMS.components["etcd"], "--quota-backend-bytes=8589934592"]}
    running = replace(KUBEADMS, components=edited, kubelet_flags=["--node-ip=10.0.0.11", "--v=2", "--max-pods=50"])
    volume = {"name": "a", "hostPath": "/etc/audit", "mountPath": "/etc/audit", "readOnly": True}
    stored = Configuration(
        {"apiServer": {"extraVolumes": [volume], "extraArgs": [{"name": "profiling", "value": "false"}]}},
        {**DEFAULTS.kubelet, "failSwapOn": False, "enableServer": True},
        {**DEFAULTS.proxy, "mode": "ipvs", "ipvs": {"strictARP": True}},
    )
    assert unmanaged_settings.settings(running, stored, DOCUMENTS, [{"name": "v", "value": "2"}]) == {
        "kube_kubelet_extra_args": ["--max-pods=50"],
        "kube_kubelet_config": ["failSwapOn: false"],
        "kube_cluster_configuration": ["--quota-backend-bytes=8589934592", "mount /etc/audit at /etc/audit read-only"],
        "kube_apiserver_extra_args": ["--profiling=false"],
        "kube_proxy_config": ["ipvs.strictARP: true", 'mode: "ipvs"'],
    }
