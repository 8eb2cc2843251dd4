# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Stops the rollout of a DaemonSet or Deployment before it deletes a pod that could not be replaced."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from .._api import replacements
from .._api.kubectl import Kubectl
from .._api.schema import Workload
from .._core.errors import QuorumError

REJECTED = "E2507"
FIX = "repair the webhook or satisfy the policy or quota, then run again"


def require_admission(kubectl: Kubectl, workloads: Iterable[Workload], counts: Callable[[str], bool] = bool) -> None:
    """Raise QuorumError if the pods of a workload would be rejected for a reason that `counts`."""
    for one in workloads:
        if counts(reason := replacements.template_rejection(kubectl, one)):
            name = f"{one['kind']} {one['metadata']['namespace']}/{one['metadata']['name']}"
            raise QuorumError(REJECTED, f"the new pods of {name} would be rejected: {reason}", FIX)
