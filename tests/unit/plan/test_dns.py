# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""When the DNS step runs."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters, deployed, world


def selected(site):
    return [name for name, host in site.plan()["hosts"].items() if "quorum_dns" in host["groups"]]


def test_a_new_cluster_needs_a_budget_only_with_coredns_and_several_nodes():
    assert selected(world()) == ["cp1"]
    assert selected(world(1, 0)) == []
    assert selected(world().set("kube_cluster_configuration", {"dns": {"disabled": True}})) == []


def test_a_running_cluster_is_selected_only_if_it_differs():
    assert selected(deployed()) == []
    assert selected(deployed().set("kube_dns_replicas", 3)) == ["cp1"]
    assert selected(deployed().set("kube_dns_disruption_budget", False)) == ["cp1"]


def test_an_interrupted_change_is_resumed_without_its_variable():
    site = deployed()
    for cluster in clusters(site):
        cluster["dns"]["interrupted"] = True
    assert selected(site) == ["cp1"]
