# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Make control planes that join in parallel add their etcd members one at a time.

etcd accepts one learner at a time, and kubeadm would retry until it is accepted. But each rejected request stays in the
Raft log. If etcd 3.7 restarts before its next snapshot, it treats each rejected learner as a peer and dials it forever
(applyConfChange in etcdserver/server.go). This uses half a CPU on each of the two members involved.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence

from .._core.addresses import etcd_client_url, etcd_peer_url
from .._core.errors import QuorumError
from .._etcd import client as etcd_client

#: Subphases of kubeadm's control-plane-prepare that run before the wait. They create the client certificate for
#: querying etcd, and the join reuses their files.
EARLY_PHASES = ("download-certs", "certs", "kubeconfig")
WAIT_SECONDS = 300.0
POLL_SECONDS = 0.25


def wait_for(
    addresses: Sequence[str],
    gateway: etcd_client.Gateway,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> None:
    """Wait until the members at these addresses are voting members. Raises QuorumError on a timeout.

    Only the first address is queried, because a new member often takes 7 s to respond after its promotion. There is no
    need to wait for that here: kubeadm's check-etcd phase does so before it adds the next member.
    """
    for address in addresses:
        deadline = clock() + WAIT_SECONDS
        while not _is_voting_member(gateway, addresses[0], address):
            if clock() >= deadline:
                message = (
                    f"this control plane must join after {address}, "
                    f"whose etcd member did not become a voting member within {WAIT_SECONDS:g} s"
                )
                raise QuorumError("E2125", message, f"resolve the error reported for {address}, then run again")
            sleep(POLL_SECONDS)


def _is_voting_member(gateway: etcd_client.Gateway, query_address: str, address: str) -> bool:
    try:
        members = etcd_client.read_members(gateway, etcd_client_url(query_address))
    except QuorumError:
        return False
    return any(etcd_peer_url(address) in one.peer_urls and not one.learner for one in members)
