# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What kube_own_variables lists is neither checked nor planned, unless the first release read it."""

from __future__ import annotations

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils.inventory import own_variables
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world
from ansible_collections.quorum.kubernetes.tests.unit.inventory.test_role_variables import read

from tools.collection_link import ROOT


def test_own_variables_with_a_name_that_came_later_are_left_alone() -> None:
    made = world().set("kube_addons", ["dashboard", "metrics-server"]).set("kube_tools", ["k9s"])
    made.set("kube_pod_subnet", "10.8.0.0/16").set("control_plane_api_port", "https")
    read(made.set("kube_own_variables", ["kube_addons", "kube_tools", "kube_pod_subnet", "control_plane_api_port"]))
    assert made.check().lines == []
    assert "quorum_addons" not in made.plan()["hosts"]["cp1"]["groups"]
    assert made.inventory.text("kube_pod_subnet") == "10.8.0.0/16", "the first release read it all the same"


def test_the_variables_that_are_always_read_are_those_of_the_first_release() -> None:
    promised = yaml.safe_load((ROOT / "tests/unit/project/70bc996.yml").read_text(encoding="utf-8"))
    assert set(promised["variables"]) == own_variables.ALWAYS_READ
