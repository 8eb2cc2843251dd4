# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts the plays of an upgrade of stacked etcd select."""

import re

from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tools.collection_link import ROOT

HOSTS = ["cp1", "cp2"]
STEPS = {"intermediate_hosts": HOSTS, "hosts": ["cp2"], "store": True}
#: The action, the result of the pull on cp2, and the batches of each play by its position.
CASES = [
    ("commit", {}, "0cp1 0cp2 1cp1 2cp1 2cp2 3cp2 4cp1"),
    ("upgrade", {"unavailable": True}, "0cp1 0cp2 1cp1 3cp2 4cp1"),
    ("trial", {}, ""),
]


def test_a_trial_skips_all_steps_and_a_missing_image_only_the_intermediate_one(tmp_path):
    plays = []
    for action, pull, _batches in CASES:
        plan = {"quorum_plan": {"upgrade": {"action": action}, "etcd_upgrade": STEPS}}
        for host, facts in zip(HOSTS, (plan, {"__upgrade_etcd_pull": pull}), strict=True):
            plays.append({"hosts": host, "gather_facts": False, "tasks": [{"ansible.builtin.set_fact": facts}]})
        for position, play in enumerate(load(ROOT / "playbooks/steps/stacked_etcd.yml")):
            show = {"msg": f"{action}={position}{{{{ ansible_play_batch | join }}}}"}
            plays.append({**play, "tasks": [{"ansible.builtin.debug": show}]})
    inventory = {group: {"hosts": {host: {} for host in HOSTS}} for group in ("kube_control_plane", "quorum_planned")}
    done = run_plays(plays, inventory, tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr
    for action, _pull, batches in CASES:
        assert re.findall(rf"{action}=(\w+)", done.stdout) == batches.split()


def test_a_deadline_between_two_members_also_names_the_nodes_that_remain(tmp_path):
    plan = {"upgrade": {"action": "upgrade"}, "etcd_upgrade": STEPS, "changes": {}, "stop": {"epoch": 0, "time": ""}}
    (play,) = (one for one in load(ROOT / "playbooks/steps/stacked_etcd.yml") if one["name"] == "Upgrade etcd")
    inventory = {
        "quorum_planned": {"hosts": {host: {"quorum_plan": plan} for host in HOSTS}},
        "quorum_upgrade_worker": {"hosts": {"w1": {}}},
    }
    done = run_plays([{**play, "hosts": "cp2", "tasks": play["tasks"][:1]}], inventory, tmp_path)
    assert (done.returncode, "Remaining: cp2, w1." in done.stdout) == (2, True), done.stdout + done.stderr
