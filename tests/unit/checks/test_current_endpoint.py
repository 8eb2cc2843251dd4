# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Playbooks that do not move the API endpoint keep it working."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import cluster
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.current_endpoint import renewing, running
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world


def errors(made, hosts):
    return [one.code for one in report.check_hosts(made.set("kube_remove_hosts", hosts).context).errors]


def plan(made):
    return cluster.make(made.inventory, made.context.facts, builds=False)


@pytest.mark.parametrize(("targets", "expected"), [(["cp1"], ["E1340"]), (["cp1", "cp2"], [])])
def test_the_last_host_behind_a_dns_name_stays(targets, expected):
    made = running(world().set("kube_api_endpoint", "api.example.org:6443"), "remove_node")
    for facts in made.facts.values():
        facts["resolved"] = {"api.example.org": [made.address(host) for host in targets]}
    assert errors(made, "cp1") == expected
    del made.facts["cp1"]
    assert errors(made, "cp1") == []


def test_the_last_host_behind_a_virtual_ip_stays():
    made = running(world().group("load_balancer", "w1", "w2").set("kube_api_vip", "10.0.0.100"), "remove_node")
    assert (errors(made, "w1"), errors(made, "w1, w2")) == ([], ["E1340"])


def test_the_admin_kubeconfig_keeps_the_endpoint_of_the_cluster():
    result = plan(renewing().set("kube_api_vip", "10.0.0.101"))
    assert (result["admin_endpoint"], result["former_endpoints"]) == ("10.0.0.100:6443", [])


def test_a_node_local_endpoint_is_not_written_into_the_admin_kubeconfig():
    made = deployed(world()).set("kube_api_endpoint", "api.example.org:6443")
    assert plan(made)["admin_endpoint"] == made.address("cp1") + ":6443"


def test_the_admin_kubeconfig_is_not_fetched_from_a_blank_host():
    made = renewing()
    reset("cp1")(made)
    assert plan(made)["admin_host"] == "cp2"
