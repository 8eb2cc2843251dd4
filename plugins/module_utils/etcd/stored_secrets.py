# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspect the Kubernetes Secrets in etcd itself, and purge their unencrypted history from the members' databases."""

from __future__ import annotations

import base64
import re
from collections.abc import Iterable, Iterator
from functools import partial

from ..core.errors import QuorumError
from ..core.waiter import wait_until
from .client import CHECK_LOGS, COMPACT, DEFRAGMENT, RANGE, Gateway, HttpGateway
from .members import Member
from .membership import Membership
from .quorum import Step, decide

PAGE_SIZE = 50  # a Secret has up to 1 MiB
PURGE_ATTEMPTS = 3
_CHUNK_OVERLAP = 1024  # longer than any match in `has_plaintext`


def read(gateway: Gateway, endpoint: str, prefix: str) -> Iterator[tuple[str, bytes]]:
    """NAMESPACE/NAME and the stored value of every Secret. `prefix` is the API server's --etcd-prefix."""
    directory = start = f"{prefix}/secrets/".encode()
    while True:
        request = {"key": _encode(start), "range_end": _encode(directory[:-1] + b"0"), "limit": PAGE_SIZE}
        page = gateway.call(endpoint, RANGE, request)
        for entry in page.get("kvs", ()):
            key = base64.b64decode(entry["key"])
            yield key[len(directory) :].decode(), base64.b64decode(entry["value"])
            start = key + b"\0"
        if not page.get("more"):
            return


def has_plaintext(snapshot: Iterable[bytes], prefix: str) -> bool:
    """Whether the chunks of a snapshot contain an unencrypted Secret, in any revision or free page."""
    # A serialized KeyValue: the key, three revision fields, and a value that starts as protobuf or JSON.
    number = rb"[\x80-\xff]{0,9}[\x00-\x7f]"
    fields = rb"\x10" + number + rb"\x18" + number + rb"\x20" + number + rb"\x2a" + number
    pattern = re.compile(re.escape(f"{prefix}/secrets/".encode()) + rb"[\w./-]{3,320}" + fields + rb"(k8s\x00|\{)")
    window = b""
    for chunk in snapshot:
        window = window[-_CHUNK_OVERLAP:] + chunk
        if pattern.search(window):
            return True
    return False


def purge_plaintext(gateway: HttpGateway, membership: Membership, prefix: str) -> list[str]:
    """Compact etcd and defragment one member at a time, until its snapshot has no unencrypted Secret.

    A member serves no requests during defragmentation, so the same quorum check applies as for a restart.
    """
    steps: list[str] = []
    for member in sorted(membership.query().members, key=lambda member: member.leads):
        if member.healthy and not has_plaintext(gateway.snapshot(member.client_urls[0]), prefix):
            continue
        _purge_member(gateway, membership, member, prefix)
        steps.append(f"compact and defragment the etcd member {member.label}")
    return steps


def _purge_member(gateway: HttpGateway, membership: Membership, member: Member, prefix: str) -> None:
    blockers = partial(_defragmentation_blockers, membership, member)
    for _attempt in range(PURGE_ATTEMPTS):
        wait_until(blockers, list, membership.timeout, "E2307", CHECK_LOGS, 1.0, membership.clock, membership.sleep)
        membership.follow(member.member_id)
        endpoint = member.client_urls[0]
        _compact(gateway, endpoint)
        gateway.call(endpoint, DEFRAGMENT, {})
        if not has_plaintext(gateway.snapshot(endpoint), prefix):
            return
    problem = f"a snapshot of the etcd member {member.label} still contains unencrypted Secrets after defragmentation"
    fix = "check that no API server outside the inventory writes unencrypted Secrets to this etcd, then run again"
    raise QuorumError("E2593", problem, fix)


def _defragmentation_blockers(membership: Membership, member: Member) -> list[str]:
    members = membership.query().for_quorum()
    unhealthy = [f"the etcd member {other.label} is unhealthy" for other in members if not other.healthy]
    decision = decide(members, Step("restart", member.member_id))
    return unhealthy or ([] if decision.allowed else [decision.reason])


def _compact(gateway: Gateway, endpoint: str) -> None:
    """Discard all old revisions, and wait until this member has deleted them."""
    revision = gateway.call(endpoint, RANGE, {"key": _encode(b"health"), "count_only": True})["header"]["revision"]
    try:
        gateway.call(endpoint, COMPACT, {"revision": revision, "physical": True})
    except QuorumError as error:
        if "has been compacted" not in error.problem:
            raise


def _encode(key: bytes) -> str:
    return base64.b64encode(key).decode()
