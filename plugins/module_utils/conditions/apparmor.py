# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The condition that AppArmor allows signals between the processes of a container."""

from __future__ import annotations

from collections.abc import Iterator

from ..host.apparmor import RESTRICTION
from .model import WARNING, Cluster, Condition, Fault

_DISABLE = f"run cluster.yml, which sets {RESTRICTION} to 0"
_UPGRADE = "or install containerd 2.3.8, 2.4.3 or later and reboot the node"


def denied_signals(cluster: Cluster) -> Iterator[Fault]:
    """Nodes whose containerd has the old profile: an error if processes have stacked labels, else a warning."""
    for host, facts in cluster.facts_of(cluster.nodes):
        found = facts.apparmor or {}
        if found.get("stacked"):
            message = f"the AppArmor profile of containerd {found['containerd']} denies signals inside containers"
            detail = f"{found['stacked']} processes have an AppArmor label stacked with unconfined"
            first = f"{_DISABLE}, then " if found["restricted"] else ""
            yield Fault(message, (host,), detail=detail, fix=f"{first}restart the node's pods; {_UPGRADE}")
        elif found.get("restricted"):
            message = (
                f"{RESTRICTION} is 1, and the AppArmor profile of containerd {found['containerd']} is too old for it"
            )
            yield Fault(message, (host,), WARNING, harmless=True)


CONDITIONS = (
    Condition(
        "ContainersCanSignal",
        "PostgreSQL cannot start or checkpoint if the processes of a container cannot signal each other.",
        f"{_DISABLE}; {_UPGRADE}",
        denied_signals,
    ),
)
