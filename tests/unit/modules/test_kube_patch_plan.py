# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The module kube_patch_plan."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import Policy
from ansible_collections.quorum.kubernetes.plugins.modules import kube_patch_plan
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.lifecycle.test_patch_plan import host


def test_every_host_is_shown_but_only_those_with_work_get_a_step() -> None:
    kubectl = kubectl_of(FakeRunner().on("kubectl", Result(0, '{"items": []}')))
    result = kube_patch_plan.plan([host("lb1", updates=[]), host("lb2")], Policy(), kubectl)
    assert result["steps"] == [{"host": "lb2", "resumed": False, "drain": False, "in_batch": False}]
    assert [line.split()[0] for line in result["lines"]] == ["lb2", "lb2", "lb1", "estimated"]
