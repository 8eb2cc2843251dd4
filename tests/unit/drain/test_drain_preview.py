# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Previews of several drains."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.drain_preview import preview_drains
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import Policy
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


def test_a_pod_without_a_controller_needs_permission() -> None:
    pod = {"metadata": {"namespace": "shop", "name": "web"}, "spec": {}, "status": {}}
    runner = FakeRunner().on("--raw", Result(0, json.dumps({"items": [pod]})))
    kubectl = kubectl_of(runner.on("--raw /apis/policy/v1/poddisruptionbudgets", Result(0, '{"items": []}')))
    assert preview_drains(kubectl, {"w1": "node-1"}, Policy(unmanaged=True)) == ({"w1": ["shop/web"]}, {"w1": []})
    with pytest.raises(QuorumError, match="E2551"):
        preview_drains(kubectl, {"w1": "node-1"}, Policy())
