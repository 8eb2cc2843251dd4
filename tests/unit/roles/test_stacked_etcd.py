# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An upgrade of stacked etcd without the intermediate image, and at the deadline."""

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


@pytest.mark.parametrize(("pull", "expected"), [({}, True), ({"unavailable": True}, False)])
def test_no_member_gets_the_intermediate_release_if_one_cannot_pull_it(pull, expected):
    plan = {"etcd_upgrade": {"intermediate_hosts": ["cp1", "cp2"]}}
    hostvars = {"cp1": {}, "cp2": {"__upgrade_etcd_pull": pull}}
    assert render("upgrade", "__upgrade_has_intermediate", quorum_plan=plan, hostvars=hostvars) is expected


@pytest.mark.parametrize("resumed", [False, True])
def test_a_deadline_names_the_remaining_nodes_and_spares_a_resumed_member(tmp_path, resumed):
    (play,) = (one for one in load(ROOT / "playbooks/steps/stacked_etcd.yml") if one["name"] == "Upgrade etcd")
    play["roles"][0] |= {"rollout_role": "quorum.kubernetes.hooks", "rollout_tasks": "main"}  # which does nothing
    variables = {
        "quorum_plan": {"stop": {"applies": True, "epoch": 0, "time": ""}, "hosts": {}, "first_control_plane": "cp2"},
        "__quorum_upgrade_etcd": {"gated": False, "resumed": resumed, "later": ["w1"]},
    }
    done = run_plays([play], {"quorum_upgrade_etcd": {"hosts": {"cp2": variables}}}, tmp_path)
    expected = (0, False) if resumed else (2, True)
    assert (done.returncode, "Remaining: cp2, w1." in done.stdout) == expected, done.stdout + done.stderr
