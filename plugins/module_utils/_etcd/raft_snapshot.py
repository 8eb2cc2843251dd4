# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Makes a member write a Raft snapshot where etcd 3.6 needs one, without a restart.

At each start, etcd 3.6 replays the log since the last snapshot. It writes another one in the middle of the replay if it
meets an older cluster version, or has passed --snapshot-count, whose default 3.6 has lowered. That snapshot has today's
members but the voters of that moment, so the next start rejects the later joins. etcd 3.7 reads the voters from its
database instead.
"""

from __future__ import annotations

import contextlib
import re
from concurrent.futures import ThreadPoolExecutor

from .._core import progress
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .client import ALARM, CHECK_LOGS, HttpGateway, read_members

OLD, NEW = "3.5.", "3.6."
CONNECTIONS, REQUESTS = 20, 50  # in each round
REQUEST_SECONDS, ROUND_SECONDS = 30.0, 120.0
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
    written = 0
    while written <= MAX_ENTRIES:
        progress.report(f"Waiting for etcd to write a Raft snapshot: {written} log entries appended")
        written += append_entries(gateway, endpoint)
        if newest() != previous:
            return
    problem = f"etcd needs a Raft snapshot for version 3.6, but wrote none to {directory} in {MAX_ENTRIES} entries"
    raise QuorumError("E2305", problem, "run again, until the log has reached --snapshot-count")


def ensure_after_join(disk: Disk, data_directory: str, version: str, gateway: HttpGateway, endpoint: str) -> None:
    """A young cluster that was upgraded without a snapshot sends a new member its whole log, with 3.5 at the start."""
    first_log = disk.path(f"{data_directory}/member/wal/{0:016}-{0:016}.wal")
    start = b""
    with contextlib.suppress(OSError), open(first_log, "rb") as stream:
        start = stream.read(1 << 20)
    if version.lstrip("v").startswith(NEW) and b"/0/version" in start:  # later versions have a request of their own
        ensure(disk, data_directory, gateway, endpoint)


def append_entries(gateway: HttpGateway, endpoint: str) -> int:
    """Only new log entries trigger a snapshot. Listing the alarms appends one, and changes no data. Return how many."""

    def attempt() -> list[BaseException | None]:
        request = (endpoint, ALARM, {"action": "GET"}, REQUESTS)
        with ThreadPoolExecutor(CONNECTIONS) as pool:
            sent = [pool.submit(gateway.repeat, *request) for _number in range(CONNECTIONS)]
        return [one.exception() for one in sent]

    # An election drops requests, so any progress counts.
    errors = wait_until(
        attempt, lambda found: [str(found[0])] if all(found) else [], ROUND_SECONDS, "E2305", CHECK_LOGS
    )
    return errors.count(None) * REQUESTS
