# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.drain_preview import preview_drains
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import CORDONED, Policy
from ansible_collections.quorum.kubernetes.tests.unit.fakes.drained_cluster import Cluster
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import budget


def preview(cluster, batches=(["w1"], ["w2"]), **policy):
    hosts = {f"host-{node}": node for batch in batches for node in batch}
    return preview_drains(cluster.kubectl, hosts, Policy(**policy), list(cluster.nodes.values()), batches)


def test_a_pod_without_a_controller_needs_permission() -> None:
    cluster = Cluster().deploy("web", "w1", kind="")
    assert preview(cluster, [["w1"]], unmanaged=True)[:2] == ({"host-w1": ["default/web-0"]}, {"host-w1": []})
    with pytest.raises(QuorumError, match="E2551"):
        preview(cluster)


def test_downtime_needs_all_ready_pods_in_one_batch_and_no_budget() -> None:
    cluster = Cluster().deploy("one", "w1").deploy("packed", "w2", "w2").deploy("spread", "w1", "w2")
    cluster.deploy("broken", "w1", ready=False).deploy("agent", "w1", kind="DaemonSet").deploy("paced", "w1", "w1")
    cluster.lists["poddisruptionbudgets"] = [budget("paced", {"matchLabels": {"app": "paced"}}, allowed=1, healthy=2)]
    assert [line.split()[2] for line in preview(cluster).lines] == ["default/one:", "default/packed:"]
    assert "Deployment default/spread" in preview(cluster, [["w1", "w2"]]).lines[-1]


def test_the_plan_names_the_jobs_that_it_interrupts():
    cluster, job = Cluster(), {"kind": "Job", "restartPolicy": "Never"}
    cluster.deploy("running", "w1", "w1", **job).deploy("unready", "w1", ready=False, **job)
    cluster.deploy("elsewhere", "w2", **job).deploy("leaving", "w1", terminating=True, **job)
    cluster.deploy("finished", "w1", phase="Succeeded", **job).deploy("pending", "w1", phase="Pending", **job)
    assert [line.split(": ")[:2] for line in preview(cluster, [["w1"]]).lines] == [
        ["interrupted", "Job default/running"],
        ["interrupted", "Job default/unready"],
    ]


def test_the_plan_says_why_a_pod_cannot_move() -> None:
    cluster, tolerations = Cluster(), [{"key": "gpu", "operator": "Exists"}]
    cluster.nodes["w2"]["spec"]["taints"] = [{"key": "gpu", "effect": "NoSchedule"}]
    cluster.deploy("a", "w1", volumes=[{"persistentVolumeClaim": {"claimName": "data"}}]).deploy("b", "w1")
    cluster.deploy("c", "w1", tolerations=tolerations, nodeSelector={"name": "w1"})
    cluster.deploy("d", "w1", tolerations=tolerations)
    required = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "name", "operator": "In", "values": ["w1"]}]}]}
    spec = {"claimRef": {"namespace": "default", "name": "data"}, "nodeAffinity": {"required": required}}
    cluster.lists["persistentvolumes"] = [{"metadata": {"name": "pv"}, "spec": spec, "status": {"phase": "Bound"}}]
    assert [line.split()[-1] for line in preview(cluster).lines] == ["data", "tolerations", "tolerations", "w1"]


def test_a_rejection_stops_a_new_rollout_but_not_a_resumed_one() -> None:
    cluster = Cluster().deploy("web", "w1")
    cluster.rejection = 'admission webhook "policy" denied the request: no'
    with pytest.raises(QuorumError, match="E2507"):
        preview(cluster)
    assert preview(cluster, allow_downtime=True).pods["host-w1"]
    cluster.drainer("w2").cordon()
    assert preview(cluster).pods["host-w1"]


def test_kured_and_stuck_pods_are_reported() -> None:
    cluster = Cluster().deploy("stuck", "w1", phase="Failed", terminating=True).deploy("kured", "w2", kind="DaemonSet")
    cluster.pods[0]["metadata"]["finalizers"] = ["example.com/x"]
    assert "default/stuck-0" in preview(cluster).lines[0]
    assert preview(cluster).warnings[0].startswith("W2515")


def test_requests_do_not_grow_with_nodes_or_workloads() -> None:
    cluster = Cluster()
    for index in range(50):
        cluster.deploy(f"app{index}", "w1", f"w{index + 2}")
    preview(cluster, [[f"w{index}"] for index in range(52)])
    assert len(cluster.runner.calls) == 4


@pytest.mark.parametrize(("purpose", "end"), [("run 1", "w2"), ("maintenance 1", "available")])
def test_a_node_that_an_interrupted_run_has_cordoned_takes_pods_again(purpose: str, end: str) -> None:
    cluster = Cluster().deploy("web", "w2")
    cluster.nodes["w1"]["spec"]["unschedulable"] = True
    cluster.nodes["w1"]["metadata"]["annotations"] = {CORDONED: purpose}
    assert [line.split()[-1] for line in preview(cluster).lines] == [end]
