# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""An unchanged run skips the finalization steps, unless something is new or unknown."""

from __future__ import annotations

from typing import Any

from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import one_node
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, clusters, deployed, world


def left(made: World) -> dict[str, Any]:
    """The planned finalization steps, with nodes by name."""
    found = dict(made.plan()["left_to_hand_over"])
    return {**found, "nodes": [node["name"] for node in found["nodes"]]}


def test_a_finished_cluster_only_needs_its_kubeconfig_compared() -> None:
    assert left(deployed()) == {"nodes": [], "tokens": False, "admin": "6f", "changed": []}


def test_kubeadm_does_most_of_it_for_a_new_one_and_joins_delete_all_tokens() -> None:
    assert left(world()) == {"nodes": [], "tokens": False, "admin": "", "changed": []}
    assert left(one_node())["tokens"] is True
    assert left(world().set("kube_node_labels", {"disk": "ssd"}, "w1"))["nodes"] == ["w1"]


def test_nodes_that_differ_or_join() -> None:
    made = deployed().set("kube_node_labels", {"disk": "ssd"}, "w1").set("kube_node_labels", {}, "cp2")
    for cluster in clusters(made):
        cluster["nodes"] = [node for node in cluster["nodes"] if node["name"] != "w2"]
    assert left(made)["nodes"] == ["w1", "w2"]


def test_a_restored_cluster_may_have_old_nodes_and_another_kubeconfig() -> None:
    made = world()
    made.facts["cp1"]["kubeadm"].update(state="partial", role="control_plane")
    assert left(made) == {"nodes": ["cp1", "cp2", "cp3", "w1", "w2"], "tokens": True, "admin": "", "changed": []}


def test_tokens_that_a_killed_run_left_or_that_could_not_be_listed() -> None:
    for found in (["abcdef"], None):
        made = deployed()
        for cluster in clusters(made):
            cluster["tokens"] = found
        assert left(made)["tokens"] is True


def test_only_changed_nodes_have_to_send_a_new_heartbeat() -> None:
    made = deployed().set("kube_kubelet_extra_args", [{"name": "v", "value": "3"}], "w1")
    assert left(made)["changed"] == ["w1"]
