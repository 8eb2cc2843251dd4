# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The newest version of this collection that has managed the cluster, stored as a label on the control plane Nodes.

The facts and the final health check read the Nodes anyway, so the record costs no query.
"""

from __future__ import annotations

from collections.abc import Sequence

from .._core.versions import Version, parse
from .kubectl import Kubectl
from .nodes import CONTROL_PLANE_ROLE, NodeSummary

LABEL = "quorum.kubernetes/collection-version"
CURRENT = Version(1, 2, 0)  # as in galaxy.yml, which hosts do not have


def recorded(nodes: Sequence[NodeSummary]) -> Version:
    """The highest version on a control plane, 0.0.0 if there is none."""
    labels = (node["labels"].get(LABEL, "") for node in nodes if CONTROL_PLANE_ROLE in node["roles"])
    return max(filter(None, map(parse, labels)), default=Version(0, 0, 0))


def record(kubectl: Kubectl, nodes: Sequence[NodeSummary], check_mode: bool) -> bool:
    """Label the control planes, without ever lowering the version. Return whether the cluster's version rises."""
    version = str(max(CURRENT, recorded(nodes)))
    outdated = [node for node in nodes if CONTROL_PLANE_ROLE in node["roles"] and node["labels"].get(LABEL) != version]
    for node in () if check_mode else outdated:
        kubectl.patch("node", node["name"], {"metadata": {"labels": {LABEL: version}}}, kind="merge")
    return bool(outdated) and recorded(nodes) < CURRENT
