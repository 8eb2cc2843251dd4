# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognize a corrupt etcd member by its crash log or by a CORRUPT alarm."""

from __future__ import annotations

import re
from collections.abc import Sequence

from .._core.advice import advise, restore_backup
from .._core.errors import QuorumError
from .client import ALARM, HASHKV, Gateway
from .members import ClusterView, Member, MemberStatus, decimal_id
from .quorum import majority

CORRUPT = "CORRUPT"
DATABASE = "has a corrupt database"
WAL = "has a corrupt write-ahead log"
ALARMED = f"{DATABASE} (etcd has raised a {CORRUPT} alarm)"
RESTORE = advise(restore_backup())

# The patterns are anchored, because etcd's warnings quote keys, which clients choose. Container runtimes add a prefix.
_LINE = r'^(?:\S+ stderr [FP] |\{"log":")?'
_FATAL = _LINE + r'\{\\?"level\\?":\\?"(?:fatal|panic)\b.*'
_CRASHES = (
    (_LINE + r"panic: (?:assertion failed: [Pp]age|freepages: failed|invalid freelist|page \d+ already)", DATABASE),
    (_LINE + r"\[signal SIGBUS", DATABASE),  # the memory-mapped file is truncated or unreadable
    # An offset within a page is invalid. bbolt addresses pages as arrays of this length.
    (_LINE + r"panic: runtime error: slice bounds out of range \S+ with length 2147483647\b", DATABASE),
    (_FATAL + r"(?:invalid database|checksum error|file size too small|failed to unmarshal mvccpb)", DATABASE),
    (_FATAL + r"failed to find database snapshot file", DATABASE),
    (_FATAL + r"(?:wal(?:pb)?: crc mismatch|wal: max entry size limit exceeded)", WAL),
    (_LINE + r"panic: cannot use none as id", WAL),  # its first records, with the member ID, are lost
)
_FAILED_INITIAL_CHECK = _FATAL + "found data inconsistency with peers"
_DIFFERING_PEER = r"found different hash values from remote peer.*?remote-peer-endpoints(.*?)\]"


def in_log(log: str) -> str:
    """The corruption on which etcd crashed according to its log, or ""."""
    # If the hash differs from that of only one peer, that peer may be the corrupt one.
    if re.search(_FAILED_INITIAL_CHECK, log, re.MULTILINE) and len(set(re.findall(_DIFFERING_PEER, log))) > 1:
        return DATABASE
    return next((problem for pattern, problem in _CRASHES if re.search(pattern, log, re.MULTILINE)), "")


def replaceable(members: Sequence[MemberStatus]) -> list[MemberStatus]:
    """The members with a CORRUPT alarm, if a healthy majority can replace them."""
    voters = [one for one in members if not one.get("is_learner")]
    alarmed = [one for one in voters if CORRUPT in one.get("alarms", ())]
    return alarmed if alarmed and sum(one["healthy"] for one in voters) >= majority(len(voters)) else []


def require_agreement(gateway: Gateway, cluster: ClusterView, alarmed: Member) -> None:
    """Raise QuorumError unless the other members have the same data. A corrupt leader blames an intact follower."""
    others = [one for one in cluster.members if one.healthy]
    request = {"revision": str(min(one.view.revision for one in others if one.view))}
    if len({gateway.call(one.client_urls[0], HASHKV, request).get("hash") for one in others}) > 1:
        names = ", ".join(one.label for one in others)
        problem = f"etcd reports {alarmed.label} as corrupt, but the hashes of the other members ({names}) differ too"
        raise QuorumError("E2983", problem, RESTORE)


def disarm(gateway: Gateway, endpoint: str, member_id: str, alarm: str = CORRUPT) -> None:
    gateway.call(endpoint, ALARM, {"action": "DEACTIVATE", "memberID": decimal_id(member_id), "alarm": alarm})
