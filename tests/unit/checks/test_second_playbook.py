# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A playbook selects no host by the groups that an earlier playbook of the same run has created."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import steps
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_real_playbook import INVENTORY, Site
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed
from ansible_collections.quorum.kubernetes.tests.unit.project.project import IMPORT, PLAYBOOKS, STEPS, load

from tools.collection_link import ROOT

START = {IMPORT: str(ROOT / "playbooks/steps/inventory.yml")}


def play(hosts: str, *tasks: dict[str, Any]) -> dict[str, Any]:
    return {"hosts": hosts, "gather_facts": False, "tasks": list(tasks)}


def check(*conditions: str) -> dict[str, Any]:
    return {"ansible.builtin.assert": {"that": list(conditions)}}


EARLIER = play(
    "cp1",
    {"ansible.builtin.add_host": {"name": "cp1", "groups": ["quorum_first", "quorum_init", "quorum_own_dynamic"]}},
    {"ansible.builtin.group_by": {"key": "quorum_patch_one_by_one"}},
)


def run(folder: Path, *plays: dict[str, Any]) -> Site:
    site = Site(folder)
    site.write("inventory.ini", f"{INVENTORY}[quorum_own]\ncp1\n[quorum_own:vars]\nown=1\n")
    site.write("check.yml", yaml.safe_dump(list(plays)))
    assert site.run() == 0, site.output
    return site


def test_only_the_groups_of_the_collection_are_forgotten(tmp_path: Path) -> None:
    own = "['quorum_own', 'quorum_own_dynamic']"
    filled = "groups | dict2items | selectattr('value') | map(attribute='key')"
    forgotten = check(f"{filled} | select('match', 'quorum') | sort == {own}", f"group_names[1:] == {own}", "own == 1")
    again = {"ansible.builtin.add_host": {"name": "cp2", "groups": "quorum_first"}}
    selected = play("quorum_first", check("ansible_play_hosts == ['cp2']"))
    site = run(tmp_path, START, EARLIER, START, play("cp1", forgotten, again), selected)
    assert site.output.count("All assertions passed") == 2


@pytest.mark.parametrize("name", ["restore", "adopt"])
def test_cluster_yml_as_a_part_of_another_playbook_keeps_its_groups(tmp_path: Path, name: str) -> None:
    [part] = [one for one in load(ROOT / f"playbooks/{name}.yml") if one.get(IMPORT) == "cluster.yml"]
    run(tmp_path, START, EARLIER, START | {"vars": part["vars"]}, play("cp1", check("'quorum_first' in group_names")))


def test_a_plan_uses_its_own_validation_if_an_earlier_playbook_has_skipped_the_first_host(tmp_path: Path) -> None:
    made = deployed()
    facts = {host: {"host": made.facts[host]} for host in ("cp2", "cp3")}
    gather = play("cp2,cp3", {"ansible.builtin.set_fact": {"__preflight_info": "{{ facts[inventory_hostname] }}"}})
    skip = play("cp1,cp2", {"quorum.kubernetes.skipped_host": None, "when": "inventory_hostname == 'cp1'"})
    plan = {"quorum.kubernetes.cluster_plan": {"purpose": "maintain"}}
    site = Site(tmp_path)
    site.write("group_vars/all/cluster.yml", "kube_version: 1.37.1\nkube_allow_time_difference: true\n")
    for one in facts.values():  # only a backup accepts this name
        one["host"]["cluster"]["cluster_configuration"]["clusterName"] = "prod"
    first, second, third = (START | {"vars": {"__operation": name}} for name in ("defrag", "check", "backup"))
    plays = [first, gather | {"vars": {"facts": facts}}, skip, second, third, play("cp2", plan, check("true"))]
    site.write("check.yml", yaml.safe_dump(plays))
    site.run()
    assert "All assertions passed" in site.output, site.output


def test_every_playbook_starts_by_forgetting_the_groups() -> None:
    assert {load(path)[0].get(IMPORT) for path in PLAYBOOKS} == {"steps/inventory.yml"}


@pytest.mark.parametrize(("pattern", "first"), [("w1", []), ("quorum_replan", ["cp1"])])
def test_a_new_plan_replaces_the_groups_of_the_last_one_and_a_skipped_one_only_those_of_its_round(
    tmp_path, pattern, first
):
    names = ["quorum_first", "quorum_bundle", "quorum_planned"]
    earlier = play("cp1", {"ansible.builtin.add_host": {"name": "cp1", "groups": names}})
    plan = play(f"{{{{ query('quorum.kubernetes.hosts_to_plan', '{pattern}') }}}}")
    expected = check(f"{names} | map('extract', groups | combine(absent)) == {[first, [], ['cp1']]}")
    expected["vars"] = {"absent": "{{ dict.fromkeys(names | reject('in', groups), []) }}", "names": names}
    refresh = {"ansible.builtin.meta": "refresh_inventory"}  # as a hook may do
    site = run(tmp_path, START, earlier, plan, play("cp1", expected, refresh, expected))
    assert site.output.count("All assertions passed") == 2


def test_every_group_that_a_play_or_a_task_names_is_in_the_list_of_steps() -> None:
    sources = [*PLAYBOOKS, *STEPS, *ROOT.glob("roles/*/tasks/*.yml")]
    names = set(re.findall(r"\bquorum_\w*[a-z]\b", "".join(path.read_text() for path in sources)))
    others = ("plan", "host", "proxy", "runtime", "summary", "backup_repository", "lost")
    assert names - {f"quorum_{name}" for name in others} - set(steps.GROUPS) == set()
    assert len(set(steps.GROUPS)) == len(steps.GROUPS)
    assert {name for name in steps.GROUPS if not name.startswith("quorum_rotation_")} - names == set()


def test_the_groups_of_a_plan_in_the_users_own_play_are_not_taken_for_the_inventorys(tmp_path: Path) -> None:
    run(tmp_path, EARLIER, START)


@pytest.mark.parametrize(
    ("name", "lines", "operation"),
    [
        ("quorum_etcd", "[quorum_etcd]\ne[1:3]\n[etcd:children]\nquorum_etcd\n", "build"),  # etcd would be stacked
        ("quorum_reset", "[other]\nquorum_reset\n", "reset"),  # Ansible would prefer the host to the group
    ],
)
def test_an_inventory_cannot_use_the_name_of_a_step(tmp_path: Path, name: str, lines: str, operation: str) -> None:
    site = Site(tmp_path)
    site.write("inventory.ini", INVENTORY + lines)
    site.write("check.yml", yaml.safe_dump([START | {"vars": {"__operation": operation}}]))
    assert site.run() == 2, site.output
    assert [line for line in site.lines if line.startswith("E0128") and name in line]
