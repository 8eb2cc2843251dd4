# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The flags for an external cloud provider."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

FLAG = {"name": "cloud-provider", "value": "external"}


def test_a_running_cluster_gets_the_flags():
    plan = deployed().set("kube_cloud_provider", "external").plan()
    assert {"kube-controller-manager", "kubeadm-flags.env"} <= set(plan["changes"]["cp1"])
    assert plan["hosts"]["w1"]["added_kubelet_args"] == [FLAG]


def test_a_flag_in_the_inventory_is_not_repeated():
    hosts = world().set("kube_cloud_provider", "external").set("kube_kubelet_extra_args", [FLAG], "w1").plan()["hosts"]
    for name in ("w1", "w2"):
        assert hosts[name]["documents"][0]["nodeRegistration"]["kubeletExtraArgs"].count(FLAG) == 1
