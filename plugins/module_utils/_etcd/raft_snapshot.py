# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Makes an etcd 3.5 member write a Raft snapshot before its upgrade, without a restart.

At each start, etcd 3.6 replays the log since the last snapshot. It writes another one in the middle of the replay if it
meets an older cluster version, or has passed --snapshot-count, whose default 3.6 has lowered. That snapshot has today's
members but the voters of that moment, so the next start rejects the later joins. etcd 3.7 reads the voters from its
database instead.
"""

from __future__ import annotations

import re
from concurrent.futures import ThreadPoolExecutor

from .._core import progress
from .._core.disk import Disk
from .._core.errors import QuorumError
from .client import ALARM, HttpGateway, read_members

AFFECTED = "3.5."
CONNECTIONS, REQUESTS = 20, 50  # in each round
REQUEST_SECONDS = 30.0
MAX_ENTRIES = 100_000  # the default of --snapshot-count in 3.5; kubeadm sets 10,000

# A snapshot contains the v2 store as JSON.
_VOTER = re.compile(r'"Path":"/0/members/(\w+)/raftAttributes"[^{]*\{(?![^}]*isLearner)')
_VERSION = re.compile(r'"Path":"/0/version"[^}]*"Value":"3\.5\.')


def ensure(disk: Disk, data_directory: str, gateway: HttpGateway, endpoint: str) -> None:
    """Return once this member's newest snapshot has the cluster version and the current voters."""
    directory = f"{data_directory}/member/snap"

    def newest() -> str:
        return max((name for name in disk.names(directory) if name.endswith(".snap")), default="")

    previous = newest()
    store = disk.tail(f"{directory}/{previous}", 1 << 24)
    members = {member.member_id for member in read_members(gateway, endpoint)}
    if _VERSION.search(store) and set(_VOTER.findall(store)) == members:
        return
    # Only new log entries trigger a snapshot. Listing the alarms appends one, and changes no data.
    with ThreadPoolExecutor(CONNECTIONS) as pool:
        for written in range(0, MAX_ENTRIES + 1, CONNECTIONS * REQUESTS):
            progress.report(f"Waiting for etcd to write a Raft snapshot: {written} log entries appended")
            list(pool.map(lambda _: gateway.repeat(endpoint, ALARM, {"action": "GET"}, REQUESTS), range(CONNECTIONS)))
            if newest() != previous:
                return
    problem = f"etcd needs a Raft snapshot before its upgrade, but wrote none to {directory} in {MAX_ENTRIES} entries"
    raise QuorumError("E2305", problem, "run again, until the log has reached --snapshot-count")
