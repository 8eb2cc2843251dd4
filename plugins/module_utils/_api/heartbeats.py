# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Detects stopped kubelets by their heartbeats.

A node stays Ready for about 50 seconds after its host fails (the controller manager's node-monitor-grace-period). By
default a Lease lasts 40 seconds, and a running kubelet renews it every 10 seconds.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable

from .kubectl import Kubectl
from .pods import parse_time
from .schema import LeaseSpec, Node, condition

NAMESPACE = "kube-node-lease"
POLL_SECONDS = 2.0
LEASE_SECONDS = 40
#: A kubelet renews its Lease four times per lease duration. The slack allows for delay and clock skew.
RENEWALS_PER_LEASE, SLACK_SECONDS = 4, 5


class Monitor:
    """Tracks node heartbeats over several observations.

    Like the node lifecycle controller, it counts both the Lease and the Ready condition as heartbeats. A new node posts
    its status up to 10 seconds before it has a Lease.
    """

    def __init__(self, kubectl: Kubectl, now: Callable[[], float] = time.time, fields: str = "") -> None:
        self._fields = fields
        self._kubectl = kubectl
        self._now = now
        self._initial_heartbeats: dict[str, tuple[str, str]] = {}
        self._first_seen_at: dict[tuple[str, tuple[str, str]], float] = {}

    def observe(self, nodes: Iterable[Node]) -> tuple[frozenset[str], frozenset[str]]:
        """Return the nodes without a recent heartbeat, and the nodes that sent one since the first observation.

        A heartbeat that changed since the first observation is recent whatever its timestamp says. A node with a wrong
        clock is therefore recognized as healthy at its next heartbeat.
        """
        leases, stale, renewed = _leases(self._kubectl, self._fields, follow=True), set(), set()
        for node in nodes:
            name = node["metadata"]["name"]
            lease = leases.get(name, {})
            beats = lease.get("renewTime") or "", condition(node.get("status"), "Ready").get("lastHeartbeatTime") or ""
            times: list[float] = [parse_time(beat) for beat in beats if beat]
            if beats != self._initial_heartbeats.setdefault(name, beats):
                renewed.add(name)
                times.append(self._first_seen_at.setdefault((name, beats), self._now()))
            max_age = lease.get("leaseDurationSeconds", LEASE_SECONDS) / RENEWALS_PER_LEASE + SLACK_SECONDS
            if self._now() - max(times, default=0.0) > max_age:
                stale.add(name)
        return frozenset(stale), frozenset(renewed)


def expired(
    kubectl: Kubectl,
    nodes: Collection[str],
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> set[str]:
    """The nodes whose Lease expires without a renewal. This waits for up to one lease duration.

    A node without a Lease is not included, because nothing proves that it is down.
    """
    fields = name_selector(nodes)
    initial = _leases(kubectl, fields) if nodes else {}
    waiting = {name for name in nodes if name in initial}
    started = clock()
    down: set[str] = set()
    while waiting:
        sleep(POLL_SECONDS)
        current = _leases(kubectl, fields)
        waiting = {name for name in waiting if current.get(name) == initial[name]}
        down |= {name for name in waiting if clock() - started >= initial[name]["leaseDurationSeconds"]}
        waiting -= down
    return down


def name_selector(nodes: Collection[str]) -> str:
    """The field selector for the Node or the Lease of a single node. There is none for several names."""
    return f"metadata.name={next(iter(nodes))}" if len(nodes) == 1 else ""


def _leases(kubectl: Kubectl, fields: str = "", follow: bool = False) -> dict[str, LeaseSpec]:
    return {lease["metadata"]["name"]: lease["spec"] for lease in kubectl.leases(NAMESPACE, fields, follow)}
