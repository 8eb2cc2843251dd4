# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/unknown_facts.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import CONF, Case, changed, fact, repaired, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, clusters, deployed

FORBIDDEN = "kubectl get nodes failed: Error from server (Forbidden): nodes is forbidden"
COREDNS = "Deployment kube-system/coredns"
PROXY = ("ConfigMap kube-system/kube-proxy", "DaemonSet kube-system/kube-proxy")
ANONYMOUS = "RoleBinding kube-public/kubeadm:bootstrap-signer-clusterinfo"


def failed(**reasons: str) -> Change:
    """Queries that fail on all control planes."""
    return lambda made: [cluster.update(failed=reasons) for cluster in clusters(made)]


def deleted(*names: str) -> Change:
    """Objects of kubeadm that do not exist."""
    return lambda made: [cluster.update(missing=list(names)) for cluster in clusters(made)]


def without_kubeadm_config(made: World) -> None:
    """Only the manifests tell the cluster's settings."""
    for cluster in clusters(made):
        cluster.update(running_configuration=cluster["cluster_configuration"], cluster_configuration=None)
    deleted("ConfigMap kube-system/kubeadm-config")(made)


WRONG = [
    Case("E1080", failed(configuration="timed out after 50 s"), "cp1", "timed out after 50 s", deployed, fix=repaired),
    Case("E1080", failed(nodes="(Unauthorized)"), "cp1", "nodes ((Unauthorized))", upgrading, fix=repaired),
    Case("E1081", without_kubeadm_config, "cluster", "kube-system/kubeadm-config", upgrading, fix=repaired),
    Case("E1081", failed(nodes=FORBIDDEN), "cluster", "kubeadm:cluster-admins", upgrading, fix=repaired),
    Case("W1082", fact("w1", "failed", {"disk": "timed out after 105 s"}), "w1", "disk (timed", deployed, fix=repaired),
    Case("W1082", failed(tokens="timed out after 50 s"), "cp1", "tokens (timed", deployed, fix=repaired),
    Case("W1083", deleted(COREDNS, *PROXY), "cluster", COREDNS, deployed, fix=repaired),
    Case("W1083", failed(nodes=FORBIDDEN), "cluster", "kubeadm:cluster-admins", deployed, fix=repaired),
]

RIGHT = {
    "CoreDNS is turned off": lambda: changed(deployed, value(CONF, {"dns": {"disabled": True}}), deleted(COREDNS)),
    "kube-proxy was removed for a CNI": lambda: changed(
        deployed, value("kube_network_plugin", "none"), deleted(*PROXY)
    ),
    "cluster-info is private": lambda: changed(deployed, deleted(ANONYMOUS)),
}
