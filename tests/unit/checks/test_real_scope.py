# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What the inventory check defers reaches the host checks, with ansible-playbook and recorded facts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_real_playbook import Site
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, living, world
from ansible_collections.quorum.kubernetes.tests.unit.project.project import IMPORT, load

from tools.collection_link import ROOT

PLAN = [
    {"quorum.kubernetes.cluster_plan": {}, "register": "planned", "run_once": True},
    {"ansible.builtin.set_fact": {"quorum_plan": "{{ planned.plan }}"}, "run_once": True},
    {"ansible.builtin.add_host": {"name": "cp1", "groups": "{{ quorum_plan.hosts.cp1.groups }}"}},
]


def site_of(made: World, folder: Path, operation: str, settings: str, *plays: dict[str, Any]) -> Site:
    site = Site(folder)
    site.write("inventory.ini", "[kube_control_plane]\ncp1 ansible_host=10.0.0.11\n[kube_node]\ncp1\n")
    site.write("group_vars/all/cluster.yml", f"kube_version: 1.37.1\nkube_allow_time_difference: true\n{settings}")
    site.write("host_vars/cp1.yml", yaml.dump({"__preflight_info": {"host": made.facts["cp1"]}}))
    check = {IMPORT: str(ROOT / "playbooks/steps/inventory.yml"), "vars": {"__operation": operation}}
    site.write("check.yml", yaml.dump([check, {"hosts": "all", "gather_facts": False, "tasks": PLAN}, *plays]))
    return site


@pytest.mark.parametrize(("exists", "status", "errors"), [(False, 2, ["E0907"]), (True, 0, [])])
def test_a_doubtful_name_stops_only_the_first_build(
    tmp_path: Path, exists: bool, status: int, errors: list[str]
) -> None:
    made = living(world(1, 0)) if exists else world(1, 0)
    site = site_of(made, tmp_path, "build", "dns_domain: example.com\n")
    assert site.run() == status, site.output
    assert [line.split()[0] for line in site.lines if line.startswith("E")] == errors


def test_the_end_of_a_restore_changes_no_host_if_a_setting_is_wrong(tmp_path: Path) -> None:
    [end] = [play for play in load(ROOT / "playbooks/restore.yml") if play.get(IMPORT) == "cluster.yml"]
    end = {**end, IMPORT: str(ROOT / "playbooks/cluster.yml")}
    wrong = "kube_pod_subnet: ten\nkube_api_endpoint: https://api\n"
    site = site_of(living(world(1, 0)), tmp_path, end["vars"]["__operation"], wrong, end)
    assert site.run() == 0, site.output
    assert not site.trace.exists()
