# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module host_patch."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import host_patch
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


@pytest.mark.parametrize(("reported", "passes"), [("old", False), ("new", True)])
def test_a_node_status_from_before_the_reboot_does_not_count(reported: str, passes: bool) -> None:
    runner = FakeRunner().on("kubectl", Result(0, json.dumps({"status": {"nodeInfo": {"bootID": reported}}})))
    assert (host_patch.boot_problem(kubectl_of(runner), "w1", "new", 0.0) == "") == passes
