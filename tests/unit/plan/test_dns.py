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


def without_name_servers(site, *hosts):
    for host in hosts or site.facts:
        site.facts[host]["resolver_files"] = {"/etc/resolv.conf": []}
    return site


def forwards(site):
    text = site.plan()["dns"]["corefile"]
    return not text or "forward . /etc/resolv.conf" in text


def offline(site):
    """The cluster runs with the Corefile of a site without name servers."""
    for cluster in clusters(site):
        cluster["dns"].update(running={"Corefile": "f1"}, applied={"Corefile": "f1"}, forwards=False)
    return site


def test_a_site_without_name_servers_is_accepted_and_forwards_nothing():
    site = without_name_servers(world())
    assert site.check().findings == ()
    assert not {"forward", "loop"} & set(site.plan()["dns"]["corefile"].split())
    assert "forward . 10.0.0.2" in site.set("kube_dns_upstreams", ["10.0.0.2"]).plan()["dns"]["corefile"]


def test_a_running_cluster_changes_only_when_all_nodes_agree():
    assert not forwards(without_name_servers(deployed()))
    assert forwards(without_name_servers(deployed(), "cp1"))
    assert forwards(offline(deployed()))
    assert not forwards(without_name_servers(offline(deployed()), "w1"))
    for site, expected in ((without_name_servers(deployed()), True), (offline(deployed()), False)):
        del site.facts["w1"]
        assert forwards(site) == expected


def test_a_corefile_that_an_administrator_has_adapted_is_left_alone():
    site = without_name_servers(deployed())
    for cluster in clusters(site):
        cluster["dns"].update(running={"Corefile": "edited"}, forwards=False)
    assert (selected(site), site.check().findings) == ([], ())
