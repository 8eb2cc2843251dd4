# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Makes the scheduler avoid the nodes that a rollout has yet to drain, so that an evicted pod moves only once."""

from __future__ import annotations

from collections.abc import Collection

from .._api.kubectl import Kubectl
from .._api.nodes import PENDING_TAINT
from .._core.errors import QuorumError
from .._core.module import warn


def set_only(kubectl: Kubectl, names: Collection[str]) -> None:
    """Taint these nodes, and no others. A failure only makes pods move more often."""
    taint, desired = f"{PENDING_TAINT['key']}:{PENDING_TAINT['effect']}", set(names)
    try:
        has_taint = {
            node["metadata"]["name"]: PENDING_TAINT in (node["spec"].get("taints") or ()) for node in kubectl.nodes()
        }
        for change, is_tainted in ((f"{taint}-", True), (taint, False)):
            if due := [name for name, found in has_taint.items() if found == is_tainted != (name in desired)]:
                kubectl.checked(["taint", "nodes", *due, change, "--overwrite"])
    except QuorumError as error:
        warn(f"The taint {taint} could not be updated: {error.problem}")
