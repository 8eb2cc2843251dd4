# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that depend on the CAs of several hosts."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.authority import VARIABLE
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.authorities import CA
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world


@pytest.mark.parametrize("is_related", [True, False])
def test_restore_accepts_a_control_plane_with_another_ca_only_of_this_cluster(is_related):
    site = deployed()
    site.purpose = "restore"
    current = site.facts["cp1"]["kubeadm"]["ca_sha256"]
    site.facts["cp2"]["kubeadm"]["ca_sha256"] = "sha256:other"
    site.facts["cp2"]["authorities"] = {"related": ["sha256:other", *[current] * is_related]}
    assert [one.code for one in site.check().errors] == ([] if is_related else ["E1007"])
    assert ("sha256:other" in site.plan()["related_ca_hashes"]) == is_related


def test_external_etcd_hosts_need_the_variable():
    site = world().add("etcd1", "10.0.0.41").group("etcd", "etcd1").set(VARIABLE, {"etcd-ca": CA})
    assert "E1200" not in [one.code for one in site.check().errors]
    assert "E1200" in [one.code for one in site.unset(VARIABLE, "etcd1").check().errors]
