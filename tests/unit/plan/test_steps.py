# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts each step of a playbook gets, in which batches, and with which safeguards."""

from itertools import chain

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import (
    cluster_steps,
    operation_steps,
    upgrade_steps,
)
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.steps import GROUPS, Rollout, Run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world

DISTURBS = "quorum_restart_disturbs_pods"


def run_of(made, hosts=None, results=None, is_check=False):
    """A run on these hosts, by default all. `results` has each host's registered variables."""
    plan = made.plan()

    def result(host, name):
        return (results or {}).get(host, {}).get(name, {})

    return Run(plan, hosts or list(plan["hosts"]), made.inventory.groups, is_check, result)


def mark(run, name, *hosts):
    for host in hosts:
        run.plan["hosts"][host]["groups"].append(name)


def hosts_of(run, step):
    return list(chain(*run.batches(step))) if isinstance(step, Rollout) else list(step)


def filled(run, steps):
    assert set(steps) <= set(GROUPS)
    return {name: hosts for name, step in steps.items() if (hosts := hosts_of(run, step))}


def test_an_unchanged_cluster_has_no_step_that_changes_a_node():
    run = run_of(deployed())
    changing = ("quorum_change", "quorum_join", "quorum_init", "quorum_replan", "quorum_move")
    assert [name for name in filled(run, cluster_steps.build(run)) if name.startswith(changing)] == []


def test_the_nodes_of_a_new_cluster_join_together_and_only_once():
    run = run_of(world())
    steps = filled(run, cluster_steps.build(run))
    assert (steps["quorum_init"], steps["quorum_join_together"]) == (["cp1"], ["cp2", "cp3", "w1", "w2"])
    assert not {"quorum_join_control_plane", "quorum_join_worker"} & steps.keys()
    assert steps["quorum_repositories"] == ["cp1"], "one host of each OS release"


def test_a_control_plane_whose_old_member_is_left_joins_first():
    run = run_of(deployed())
    mark(run, "quorum_join_control_plane", "cp2", "cp3")
    mark(run, "quorum_replaced", "cp3")
    assert cluster_steps.build(run)["quorum_join_control_plane"] == ["cp3", "cp2"]


def test_an_unreachable_host_has_no_step():
    run = run_of(deployed())
    run.plan["unreachable"] = ["w1"]
    mark(run, "quorum_firewall", "w1", "w2")
    assert "w1" not in chain(*filled(run, cluster_steps.build(run)).values())


def test_a_worker_acts_for_the_control_planes_that_a_limit_excludes():
    assert cluster_steps.common(run_of(deployed(), ["w2"]))["quorum_delegating"] == ["w2"]
    assert cluster_steps.common(run_of(deployed()))["quorum_delegating"] == []


def test_a_restore_with_an_invalid_setting_applies_nothing_but_is_verified():
    run = run_of(deployed())
    run.plan["restore_only"] = True
    assert cluster_steps.build(run) == {"quorum_restore_verify": ["cp1"]}


def test_a_restore_gives_only_new_hosts_the_private_cas():
    run = run_of(deployed(), results={"cp1": {"__preflight_plan": {"restore": {"phases": {}}}}})
    run.plan["hosts"]["cp3"]["state"] = "none"
    mark(run, "quorum_trust", "cp2", "cp3")
    assert operation_steps.restore(run)["quorum_trust"] == ["cp3"]


def test_host_settings_reach_broken_hosts_then_a_canary_then_servers_then_batches():
    made = deployed(world(3, 5)).set("kube_upgrade_batch", "2")
    results = {host: {"__host_setup": {"rollout": "staged", "restarts": ["kubelet"]}} for host in made.facts}
    results |= {"w3": {"__host_setup": {"rollout": "broken"}}, "cp2": {}, "w5": {"__host_setup": {"rollout": "staged"}}}
    run = run_of(made, results=results)
    mark(run, DISTURBS, *made.facts)
    [step] = cluster_steps.host_changes(run).values()
    assert run.batches(step) == [["w3"], ["w1"], ["cp1"], ["cp3"], ["w2", "w4"], ["w5"]]
    assert run.batches(step, apart=[["w2", "w4"]])[-2:] == [["w2", "w5"], ["w4"]]
    assert run.gated(step) == ["cp1", "cp3", "w1", "w2", "w4"]
    assert run.may_share_applications([step]) == ["w1", "w2", "w4"]


@pytest.mark.parametrize(("is_check", "gated"), [(False, ["w1"]), (True, [])])
def test_a_rollout_has_the_workload_gate_unless_it_opts_out(is_check, gated):
    run = run_of(deployed(), is_check=is_check)
    mark(run, DISTURBS, "cp1", "w1")
    assert run.gated(Rollout([], ["w1", "w2"])) == gated
    assert run.gated(Rollout([], ["w1", "w2"], restarts=())) == []


def test_no_host_is_changed_twice_and_no_control_plane_with_another_node():
    run = run_of(deployed().set("kube_upgrade_batch", "5"))
    assert run.batches(Rollout([["cp2"]], ["w1", "cp1", "cp2", "cp3", "w2"])) == [
        ["cp2"],
        ["cp1"],
        ["cp3"],
        ["w1", "w2"],
    ]


def test_running_servers_get_the_bundle_one_at_a_time():
    needs = {"cp1": True, "cp2": True, "w1": False, "w2": False}
    results = {host: {"__host_bundle": {"changes": ["images"], "in_service": needs[host]}} for host in needs}
    run = run_of(deployed(), results=results)
    assert run.batches(cluster_steps.bundle(run)["quorum_bundle_transfer"]) == [["cp1"], ["cp2"], ["w1", "w2"]]


def upgrading(action="upgrade", control_planes=(), batches=()):
    made = deployed(world(3, 4))
    pending = {*control_planes, *chain(*batches)}
    hosts = {
        host: {"kind": "worker" if host in pending else "done", "resumed": host == "w3", "changes": []}
        for host in made.facts
    }
    work = {"hosts": hosts, "control_planes": list(control_planes), "batches": list(batches)}
    run = run_of(made, results={"cp1": {"__upgrade_plan": work}})
    run.plan["upgrade"]["action"] = action
    return run


def test_workers_are_upgraded_in_the_clusters_batches_and_workloads_are_always_checked():
    run = upgrading(batches=[["w3"], ["w1", "w4"], ["w2"]])
    steps = upgrade_steps.nodes(run)
    assert run.batches(steps["quorum_upgrade_worker"]) == [["w3"], ["w1", "w4"], ["w2"]]
    assert (steps["quorum_upgrade_worker"].resumed, steps["quorum_upgrade_workloads"]) == (["w3"], [])
    assert upgrade_steps.nodes(upgrading())["quorum_upgrade_workloads"] == ["cp1"]


@pytest.mark.parametrize(("action", "expected"), [("upgrade", ["w2"]), ("downgrade", ["w2", "w4"]), ("commit", [])])
def test_finished_hosts_lose_the_kubeadm_of_an_abandoned_run(action, expected):
    run = upgrading(action)
    run.plan["versions"]["kubernetes"] = "1.37.2"
    installed = {"w2": "1.37.1", "w3": "1.37.2", "w4": "1.37.10"}
    for host, one in run.plan["hosts"].items():
        one["kubeadm_version"] = installed.get(host, "")
    assert upgrade_steps.nodes(run)["quorum_upgrade_download"] == expected


@pytest.mark.parametrize("action", ["upgrade", "commit", "trial", "rollback", "downgrade"])
def test_only_an_upgrade_or_a_commit_changes_stacked_etcd(action):
    run = upgrading(action)
    run.plan["etcd_upgrade"] |= {"intermediate_hosts": ["cp1", "cp2"], "hosts": ["cp2"], "store": True}
    found = {name: hosts for name, hosts in filled(run, upgrade_steps.nodes(run)).items() if "etcd" in name}
    expected = {
        "quorum_upgrade_etcd_download": ["cp1", "cp2"],
        "quorum_upgrade_etcd_snapshot": ["cp1"],
        "quorum_upgrade_etcd_intermediate": ["cp1", "cp2"],
        "quorum_upgrade_etcd": ["cp2"],
        "quorum_upgrade_etcd_store": ["cp1"],
    }
    assert found == (expected if action in ("upgrade", "commit") else {})


@pytest.mark.parametrize(
    ("stage", "is_check", "parts"),
    [
        ("trust", False, ["", "_done"]),
        ("switch", False, ["_cluster", "", "_done"]),
        ("cleanup", False, [""]),
        ("switch", True, []),
    ],
)
def test_a_rotation_fills_only_the_groups_of_its_next_stage(stage, is_check, parts):
    plan = {"stage": stage, "hosts": ["cp1"], "one_by_one": 1, "started": False, "restarts": {"cp1": []}}
    run = run_of(deployed(), results={"cp1": {"__rotate_next": {"plan": plan}}}, is_check=is_check)
    assert list(filled(run, operation_steps.rotation(run))) == [f"quorum_rotation_{stage}{part}" for part in parts]
