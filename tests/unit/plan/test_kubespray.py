# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan for a kubespray cluster, before and after its adoption."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import configured
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_kubespray import adopted, its_cluster
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import errors, plan
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed


def test_a_backup_has_the_clusters_name_unless_the_inventory_sets_one() -> None:
    made = its_cluster(own_inventory=True)
    configured("kubernetesVersion", "v1.31.4")(made)
    assert errors(made, "backup") == []
    assert plan(made)["kubespray"] == {"cluster_name": "cluster.local", "etcdutl_version": "3.5.37"}
    assert plan(made.set("kube_cluster_name", "shop"))["kubespray"]["cluster_name"] == "shop"
    assert plan(deployed())["kubespray"] == {}


def test_another_cluster_dns_is_probed_and_left_alone() -> None:
    made = adopted()
    for cluster in clusters(made):
        cluster.update(missing=["Service kube-system/kube-dns"], dns={"running": {"replicas": "3"}})
    host = made.plan()["hosts"]["cp1"]
    assert {"quorum_dns", "quorum_repair"}.isdisjoint(host["groups"])
    assert [image for image in host["images"] if "coredns" in image] == []
    assert host["rollout"]["probes"]["services"] == ["10.96.0.1:443", "10.96.0.3:53"]


def test_an_unmanaged_network_counts_although_a_node_is_not_ready() -> None:
    made = adopted()
    assert not made.plan()["has_pod_network"]
    made.facts["cp1"]["cluster"]["network"] = {"calico": "kube-system", "daemon_set": "kube-system/calico-node"}
    made.facts["cp1"]["cluster"]["nodes"][4]["ready"] = False
    assert (made.plan()["has_pod_network"], made.plan()["cni_daemon_set"]) == (True, "kube-system/calico-node")
