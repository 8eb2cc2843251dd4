# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The policies of the CPU and memory managers. The kubelet exits if one differs from that in its checkpoint."""

from __future__ import annotations

import re
from collections.abc import Mapping

from .._core import paths
from .._core.disk import Disk

_DEFAULT_POLICIES = {"cpu": "none", "memory": "None"}
_POLICY = re.compile(r'"policyName\\?":\\?"(\w+)')  # newer kubelets nest the checkpoint in a JSON string


def checkpoint(manager: str) -> str:
    return f"{paths.KUBELET}/{manager}_manager_state"


def recorded_policies(disk: Disk) -> dict[str, str]:
    """The policy of each manager that has a checkpoint."""
    return {name: found[1] for name in _DEFAULT_POLICIES if (found := _POLICY.search(disk.read(checkpoint(name))))}


def policy(manager: str, config: Mapping[str, object], flags: Mapping[str, str]) -> str:
    """The policy of a kubelet with this KubeletConfiguration and these flags."""
    configured = flags.get(f"{manager}-manager-policy") or config.get(f"{manager}ManagerPolicy")
    return str(configured or _DEFAULT_POLICIES[manager])
