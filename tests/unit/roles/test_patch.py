# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ansible runs the plays of patch.yml with a real plan. Modules are replaced by one that logs its calls."""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tools.collection_link import ROOT

ACTION = """
import json
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        args, host = self._task.args, task_vars["inventory_hostname"]
        words = [host, self._task.action.split(".")[-1], args.get("state"), args.get("step")]
        call = " ".join(word for word in words if isinstance(word, str))
        with open(task_vars["log"], "a") as log:
            print(json.dumps([call, {**args, "on": self._task.delegate_to or host}]), file=log)
        steps = [
            {"host": one["name"], "resumed": False, "drain": bool(one["node"]), "in_batch": one["roles"] == ["worker"]}
            for one in args.get("hosts", ()) if not task_vars.get("up_to_date")
        ]
        batches = task_vars.get("batches") or [[one["host"]] for one in steps if one["in_batch"]]
        plan = dict(steps=steps, batches=batches, lines=[], **task_vars.get("recheck", {}))
        failed = call == task_vars["fails"]
        return dict(plan, failed=failed, changed=not failed, msg="", pending={}, reboot=True, nodes=[])
"""
MODULES = "api_server_info etcd_info etcd_member host_patch kube_drain kube_health kube_lock kube_patch_plan"
Calls = list[tuple[str, dict[str, Any]]]
Run = Callable[..., tuple[Calls, str]]


@pytest.fixture(scope="module")
def collections(tmp_path_factory: pytest.TempPathFactory) -> str:
    """A collections path with the real roles and fake modules."""
    root = tmp_path_factory.mktemp("collections")
    collection = root / "ansible_collections/quorum/kubernetes"
    for role in ("control_plane", "decisions", "hooks", "kube_packages", "patch", "rollout", "worker"):
        shutil.copytree(ROOT / "roles" / role, collection / "roles" / role)
    reboot = collection / "roles/patch/tasks/reboot.yml"
    reboot.write_text(reboot.read_text().replace("quorum.kubernetes.builtin_reboot", "quorum.kubernetes.reboot"))
    (collection / "plugins/action").mkdir(parents=True)
    for directory in ("filter", "lookup", "module_utils", "plugin_utils"):
        (collection / "plugins" / directory).symlink_to(ROOT / "plugins" / directory)
    shutil.copy(ROOT / "plugins/action/plan_steps.py", collection / "plugins/action")
    for module in (
        *MODULES.split(),
        "kube_drain_plan",
        "kubeadm_config",
        "load_balancer_server",
        "reboot",
        "unmanaged_pods",
    ):
        (collection / f"plugins/action/{module}.py").write_text(ACTION)
    return str(root)


@pytest.fixture
def run(tmp_path: Path, collections: str) -> Run:
    def run_it(cluster: World, limit: str, fails: str = "", **more: object) -> tuple[Calls, str]:
        plan, log = cluster.plan(), tmp_path / "calls"
        variables = {"quorum_plan": plan, "log": str(log), "fails": fails, "ansible_connection": "local", **more}
        inventory = {
            "cluster": {
                "hosts": {name: {"quorum_host": one} for name, one in plan["hosts"].items()},
                "vars": variables,
            },
            "kube_control_plane": {"hosts": {"cp1": {}}},
        }
        # group_by adds hosts in the order of their results, and run_once picks the first.
        grouping = {"group_by": {"key": "quorum_planned"}, "throttle": 1}
        plays = [{"hosts": "cluster", "gather_facts": False, "tasks": [grouping]}]
        plays += [play for play in load(ROOT / "playbooks/patch.yml") if "hosts" in play]
        done = run_plays(plays, inventory, tmp_path, f"--limit={limit}", ANSIBLE_COLLECTIONS_PATH=collections)
        assert bool(done.returncode) == bool(fails), done.stdout + done.stderr
        return [tuple(json.loads(line)) for line in log.read_text().splitlines()], done.stdout

    return run_it


def test_an_external_etcd_member_reboots_under_the_quorum_rule(run: Run) -> None:
    calls, _output = run(deployed(world(1, 1).group("etcd", "e1", "e2", "e3")), "e2")
    steps = ["etcd_info", "host_patch update", "etcd_info", "etcd_member follower", "reboot", "etcd_info"]
    assert [call for call, _args in calls[2:8]] == [f"e2 {step}" for step in steps]
    quorum = calls[4][1]
    assert (quorum["step"], quorum["on"], len(quorum["endpoints"])) == ({"action": "restart", "member": "e2"}, "e2", 3)
    assert calls[3][1]["containerd_version"] == ""


def test_a_control_plane_also_leaves_the_load_balancers_outside_the_run(run: Run) -> None:
    cluster = deployed(world())
    del cluster.facts["w2"]
    calls, _output = run(cluster, "cp2")
    for state in ("drained", "ready"):
        hosts = [args["on"] for call, args in calls if call == f"cp2 load_balancer_server {state}"]
        assert hosts == ["cp1", "cp2", "cp3", "w1", "w2"]
    assert [args["on"] for call, args in calls if call == "cp2 kube_lock"] == ["cp2"]


def test_a_batch_is_finished_but_the_next_does_not_start_after_a_failure(run: Run) -> None:
    calls, output = run(deployed(world(1, 3)), "w*", fails="w1 reboot", batches=[["w1", "w2"], ["w3"]])
    names = [call for call, _args in calls]
    assert [name for name in names if "schedulable" in name] == ["w2 kube_drain schedulable"]
    assert [name for name in names if name.startswith("w3")] == ["w3 host_patch plan"]
    assert "E2803 w1" in output


def test_the_next_batch_waits_for_the_workloads_of_a_batch(run: Run) -> None:
    calls, _output = run(deployed(world(1, 3)), "w*", fails="w1 kube_drain recovered", batches=[["w1", "w3"], ["w2"]])
    assert sorted(call.split()[0] for call, _args in calls if call.endswith("kube_drain drained")) == ["w1", "w3"]
    assert [call for call, _args in calls[-2:]] == ["w1 kube_drain recovered", "w1 kube_drain steered"]


def admitted(calls: Calls) -> list[tuple[str, str]]:
    """The nodes that each step cordons, and those that it taints."""
    steps = (args for call, args in calls if call.endswith("kube_drain admitted"))
    return [(" ".join(args["batch"]), " ".join(args["pending"])) for args in steps]


def test_a_host_whose_hook_fails_is_not_cordoned_with_its_batch(run: Run, tmp_path: Path) -> None:
    hook = tmp_path / "hook.yml"
    hook.write_text("- quorum.kubernetes.kube_lock: {state: hook}\n")
    more = {"batches": [["w1", "w2"], ["w3"]], "kube_hooks": {"before_drain": str(hook)}}
    calls, _output = run(deployed(world(1, 3)), "w*", fails="w2 kube_lock hook", **more)
    assert [batch for batch, _pending in admitted(calls)] == ["w1"]


def test_the_only_worker_of_a_run_removes_the_taints_of_a_killed_one(run: Run) -> None:
    assert admitted(run(deployed(), "w2")[0]) == [("w2", "")]


def test_only_the_nodes_that_break_a_rule_leave_their_batch(run: Run) -> None:
    cluster = deployed(world(1, 5)).set("kube_upgrade_batch", "auto")
    more = {"batches": [["w1", "w2", "w3", "w4"], ["w5"]], "recheck": {"obstacle": "web", "alone": ["w1", "w3"]}}
    calls, _output = run(cluster, "w*", **more)
    assert admitted(calls) == [("w2 w4", "w1 w3 w5"), ("w1", "w3 w5"), ("w3", "w5"), ("w5", "")]
    updated = [call.split()[0] for call, _args in calls if call.endswith("host_patch update")]
    assert (sorted(updated[:2]), updated[2:]) == (["w2", "w4"], ["w1", "w3", "w5"])


@pytest.mark.parametrize(("limit", "remaining"), [("cp1,w1,w2", "cp1, w1, w2"), ("w1,w2", "w1, w2")])
def test_no_host_is_started_after_the_deadline(run, limit, remaining):
    cluster = deployed()
    calls, output = run(
        cluster,
        limit,
        fails="nothing",
        quorum_plan=cluster.plan() | {"stop": {"applies": True, "epoch": 0, "time": ""}},
    )
    assert f"Remaining: {remaining}." in output
    assert not [call for call, _args in calls if "update" in call or "drained" in call]


def test_old_kubelets_restart_behind_the_workload_gate_and_apart_from_their_peers(tmp_path, collections):
    cluster = deployed(world(1, 3)).set("kube_upgrade_batch", "2")
    plan, log = cluster.plan() | {"kubelet_canary": []}, tmp_path / "calls"
    for host in ("w1", "w2", "w3"):
        plan["hosts"][host]["groups"] += [f"quorum_{name}" for name in ("change_worker", "change_disturbs_pods")]
        plan["hosts"][host]["groups"] += ["quorum_restart_disturbs_pods"]
    variables = {"quorum_plan": plan, "log": str(log), "fails": "", "recheck": {"apart": [["w1", "w2"]]}}
    hosts = {name: {"quorum_host": one, "ansible_connection": "local"} for name, one in plan["hosts"].items()}
    inventory = {"quorum_planned": {"hosts": hosts, "vars": variables}, "quorum_change_plan": {"hosts": {"cp1": {}}}}
    plays = load(ROOT / "playbooks/steps/cluster_reconfigure.yml")
    plays = [play for play in plays if play.get("hosts") in ("quorum_change_plan", "quorum_change_worker")]
    done = run_plays(plays, inventory, tmp_path, ANSIBLE_COLLECTIONS_PATH=collections)
    calls = [json.loads(line) for line in log.read_text().splitlines()]
    gates = [(args["state"], args["batch"]) for call, args in calls if "kube_drain " in call]
    batches = [["w1", "w3"], ["w2"]]
    assert gates == [(state, batch) for batch in batches for state in ("recorded", "recovered")], done.stdout
    assert [call.split()[1] for call, _args in calls[-4:]] == [
        "kube_drain",
        "kubeadm_config",
        "kube_health",
        "kube_drain",
    ]


def test_nothing_follows_a_failure_in_a_split_batch(run: Run) -> None:
    cluster = deployed(world(1, 4)).set("kube_upgrade_batch", "auto")
    more = {"batches": [["w1", "w2", "w3"], ["w4"]], "recheck": {"obstacle": "web", "alone": ["w1", "w3"]}}
    calls, _output = run(cluster, "w*", fails="w1 reboot", **more)
    assert [batch for batch, _pending in admitted(calls)] == ["w2", "w1"]
    assert calls[-1][0].endswith("kube_drain steered")


def test_a_run_without_work_fails_until_the_workloads_of_the_last_drain_recover(run: Run) -> None:
    calls, _output = run(deployed(), "w1", fails="w1 kube_drain recovered", up_to_date=True)
    assert [call for call, _args in calls[2:]] == ["w1 kube_drain recovered"]


@pytest.mark.parametrize("fails", ["cp1 etcd_info", "cp1 kube_drain drained"])
def test_nothing_follows_a_refused_quorum_or_a_failed_drain(run: Run, fails: str) -> None:
    calls, _output = run(deployed(), "cp1,w1", fails=fails)
    assert calls[-1][0] == fails


def test_an_incomplete_repository_setting_does_not_stop_the_plan(run: Run) -> None:
    repository = "{{ {'suite': 'stable'} if inventory_hostname == 'w1' else {'url': 'http://m', 'suite': 'stable'} }}"
    variables = {"kube_containerd_repository": repository, "kube_package_key_fingerprint": ["AB", "CD"]}
    calls = dict(run(deployed(), "w1,w2", fails="w1 host_patch plan", **variables)[0])
    assert calls["w1 host_patch plan"]["repositories"] == []
    assert calls["w2 host_patch plan"]["repositories"][0]["key_fingerprint"] == "AB,CD"


def test_the_versions_that_cluster_yml_requires_reach_the_plan(run: Run) -> None:
    more = [{"name": "haproxy", "version": "2.6.12-1"}, {"name": "jq"}]
    variables = {"kube_packages_more": more, "kube_containerd_version": "2.3.7*"}
    calls, _output = run(
        deployed().set("kube_containerd_version", "2.3.7*"), "w1", fails="w1 host_patch plan", **variables
    )
    assert (calls[0][1]["containerd_version"], calls[0][1]["pins"]) == ("2.3.7*", {"haproxy": "2.6.12-1"})
