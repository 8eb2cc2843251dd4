# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The roles that upgrade.yml runs in a trial and in a rollback. A new step must not join them unnoticed."""

import re

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import IMPORT, load
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from tools.collection_link import ROOT

SWITCH = [
    "trial_fetch@cp2",
    "trial_fetch@cp1",
    "trial@cp2",
    "trial@cp1",
    "trial_result@cp1",
    "balance@cp1",
    "unlock@cp1",
]


def traced(path, parent):
    """The plays of a playbook, in which each role only prints its entry point."""
    for play in load(path):
        if IMPORT in play:
            if play[IMPORT] not in ("steps/inventory.yml", "steps/hosts.yml"):
                yield from traced(path.parent / re.sub(r"{{.* else '(.+)' }}", r"\1", play[IMPORT]), play)
            continue
        tasks = []
        for task in play.get("tasks") or play["roles"]:
            role = task.get("ansible.builtin.import_role") or task.get("ansible.builtin.include_role") or {}
            show = {"debug": {"msg": role.get("tasks_from", "main") + "@{{ inventory_hostname }}"}}
            show |= {key: task[key] for key in ("when", "run_once") if key in task}
            tasks.append({"block": [show], "when": parent.get("when", True), "tags": parent.get("tags", [])})
        yield {**play, "roles": [], "tasks": tasks, "vars": parent.get("vars", {}) | play.get("vars", {})}


@pytest.mark.parametrize(
    ("action", "tags", "expected"),
    [
        ("trial", "all", ["plan@cp1", "trial_plan@cp1", *SWITCH[:2], "snapshot@cp1", *SWITCH[2:]]),
        ("rollback", "all", ["trial_plan@cp1", *SWITCH]),
        ("rollback", "plan", ["trial_plan@cp1", "unlock@cp1"]),
    ],
)
def test_only_the_planned_control_planes_change_in_the_planned_order(tmp_path, action, tags, expected):
    plan = {"first_control_plane": "cp1", "hosts": {"cp1": {"state": "complete"}}, "stop": {}}
    plan["upgrade"] = {"action": action, "hosts": ["cp2", "cp1"]}
    steps = ("planned", "first", "firewall", "load_balancer", "etcd_snapshot", "dns", "addons", "tools")
    inventory = {f"quorum_{name}": {"hosts": {"cp1": {}}} for name in steps}
    inventory["kube_control_plane"] = {"hosts": {"cp1": {}, "cp2": {}, "cp3": {}}, "vars": {"quorum_plan": plan}}
    done = run_plays(list(traced(ROOT / "playbooks/upgrade.yml", {})), inventory, tmp_path, f"--tags={tags}")
    assert re.findall(r"\w+@cp\d", done.stdout) == expected, done.stdout + done.stderr
