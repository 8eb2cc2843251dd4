# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invariants of node removal: one run at a time, no calls to dead hosts, and nothing unmanaged is removed."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.paths import HOST_CHECKPOINT, PATCH_PROGRESS
from ansible_collections.quorum.kubernetes.plugins.modules import kube_removal
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT

LOCK = "quorum.kubernetes.kube_lock"
INCLUDE = "ansible.builtin.include_role"
FILE = "ansible.builtin.include_tasks"


def goes_on(task: dict[str, Any], hosts: str, variables: dict[str, Any], folder: Path) -> bool:
    """Whether w1 does anything after this task of these hosts, which fails."""
    plays = [
        {
            "hosts": hosts,
            "gather_facts": False,
            "vars": variables,
            "tasks": [{key: value for key, value in task.items() if key != LOCK} | {"ansible.builtin.fail": {}}],
        },
        {"hosts": "w1", "gather_facts": False, "tasks": [{"ansible.builtin.debug": {"msg": "went on"}}]},
    ]
    nodes = {"hosts": {"w1": {}, "cp1": {}}, "vars": {"ansible_connection": "local"}}
    done = run_plays(plays, {"nodes": nodes}, folder)
    assert ("went on" in done.stdout) == (done.returncode == 0), done.stdout + done.stderr
    return "went on" in done.stdout


def test_a_lost_connection_fails_the_lock_task() -> None:
    (task,) = load(ROOT / "roles/preflight/tasks/lock.yml")
    assert task["ignore_unreachable"] is False, "with run_once Ansible would stop there and report success"


def test_a_lock_taken_over_after_expiry_stops_an_upgrade_on_every_worker(tmp_path: Path) -> None:
    (task,) = [task for task in load(ROOT / "roles/upgrade/tasks/main.yml") if LOCK in task]
    assert not goes_on(task, "cp1,w1", {"upgrade_speaker": "cp1"}, tmp_path)


@pytest.mark.parametrize(("state", "released"), [("complete", True), ("unknown", False)])
def test_a_run_limited_to_a_worker_releases_the_lock(state: str, released: bool, tmp_path: Path) -> None:
    (play,) = load(ROOT / "playbooks/steps/unlock.yml")
    (task,) = play["tasks"]
    del task["ansible.builtin.import_role"]
    plan = {"first_control_plane": "cp1", "hosts": {"cp1": {"state": state}}}
    group = {"ansible.builtin.group_by": {"key": "quorum_planned"}, "throttle": 1}  # in a fixed order
    planned = {"hosts": "all", "gather_facts": False, "tasks": [group]}
    ping = {**play, "become": False, "tasks": [{**task, "ansible.builtin.debug": {}}]}
    nodes = {"hosts": {"w1": {}, "w2": {}, "cp1": {}}, "vars": {"ansible_connection": "local", "quorum_plan": plan}}
    done = run_plays([planned, ping], {"nodes": nodes}, tmp_path, "--limit", "w1,w2")
    assert done.returncode == 0, done.stdout + done.stderr
    assert done.stdout.count(" -> cp1]") == released, done.stdout


def test_a_locked_cluster_is_not_reset() -> None:
    _check, plan, play, _status = load(ROOT / "playbooks/reset.yml")
    around = [task["ansible.builtin.import_role"]["tasks_from"] for task in plan["tasks"] + play["post_tasks"]]
    assert around == ["plan", "lock", "members", "approve", "unlock"]


def test_a_control_plane_that_the_inventory_has_demoted_can_plan_a_removal(tmp_path: Path) -> None:
    (play,) = [play for play in load(ROOT / "playbooks/remove_node.yml") if play["name"] == "Plan the removal"]
    tasks = [{"ansible.builtin.debug": {"msg": "{{ inventory_hostname }} plans"}}]
    groups = {"kube_control_plane": {"hosts": {"w1": {}}}, "quorum_remaining_control_plane": {"hosts": {"cp1": {}}}}
    done = run_plays([{**play, "become": False, "tasks": tasks}], groups, tmp_path)
    assert done.stdout.count("cp1 plans") == 1, done.stdout + done.stderr


def host(state: str, *roles: str) -> dict[str, Any]:
    """One host of a plan."""
    return {"state": state, "roles": list(roles), "node_name": "n", "node_ip": ""}


def balancers(asked: list[str], leaving: str = "h1", **hosts: dict[str, Any]) -> Any:
    """The load balancers that kube_removal returns for h1."""
    return sorted(set(asked) & set(kube_removal.balancers("h1", leaving.split(","), hosts)))


def test_an_unreachable_load_balancer_is_skipped() -> None:
    found = {"lb1": host("none", "load_balancer"), "lb2": host("unknown", "load_balancer")}
    assert balancers(["lb1", "lb2"], **found) == ["lb1"]


def test_only_joined_nodes_have_a_local_load_balancer() -> None:
    found = {
        "cp1": host("complete", "control_plane"),
        "cp2": host("unknown", "control_plane"),
        "w1": host("none", "worker"),
        "w2": host("partial", "worker"),
    }
    assert balancers(["cp1", "cp2", "w1", "w2"], **found) == ["cp1"]


def test_a_node_that_left_earlier_in_this_run_has_no_balancer_any_more() -> None:
    found = {name: host("complete", "control_plane") for name in ("cp1", "cp2", "h1")}
    assert balancers(["cp1", "cp2", "h1", "w1"], "w1,cp2,h1", **found, w1=host("complete", "worker")) == ["cp1", "h1"]


@pytest.mark.parametrize(("vip", "programs"), [("", ["haproxy"]), ("10.0.0.100", ["keepalived", "haproxy"])])
def test_load_balancer_services_are_removed_individually_unless_they_have_other_uses(
    vip: str, programs: list[str]
) -> None:
    """Without a VIP, keepalived is unmanaged."""
    given = {"kube_api_vip": vip} if vip else {}
    asked = [
        task["quorum.kubernetes.host_config"]
        for task in load(ROOT / "roles/reset/tasks/load_balancer.yml")
        if render("reset", task.get("when", "true"), **given)
    ]
    assert [service["name"] for one in asked for service in one["services"]] == programs
    for one, program in zip(asked, programs, strict=True):
        assert [file["path"] for file in render("reset", one["unmanaged_patterns"].strip("{} "))] == one["absent"][:1]
        assert all(
            path.startswith((f"/etc/{program}/", f"/usr/libexec/{program}/"))
            for path in one["absent"]
            if path not in (HOST_CHECKPOINT, PATCH_PROGRESS)
        )


def test_the_kubeconfig_is_removed_only_with_the_whole_cluster() -> None:
    assert render("reset", "reset_kubeconfig", reset_leave_cluster=False) is True
    assert render("reset", "reset_kubeconfig", reset_leave_cluster=True) is False
    (task,) = [task for task in load(ROOT / "roles/reset/tasks/main.yml") if "kubeconfig" in task["name"]]
    assert task["when"] == "reset_kubeconfig | bool"
    removal = [
        task
        for task in tasks_in(load(ROOT / "roles/remove_node/tasks/main.yml"))
        if "ansible.builtin.include_role" in task
    ]
    assert [task["vars"]["reset_kubeconfig"] for task in removal] == [False]


def test_a_host_whose_reset_is_refused_keeps_its_load_balancer_and_its_timer() -> None:
    refusing = ["removable", "quorum.kubernetes.kubeadm_reset", "reset"]
    changing = ["absent", "load_balancer.yml", "quorum.kubernetes.etcd_snapshot_timer"]
    tasks = load(ROOT / "roles/reset/tasks/main.yml")
    steps = [step for task in tasks for step in (task.get(INCLUDE, {}).get("tasks_from"), task.get(FILE), *task)]
    found = [step for step in steps if step in refusing + changing]
    assert found == refusing + changing


@pytest.mark.parametrize(
    ("kind", "local_etcd", "has_certificate"),
    [("control_plane", False, True), ("control_plane", True, False), ("worker", False, False)],
)
def test_a_control_plane_that_leaves_keeps_no_key_to_external_etcd(
    kind: str, local_etcd: bool, has_certificate: bool
) -> None:
    (asked,) = [
        task["vars"]
        for task in load(ROOT / "roles/remove_node/tasks/main.yml")
        if "ansible.builtin.include_role" in task
    ]
    removals = {"h1": {"kind": kind}}
    given = {"hostvars": {"h1": {"__remove_node_plan": {"removals": removals}}}, "remove_node_local_etcd": local_etcd}
    assert render("remove_node", asked["reset_etcd"].strip("{} "), **given) is has_certificate


@pytest.mark.parametrize(
    ("role", "variable", "name"),
    [
        ("maintenance", "kube_maintenance_hosts", "Drain the nodes"),
        ("remove_node", "kube_remove_hosts", "Group the hosts to remove"),
    ],
)
def test_the_selected_hosts_may_come_from_the_inventory(role, variable, name, tmp_path):
    (hosts,) = [play["hosts"] for play in load(ROOT / f"playbooks/{role}.yml") if play["name"] == name]
    check = {"import_role": {"name": f"quorum.kubernetes.{role}", "tasks_from": "check"}}
    plays = [
        {"hosts": "all", "gather_facts": False, "tasks": [check]},
        {"hosts": hosts, "gather_facts": False, "tasks": [{"debug": {"msg": "selected {{ inventory_hostname }}"}}]},
    ]
    group = {"hosts": {"cp1": {}, "w1": {}}, "vars": {variable: "w1", f"{role}_nodes": ["cp1", "w1"]}}
    done = run_plays(plays, {"quorum_planned": group}, tmp_path)
    assert ("selected w1" in done.stdout, "selected cp1" in done.stdout) == (True, False), done.stdout + done.stderr
