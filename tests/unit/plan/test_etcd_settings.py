# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed

MIB = {"kube_etcd_quota_mib": 4096}
CONFIG = {"kube_etcd_config": {"quota_backend_bytes": 5}}
ARGS = {
    "kube_cluster_configuration": {"etcd": {"local": {"extraArgs": [{"name": "quota-backend-bytes", "value": "6"}]}}}
}


@pytest.mark.parametrize(("variables", "size"), [(MIB, 4 << 30), (MIB | CONFIG, 5), (MIB | CONFIG | ARGS, 6)])
def test_cluster_and_defrag_apply_the_same_quota(variables, size):
    site = deployed()
    for name, value in variables.items():
        site.set(name, value)
    plan = site.plan()
    assert drift.component_settings(plan["configuration"][0], "etcd")[:-1] == [f"--quota-backend-bytes={size}"]
    assert (plan["etcd"]["quota_bytes"], plan["changes"]["cp2"]) == (size, ["etcd"])


def test_the_default_quota_adds_no_flag():
    cluster = deployed().set("kube_etcd_quota_mib", 2048).plan()["configuration"][0]
    assert drift.component_settings(cluster, "etcd") == ["--initial-cluster-state=existing"]


def test_external_etcd_gets_no_local_section():
    assert list(external_etcd().set("kube_etcd_quota_mib", 4096).plan()["configuration"][0]["etcd"]) == ["external"]
