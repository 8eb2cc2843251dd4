# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts the plays of a resumed upgrade.yml select, and in which batches."""

import re

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


@pytest.mark.parametrize(("kind", "expected"), [("worker", ["w3", "w1,w4", "w2"]), ("done", ["cp1"])])
def test_cordoned_workers_go_first_and_workloads_are_always_checked(tmp_path, kind, expected):
    steps = {name: {"kind": kind, "resumed": name == "w3" and kind != "done"} for name in ("w1", "w2", "w3", "w4")}
    inventory = {
        "kube_node": {"hosts": {name: {"__upgrade_step": step} for name, step in steps.items()}},
        "quorum_first": {"hosts": {"cp1": {}}},
        "quorum_planned": {
            "hosts": {
                "cp1": {
                    "quorum_plan": {"upgrade_batch": "3", "first_control_plane": "cp1"},
                    "__upgrade_plan": {"hosts": steps, "batches": [["w3"], ["w1", "w4"], ["w2"]] * (kind != "done")},
                }
            }
        },
    }
    show = {"ansible.builtin.debug": {"msg": "batch={{ ansible_play_batch | join(',') }}"}, "run_once": True}
    plays = [{"hosts": "kube_node", "gather_facts": False, "tasks": load(ROOT / "roles/upgrade/tasks/group.yml")}] + [
        {**play, "roles": [], "tasks": [show]}
        for play in (*load(ROOT / "playbooks/steps/upgrade_hosts.yml"), *load(ROOT / "playbooks/upgrade.yml"))
        if play["name"] in ("Upgrade the workers", "Check the workloads of earlier drains")
    ]
    done = run_plays(plays, inventory, tmp_path)
    assert re.findall(r"batch=([\w,]+)", done.stdout) == expected, done.stdout + done.stderr


def test_finished_hosts_lose_the_kubeadm_of_an_abandoned_run(tmp_path):
    hosts = {
        f"{action}-{kubeadm}": {"quorum_host": {"kubeadm_version": kubeadm}, "__upgrade_action": action}
        for action in ("upgrade", "downgrade")
        for kubeadm in ("", "1.37.1", "1.37.2", "1.37.10")
    }
    variables = {"upgrade_version": "1.37.2", "__upgrade_step": {"kind": "done", "resumed": False}}
    show = {"ansible.builtin.debug": {"msg": "<{{ groups.quorum_upgrade_kubeadm | sort | join(' ') }}>"}}
    tasks = [*load(ROOT / "roles/upgrade/tasks/group.yml"), {**show, "run_once": True}]
    play = {"hosts": "all", "gather_facts": False, "vars": variables, "tasks": tasks}
    done = run_plays([play], {"all": {"hosts": hosts}}, tmp_path)
    assert "<downgrade-1.37.1 downgrade-1.37.10 upgrade-1.37.1>" in done.stdout, done.stdout + done.stderr


def test_the_plan_names_the_pending_containerd_swaps():
    kinds = {"cp1": "done", "w1": "worker", "w2": "worker"}
    given = {"__upgrade_plan": {"lines": [], "hosts": {name: {"kind": kinds[name]} for name in kinds}}, "hostvars": {}}
    plan = {"hosts": {name: {"adopts_runtime": name != "w2"} for name in kinds}}
    (line,) = render("upgrade", "__upgrade_lines", quorum_plan=plan, **given)
    assert line.startswith("w1: the unmanaged containerd is replaced")
    assert render("upgrade", "__upgrade_lines", **given) == []  # the role also works without a plan


def test_a_control_plane_is_drained_before_anything_restarts_its_kubelet():
    tasks = list(tasks_in(load(ROOT / "roles/upgrade/tasks/control_plane.yml")))
    drain = next(one for one in tasks if one.get("quorum.kubernetes.kube_drain", {}).get("state") == "drained")
    kubeadm = next(one for one in tasks if "quorum.kubernetes.kubeadm_upgrade" in one)
    assert tasks.index(drain) < tasks.index(kubeadm)
