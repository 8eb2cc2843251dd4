# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A run touches one cluster."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report, reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import errors, run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    CA,
    OTHER_CA,
    behind_a_vip,
    clusters,
    deployed,
    world,
)
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

CHANGING = ("build", "upgrade", "restore", "rotate", "patch", "maintenance", "remove_node", "renew_certs")


def serves(made, host, *addresses, responds=True, name="cp1"):
    servers = [{"name": name, "address": one, "is_etcd": False, "responds": responds} for one in addresses]
    made.facts[host]["api_servers"] = servers
    return made


def with_etcd(made):
    for host in ("cp1", "cp2", "cp3", "etcd1", "etcd2", "etcd3"):
        made.facts[host]["authorities"] = {"etcd": ["own"]}
    for host in ("etcd1", "etcd2", "etcd3"):
        made.facts[host]["etcd_member"] = {"address": made.address(host), "directory": "/var/lib/etcd"}
    return made


def blamed(made, operation="build"):
    return [(one.code, one.host) for one in run(made, operation).errors]


def refused(made, confirmation="kubernetes"):
    return [(one.code, one.host) for one in reset.refusals(made.context, made.inventory.hosts, confirmation)]


@pytest.mark.parametrize("operation", [*CHANGING, "backup", "defrag"])
def test_another_name_stops_every_playbook_even_without_the_api(operation):
    made = deployed().set("kube_cluster_name", "staging")
    assert errors(made, operation) == ["E1023"]
    for cluster in clusters(made):
        cluster.update(api_ready=False, cluster_configuration=None)
    made.facts["cp2"]["cluster_names"] = ["kubernetes"]
    assert errors(made, operation) == ["E1023"]


def named(name):
    """A cluster with this name, and an inventory without kube_cluster_name."""
    made = deployed()
    for cluster in clusters(made):
        cluster["cluster_configuration"]["clusterName"] = name
    return made


@pytest.mark.parametrize(("name", "used"), [("prod", "prod"), ("not/a file name", "kubernetes")])
def test_a_backup_without_a_name_warns_and_takes_that_of_the_cluster(name, used):
    made = named(name)
    found = run(made, "backup")
    assert not found.errors
    assert "E1023" in [one.code for one in found.findings]
    plan = report.plan(made.context, found)
    assert render("backup", "__backup_cluster", quorum_plan=plan) == used


@pytest.mark.parametrize("operation", [*CHANGING, "defrag"])
def test_only_a_backup_runs_without_the_name(operation):
    assert errors(named("prod"), operation) == ["E1023"]


def test_a_backup_without_a_name_stops_at_a_control_plane_of_another_cluster():
    made = named("prod")
    made.facts["cp3"]["kubeadm"]["ca_sha256"] = OTHER_CA
    assert blamed(made, "backup") == [("E1007", "cp3")]


@pytest.mark.parametrize("operation", CHANGING)
def test_a_load_balancer_of_another_cluster_stops_the_run(operation):
    assert blamed(serves(deployed(), "lb2", "10.9.0.1"), operation) == [("E1007", "lb2")]


def test_a_new_cluster_takes_only_load_balancers_whose_servers_are_gone():
    assert blamed(serves(behind_a_vip(), "lb1", "10.9.0.1")) == [("E1007", "lb1")]
    assert blamed(serves(behind_a_vip(), "lb1", "10.9.0.1", "10.0.0.11")) == [("E1007", "lb1")]
    for operation in ("build", "restore"):
        assert blamed(serves(behind_a_vip(), "lb1", "10.9.0.1", responds=False), operation) == []


def test_a_load_balancer_may_have_unlisted_or_uninspected_servers():
    assert serves(deployed(), "lb1", "10.0.0.11", "10.9.0.1").context.membership.foreign == []
    made = serves(deployed(), "lb1", "10.9.0.1")
    made.facts = {"lb1": made.facts["lb1"]}
    assert made.context.membership.foreign == []


def test_only_a_foreign_first_control_plane_is_blamed():
    made = deployed()
    made.facts["cp1"]["kubeadm"]["ca_sha256"] = OTHER_CA
    assert blamed(made) == [("E1007", "cp1")]


def test_no_reset_is_advised_if_the_only_control_plane_may_be_the_foreign_host():
    made = deployed(world(control_planes=1))
    made.facts["cp1"]["kubeadm"]["ca_sha256"] = OTHER_CA
    (error,) = run(made, "build").errors
    assert "reset" not in error.fix
    assert "cp1" in error.fix


def test_the_name_separates_clusters_with_one_ca():
    made = deployed()
    made.facts["cp2"]["cluster"]["cluster_configuration"] = {"clusterName": "prod"}
    assert blamed(made) == [("E1007", "cp2")]


@pytest.mark.parametrize("authorities", [{"etcd": ["new", "own"]}, {"etcd": ["new"], "related": ["own"]}])
def test_etcd_hosts_are_known_by_their_ca_during_and_after_a_rotation(authorities):
    made = with_etcd(deployed(external_etcd()))
    made.facts["etcd1"]["authorities"] = made.facts["etcd2"]["authorities"] = {"etcd": ["new"]}
    assert blamed(made, "restore") == [("E1007", "etcd1"), ("E1007", "etcd2")]
    made.facts["etcd2"]["authorities"] = authorities
    assert made.context.membership.foreign == []


@pytest.mark.parametrize("operation", ["build", "restore"])
def test_new_control_planes_do_not_take_an_etcd_that_is_in_use(operation):
    made = with_etcd(external_etcd())
    assert made.context.membership.foreign == []
    assert blamed(serves(made, "etcd1", "10.9.0.1", name=""), operation) == [("E1007", "etcd1")]


def test_a_reset_needs_the_names_of_foreign_and_uninspected_hosts():
    made = serves(deployed(), "lb1", "10.9.0.1")
    made.facts["w1"]["kubeadm"]["ca_sha256"] = OTHER_CA
    del made.facts["w2"]
    assert sorted(refused(made, "kubernetes,w1")) == [("E1007", "lb1"), ("E1007", "w2")]
    assert refused(made, "kubernetes,w1,w2,lb1") == []


def test_a_reset_accepts_stale_damaged_and_blank_hosts():
    made = deployed()
    made.facts["w1"]["kubeadm"]["ca_sha256"] = OTHER_CA
    made.facts["w1"]["authorities"] = {"related": [OTHER_CA, CA]}
    made.facts["cp1"]["kubeadm"].update(state="partial", ca_sha256=None)
    assert refused(made) == refused(world()) == []


def test_without_control_planes_a_worker_is_reset_unless_its_api_runs():
    made = world()
    made.facts["w1"] = deployed().facts["w1"]
    assert refused(serves(made, "w1", "10.9.0.1", responds=False, name="")) == []
    assert refused(serves(made, "w1", "10.9.0.1", name="")) == [("E1007", "w1")]
