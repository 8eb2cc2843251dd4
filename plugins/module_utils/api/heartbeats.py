# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which kubelets have stopped, judged by their heartbeats.

A node stays Ready for about 50 seconds after its host has died (node-monitor-grace-period of the controller manager). A
lease lasts 40 seconds by default, and a running kubelet renews it every 10 seconds.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable
from typing import Any, Callable

from ..core.module import Json
from .kubectl import Kubectl
from .pods import moment

NAMESPACE = "kube-node-lease"
POLL_SECONDS = 2.0
LEASE_SECONDS = 40
#: A kubelet renews its lease four times per duration. It may be this much later, or its clock this much behind.
RENEWALS, SLACK_SECONDS = 4, 5


class Monitor:
    """Follows the heartbeats of nodes over several observations.

    As for the node lifecycle controller, both the Lease and the Ready condition are heartbeats. A new node posts its
    status up to 10 seconds before it has a Lease.
    """

    def __init__(self, kubectl: Kubectl, now: Callable[[], float] = time.time) -> None:
        self._kubectl = kubectl
        self._now = now
        self._first: dict[str, tuple[str, str]] = {}
        self._appeared: dict[tuple[str, tuple[str, str]], float] = {}

    def observe(self, nodes: Iterable[Json]) -> tuple[frozenset[str], frozenset[str]]:
        """The names of the nodes without a recent heartbeat, and of those that sent one since the first observation.

        A new heartbeat counts as recent whatever its time says, so a wrong clock only makes the caller wait for it.
        """
        leases, stale, renewed = _leases(self._kubectl), set(), set()
        for node in nodes:
            name = node["metadata"]["name"]
            lease = leases.get(name, {})
            beats = str(lease.get("renewTime") or ""), _posted(node)
            limit = lease.get("leaseDurationSeconds", LEASE_SECONDS) / RENEWALS + SLACK_SECONDS
            first = self._first.setdefault(name, beats)
            if beats != first:
                renewed.add(name)
            if self._now() - max(self._seen_at(name, beats, first), *map(_moment, beats)) > limit:
                stale.add(name)
        return frozenset(stale), frozenset(renewed)

    def _seen_at(self, name: str, beats: tuple[str, str], first: tuple[str, str]) -> float:
        """When these heartbeats first appeared, by this host's clock; 0 if they were there from the start."""
        return 0.0 if beats == first else self._appeared.setdefault((name, beats), self._now())


def _posted(node: Json) -> str:
    conditions = (node.get("status") or {}).get("conditions") or []
    return next((str(one.get("lastHeartbeatTime") or "") for one in conditions if one.get("type") == "Ready"), "")


def _moment(text: str) -> float:
    return moment(text) if text else 0.0


def silent(
    kubectl: Kubectl,
    nodes: Collection[str],
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> set[str]:
    """The nodes whose kubelet does not renew its lease before it expires; this waits as long as a lease lasts.

    A node without a lease is left out, because nothing shows that it is dead.
    """
    first = _leases(kubectl) if nodes else {}
    waiting = {name for name in nodes if name in first}
    begin = clock()
    dead: set[str] = set()
    while waiting:
        sleep(POLL_SECONDS)
        now = _leases(kubectl)
        waiting = {name for name in waiting if now.get(name) == first[name]}
        dead |= {name for name in waiting if clock() - begin >= first[name]["leaseDurationSeconds"]}
        waiting -= dead
    return dead


def _leases(kubectl: Kubectl) -> dict[str, dict[str, Any]]:
    """The spec of each lease, by node."""
    return {lease["metadata"]["name"]: lease["spec"] for lease in kubectl.list("leases", NAMESPACE)}
