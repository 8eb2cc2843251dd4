# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The roles that upgrade.yml runs in a trial and in a rollback. A new step must not join them unnoticed."""

import re

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import upgrade_steps
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed
from ansible_collections.quorum.kubernetes.tests.unit.plan.test_steps import hosts_of, run_of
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


def traced(path, when=(), tags=()):
    """The plays of a playbook, in which each role only prints its entry point."""
    for play in load(path):
        if IMPORT in play:
            if play[IMPORT] not in ("steps/inventory.yml", "steps/hosts.yml"):
                imported = path.parent / re.sub(r"{{.* else '(.+)' }}", r"\1", play[IMPORT])
                yield from traced(imported, [*when, play.get("when", True)], [*tags, *play.get("tags", ())])
            continue
        tasks = []
        for task in play.get("tasks") or play["roles"]:
            role = task.get("ansible.builtin.import_role") or task.get("ansible.builtin.include_role") or {}
            entry = role.get("tasks_from") or task.get("rollout_tasks", "main")
            show = {"debug": {"msg": entry + "@{{ inventory_hostname }}"}}
            show |= {key: task[key] for key in ("when", "run_once") if key in task}
            if "rollout_phase" not in task.get("vars", ()):
                tasks.append({"block": [show], "when": list(when), "tags": list(tags)})
        yield {**play, "roles": [], "tasks": tasks}


@pytest.mark.parametrize(
    ("action", "tags", "expected"),
    [
        ("trial", "all", ["plan@cp1", "trial_plan@cp1", *SWITCH[:2], "snapshot@cp1", *SWITCH[2:]]),
        ("rollback", "all", ["trial_plan@cp1", *SWITCH]),
        ("rollback", "plan", ["trial_plan@cp1", "unlock@cp1"]),
    ],
)
def test_only_the_planned_control_planes_change_in_the_planned_order(tmp_path, action, tags, expected):
    run = run_of(deployed(), results={"cp1": {"__upgrade_plan": {"hosts": {}}}})
    run.plan["upgrade"] |= {"action": action, "hosts": ["cp2", "cp1"]}
    steps = {**upgrade_steps.start(run), **upgrade_steps.nodes(run)}
    groups = {name: hosts_of(run, step) for name, step in steps.items()}
    # These have work, which only a full upgrade may do.
    for name in ("planned", "firewall", "load_balancer", "etcd_snapshot", "dns", "addons", "tools"):
        groups[f"quorum_{name}"] = ["cp1"]
    inventory = {name: {"hosts": dict.fromkeys(hosts)} for name, hosts in groups.items()}
    inventory["all"] = {"vars": {"quorum_plan": run.plan}}
    done = run_plays(list(traced(ROOT / "playbooks/upgrade.yml")), inventory, tmp_path, f"--tags={tags}")
    assert re.findall(r"\w+@cp\d", done.stdout) == expected, done.stdout + done.stderr
