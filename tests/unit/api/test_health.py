# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Each readiness condition of the cluster names what is still missing."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.health import (
    UNINITIALIZED,
    Observation,
    Requirements,
    missing,
    next_steps,
    pod_to_move,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import node


def pod(name: str, host: str | None, ready: bool = True, created: str = "2026-11-29", **more: Any) -> dict[str, Any]:
    return {
        "kind": "Pod",
        "metadata": {"name": name, "labels": {"k8s-app": "kube-dns"}, "creationTimestamp": created, **more},
        "spec": {"nodeName": host} if host else {},
        "status": {"conditions": [{"type": "Ready", "status": str(ready)}]},
    }


def coredns(available: int = 2, updated: int = 2, observed: int = 3) -> dict[str, Any]:
    return {
        "kind": "Deployment",
        "metadata": {"name": "coredns", "generation": 3},
        "spec": {"replicas": 2},
        "status": {"availableReplicas": available, "updatedReplicas": updated, "observedGeneration": observed},
    }


def daemon_set(updated: int = 3, available: int = 3, observed: int = 2, **more: Any) -> dict[str, Any]:
    return {
        "kind": "DaemonSet",
        "metadata": {"name": "net", "generation": 2},
        "spec": more,
        "status": {
            "desiredNumberScheduled": 3,
            "currentNumberScheduled": 3,
            "updatedNumberScheduled": updated,
            "numberAvailable": available,
            "observedGeneration": observed,
        },
    }


def seen(*objects: dict[str, Any], **more: Any) -> Observation:
    return Observation(apis=more.pop("apis", {}), objects=objects, **more)


NETWORK = "container runtime network not ready:\n  cni plugin not initialized"


@pytest.mark.parametrize(
    ("wanted", "found", "lacking"),
    [
        (Requirements(), Observation({}), []),
        (Requirements(nodes_ready=("cp1",)), seen(node("cp1"), node("w1", "False")), []),
        (
            Requirements(nodes_ready=("w1", "w2")),
            seen(node("w1", "False", NETWORK)),
            [
                "w1 is NotReady: container runtime network not ready: cni plugin not initialized",
                "w2 has no Node object",
            ],
        ),
        (Requirements(nodes_ready=("w1",)), seen(node("w1", "Unknown")), ["w1 is NotReady: no reason given"]),
        (
            Requirements(nodes_ready=("w1",)),
            seen(node("w1", taints=[{"key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"}])),
            ["w1 is Ready, but still has a not-ready or unreachable taint"],
        ),
        (
            Requirements(nodes_ready=("w1",)),
            seen(node("w1", unschedulable=True, taints=[{"key": "node.kubernetes.io/unschedulable"}])),
            [],
        ),
        (
            Requirements(nodes_ready=("w1",)),
            seen({"kind": "Node", "metadata": {"name": "w1"}}),
            ["w1 is NotReady: the kubelet has not reported yet"],
        ),
        (Requirements(versions=(("w1", "v1.37.1"), ("w2", "1.37.1"))), seen(node("w1"), node("w2")), []),
        (
            Requirements(versions=(("w1", "1.37.1"),)),
            seen(node("w1", version="v1.36.3")),
            ["the kubelet version on w1 is 1.36.3, not 1.37.1"],
        ),
        (Requirements(coredns=True), seen(coredns()), []),
        (Requirements(coredns=True), seen(coredns(available=1)), ["CoreDNS has 1 of 2 replicas available"]),
        (Requirements(coredns=True), seen(coredns(updated=1)), ["CoreDNS has 1 of 2 replicas available"]),
        (Requirements(coredns=True), seen(coredns(observed=2)), ["the rollout of CoreDNS has not started yet"]),
        (Requirements(coredns=True), seen(), ["the coredns Deployment does not exist"]),
        (Requirements(daemon_sets=("a/net",)), seen(daemon_set()), []),
        (Requirements(daemon_sets=("a/net",)), seen(), []),
        (
            Requirements(daemon_sets=("a/net",)),
            seen(daemon_set(observed=1)),
            ["the rollout of net has not started yet"],
        ),
        (
            Requirements(daemon_sets=("a/net",)),
            seen(daemon_set(updated=1)),
            ["net has 1 of 3 pods updated and available"],
        ),
        (
            Requirements(daemon_sets=("a/net",)),
            seen(daemon_set(available=2)),
            ["net has 2 of 3 pods updated and available"],
        ),
        # A node that is down and that nobody waits for keeps its pod.
        (
            Requirements(daemon_sets=("a/net",)),
            seen(node("old", "Unknown"), daemon_set(available=2), daemon_pods={"net": [pod("n", "old", False)]}),
            [],
        ),
        (
            Requirements(nodes_ready=("w1",), daemon_sets=("a/net",)),
            seen(node("w1", "Unknown"), daemon_set(available=2)),
            ["w1 is NotReady: no reason given", "net has 2 of 3 pods updated and available"],
        ),
        # Its administrator replaces the pods.
        (Requirements(daemon_sets=("a/net",)), seen(daemon_set(updated=0, updateStrategy={"type": "OnDelete"})), []),
        (
            Requirements(nodes_ready=("w1",)),
            Observation({}, None, "connection refused"),
            ["the API query failed: connection refused"],
        ),
        (
            Requirements(apis=("10.0.0.11:6443",)),
            Observation({"10.0.0.11:6443": "refused", "10.0.0.12:6443": ""}),
            ["the API server 10.0.0.11:6443 is not ready: refused"],
        ),
        (Requirements(etcd=True), Observation({}, etcd=("cp2 is a learner",)), ["cp2 is a learner"]),
    ],
)
def test_conditions(wanted: Requirements, found: Observation, lacking: list[str]) -> None:
    assert missing(wanted, found) == lacking


class TestSpread:
    def test_one_of_two_colocated_replicas_moves_to_another_schedulable_node(self) -> None:
        older, newer = pod("a", "cp1", created="2026-11-29T00:00:00Z"), pod("b", "cp1", created="2026-11-29T00:00:09Z")
        assert pod_to_move(seen(node("cp1"), node("w1"), newer, older)) == "b"

    def test_a_replica_that_does_not_serve_goes_first(self) -> None:
        assert pod_to_move(seen(node("w1"), node("w2"), pod("a", "w1", ready=False), pod("b", "w1"))) == "a"

    @pytest.mark.parametrize(
        "objects",
        [
            (node("w1"), node("w2"), pod("a", "w1"), pod("b", "w2")),
            (node("w1"), pod("a", "w1"), pod("b", "w1")),
            (node("w1"), node("w2", "False"), pod("a", "w1"), pod("b", "w1")),
            (node("w1"), node("w2", unschedulable=True), pod("a", "w1"), pod("b", "w1")),
            (node("w1"), node("cp1", taints=[{"key": "k", "effect": "NoSchedule"}]), pod("a", "w1"), pod("b", "w1")),
            (node("w1"), node("w2"), pod("a", "w1")),
            (node("w1"), node("w2"), pod("a", "w1"), pod("b", None)),
            (node("w1"), node("w2"), pod("a", "w1"), pod("b", "w1", deletionTimestamp="2026-11-29T00:00:00Z")),
            (node("w1"), node("w2")),
        ],
        ids=["spread", "one node", "not ready", "cordoned", "tainted", "one replica", "pending", "moving", "no pods"],
    )
    def test_nothing_moves_if_it_is_unnecessary_or_impossible(self, objects: tuple[dict[str, Any], ...]) -> None:
        assert pod_to_move(seen(*objects)) is None

    def test_nothing_is_moved_while_a_dead_node_may_get_it(self) -> None:
        objects = node("w1"), node("w2"), node("w3"), pod("a", "w1"), pod("b", "w1")
        assert pod_to_move(seen(*objects, stale={"w3"})) is None
        assert pod_to_move(seen(*objects, stale={"w1"})) == "b", "but away from one"


class TestNodesThatAreDownOrWereNotReached:
    WANTED = Requirements(nodes_ready=("w1",), coredns=True, daemon_sets=("a/net",))

    def test_their_coredns_pods_are_not_waited_for(self) -> None:
        objects = node("w1"), node("w2", "Unknown"), coredns(1), pod("a", "w1"), pod("b", "w2", ready=False)
        assert missing(self.WANTED, seen(*objects)) == []

    def test_their_coredns_pods_do_not_stand_in_for_others(self) -> None:
        objects = node("w1"), node("w2"), coredns(1), pod("a", "w1", ready=False), pod("b", "w2")
        assert missing(self.WANTED, seen(*objects)) == ["CoreDNS has 0 of 1 replicas available"]

    def test_dns_has_to_work_on_some_node_that_is_up(self) -> None:
        objects = node("w1"), node("w2"), coredns(), pod("a", "w2"), pod("b", "w2")
        assert missing(self.WANTED, seen(*objects)) == []
        assert len(missing(self.WANTED, seen(*objects, stale={"w2"}))) == 1

    @pytest.mark.parametrize(("broken", "lacking"), [("w1", 1), ("w2", 0)])
    def test_a_daemon_set_is_judged_by_its_pods_on_the_other_nodes(self, broken: str, lacking: int) -> None:
        pods = {"net": [pod(name, name, ready=name != broken) for name in ("w1", "w2", "w3")]}
        found = seen(node("w1"), node("w2"), node("w3"), coredns(), daemon_set(available=2), daemon_pods=pods)
        assert len(missing(self.WANTED, found)) == lacking

    def test_a_rollout_that_they_block_is_named_and_not_waited_for(self) -> None:
        objects = node("w1"), node("w2"), coredns(), daemon_set(updated=0)
        pods = {"net": [pod("n", "w1")]}
        assert len(missing(self.WANTED, seen(*objects, daemon_pods=pods))) == 1
        blocked = seen(*objects, daemon_pods=pods, stale={"w2"})
        assert (missing(self.WANTED, blocked), len(next_steps(self.WANTED, blocked))) == ([], 1)


@pytest.mark.parametrize(("host", "lacking"), [("w1", 1), ("w2", 0)])
def test_a_terminating_coredns_pod_is_waited_for_unless_its_node_is_down(host: str, lacking: int) -> None:
    pods = pod("a", "w1"), pod("b", "w1"), pod("c", host, deletionTimestamp="2026-11-29T00:00:00Z")
    assert (
        len(missing(Requirements(coredns=True), seen(node("w1"), node("w2", "Unknown"), coredns(), *pods))) == lacking
    )


def test_coredns_is_not_waited_for_until_a_cloud_provider_has_initialized_a_node() -> None:
    wanted = Requirements(nodes_ready=("w1",), coredns=True)
    objects = node("w1", taints=[{"key": UNINITIALIZED, "effect": "NoSchedule"}]), coredns(0)
    assert (missing(wanted, seen(*objects)), len(next_steps(wanted, seen(*objects)))) == ([], 1)
    assert len(missing(wanted, seen(*objects, node("w2")))) == 1


@pytest.mark.parametrize(("selector", "moved"), [({}, "q"), ({"pool": "dns"}, None)])
def test_coredns_spreads_to_a_control_plane_unless_it_is_pinned(selector: dict[str, str], moved: str | None) -> None:
    taint = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}
    replicas = [pod("p", "w1"), pod("q", "w1")]
    for one in replicas:
        one["spec"].update(tolerations=[taint], nodeSelector=selector)
    assert pod_to_move(Observation({}, [node("cp1", taints=[taint]), node("w1"), *replicas])) == moved
