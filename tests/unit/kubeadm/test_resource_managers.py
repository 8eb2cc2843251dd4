# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The checkpoints of the CPU and memory managers."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.resource_managers import recorded_policies
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host

STATE = '{"policyName":"static","defaultCpuSet":"0-3","checksum":1}'


@pytest.mark.parametrize("text", [STATE, json.dumps({"data": STATE})])
def test_the_policy_is_read_from_both_formats(tmp_path: Path, text: str) -> None:
    assert recorded_policies(Host(tmp_path).write("/var/lib/kubelet/cpu_manager_state", text).disk) == {"cpu": "static"}
