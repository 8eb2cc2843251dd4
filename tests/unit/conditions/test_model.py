"""Building the cluster model from the inventory and the hosts' results."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import cluster_of
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import Inventory


def test_hosts_have_their_roles_and_facts() -> None:
    groups = {"kube_control_plane": ["a"], "kube_node": ["a", "b"], "load_balancer": ["l"], "etcd": ["e"]}
    values = {"a": {"kube_node_name": "first", "kube_api_vip": "10.0.0.10"}}
    told = {"a": {"host": {"epoch": 1.0}}, "b": {"silent": "timed out"}, "l": {}}
    cluster = cluster_of(Inventory(groups, values), told, 5.0)
    assert cluster.hosts == ("a", "b", "l", "e")
    assert (list(cluster.facts), dict(cluster.errors)) == (["a"], {"b": "timed out"})
    assert cluster.host_of("first") == cluster.host_of("a") == ("a",)
    assert (cluster.host_of("b"), cluster.host_of("x")) == (("b",), ())
    assert (cluster.vip, cluster.now) == ("10.0.0.10", 5.0)
    assert [(host, facts.epoch) for host, facts in cluster.facts_of(("a", "b"))] == [("a", 1.0)]


def test_a_host_has_the_name_that_it_joined_with_unless_a_clone_has_it_too() -> None:
    joined = {"a": "former", "b": "b", "copy": "b"}
    results = {host: {"host": {"kubeadm": {"node_name": name}}} for host, name in joined.items()}
    cluster = cluster_of(Inventory({"kube_node": list(joined)}, {}), results, 5.0)
    assert cluster.node_names == {"a": "former", "b": "b", "copy": "copy"}
