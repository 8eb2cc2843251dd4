"""Which hosts can be removed, in which order, and with which steps."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.quorum import ControlPlane, MemberView
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import removal_plan
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle.removal_plan import HostToRemove

Json = dict[str, Any]


class Cluster:
    """Control planes cp1..cpN with an etcd member each, and workers w1, w2. `dead` hosts are unreachable."""

    def __init__(self, control_planes: int = 3, dead: tuple[str, ...] = ()) -> None:
        names = [f"cp{number}" for number in range(1, control_planes + 1)]
        self.dead = dead
        self.nodes = [self._node(name, ["control-plane"]) for name in names]
        self.nodes += [self._node(name, []) for name in ("w1", "w2")]
        self.members = [
            MemberView(f"id-{name}", name, (f"https://{name}.example:2380",), responds=name not in dead)
            for name in names
        ]
        self.control_planes = [ControlPlane(name, name not in dead) for name in names]

    def plan(self, *hosts: str | HostToRemove, **options: Any) -> list[removal_plan.Removal]:
        """Plan the removal of these hosts."""
        leaving = [
            host
            if isinstance(host, HostToRemove)
            else HostToRemove(host, host, reachable=host not in self.dead, control_plane=host.startswith("cp"))
            for host in hosts
        ]
        return removal_plan.plan(leaving, self.nodes, self.members, self.control_planes, **options)

    def _node(self, name: str, roles: list[str]) -> Json:
        return {"name": name, "roles": roles, "ready": name not in self.dead}


def test_a_worker_is_drained_reset_and_deleted() -> None:
    assert Cluster().plan("w1") == [removal_plan.Removal("w1", removal_plan.WORKER, True, False, True, True)]


def test_a_dead_worker_is_only_deleted() -> None:
    assert Cluster(dead=("w2",)).plan("w2") == [
        removal_plan.Removal("w2", removal_plan.WORKER, False, False, False, True)
    ]


def test_a_control_plane_also_leaves_etcd() -> None:
    assert Cluster().plan("cp2") == [removal_plan.Removal("cp2", removal_plan.CONTROL_PLANE, True, True, True, True)]


def test_workers_go_first_then_dead_control_planes_then_healthy_ones() -> None:
    planned = Cluster(5, dead=("cp4",)).plan("cp5", "cp4", "w1")
    assert [(one.host, one.kind) for one in planned] == [
        ("w1", removal_plan.WORKER),
        ("cp4", removal_plan.DEAD_CONTROL_PLANE),
        ("cp5", removal_plan.CONTROL_PLANE),
    ]


def test_two_of_three_control_planes_may_leave_one_after_another() -> None:
    assert [one.host for one in Cluster().plan("cp2", "cp3")] == ["cp2", "cp3"]


@pytest.mark.parametrize("dead", [(), ("cp2", "cp3")])
def test_the_last_healthy_control_plane_stays(dead: tuple[str, ...]) -> None:
    cluster = Cluster(3 if dead else 1, dead)
    with pytest.raises(QuorumError, match="E1002 no healthy control plane would remain after removing cp1"):
        cluster.plan("cp1")


def test_a_healthy_control_plane_is_not_removed_while_another_is_down() -> None:
    with pytest.raises(QuorumError, match=r"E1003 cp3 cannot be removed: .*quorum"):
        Cluster(3, dead=("cp2",)).plan("cp3")


def test_the_dead_one_may_leave_and_the_healthy_one_after_it() -> None:
    assert [one.host for one in Cluster(3, dead=("cp2",)).plan("cp3", "cp2")] == ["cp2", "cp3"]


def test_an_already_removed_host_needs_no_step() -> None:
    assert Cluster().plan(HostToRemove("w9", "w9", installed=False)) == [
        removal_plan.Removal("w9", removal_plan.NOTHING, False, False, False, False)
    ]


def test_an_interrupted_removal_resumes() -> None:
    cluster = Cluster()
    cluster.members.pop()
    assert cluster.plan("cp3") == [removal_plan.Removal("cp3", removal_plan.CONTROL_PLANE, True, False, True, True)]
    cluster.nodes = [node for node in cluster.nodes if node["name"] != "w1"]
    assert cluster.plan("w1") == [removal_plan.Removal("w1", removal_plan.WORKER, False, False, True, False)]


def test_a_host_that_was_reset_a_moment_ago_is_not_drained() -> None:
    """Its Node stays Ready until the node lease expires."""
    cluster = Cluster()
    assert cluster.plan(HostToRemove("w1", "w1", installed=False)) == [
        removal_plan.Removal("w1", removal_plan.WORKER, False, False, False, True)
    ]
    cluster.members.pop()
    assert cluster.plan(HostToRemove("cp3", "cp3", installed=False, control_plane=True)) == [
        removal_plan.Removal("cp3", removal_plan.DEAD_CONTROL_PLANE, False, False, False, True)
    ]


def test_a_member_that_never_started_is_found_by_its_address() -> None:
    cluster = Cluster()
    cluster.nodes = [node for node in cluster.nodes if node["name"] != "cp3"]
    cluster.members[2] = MemberView("id-cp3", "", ("https://10.0.0.3:2380",), responds=False)
    planned = cluster.plan(HostToRemove("cp3", "cp3", "10.0.0.3", control_plane=True))
    assert planned == [removal_plan.Removal("cp3", removal_plan.DEAD_CONTROL_PLANE, False, True, True, False)]


def test_ipv6_addresses_are_in_brackets() -> None:
    assert HostToRemove("a", "a", "fd00::1").peer_url == "https://[fd00::1]:2380"


@pytest.mark.parametrize("external", [False, True])
def test_the_remaining_cluster_must_not_depend_on_a_control_plane_in_maintenance(external):
    cluster = Cluster(2 if external else 3)
    cluster.members = [] if external else cluster.members
    with pytest.raises(QuorumError, match=r"E2504 .* kube_maintenance_hosts=second --tags end"):
        cluster.plan("cp1", in_maintenance=["cp2"], inventory_names={"cp2": "second"})


@pytest.mark.parametrize(
    ("cluster", "host"), [(Cluster(), "w1"), (Cluster(), "cp2"), (Cluster(5), "cp1"), (Cluster(dead=("cp3",)), "cp3")]
)
def test_maintenance_does_not_block_a_harmless_removal(cluster, host):
    assert cluster.plan(host, in_maintenance=["cp2"]) == cluster.plan(host)


@pytest.mark.parametrize(
    ("dead", "playbooks"), [(("cp3",), {"cluster", "remove_node"}), (("cp2", "cp3"), {"check"})]
)
def test_a_membership_change_is_advised_only_with_quorum(dead, playbooks):
    cluster = Cluster(dead=dead)
    with pytest.raises(QuorumError, match="E1003") as refusal:
        cluster.plan("cp2")
    runs = {step.playbook: step for route in refusal.value.routes for step in route.steps if hasattr(step, "playbook")}
    assert runs.keys() == playbooks
    if "remove_node" in runs:
        assert cluster.plan(runs["remove_node"].variables["kube_remove_hosts"])[0].member
