# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A drain removes no pod that cannot be replaced, and the next drain waits for the replacements."""

import time
from unittest.mock import Mock

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain import drainer as drainer_module
from ansible_collections.quorum.kubernetes.plugins.modules import kube_drain
from ansible_collections.quorum.kubernetes.tests.unit.fakes.drained_cluster import Cluster
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import pod

DOWN = 'Error from server (InternalError): failed calling webhook "policy.example.com": connection refused'
UNREADY, READY = pod("", ready=False)["status"], pod("")["status"]
CLAIM = [{"persistentVolumeClaim": {"claimName": "data"}}]


def codes(drainer):
    return [warning.split()[0] for warning in drainer.warnings]


def during_sleeps(cluster, action):
    drainer = cluster.drainer()
    drainer.sleep = lambda seconds: (cluster.clock.sleep(seconds), action(sum(cluster.clock.slept)))
    return drainer


def broken_by_a_drain(**parts):
    cluster = Cluster().deploy("web", "w1", "w2", **parts)
    cluster.next_status = UNREADY
    cluster.drainer().drain()
    cluster.drainer().drain()  # as after a killed run
    cluster.drainer().uncordon(True)
    return cluster


def with_webhook(*nodes, **settings):
    cluster = Cluster().deploy("policy", *nodes).deploy("web", "w1")
    webhook = {
        "name": "policy.example.com",
        "clientConfig": {"service": {"namespace": "default", "name": "policy"}},
        "rules": [{"operations": ["CREATE"], "apiGroups": [""], "resources": ["pods"]}],
    }
    cluster.lists["validatingwebhookconfigurations"] = [{"webhooks": [webhook | settings]}]
    cluster.objects["service/policy"] = {"spec": {"selector": {"app": "policy"}}}
    return cluster


@pytest.mark.parametrize("kind", ["ReplicaSet", "StatefulSet", "Database"])
def test_a_webhook_that_is_down_stops_the_drain_before_any_change(kind):
    cluster = Cluster().deploy("web", "w1", kind=kind)
    cluster.rejection = DOWN
    with pytest.raises(QuorumError, match=r"E2507.*default/web.*policy\.example\.com"):
        cluster.drainer().drain()
    assert (cluster.evicted, cluster.nodes["w1"]["spec"]) == ({}, {})
    drainer = cluster.drainer(allow_downtime=True)
    assert (drainer.drain(), codes(drainer)) == (["default/web-0"], ["W2509"])


def test_a_webhook_gets_time_to_return():
    cluster = Cluster().deploy("web", "w1")
    cluster.rejection = DOWN
    assert during_sleeps(cluster, lambda now: setattr(cluster, "rejection", DOWN * (now < 30))).drain()


def test_admission_is_checked_again_before_later_evictions():
    cluster = with_webhook("w1", "w1")
    with pytest.raises(QuorumError, match="E2507"):
        during_sleeps(cluster, lambda _now: setattr(cluster, "rejection", DOWN)).drain()
    assert list(cluster.evicted) == ["web-0"]


@pytest.mark.parametrize(("node_ready", "pod_ready"), [("Unknown", True), ("True", False)])
def test_dead_nodes_and_broken_workloads_do_not_block(node_ready, pod_ready):
    cluster = Cluster().deploy("web", "w1", ready=pod_ready)
    cluster.nodes["w1"]["status"]["conditions"][1]["status"] = node_ready
    cluster.rejection, cluster.next_status = DOWN, UNREADY
    assert cluster.drainer().drain(wait_for_workloads=True)


def test_jobs_and_crash_loops_need_not_become_ready():
    cluster = Cluster().deploy("crashing", "w1").deploy("job", "w1", kind="Workflow", restartPolicy="Never")
    cluster.pods[0]["status"]["containerStatuses"] = [{"restartCount": 4}]
    cluster.pods[0]["status"]["conditions"][0]["lastTransitionTime"] = time.strftime("%FT%TZ", time.gmtime())
    cluster.next_status = UNREADY
    assert cluster.drainer().drain(wait_for_workloads=True)


def test_the_pods_of_a_webhook_go_last_and_one_at_a_time():
    cluster = with_webhook("w1", "w1")
    cluster.drainer().drain()
    assert cluster.evicted["web-0"] < cluster.evicted["policy-0"] < cluster.evicted["policy-1"]


@pytest.mark.parametrize(("resource", "is_last"), [("pods/*", True), ("*/*", True), ("pods/exec", False)])
def test_a_wildcard_for_subresources_includes_the_pods(resource, is_last):
    cluster = with_webhook("w1", "w1", rules=[{"operations": ["*"], "apiGroups": [""], "resources": [resource]}])
    cluster.drainer().drain()
    assert (cluster.evicted["web-0"] < cluster.evicted["policy-0"]) == is_last


def test_the_drains_of_a_batch_take_turns_with_the_pods_of_a_webhook(tmp_path, monkeypatch):
    cluster = with_webhook("w1", "w2")
    del cluster.pods[2:]
    first, other, evict = cluster.drainer(), cluster.drainer("w2"), drainer_module.evict
    first.lock_path = other.lock_path = str(tmp_path)
    other.sleep = Mock(side_effect=InterruptedError)

    def evict_during_the_other_drain(kubectl, evicted):
        monkeypatch.setattr(drainer_module, "evict", evict)
        with pytest.raises(InterruptedError):
            other.drain()
        assert not cluster.evicted
        return evict(kubectl, evicted)

    monkeypatch.setattr(drainer_module, "evict", evict_during_the_other_drain)
    first.drain()
    other.sleep = cluster.clock.sleep
    assert "default/policy-1" in other.drain()


def test_a_node_stays_in_maintenance_when_the_workloads_of_another_do_not_recover():
    cluster = broken_by_a_drain()
    drainer = cluster.drainer("w2")
    drainer.purpose = "maintenance"
    drainer.cordon()
    with pytest.raises(QuorumError, match="E2508"):
        drainer.drain(wait_for_workloads=True)
    assert cluster.nodes["w2"]["spec"]["unschedulable"]


def test_the_volumes_of_a_node_that_goes_down_during_its_drain_are_not_waited_for():
    cluster = Cluster().deploy("db", "w1")
    status = cluster.nodes["w1"]["status"]
    status["volumesInUse"] = ["kubernetes.io/csi/disk^1"]
    during_sleeps(cluster, lambda _now: status["conditions"][1].update(status="Unknown")).drain()
    assert sum(cluster.clock.slept) < 10


def test_the_only_pod_of_a_webhook_stays_if_it_must_admit_its_replacement():
    with pytest.raises(QuorumError, match=r"E2507.*policy\.example\.com"):
        with_webhook("w1").drainer().drain()
    assert with_webhook("w1", "w2").drainer().drain()
    assert with_webhook("w1", failurePolicy="Ignore").drainer().drain()
    assert with_webhook("w1", namespaceSelector={"matchLabels": {"tenant": "true"}}).drainer().drain()


@pytest.mark.parametrize("kind", ["ReplicaSet", "Database"])
def test_a_lost_replica_stops_this_run_and_the_next(kind):
    cluster = broken_by_a_drain(kind=kind)
    with pytest.raises(QuorumError, match=r"E2508.*default/web has 1 of 2"):
        cluster.drainer("w2").drain()
    with pytest.raises(QuorumError, match="E2508"):
        cluster.drainer().wait_for_workloads()
    assert list(cluster.evicted) == ["web-0"]


@pytest.mark.parametrize("way_out", ["repaired", "scaled", "deleted", "allowed"])
def test_every_way_out_removes_the_record(way_out):
    cluster = broken_by_a_drain()
    cluster.replicas = {"scaled": {"web": 1}, "deleted": {}}.get(way_out, {"web": 5})
    cluster.pods[0]["status"] = READY if way_out == "repaired" else UNREADY
    drainer = cluster.drainer(allow_downtime=way_out == "allowed")
    drainer.wait_for_workloads()
    assert codes(drainer) == ["W2509"] * (way_out == "allowed")
    assert cluster.nodes["w1"]["metadata"] == Cluster().nodes["w1"]["metadata"]


def test_the_drains_of_a_batch_do_not_wait_for_each_other():
    cluster = Cluster().deploy("web", "w1", "w2")
    cluster.next_status = UNREADY
    assert all(cluster.drainer(name).drain() for name in ("w1", "w2"))


def test_each_ready_pod_extends_the_timeout():
    cluster = Cluster().deploy("web", "w1", "w1", "w1")
    cluster.next_status = UNREADY
    drainer = during_sleeps(cluster, lambda now: [one.update(status=READY) for one in cluster.pods[: int(now / 200)]])
    drainer.drain(wait_for_workloads=True)
    assert sum(cluster.clock.slept) >= 600


@pytest.mark.parametrize(
    ("message", "volumes", "stops"),
    [("untolerated taint", [], False), ("Insufficient cpu", CLAIM, False), ("Insufficient cpu", [], True)],
)
def test_a_node_may_leave_with_its_own_workloads_but_not_with_needed_capacity(message, volumes, stops):
    cluster = Cluster().deploy("web", "w1", volumes=volumes)
    scheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    cluster.next_status, drainer = {"conditions": [scheduled]}, cluster.drainer()
    if stops:
        with pytest.raises(QuorumError, match=f"E2508.*{message}"):
            drainer.drain(wait_for_workloads=True)
    else:
        drainer.drain(wait_for_workloads=True)
        assert codes(drainer) == ["W2509"]
    assert bool(cluster.nodes["w1"]["spec"]["unschedulable"]) is not stops


def test_a_finished_pod_with_a_finalizer_is_not_waited_for():
    cluster = Cluster().deploy("stuck", "w1", phase="Failed", terminating=True)
    cluster.pods[0]["metadata"]["finalizers"] = ["example.com/x"]
    assert cluster.drainer().drain() == []


@pytest.mark.parametrize(("seconds", "warnings"), [(40, []), (999, ["W2514"])])
def test_volumes_detach_except_those_of_daemon_sets(seconds, warnings):
    cluster = Cluster().deploy("db", "w1").deploy("agent", "w1", kind="DaemonSet", volumes=CLAIM)
    cluster.objects["pvc/data"] = {"spec": {"volumeName": "agent"}}
    cluster.objects["pv/agent"] = {"spec": {"csi": {"driver": "disk", "volumeHandle": "1"}}}
    attached = [{"name": "kubernetes.io/csi/disk^2"}]
    cluster.nodes["w1"]["status"].update(volumesInUse=["kubernetes.io/csi/disk^1"], volumesAttached=attached)
    drainer = during_sleeps(cluster, lambda now: now >= seconds and attached.clear())
    drainer.drain()
    assert (codes(drainer), sum(cluster.clock.slept)) == (warnings, pytest.approx(min(seconds, 300), abs=5))


def maintain(cluster, state):
    """One task of the maintenance role, which cordons all its nodes before it drains the first."""
    drainer = cluster.drainer()
    drainer.purpose = "maintenance"
    kube_drain.run(drainer, state, own_cordon_only=False, wait_for_workloads=True)


@pytest.mark.parametrize("earlier_states", [[], ["cordoned", "drained"]])
@pytest.mark.parametrize(("rejection", "code"), [(DOWN, "E2507"), ("", "E2508")])
def test_a_refused_maintenance_keeps_only_an_earlier_cordon(earlier_states, rejection, code):
    cluster = Cluster()
    for state in [*earlier_states, "cordoned"]:
        maintain(cluster, state)
    cluster.deploy("web", "w1")
    cluster.rejection, cluster.next_status = rejection, UNREADY
    with pytest.raises(QuorumError, match=code):
        maintain(cluster, "drained")
    assert bool(cluster.nodes["w1"]["spec"]["unschedulable"]) == bool(earlier_states)


def test_a_record_that_cannot_be_removed_is_an_error_unless_its_node_was_deleted():
    cluster = broken_by_a_drain()
    cluster.pods[0]["status"] = READY
    cluster.runner.on("patch node", Result(1, "", "(InternalError)"), Result(1, "", "(NotFound)"))
    with pytest.raises(QuorumError, match="E2012"):
        cluster.drainer().wait_for_workloads()
    cluster.runner.on("get node w1", Result(1, "", "(NotFound)"))
    cluster.drainer().wait_for_workloads()


def test_an_unreadable_workload_is_waited_for_until_its_crd_is_deleted():
    cluster, error = broken_by_a_drain(kind="Database"), "conversion webhook for example.com/v1 failed"
    cluster.runner.on("get database.example.com", lambda *_call: Result(1, "", error))
    with pytest.raises(QuorumError, match="E2508"):
        cluster.drainer().wait_for_workloads()
    error = """error: the server doesn't have a resource type "database"\n"""
    cluster.drainer().wait_for_workloads()
    assert cluster.nodes["w1"]["metadata"] == Cluster().nodes["w1"]["metadata"]
