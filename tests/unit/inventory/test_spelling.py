# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A misspelt group is known by its name and by the hosts that would be left out."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import spelling


@pytest.mark.parametrize(
    ("name", "meant"),
    [
        ("kube-control-plane", "kube_control_plane"),
        ("KubeNodes", "kube_node"),
        ("masters", "kube_control_plane"),
        ("lb", "load_balancer"),
        ("load_blancer", "load_balancer"),
        ("etcds", "etcd"),
        ("database", ""),
        ("kube_storage", ""),
        ("ungrouped", ""),
    ],
)
def test_the_intended_group_is_suggested(name: str, meant: str) -> None:
    assert spelling.misspelt_groups({name: ["a"]}, frozenset()).get(name, "") == meant
    assert spelling.misspelt_groups({name: ["a"]}, frozenset([name])) == {}, "the user's own"


@pytest.mark.parametrize(
    ("name", "members", "is_misspelt"),
    [("kube_nodes", ["w1"], False), ("kube_nodes", ["w1", "w2"], True), ("workers", ["w1", "w2"], False)],
    ids=["a child of the right one", "a host more", "a word of habit beside the right one"],
)
def test_a_similar_group_is_a_typo_if_its_hosts_would_be_left_out(
    name: str, members: list[str], is_misspelt: bool
) -> None:
    found = spelling.misspelt_groups({"kube_node": ["w1"], name: members}, frozenset())
    assert found == ({name: "kube_node"} if is_misspelt else {})


def test_masters_that_also_run_etcd_are_control_planes() -> None:
    assert spelling.misspelt_groups({"kube_master": ["m1"], "etcd": ["m1"]}, frozenset()) == {
        "kube_master": "kube_control_plane"
    }


def test_a_name_for_all_machines_is_not_a_worker_group() -> None:
    assert spelling.misspelt_groups({"kube_control_plane": ["m1"], "nodes": ["m1"]}, frozenset()) == {}


@pytest.mark.parametrize(
    ("groups", "meant"),
    [
        ({"etcd": ["kube_control_plane"]}, {"kube_control_plane": "etcd"}),
        ({"kube_node": ["gpu"], "gpu": ["w1"]}, {"gpu": "kube_node"}),
        ({"k8s_cluster": ["kube_node"], "kube_node": ["w1"]}, {"kube_node": "k8s_cluster"}),
        ({"load_balancer": ["lb"], "lb": ["lb"]}, {}),
        ({"web": ["db"], "db": ["db1"]}, {}),
        ({"all": ["kube_node"], "ungrouped": ["kube_node"]}, {}),
    ],
)
def test_a_group_listed_among_hosts_is_meant_as_a_child_group(
    groups: dict[str, list[str]], meant: dict[str, str]
) -> None:
    assert spelling.groups_as_hosts(groups) == meant


def test_a_dissimilar_name_gets_no_suggestion() -> None:
    names = ["kube_pod_subnet", "kube_service_subnet"]
    assert [spelling.closest(name, names) for name in ("kube_pod_subent", "kube_rack")] == ["kube_pod_subnet", ""]
