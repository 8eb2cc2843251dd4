# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Makes the scheduler avoid the nodes that a rollout has yet to drain, so that an evicted pod moves only once."""

from __future__ import annotations

from collections.abc import Collection

from .._api import node_changes
from .._api.kubectl import Kubectl
from .._api.nodes import PENDING_TAINT
from .._core.errors import QuorumError
from .._core.module import warn


def set_only(kubectl: Kubectl, names: Collection[str]) -> None:
    """Taint these nodes, and no others. A failure only makes pods move more often."""
    try:
        # Removals go first, because admission may reject the taint. kubectl taint would overwrite concurrent changes.
        for node in sorted(kubectl.nodes(), key=lambda one: one["metadata"]["name"] in names):
            name = node["metadata"]["name"]
            desired = node_changes.NodeSettings(name=name, taints=[PENDING_TAINT] if name in names else [])
            if change := node_changes.patch(node, desired):
                node_changes.apply(kubectl, desired, change)
    except QuorumError as error:
        warn(f"The taint {PENDING_TAINT['key']} could not be updated: {error.problem}")
