# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The hosts check the bundle once for each plan."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


@pytest.mark.parametrize(
    ("given", "hosts"), [({}, ["w1"]), ({"__queried_hosts": "all"}, ["w1"]), ({"__queried_hosts": []}, [])]
)
def test_a_skipped_plan_skips_the_check(given, hosts):
    _plan, check = load(ROOT / "playbooks/steps/hosts.yml")
    assert render("host", check["hosts"].strip("{}"), groups={"quorum_bundle": ["w1"]}, **given) == hosts
