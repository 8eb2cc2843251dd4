# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Wait for an active controller manager before pods are evicted.

After a restart, the controller manager is healthy before it wins the leader election. Until then, evicted pods stay in
their Services' endpoints and are not replaced.
"""

from __future__ import annotations

from collections.abc import Callable

from .._api.kubectl import Kubectl
from .._api.pods import parse_time
from .._core.errors import QuorumError

MAX_WAIT_SECONDS = 60.0
POLL_SECONDS = 1.0
#: The time that a new leader gets to start its controllers and to fill their caches.
STARTUP_SECONDS = 10


def wait_for_leader(
    kubectl: Kubectl, timeout: float, clock: Callable[[], float], sleep: Callable[[float], None]
) -> bool:
    """Wait until the leader's Lease is renewed, and return False on a timeout. No clocks of two hosts are compared.

    There is nothing to wait for if leader election is disabled, or if the kubeconfig may not read the Lease.
    """
    deadline = clock() + min(MAX_WAIT_SECONDS, timeout)
    initial = current = _lease(kubectl)
    while current and (current == initial or not _has_started(current)):
        if clock() >= deadline:
            return False
        sleep(POLL_SECONDS)
        current = _lease(kubectl)
    return True


def _has_started(lease: dict[str, str]) -> bool:
    acquired, renewed = lease.get("acquireTime"), lease.get("renewTime")
    return bool(acquired and renewed and parse_time(renewed) - parse_time(acquired) >= STARTUP_SECONDS)


def _lease(kubectl: Kubectl) -> dict[str, str]:
    try:
        return dict((kubectl.get("lease", "kube-controller-manager", "kube-system") or {}).get("spec", {}))
    except QuorumError:
        return {}
