# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspect the Kubernetes Secrets in etcd itself, and purge their unencrypted history from the members' databases."""

from __future__ import annotations

import base64
import re
from collections.abc import Iterable, Iterator, Sequence

from .._core.errors import QuorumError
from .._etcd.client import RANGE, Gateway, HttpGateway
from .._etcd.defragmentation import Defragmenter, leader_last
from .._etcd.members import Member
from .._etcd.membership import Membership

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


def has_plaintext(snapshot: Iterable[bytes], prefix: str, retired_keys: Sequence[str] = ()) -> bool:
    """Whether the chunks of a snapshot contain an unencrypted Secret, in any revision or free page.

    A Secret that is encrypted with one of the `retired_keys` counts too, because such a key may have leaked.
    """
    # A serialized KeyValue: the key, three revision fields, and a value that starts as protobuf or JSON.
    number = rb"[\x80-\xff]{0,9}[\x00-\x7f]"
    fields = rb"\x10" + number + rb"\x18" + number + rb"\x20" + number + rb"\x2a" + number
    starts = (b"k8s\0", b"{", *(f"k8s:enc:secretbox:v1:{name}:".encode() for name in retired_keys))
    value = b"(" + b"|".join(map(re.escape, starts)) + b")"
    pattern = re.compile(re.escape(f"{prefix}/secrets/".encode()) + rb"[\w./-]{3,320}" + fields + value)
    window = b""
    for chunk in snapshot:
        window = window[-_CHUNK_OVERLAP:] + chunk
        if pattern.search(window):
            return True
    return False


def members_with_plaintext(
    gateway: HttpGateway, membership: Membership, prefix: str, retired_keys: Sequence[str] = ()
) -> list[Member]:
    """The members whose snapshot has an unencrypted Secret, the leader last. Waits until etcd is healthy."""
    members = leader_last(Defragmenter(membership).wait())
    return [
        member for member in members if has_plaintext(gateway.snapshot(member.client_urls[0]), prefix, retired_keys)
    ]


def purge_plaintext(
    gateway: HttpGateway, membership: Membership, prefix: str, retired_keys: Sequence[str] = ()
) -> list[str]:
    """Compact etcd and defragment one member at a time, until no snapshot has an unencrypted Secret."""
    steps: list[str] = []
    defragmenter, attempts = Defragmenter(membership), 0
    while members := members_with_plaintext(gateway, membership, prefix, retired_keys):
        if attempts == PURGE_ATTEMPTS:
            name = members[0].label
            problem = f"a snapshot of the etcd member {name} still contains unencrypted Secrets after defragmentation"
            fix = "check that no API server outside the inventory writes unencrypted Secrets to etcd, then run again"
            raise QuorumError("E2593", problem, fix)
        attempts += 1
        defragmenter.compact()
        for member in members:
            steps += defragmenter.defragment(member.member_id)
    return steps


def _encode(key: bytes) -> str:
    return base64.b64encode(key).decode()
