# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The next node goes only when the last one provides again what it did before.

Longhorn's and Rook's objects have the shapes that their controllers give them.
"""

import json
import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import kube_drain
from ansible_collections.quorum.kubernetes.tests.unit.fakes.drained_cluster import Cluster
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import node, pod

RECORD = "quorum.kubernetes/evicted-workloads"
UNREADY, READY = pod("", ready=False)["status"], pod("")["status"]


def run(cluster, state, name="w1", purpose="run", batch=(), **policy):
    drainer = cluster.drainer(name, **policy)
    drainer.purpose = purpose
    kube_drain.run(drainer, state, False, purpose == "maintenance" or state == "recorded", *[batch] * bool(batch))
    return [warning.split()[0] for warning in drainer.warnings]


def drain_and_uncordon(cluster):
    run(cluster, "drained")
    run(cluster, "schedulable")
    return cluster


def start_maintenance(cluster, *names):
    for state in ("cordoned", "drained"):
        warnings = [code for name in names for code in run(cluster, state, name, "maintenance")]
    return warnings


def come_back(cluster, name, node_name, status=READY):
    cluster.pod(name).update(status=status)
    cluster.pod(name)["spec"]["nodeName"] = node_name


def assert_stops(cluster, message):
    with pytest.raises(QuorumError, match=f"E2508.*{message}"):
        run(cluster, "recovered")


def assert_recovers(cluster):
    assert run(cluster, "recovered") == []
    assert not any(RECORD in one["metadata"]["annotations"] for one in cluster.nodes.values())


def with_driver():
    cluster = Cluster().deploy("driver", "w1", "w2", kind="DaemonSet")
    cluster.nodes["w1"]["status"]["allocatable"] = {"cpu": "2", "nvidia.com/gpu": "8", "example.com/unused": "0"}
    cluster.lists["csinodes"] = [{"metadata": {"name": "w1"}, "spec": {"drivers": [{"name": "rbd.csi.ceph.com"}]}}]
    return drain_and_uncordon(cluster)


def with_longhorn(*robustness):
    cluster = Cluster()
    for name in cluster.nodes:
        cluster.pin(f"im-{name}", name, kind="InstanceManager", restartPolicy="Never")
        cluster.pods[-1]["metadata"]["ownerReferences"][0]["apiVersion"] = "longhorn.io/v1beta2"
        cluster.replicas.clear()
        cluster.objects[f"instancemanager.longhorn.io/im-{name}"] = {"metadata": {}, "spec": {"nodeID": name}}
        cluster.protect(f"im-{name}", f"im-{name}", pods=1, required=1)
    volumes = [
        {"metadata": {"name": f"v{index}"}, "status": {"robustness": one}} for index, one in enumerate(robustness)
    ]
    replicas = [
        {"spec": {"nodeID": name, "volumeName": one["metadata"]["name"]}} for one in volumes for name in cluster.nodes
    ]
    cluster.lists.update(volumes=volumes, replicas=replicas)
    sleep = cluster.clock.sleep

    def delete_budget_after_cordon(seconds):
        sleep(seconds)
        cordoned = {f"im-{name}" for name, one in cluster.nodes.items() if one["spec"].get("unschedulable")}
        budgets = cluster.lists["poddisruptionbudgets"]
        budgets[:] = [one for one in budgets if one["metadata"]["name"] not in cordoned]

    cluster.clock.sleep = delete_budget_after_cordon
    return cluster


def test_a_driver_that_does_not_start_stops_this_run_and_the_next():
    cluster = with_driver()
    cluster.pod("driver-0")["status"] = UNREADY
    assert_stops(cluster, "DaemonSet default/driver has no ready pod on w1")
    with pytest.raises(QuorumError, match="E2508"):
        run(cluster, "admitted", "w2")
    cluster.pod("driver-0")["status"] = READY
    assert_recovers(cluster)


def test_a_driver_in_a_crash_loop_is_not_ready_between_its_crashes():
    cluster, running = with_driver(), {"running": {"startedAt": time.strftime("%FT%TZ", time.gmtime())}}
    cluster.pod("driver-0")["status"] = {**READY, "containerStatuses": [{"restartCount": 3, "state": running}]}
    assert_stops(cluster, "DaemonSet default/driver")


def test_devices_and_csi_drivers_must_be_registered_again():
    cluster = with_driver()
    cluster.nodes["w1"]["status"]["allocatable"]["nvidia.com/gpu"] = "0"
    cluster.lists["csinodes"][0]["spec"]["drivers"] = None
    assert_stops(cluster, r"CSIDriver rbd\.csi\.ceph\.com is not registered on w1; Resource nvidia\.com/gpu is not")


@pytest.mark.parametrize("change", ["deleted", "moved"])
def test_a_driver_that_was_removed_from_the_node_does_not_block(change):
    cluster = with_driver()
    del cluster.pods[0], cluster.lists["csinodes"]
    if change == "deleted":
        cluster.replicas.clear()
    cluster.templates["driver"] = {"nodeSelector": {"name": "w2"}} if change == "moved" else {}
    assert_recovers(cluster)


@pytest.mark.parametrize(("name", "ready"), [("w1", "True"), ("w2", "Unknown")])
def test_the_repair_of_a_broken_node_is_not_delayed(name, ready):
    cluster = with_driver()
    cluster.pod("driver-0")["status"] = UNREADY
    cluster.nodes["w2"]["status"]["conditions"][1]["status"] = ready
    run(cluster, "admitted", name)
    assert sum(cluster.clock.slept) == 0


def test_longhorn_gets_its_instance_manager_back_and_rebuilds_what_was_healthy():
    cluster = drain_and_uncordon(with_longhorn("healthy", "degraded"))
    cluster.lists["volumes"][0]["status"]["robustness"] = "degraded"
    assert_stops(cluster, "InstanceManager default/im-w1 has 0 of 1")
    come_back(cluster, "im-w1-0", "w1")
    assert_stops(cluster, r"replicas: Volume default/v0 is degraded\.")
    cluster.lists["volumes"][0]["status"]["robustness"] = "healthy"
    assert_recovers(cluster)


@pytest.mark.parametrize("shard_node", ["w1", "w2"])
def test_an_erasure_coded_volume_is_awaited_if_it_has_a_shard_on_the_node(shard_node):
    cluster = with_longhorn("healthy")
    cluster.lists.update(replicas=[], shards=[{"spec": {"nodeID": shard_node, "shardGroupName": "v0"}}])
    come_back(drain_and_uncordon(cluster), "im-w1-0", "w1")
    cluster.lists["volumes"][0]["status"]["robustness"] = "degraded"
    if shard_node == "w1":
        assert_stops(cluster, r"Volume default/v0 is degraded")
        cluster.lists["volumes"][0]["status"]["robustness"] = "healthy"
    assert_recovers(cluster)


def test_the_next_removal_waits_for_the_volumes_of_a_deleted_node():
    cluster = with_longhorn("healthy")
    cluster.nodes["w3"] = node("w3", labels={}, annotations={})
    cluster.runner.on("delete node", lambda *_call: cluster.nodes.pop("w1") and Result(0))
    cluster.drainer().drain(wait_for_workloads=True)
    cluster.lists["volumes"][0]["status"]["robustness"] = "degraded"
    run(cluster, "absent")
    for name in ("w2", "w3"):
        with pytest.raises(QuorumError, match=r"E2508.*Volume default/v0 is degraded"):
            run(cluster, "admitted", name)


@pytest.mark.parametrize("phase", ["Succeeded", "Failed"])
def test_a_workflow_with_a_budget_need_not_return_once_it_has_finished(phase):
    cluster = with_longhorn()
    drain_and_uncordon(cluster).objects["instancemanager.longhorn.io/im-w1"]["status"] = {"phase": phase}
    assert_recovers(cluster)


def test_a_budget_must_allow_a_disruption_again_unless_its_pods_were_scaled_down():
    cluster = Cluster().deploy("search", "w1", "w2", "w2")
    status = cluster.protect("search", "search", pods=3, required=2)["status"]
    drain_and_uncordon(cluster)
    status.update(disruptionsAllowed=0, desiredHealthy=3)
    assert_stops(cluster, "PodDisruptionBudget default/search allows no disruption")
    status.update(expectedPods=2, currentHealthy=2, desiredHealthy=2)
    assert_recovers(cluster)


def test_rook_must_have_removed_its_blocking_budgets():
    cluster = Cluster().deploy("osd-0", "w1").deploy("osd-1", "w2").deploy("mgr", "w2")
    cluster.protect("closed-before", "mgr", pods=1, required=1, owner="ceph")
    cluster.protect("rook-ceph-osd", "osd-0", "osd-1", pods=2, required=1, owner="ceph")
    budgets = drain_and_uncordon(cluster).lists["poddisruptionbudgets"]
    budgets.pop()
    cluster.protect("rook-ceph-osd-host-w2", "osd-1", pods=1, required=1, owner="ceph")
    assert_stops(cluster, "rook-ceph-osd-host-w2 of Database default/ceph allows no disruption")
    budgets.pop()  # also if its user has turned the budgets off
    assert_recovers(cluster)


def test_the_end_of_a_maintenance_waits_for_its_pinned_pods():
    cluster = Cluster().pin("db-w1", "w1").pin("db-w2", "w2")
    assert start_maintenance(cluster, "w1") == ["W2509"]
    run(cluster, "schedulable")
    come_back(cluster, "db-w1-0", "w1", UNREADY)
    assert_stops(cluster, "db-w1 has 0 of 1")
    with pytest.raises(QuorumError, match="E2508"):
        start_maintenance(cluster, "w2")
    assert list(cluster.evicted) == ["db-w1-0"]


@pytest.mark.parametrize("shared", ["owner", "budget", "volume"])
def test_a_node_in_maintenance_blocks_another_member_of_its_application_at_once(shared):
    cluster = with_longhorn("healthy") if shared == "volume" else Cluster()
    if shared == "owner":
        cluster.pin("db", "w1", "w2", kind="StatefulSet")
    cluster.pin("osd-0", "w1").pin("osd-1", "w2").pin("other", "w3")
    cluster.nodes["w3"] = node("w3", labels={"name": "w3"}, annotations={})
    status = cluster.protect("osd", "osd-0", "osd-1", pods=2, required=1)["status"] if shared == "budget" else {}
    sleep = cluster.clock.sleep
    cluster.clock.sleep = lambda seconds: (sleep(seconds), status.update(disruptionsAllowed=0, currentHealthy=1))
    start_maintenance(cluster, "w1")
    for volume in cluster.lists.get("volumes", ()):
        volume["status"]["robustness"] = "degraded"
    before = cluster.clock()
    with pytest.raises(QuorumError, match=r"E2508 w2 shares an application with w1.*--tags end"):
        run(cluster, "admitted", "w2")
    assert run(cluster, "admitted", "w2", allow_downtime=True) == ["W2509"]
    assert run(cluster, "admitted", "w2", batch=["w1"]) == run(cluster, "admitted", "w3") == []
    assert cluster.clock() == before


def test_nodes_that_entered_maintenance_together_may_leave_it_one_by_one():
    cluster = Cluster().pin("db", "w1", "w2", kind="StatefulSet")
    assert start_maintenance(cluster, "w1", "w2") == ["W2509", "W2509"]
    run(cluster, "schedulable")
    come_back(cluster, "db-0", "w1", UNREADY)
    assert_stops(cluster, "db has 0 of 2")
    come_back(cluster, "db-0", "w1")
    assert run(cluster, "recovered") == ["W2509"]
    run(cluster, "schedulable", "w2")
    assert_stops(cluster, "db has 1 of 2")


def test_a_refused_maintenance_leaves_no_record():
    cluster = Cluster().deploy("web", "w1")
    cluster.rejection = 'admission webhook "policy" denied the request: no'
    with pytest.raises(QuorumError, match="E2507"):
        start_maintenance(cluster, "w1")
    assert cluster.nodes["w1"]["metadata"] == Cluster().nodes["w1"]["metadata"]


def test_a_restarted_kubelet_gets_time_to_report_its_unready_pods():
    cluster = Cluster().deploy("web", "w1", "w2")
    run(cluster, "recorded")
    sleep = cluster.clock.sleep
    cluster.clock.sleep = lambda seconds: (sleep(seconds), cluster.pods[0].update(status=UNREADY))
    assert_stops(cluster, "web has 1 of 2")
    assert (cluster.evicted, cluster.nodes["w1"]["spec"]) == ({}, {})


def test_the_wait_of_a_killed_run_keeps_the_record_of_a_later_one():
    cluster = with_driver()
    cluster.pod("driver-0")["status"], killed = UNREADY, cluster.drainer()
    killed.sleep = lambda _seconds: (cluster.pod("driver-0").update(status=READY), run(cluster, "drained"))
    killed.wait_for_workloads()
    assert RECORD in cluster.nodes["w1"]["metadata"]["annotations"]


def test_a_record_of_release_1_1_0_is_waited_for():
    cluster = Cluster().deploy("web", "w1", "w2")
    stored = json.dumps({"apps/Deployment/default/web": 2})
    cluster.nodes["w1"]["metadata"].update(labels={RECORD: "true"}, annotations={RECORD: stored})
    cluster.pods[0]["status"] = UNREADY
    assert_stops(cluster, "web has 1 of 2")


def test_a_node_that_a_failed_run_left_cordoned_blocks_the_other_member():
    cluster = Cluster().pin("db", "w1", "w2", kind="StatefulSet")
    run(cluster, "drained")
    with pytest.raises(QuorumError, match="E2508 w2 shares an application with w1"):
        run(cluster, "admitted", "w2")
    assert run(cluster, "admitted", "w1") == []


def test_a_node_that_goes_down_after_its_uncordon_stops_this_run_and_the_next():
    cluster = drain_and_uncordon(Cluster().pin("db", "w1", "w2", kind="StatefulSet"))
    cluster.nodes["w1"]["status"]["conditions"][1]["status"] = "Unknown"
    assert_stops(cluster, "db has 1 of 2")
    with pytest.raises(QuorumError, match=r"E2508 w2 shares an application with w1(?!.*maintenance)"):
        run(cluster, "admitted", "w2")


@pytest.mark.parametrize(("broken", "message"), [("db", "db has 0 of 1"), ("budget", "allows no disruption")])
def test_an_unrelated_maintenance_does_not_shorten_the_wait(broken, message):
    cluster = Cluster().deploy("agent", "w3", kind="DaemonSet").deploy("web", "w1", "w2", "w3")
    cluster.nodes["w3"] = node("w3", labels={"name": "w3"}, annotations={})
    status = cluster.protect("web", "web", pods=3, required=2)["status"]
    start_maintenance(cluster, "w3")
    drain_and_uncordon(cluster.pin("db", "w1") if broken == "db" else cluster)
    status["disruptionsAllowed"] = int(broken != "budget")
    assert_stops(cluster, message)


def test_a_taint_does_not_hide_a_broken_driver():
    cluster = with_driver()
    cluster.nodes["w1"]["spec"]["taints"] = [{"key": "gpu", "effect": "NoSchedule"}]
    cluster.pod("driver-0")["status"] = UNREADY
    assert_stops(cluster, "DaemonSet default/driver")


def test_a_broken_driver_and_the_budget_of_a_job_do_not_block():
    cluster = Cluster().deploy("driver", "w1", kind="DaemonSet", ready=False)
    cluster.lists["csinodes"] = [{"metadata": {"name": "w1"}, "spec": {"drivers": [{"name": "csi.example.com"}]}}]
    cluster.deploy("job", "w1", "w2", kind="Job", restartPolicy="Never")
    status = cluster.protect("job", "job", pods=2, required=1)["status"]
    run(cluster, "recorded")
    status.update(disruptionsAllowed=0, currentHealthy=0)
    del cluster.lists["csinodes"]
    assert_recovers(cluster)
