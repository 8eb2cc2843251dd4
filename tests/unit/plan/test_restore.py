# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""restore.yml from its checks to the plan of the restored cluster."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import HostAction, routes_of
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import restore
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.etcd_data import (
    ALL,
    etcd_of,
    healthy,
    stopped,
    two_halves,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.reachability import unreachable
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.restore import (
    LOST,
    external,
    external_members,
    knows,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, fact, reset, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import errors, plan, run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, clusters, deployed, node, world


def planned(made: World) -> Any:
    assert errors(made, "restore") == []
    return restore.make(made.inventory, made.context.facts, plan(made))


def without_quorum(*lost: str) -> World:
    return changed(healthy, stopped(*ALL), *map(unreachable, lost), value(LOST, ",".join(lost)))


def older_inventory(made: World) -> None:
    made.group("kube_control_plane", "cp1")
    del made.facts["cp2"], made.facts["cp3"]


def test_an_inventory_that_lacks_running_members_is_refused() -> None:
    (finding,) = run(changed(healthy, older_inventory), "restore").errors
    assert (finding.code, routes_of(finding.fix)[0].steps) == ("E1350", (HostAction.ADD_TO_INVENTORY.of("cp2", "cp3"),))


@pytest.mark.parametrize(("responds", "codes"), [(True, ["E1350"]), (False, [])])
def test_without_api_and_etcd_the_probes_decide(responds: bool, codes: list[str]) -> None:
    made = changed(healthy, stopped("cp1"), older_inventory, knows("lb1", "cp2", "10.0.0.12", responds))
    assert errors(made, "restore") == codes


def test_a_running_member_whose_name_went_to_another_machine_is_unlisted() -> None:
    assert errors(changed(healthy, knows("cp1", "cp2", "10.0.9.12", True)), "restore") == ["E1350"]


def test_a_lost_host_that_another_host_reaches_is_refused() -> None:
    made = without_quorum("cp2", "cp3")
    knows("w1", "", "10.0.0.13", True)(made)
    assert errors(made, "restore") == ["E1351"]


def test_not_every_control_plane_can_be_lost() -> None:
    assert errors(without_quorum(*ALL), "restore") == ["E1015"]


def test_the_endpoint_cannot_be_lost() -> None:
    made = without_quorum("cp1").set("kube_api_endpoint", "10.0.0.11:6443").set("kube_allow_single_endpoint", True)
    assert errors(made, "restore") == ["E1015"]


def test_the_survivor_is_restored_alone() -> None:
    found = planned(without_quorum("cp1", "cp2"))
    assert found["members"] == [{"name": "cp3", "address": "10.0.0.13"}]
    assert list(found["nodes"]) == ["cp3", "w1", "w2"]
    assert {host for hosts in found["phases"].values() for host in hosts} == {"cp3", "w1", "w2"}


@pytest.mark.parametrize("operation", ["after_restore", "build"])
def test_lost_control_planes_stay_out_of_haproxy(operation: str) -> None:
    made = deployed(world()).set(LOST, "cp2,cp3" if operation == "after_restore" else "")
    del made.facts["cp2"], made.facts["cp3"]
    made.facts["cp1"]["cluster"]["nodes"] = [node(name, "1.37.1") for name in ("cp1", "w1", "w2")]
    assert errors(made, operation) == []
    assert [one["name"] for one in made.plan()["load_balancer"]["backends"]] == ["cp1"]
    assert made.plan()["endpoint_kind"] == "local"
    assert made.plan()["changes"] == {}


def test_api_servers_stop_using_lost_etcd_hosts() -> None:
    made = changed(external, unreachable("etcd1"), unreachable("etcd2"), value(LOST, "etcd1,etcd2"))
    assert planned(made)["phases"]["external"] == ["etcd3"]
    external_members("etcd3")(made)
    result = run(made, "after_restore")
    assert (result.errors, result.restore_only) == ((), False)
    assert made.plan()["etcd"]["endpoints"] == [f"https://{made.address('etcd3')}:2379"]
    assert {made.plan()["hosts"][host]["action"] for host in ALL} == {"change_control_plane"}


def test_a_dead_load_balancer_or_worker_stops_neither_part() -> None:
    made = changed(healthy, unreachable("lb2"), unreachable("w2"), reset("w1"))
    assert errors(made, "restore") == errors(made, "after_restore") == []
    assert made.plan()["hosts"]["lb1"]["rollout"]["probes"]["load_balancer_peers"] == []


def test_members_that_return_are_reported_as_a_split() -> None:
    (finding,) = run(changed(healthy, two_halves), "build").errors
    assert not routes_of(finding.fix), "only the administrator can tell which side has the right data"


def test_without_control_planes_the_first_gets_keys_and_data() -> None:
    phases = planned(changed(healthy, reset(*ALL)))["phases"]
    assert [phases[name] for name in ("stop", "pki", "stacked", "start")] == [[], ["cp1"], ["cp1"], []]
    assert "finish" not in phases


def test_etcd_of_an_interrupted_init_is_stopped_before_its_data_is_replaced() -> None:
    made = changed(healthy, reset(*ALL))
    made.facts["cp1"]["kubeadm"].update(state="partial", role="control_plane", manifests=["etcd.yaml"])
    assert planned(made)["phases"]["stop"] == ["cp1"]


@pytest.mark.parametrize("is_resumed", [False, True])
def test_a_current_worker_outside_the_inventory_keeps_its_node(is_resumed: bool) -> None:
    made = changed(healthy, fact("cp1", "restoring", is_resumed))
    next(clusters(made))["nodes"].append(node("autoscaled", "1.37.1", ready=False))
    assert ("autoscaled" in planned(made)["nodes"]) is not is_resumed


def test_a_marked_host_that_a_later_restore_left_out_is_no_unfinished_restore() -> None:
    made = changed(healthy, stopped("cp2"), fact("cp2", "restoring", True))
    assert restore.unfinished(made.inventory, made.context.facts) == ["cp2"]
    etcd_of("cp1", "cp3")(made)
    assert restore.unfinished(made.inventory, made.context.facts) == []


@pytest.mark.parametrize("mistake", [value("kube_pod_subnet", "ten"), fact("cp2", "cpus", 1)])
def test_what_would_stop_a_join_stops_the_restore_before_any_change(mistake: Change) -> None:
    assert errors(changed(healthy, mistake), "restore") == []
    made = changed(healthy, etcd_of(*ALL, down=("cp2",)), reset("cp2"), mistake)
    assert errors(made, "restore") == errors(made, "after_restore") != []


def test_workers_register_by_themselves_only_if_cluster_yml_cannot_see_that_they_are_missing() -> None:
    assert planned(healthy())["reconnecting"] == []
    assert planned(changed(healthy, reset(*ALL, "w2")))["reconnecting"] == ["w1"]


def test_a_restore_that_keeps_etcd_continues_after_kubeadm_init() -> None:
    keep = value("kube_restore_keep_etcd", True)
    running = [fact(f"etcd{number}", "ports", {"2379": {"process": "etcd"}}) for number in (1, 2, 3)]
    found = planned(changed(external, *running, keep, reset("cp2", "cp3")))
    assert found["can_keep_etcd"]
    assert [found["phases"][name] for name in ("stop", "pki", "stacked", "external")] == [[], [], [], []]
    assert not planned(changed(external, *running, keep))["can_keep_etcd"]


@pytest.mark.parametrize("site", [healthy, external])
@pytest.mark.parametrize("down", [("cp1",), ("cp2", "cp3"), ALL])
def test_a_restore_continues_with_stopped_hosts_and_mixed_cas(site: Any, down: tuple[str, ...]) -> None:
    made = changed(site, stopped(*down), *(fact(host, "restoring", True) for host in ALL))
    related = [made.context.facts["cp1"].ca_sha256, "sha256:old"]
    for host in down:
        made.facts[host]["kubeadm"]["ca_sha256"] = related[1]
        made.facts[host]["authorities"] = {"related": related}
    assert planned(made)["phases"] == planned(site())["phases"]


@pytest.mark.parametrize("site", [healthy, external])
def test_a_rebuild_continues_after_the_keys_were_written(site: Any) -> None:
    made = changed(site, reset(*ALL))
    first = planned(made)
    made.facts["cp1"]["kubeadm"].update(state="partial", role="control_plane", ca_sha256=first["ca_cert_hash"])
    made.facts["cp1"].update(restoring=True, etcd_data={"has_data": site is healthy, "copies": {}})
    assert planned(made) == first
