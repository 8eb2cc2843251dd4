"""Which pods are evicted, which stay, and how blocked evictions are reported."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain import eviction
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import Policy
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import budget, pod

Json = dict[str, Any]


@pytest.mark.parametrize(
    ("one", "leaves"),
    [
        (pod("web"), True),
        (pod("alone", controller=""), True),
        (pod("flannel", controller="DaemonSet"), False),
        (pod("ended", controller="DaemonSet", phase="Failed"), True),
        (pod("etcd-cp1", controller="Node", annotations={"kubernetes.io/config.mirror": "x"}), False),
        (pod("job", controller="Job", phase="Succeeded"), True),
    ],
)
def test_pods_that_belong_to_the_node_stay(one: Json, leaves: bool) -> None:
    assert (eviction.to_evict([one]) == [one]) is leaves


@pytest.mark.parametrize(
    ("one", "policy", "objects"),
    [
        (pod("alone", controller=""), Policy(), True),
        (pod("alone", controller=""), Policy(unmanaged=True), False),
        (pod("alone", controller="", phase="Succeeded"), Policy(), False),
        (pod("cache", volumes=[{"name": "tmp", "emptyDir": {}}]), Policy(), False),
        (pod("cache", volumes=[{"name": "tmp", "emptyDir": {}}]), Policy(empty_dir=False), True),
        (pod("cache", volumes=[{"name": "c", "configMap": {}}]), Policy(empty_dir=False), False),
        (pod("going", controller="", terminating=True), Policy(), False),
    ],
)
def test_the_policy_decides_on_evictions_that_lose_data_or_pods(one: Json, policy: Policy, objects: bool) -> None:
    assert bool(eviction.policy_violations([one], policy)) is objects


def test_an_objection_names_the_pods_and_the_variable() -> None:
    found = eviction.policy_violations([pod("one", controller=""), pod("two", controller="")], Policy())
    assert [str(one) for one in found] == [
        "default/one, default/two: not managed by a controller (set kube_drain_unmanaged to evict anyway)"
    ]


def test_many_pods_are_counted_and_not_all_named() -> None:
    pods = [pod(f"p{number}", controller="") for number in range(12)]
    assert str(eviction.policy_violations(pods, Policy())[0]).startswith("default/p0, ")
    assert "default/p7 and 4 more:" in str(eviction.policy_violations(pods, Policy())[0])


@pytest.mark.parametrize(
    ("selector", "selects"),
    [
        (None, False),
        ({}, True),
        ({"matchLabels": {"app": "web"}}, True),
        ({"matchLabels": {"app": "db"}}, False),
        ({"matchExpressions": [{"key": "app", "operator": "In", "values": ["web", "db"]}]}, True),
        ({"matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["web"]}]}, False),
        ({"matchExpressions": [{"key": "app", "operator": "Exists"}]}, True),
        ({"matchExpressions": [{"key": "app", "operator": "DoesNotExist"}]}, False),
        ({"matchLabels": {"app": "web"}, "matchExpressions": [{"key": "tier", "operator": "Exists"}]}, False),
    ],
)
def test_budgets_are_found_by_their_selector(selector: Json | None, selects: bool) -> None:
    one = pod("web", labels={"app": "web"})
    other_namespace = budget("other", selector, namespace="kube-system")
    found = eviction.budgets_of(one, [budget("b", selector), other_namespace])
    assert [item["metadata"]["name"] for item in found] == (["b"] if selects else [])


def test_blockers_name_the_budget_its_disruptions_and_the_pods() -> None:
    pods = [pod("web-1", labels={"app": "web"}), pod("web-2", labels={"app": "web"})]
    refusal = "Error from server (TooManyRequests): Cannot evict pod as it would violate the pod's disruption budget."
    found = eviction.blockers(pods, {"uid-web-1": refusal}, [budget("web", {"matchLabels": {"app": "web"}}, 0, 2, 2)])
    assert [str(one) for one in found] == [
        "default/web-1, default/web-2: blocked by PodDisruptionBudget default/web "
        "(0 disruptions allowed, 2 healthy, 2 desired)"
    ]


def test_another_refusal_is_reported_verbatim() -> None:
    refusals = {"uid-web": "Error from server (Forbidden): a webhook says no"}
    found = eviction.blockers([pod("web", labels={"app": "web"})], refusals, [budget("web", {})])
    assert str(found[0]) == "default/web: Error from server (Forbidden): a webhook says no"


def test_a_pod_stuck_in_terminating_is_reported_separately() -> None:
    found = eviction.blockers([pod("slow", terminating=True)], {}, [])
    assert "still terminating" in str(found[0])


def test_the_plan_lists_the_pods_that_a_budget_blocks() -> None:
    pods = [pod("web", labels={"app": "web"}), pod("free")]
    assert eviction.blocked_by_budgets(pods, [budget("web", {"matchLabels": {"app": "web"}}, 1, 3, 2)]) == []
    kept = eviction.blocked_by_budgets(pods, [budget("web", {"matchLabels": {"app": "web"}}, 0, 2, 2)])
    assert [one.pods for one in kept] == [("default/web",)]


@pytest.mark.parametrize(
    ("one", "budgets", "kept"),
    [
        ({}, [{}], True),
        ({"phase": "Pending"}, [{}], False),
        ({"ready": False}, [{}], False),
        ({"ready": False}, [{"healthy": 1}], True),
        ({"ready": False}, [{"healthy": 0, "wanted": 0}], True),
        ({"ready": False}, [{"healthy": 1, "unhealthyPodEvictionPolicy": "AlwaysAllow"}], False),
        ({}, [{"allowed": 1}], False),
        ({}, [{"allowed": 1}, {"allowed": 1}], True),
        ({"phase": "Pending"}, [{}, {}], False),
    ],
)
def test_a_budget_blocks_the_same_evictions_as_in_the_api_server(one: Json, budgets: list[Json], kept: bool) -> None:
    found = [budget(f"b{n}", {}, **{"healthy": 2, "wanted": 2, **each}) for n, each in enumerate(budgets)]
    assert bool(eviction.blocked_by_budgets([pod("web", **one)], found)) is kept


def test_a_pod_with_two_budgets_is_reported_separately_since_waiting_cannot_help() -> None:
    refusal = "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
    budgets = [budget("a", {}, 1), budget("b", {}, 1)]
    (found,) = eviction.blockers([pod("web")], {"uid-web": refusal}, budgets)
    assert found.why == "cannot be evicted while several PodDisruptionBudgets select it (default/a, default/b)"


def test_an_eviction_targets_exactly_that_pod() -> None:
    assert eviction.eviction(pod("web"))["deleteOptions"] == {"preconditions": {"uid": "uid-web"}}
