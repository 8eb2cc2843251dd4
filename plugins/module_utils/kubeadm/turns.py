# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Lets control planes that join at the same time add their members of etcd one after the other.

etcd takes one learner at a time, and kubeadm would ask until it is taken. But each refused request stays in etcd's log.
If etcd 3.7 restarts before its next snapshot, it takes each for a peer, and calls these without end (applyConfChange in
etcdserver/server.go). That costs two members half a processor each.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence

from ..core.addresses import etcd_client_url, etcd_peer_url
from ..core.errors import QuorumError
from ..etcd import client as etcd_client

#: Parts of kubeadm's phase control-plane-prepare that need no turn. They make the certificate with which etcd is asked.
#: The join uses their files.
EARLY_PHASES = ("download-certs", "certs", "kubeconfig")
TURN_SECONDS = 300.0
POLL_SECONDS = 0.25


def wait_for(
    addresses: Sequence[str],
    gateway: etcd_client.Gateway,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> None:
    """Wait until the members at these addresses vote. QuorumError if one does not in time.

    The first of them is asked, because a new member often answers only 7 s after it began to vote. kubeadm uses this
    time, and then waits for its answer before it adds the next one (its phase check-etcd).
    """
    for address in addresses:
        deadline = clock() + TURN_SECONDS
        while not _votes(gateway, addresses[0], address):
            if clock() >= deadline:
                wrong = f"this host has not joined, because etcd on {address} does not vote after {TURN_SECONDS:g} s"
                raise QuorumError("E2125", wrong, "correct what the run says of that control plane, and run again")
            sleep(POLL_SECONDS)


def _votes(gateway: etcd_client.Gateway, asked: str, address: str) -> bool:
    try:
        members = etcd_client.read_members(gateway, etcd_client_url(asked))
    except QuorumError:
        return False
    return any(etcd_peer_url(address) in one.peer_urls and not one.learner for one in members)
