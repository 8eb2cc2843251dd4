# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The rules of `kube_upgrade_batch: auto`, checked by brute force on random clusters, and by example on API objects."""

import copy
import itertools
from collections import Counter

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.nodes import PENDING_TAINT
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain import (
    auto_batches,
    batch_plan,
    batches,
    load,
    pending_taint,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.auto_batches import Demand, Load
from ansible_collections.quorum.kubernetes.plugins.modules import kube_drain, kube_drain_plan
from ansible_collections.quorum.kubernetes.tests.unit.fakes.drained_cluster import Cluster
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import node
from hypothesis import given, settings
from hypothesis import strategies as st

NODES = [f"w{number}" for number in range(1, 10)]
_node = st.sampled_from(NODES)
_demand = st.builds(lambda cpu, placement: Demand((("cpu", cpu),), placement), st.integers(1, 4), st.sampled_from("ab"))
LOADS = st.builds(
    lambda free, movable, replicas, apart, rejected: Load(
        {name: {"cpu": cpu} for name, cpu in free.items()},
        {name: Counter(demands) for name, demands in movable.items()},
        {f"app{number}": Counter(names) for number, names in enumerate(replicas)},
        apart,
        lambda placement, name: (placement, name) not in rejected,
    ),
    st.fixed_dictionaries(dict.fromkeys(NODES, st.integers(-1, 5))),
    st.fixed_dictionaries(dict.fromkeys(NODES, st.lists(_demand, max_size=2))),
    st.lists(st.lists(_node, min_size=1, max_size=3), max_size=4),
    st.lists(st.sets(_node, max_size=3), max_size=2),
    st.sets(st.tuples(st.sampled_from("ab"), _node)),
)


def can_be_placed(pods, free, accepts):
    if not pods:
        return True
    ((_name, cpu),), placement = pods[0]
    candidates = (name for name in free if free[name] >= cpu and accepts(placement, name))
    return any(can_be_placed(pods[1:], free | {name: free[name] - cpu}, accepts) for name in candidates)


@settings(derandomize=True, max_examples=300, deadline=None)
@given(LOADS, st.dictionaries(_node, st.just("b")), st.lists(_node, unique=True))
def test_every_batch_follows_the_rules(found, zones, done):
    pending = [name for name in NODES if name not in done[:3]]
    chosen = [one.nodes for one in auto_batches.choose(pending, zones, len(NODES), found)]
    assert sorted(itertools.chain(*chosen)) == pending
    assert len(chosen[0]) == 1
    for index, batch in enumerate(chosen[1:], 1):
        assert len(batch) <= min(3, sum(map(len, chosen[:index])) + 1)
        assert len({zones.get(name) for name in batch}) == 1
        assert auto_batches.reduced(batch, found) == (batch, "")
    for batch in (*chosen, auto_batches.reduced(pending[:4], found).nodes):
        if len(batch) > 1:
            assert not any(set(ready) <= set(batch) for ready in found.replicas.values())
            assert all(len(set(group) & set(batch)) < 2 for group in found.apart)
            pods = [pod for name in batch for pod in found.movable[name].elements()]
            free = {name: one["cpu"] for name, one in found.free.items() if name not in batch}
            assert can_be_placed(pods, free, found.accepts)


def test_batches_grow_to_a_third_zone_by_zone():
    zones = {f"w{number}": "abc"[number % 3] for number in range(100)}
    chosen = list(auto_batches.choose(list(zones), zones, 100, Load({})))
    assert [len(one.nodes) for one in chosen] == [1, 2, 4, 8, 16, 3, 33, 33]


def nine(cpu="4"):
    cluster = Cluster()
    cluster.nodes = {name: node(name, labels={"name": name}, annotations={}) for name in NODES}
    for one in cluster.nodes.values():
        one["status"]["allocatable"] = {"cpu": cpu, "pods": "110"}
    return cluster


def needing(cpu):
    return [{"resources": {"requests": {"cpu": cpu}}}]


def plan(cluster, size="auto", pending=NODES, resumed=0):
    found = batch_plan.make(cluster.kubectl, list(cluster.nodes.values()), pending, size, resumed)
    return " ".join("".join(name[1:] for name in batch) for batch in found.batches), "; ".join(found.limits)


def test_all_ready_replicas_are_never_in_one_batch():
    cluster = nine().deploy("web", "w2", "w3", "w9").deploy("single", "w4")
    assert plan(cluster)[0] == "1 23 456 789"
    assert kube_drain_plan.recheck(["w2", "w3"], cluster.kubectl)["alone"] == []
    cluster.pod("web-2")["status"]["conditions"][0]["status"] = "False"
    assert plan(cluster)[0] == "1 24 356 789"
    found = kube_drain_plan.recheck(["w2", "w3", "w4"], cluster.kubectl)
    assert (found["alone"], "web" in found["obstacle"]) == (["w3"], True)


def test_a_node_that_has_all_replicas_does_not_hold_up_its_batch():
    cluster = nine().deploy("web", "w2", "w2")
    assert kube_drain_plan.recheck(["w2", "w3", "w4"], cluster.kubectl)["alone"] == ["w2"]


@pytest.mark.parametrize(("cpu", "expected"), [("300m", "1 23 456 789"), ("600m", "1 2 3 4 5 6 7 8 9")])
def test_the_pods_must_fit_on_the_other_nodes(cpu, expected):
    chosen, limits = plan(nine("1").deploy("web", *NODES, containers=needing(cpu)))
    assert (chosen, auto_batches.CAPACITY in limits) == (expected, cpu == "600m")


def test_pods_that_are_spread_over_zones_must_fit_in_their_own():
    spread = [{"whenUnsatisfiable": "DoNotSchedule"}]
    cluster = nine().deploy("web", "w1", "w8", "w9", topologySpreadConstraints=spread)
    for name in ("w8", "w9"):
        cluster.nodes[name]["metadata"]["labels"][batches.ZONE] = "b"
    assert plan(cluster)[0] == "1 23 456 7 8 9"


def test_pinned_pods_and_longhorn_keep_their_nodes_apart():
    cluster = nine().pin("db", "w2", "w3", "w9")
    for name in ("w5", "w6"):
        cluster.deploy(name, name, kind="InstanceManager")
        cluster.pods[-1]["metadata"]["ownerReferences"][0]["apiVersion"] = "longhorn.io/v1beta2"
    assert plan(cluster)[0] == "1 24 357 689"


def test_requests_are_those_that_the_scheduler_reserves():
    sidecar = needing("100m")[0] | {"restartPolicy": "Always"}
    spec = {"initContainers": [sidecar, *needing("1")], "containers": needing("200m"), "overhead": {"cpu": "50m"}}
    assert load.requests({"spec": spec}) == {"cpu": 1150, "pods": 1}
    assert load.requests({"spec": spec | {"containers": needing("2")}})["cpu"] == 2150


def test_a_fixed_batch_has_a_canary_and_a_percentage_counts_all_workers():
    assert plan(nine(), "4")[0] == "1 2345 6789"
    assert plan(nine(), "34%", NODES[5:])[0] == "6 789"
    assert plan(nine(), "3", resumed=2)[0] == "1 2 345 678 9"


def test_the_nodes_of_a_killed_batch_do_not_resume_one_at_a_time():
    assert plan(nine(), resumed=3)[0] == "1 23 4 56 789"


def test_a_long_plan_suggests_auto():
    one_by_one = batch_plan.Plan([[name] for name in NODES])
    assert ["auto" in batch_plan.lines(one_by_one, "1", seconds)[-1] for seconds in (600, 3600)] == [False, True]


def test_a_whole_batch_is_cordoned_first_and_only_later_nodes_are_tainted():
    cluster = nine().deploy("web", "w2", "w3", "w9").pin("db", "w4")
    cluster.protect("db", "db", pods=1, required=1)
    for name in ("w2", "w5"):
        cluster.nodes[name]["spec"]["taints"] = [PENDING_TAINT]
    kube_drain.run(cluster.drainer("w2"), "admitted", False, batch=["w3", "w4"], pending=["w5", "w6"])
    assert [name for name, one in cluster.nodes.items() if one["spec"].get("unschedulable")] == ["w2", "w3"]
    assert (taints(cluster), cluster.evicted) == ({"w5": [PENDING_TAINT], "w6": [PENDING_TAINT]}, {})


def taints(cluster):
    return {name: one["spec"]["taints"] for name, one in cluster.nodes.items() if one["spec"].get("taints")}


def test_a_taint_that_somebody_adds_meanwhile_is_kept():
    cluster, other = nine(), {"key": "broken", "effect": "NoExecute"}
    listed = copy.deepcopy(list(cluster.nodes.values()))
    cluster.kubectl.nodes = lambda: listed
    cluster.nodes["w2"]["spec"]["taints"], cluster.nodes["w2"]["metadata"]["resourceVersion"] = [other], "8"
    pending_taint.set_only(cluster.kubectl, ["w2"])
    assert taints(cluster) == {"w2": [other, PENDING_TAINT]}


def test_a_node_that_is_deleted_meanwhile_does_not_stop_the_removals():
    cluster, gone = nine(), Result(1, "", 'Error from server (NotFound): nodes "w1" not found')
    for name in ("w1", "w2"):
        cluster.nodes[name]["spec"]["taints"] = [PENDING_TAINT]
    cluster.runner.on("patch node w1", gone).on("get node w1", gone)
    pending_taint.set_only(cluster.kubectl, [])
    assert "w2" not in taints(cluster)


def test_a_rejected_taint_is_tried_once_and_after_the_removals():
    cluster = nine()
    cluster.nodes["w9"]["spec"]["taints"] = [PENDING_TAINT]
    cluster.runner.on("patch node w1", Result(1, "", 'admission webhook "policy" denied the request'))
    pending_taint.set_only(cluster.kubectl, ["w1", "w2"])
    assert taints(cluster) == {}


def test_batches_save_time_and_drains_cost_some():
    pods = dict.fromkeys(NODES, range(30))
    serial, together = ([[name] for name in NODES], [NODES[:1], NODES[1:]])
    assert [batch_plan.seconds(one, pods, 15) for one in (serial, together)] == [495, 110]
    assert batch_plan.seconds(serial, {}, 15) == 135
