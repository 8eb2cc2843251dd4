# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A drain that kubectl could finish does, and one that cannot is refused before it evicts anything."""

import time

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.drain_preview import preview_drains
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import Policy
from ansible_collections.quorum.kubernetes.plugins.modules import kube_drain
from ansible_collections.quorum.kubernetes.tests.unit.fakes.drained_cluster import Cluster


def plan(cluster, **policy):
    preview = preview_drains(cluster.kubectl, {"w1": "w1"}, Policy(**policy), list(cluster.nodes.values()), [["w1"]])
    return list(map(str, preview.blocked["w1"])), preview.lines


def single_instance():
    cluster = Cluster().pin("pg", "w1", kind="Database").deploy("other", "w1")
    cluster.protect("pg-primary", "pg", pods=1, required=1, owner="pg")
    return cluster


def two_pinned_members():
    cluster = Cluster().pin("db", "w1", "w1", "w2", kind="StatefulSet").deploy("other", "w1")
    cluster.protect("db", "db", pods=3, required=2)
    return cluster


def overlapping_budgets():
    cluster = Cluster().deploy("web", "w1", "w2").deploy("other", "w1")
    for name in ("one", "two"):
        cluster.protect(name, "web", pods=2, required=1)
    return cluster


def primary(kind, owner):
    """CloudNativePG owns its budget. Zalando's operator does not, and has a StatefulSet."""
    cluster = Cluster().pin("pg", "w1", "w2", kind=kind)
    cluster.pods[0]["metadata"]["labels"]["role"] = "primary"
    cluster.protect("pg-primary", pods=1, required=1, owner=owner)["spec"]["selector"] = {
        "matchLabels": {"role": "primary"}
    }
    return cluster


def blocked_by_rook():
    cluster = Cluster().pin("osd", "w1")
    cluster.protect("rook-ceph-osd-host-w1", "osd", pods=1, required=1, owner="ceph")
    return cluster


def instance_manager():
    cluster = Cluster().pin("im", "w1", kind="InstanceManager", restartPolicy="Never")
    cluster.protect("im", "im", pods=1, required=1)
    return cluster


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (single_instance, "default/pg-primary of Database default/pg requires 1 of 1"),
        (two_pinned_members, "requires 2 of 3 pods to stay ready, and 2 can run only on this node"),
        (overlapping_budgets, "several PodDisruptionBudgets"),
    ],
)
def test_a_budget_that_cannot_open_is_found_before_the_cordon(make, message):
    cluster = make()
    with pytest.raises(QuorumError, match=f"E2502.*{message}.*kube_drain_ignore_budgets") as caught:
        cluster.drainer(allow_downtime=True).drain()
    assert (cluster.evicted, cluster.nodes["w1"]["spec"], "minAvailable" in str(caught.value)) == ({}, {}, False)
    assert message in plan(cluster)[0][0]


def test_a_maintenance_is_refused_before_it_cordons_any_node():
    drainer = single_instance().drainer("w2")
    drainer.purpose = "maintenance"
    with pytest.raises(QuorumError, match="E2502 cannot drain w1"):
        kube_drain.run(drainer, "admitted", own_cordon_only=False, batch=["w1"])


@pytest.mark.parametrize(
    "make", [lambda: primary("Database", "pg"), lambda: primary("StatefulSet", ""), blocked_by_rook, instance_manager]
)
def test_a_budget_that_an_operator_may_open_is_waited_for(make):
    cluster = make()
    blocked, lines = plan(cluster)
    assert blocked == []
    assert lines[0].startswith("the drain of w1 waits for PodDisruptionBudget")
    assert not any(line.startswith("interrupted") for line in lines)
    drainer = cluster.drainer()
    drainer.sleep = lambda _seconds: cluster.lists.clear()
    assert drainer.drain()


def test_pods_with_a_common_budget_have_no_downtime():
    cluster = Cluster().pin("osd-0", "w1").pin("osd-1", "w2")
    cluster.protect("osd", "osd-0", "osd-1", pods=2, required=1)
    assert plan(cluster) == ([], [])


def test_the_pods_of_ignored_budgets_are_deleted_last_and_before_their_storage():
    cluster = single_instance().pin("storage", "w1", priority=1000)
    cluster.protect("storage", "storage", pods=1, required=1)
    ignored = ["default/pg-primary", "default/storage"]
    assert plan(cluster, ignored_budgets=ignored)[0] == []
    cluster.drainer(ignored_budgets=ignored).drain()
    assert cluster.evicted["other-0"] < cluster.deleted["pg-0"] < cluster.deleted["storage-0"]


def test_other_budgets_are_still_respected():
    cluster = instance_manager().pin("pg", "w1")
    cluster.protect("pg", "pg", pods=1, required=1)
    with pytest.raises(QuorumError, match=r"E2502.*timed out.*default/im") as caught:
        cluster.drainer(ignored_budgets=["default/pg", "other/im"]).drain()
    assert (list(cluster.deleted), "minAvailable" in str(caught.value)) == (["pg-0"], False)


def test_a_replacement_that_returns_to_the_node_is_not_evicted():
    cluster, evictions = Cluster().deploy("usb", "w1"), []

    def recreate(one):
        evictions.append(one["metadata"]["uid"])
        one["metadata"]["uid"] += "+"
        return Result(0)

    cluster.replace = recreate
    assert cluster.drainer().drain(wait_for_workloads=True) == ["default/usb-0"]
    assert evictions == ["uid-usb-0"]


@pytest.mark.parametrize(("seconds", "finishes"), [(590, True), (700, False)])
def test_a_pod_gets_its_whole_grace_period(seconds, finishes):
    cluster = Cluster().deploy("slow", "w1")
    end = time.strftime("%FT%TZ", time.gmtime(time.time() + 600))
    cluster.replace = lambda one: one["metadata"].update(deletionTimestamp=end) or Result(0)
    drainer = cluster.drainer()
    drainer.sleep = lambda pause: (
        cluster.clock.sleep(pause),
        sum(cluster.clock.slept) > seconds and cluster.pods.clear(),
    )
    if finishes:
        assert drainer.drain()
    else:
        with pytest.raises(QuorumError, match=r"E2502.*still terminating"):
            drainer.drain()


def requiring(container, volumes=(), kind="ReplicaSet"):
    spec = {"containers": [container], "volumes": list(volumes)}
    cluster = Cluster().deploy("web", "w1", kind=kind, **spec)
    cluster.templates["web"] = spec
    return cluster


MOUNTS = {"volumeMounts": [{"name": "v"}]}


@pytest.mark.parametrize(
    ("container", "volume", "kind"),
    [
        ({"envFrom": [{"configMapRef": {"name": "x"}}]}, {}, "ConfigMap"),
        ({"env": [{"valueFrom": {"secretKeyRef": {"name": "x"}}}]}, {}, "Secret"),
        (MOUNTS, {"secret": {"secretName": "x"}}, "Secret"),
        (MOUNTS, {"projected": {"sources": [{"secret": {"name": "x"}}]}}, "Secret"),
        ({}, {"persistentVolumeClaim": {"claimName": "x"}}, "PersistentVolumeClaim"),
    ],
)
def test_a_pod_that_could_not_start_again_is_not_evicted(container, volume, kind):
    cluster = requiring(container, [{"name": "v", **volume}])
    cluster.lists["persistentvolumeclaims"] = [{"metadata": {"name": "x", "deletionTimestamp": "now"}}]
    for refused in (lambda: plan(cluster), cluster.drainer().drain):
        with pytest.raises(QuorumError, match=f"E2507.*default/web.*{kind} default/x"):
            refused()
    assert plan(cluster, allow_downtime=True)[1][0].startswith("cannot restart: Deployment default/web")
    cluster.lists[f"{kind.lower()}s"] = [{"metadata": {"name": "x"}}]
    assert plan(cluster)[0] == []
    assert cluster.drainer().drain()


def test_optional_unmounted_and_superseded_objects_may_be_gone():
    superseded = requiring({"envFrom": [{"secretRef": {"name": "x"}}]})
    superseded.templates.clear()
    optional = requiring({"envFrom": [{"secretRef": {"name": "x", "optional": True}}]})
    for cluster in (superseded, optional, requiring({}, [{"name": "v", "configMap": {"name": "x"}}])):
        assert plan(cluster)[0] == []
        assert cluster.drainer().drain()


def test_a_daemon_set_needs_its_objects_only_for_a_reboot():
    cluster = requiring({"envFrom": [{"secretRef": {"name": "x"}}]}, kind="DaemonSet")
    assert plan(cluster) == ([], [])
    with pytest.raises(QuorumError, match=r"E2507.*DaemonSet default/web"):
        preview_drains(cluster.kubectl, {}, Policy(), list(cluster.nodes.values()), [["w1"]], rebooted=["w1"])


def test_ignored_storage_stays_while_a_budget_holds_its_user():
    cluster = blocked_by_rook().pin("nfs", "w1", priority=1000)
    cluster.protect("nfs", "nfs", pods=1, required=1)
    with pytest.raises(QuorumError, match="E2502"):
        cluster.drainer(ignored_budgets=["default/nfs"]).drain()
    assert cluster.deleted == {}
