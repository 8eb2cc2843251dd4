# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pods that cannot move keep their nodes in separate batches, and their data keeps a node from being removed."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain import batches, separation, stranded_volumes
from ansible_collections.quorum.kubernetes.plugins.modules import kube_removal
from ansible_collections.quorum.kubernetes.tests.unit.fakes.drained_cluster import Cluster
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import node
from hypothesis import given, settings
from hypothesis import strategies as st

HOSTS = [f"w{index}" for index in range(1, 9)]


def three_nodes():
    cluster = Cluster()
    cluster.nodes["w3"] = node("w3", labels={"name": "w3"}, annotations={})
    return cluster


def apart(cluster, size="3", **options):
    return separation.groups(cluster.kubectl, list(cluster.nodes.values()), list(cluster.nodes), size, **options)


def database(cluster, name, *nodes, **parts):
    cluster.deploy(name, *nodes, kind="StatefulSet", **parts)
    for one in cluster.pods[-len(nodes) :]:
        one["spec"]["volumes"] = cluster.bind(f"data-{one['metadata']['name']}", one["spec"]["nodeName"])
    return cluster


def stranded(cluster, *leaving):
    return stranded_volumes.find(cluster.kubectl, list(cluster.nodes.values()), leaving)


def test_pinned_pods_with_one_owner_or_budget_separate_their_nodes():
    cluster = database(three_nodes(), "db", "w1", "w2").deploy("web", "w1", "w2", "w3")
    cluster.pin("osd-0", "w1").pin("osd-1", "w3").pin("alone", "w2").protect(
        "osd", "osd-0", "osd-1", pods=2, required=1
    )
    assert apart(cluster) == [["w1", "w2"], ["w1", "w3"]]
    assert batches.split(list(cluster.nodes), {}, "3", apart=apart(cluster)) == [["w1"], ["w2", "w3"]]


def test_a_node_name_in_the_template_pins_too():
    cluster = three_nodes().deploy("a", "w1").deploy("b", "w2")
    cluster.protect("ab", "a", "b", pods=2, required=1)
    template = {"template": {"spec": {"nodeName": "w"}}}
    cluster.lists["deployments"] = [
        {"metadata": {"namespace": "default", "name": one}, "spec": template} for one in "ab"
    ]
    assert apart(cluster) == [["w1", "w2"]]


def test_without_a_drain_all_pods_with_probes_count():
    cluster = three_nodes().deploy("web", "w1", "w2", containers=[{"readinessProbe": {}}]).pin("quiet", "w2", "w3")
    assert apart(cluster, is_drained=False) == [["w1", "w2"]]


def test_batches_of_one_cost_no_request():
    cluster = three_nodes().pin("db", "w1", "w2")
    assert (apart(cluster, "1"), cluster.runner.calls) == ([], [])


@settings(derandomize=True, max_examples=50)
@given(
    st.lists(st.sets(st.sampled_from(HOSTS))),
    st.integers(1, 8),
    st.dictionaries(st.sampled_from(HOSTS), st.sampled_from("ab")),
)
def test_every_host_is_in_one_batch_without_another_of_its_groups(groups, size, zones):
    found = batches.split(HOSTS, zones, str(size), apart=groups)
    assert sorted(host for batch in found for host in batch) == HOSTS
    assert all(len(batch) <= size and len({zones.get(host) for host in batch}) == 1 for batch in found)
    assert all(len(group.intersection(batch)) <= 1 for batch in found for group in groups)


def test_a_ready_member_on_another_node_may_be_another_shard():
    found = stranded(database(three_nodes(), "shard", "w1", "w2"), "w1")
    with pytest.raises(QuorumError, match=r"E2522 [^;]*data-shard-0[^;]*Fix"):
        kube_removal.stranded_data(found, {"w1": "w1"}, ["w1"], [])


def test_unused_claims_count_and_ephemeral_ones_do_not():
    cluster = database(three_nodes(), "db", "w2").deploy("job", "w1", volumes=[{"name": "tmp", "ephemeral": {}}])
    for claim in ("data-db-1", "archive", "job-0-tmp"):
        cluster.bind(claim, "w1")
    assert [one.volume.claim for one in stranded(cluster, "w1")] == ["archive", "data-db-1"]


def test_only_the_named_hosts_are_confirmed():
    cluster = database(database(three_nodes(), "a", "w1"), "b", "w2")
    found = stranded(cluster, "w1", "w2")
    hosts = {"w1": "host1", "w2": "host2"}
    with pytest.raises(QuorumError, match=r"E2522 [^;]*data-b-0[^;]*Fix.*kube_confirm_stranded_data=host1,host2"):
        kube_removal.stranded_data(found, hosts, ["host1", "host2"], ["host1"])
    assert len(kube_removal.stranded_data(found, hosts, ["host1", "host2"], ["host1", " host2"])) == 2
