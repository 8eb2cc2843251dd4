# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inspect the Kubernetes Secrets in etcd itself, and purge their unencrypted history from the members' databases."""

from __future__ import annotations

import base64
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from .._core import progress
from .._core.errors import QuorumError
from .._etcd.client import RANGE, Gateway, HttpGateway
from .._etcd.defragmentation import Defragmenter, leader_last
from .._etcd.members import Member
from .._etcd.membership import Membership

PAGE_SIZE = 25  # an object has up to 1.5 MiB, and parsing it takes four times as much
HEADER_BYTES = 384  # enough for the names of the provider and its key
PURGE_ATTEMPTS = 3
_CHUNK_OVERLAP = 1024  # longer than any match in `has_plaintext`


class Stored(NamedTuple):
    """An object in etcd: [NAMESPACE/]NAME, the start of its value, its size, and the revision that last wrote it."""

    name: str
    header: bytes
    size: int = 0
    revision: int = 0


def read(gateway: Gateway, endpoint: str, prefix: str, directory: str = "secrets") -> Iterator[Stored]:
    """The objects in one of the `directories`. `prefix` is the API server's --etcd-prefix."""
    base = start = f"{prefix}/{directory}/".encode()
    done = 0
    while True:
        page = gateway.call(endpoint, RANGE, {**_rest_of(base, start), "limit": PAGE_SIZE})
        progress.report(f"Read {done} of {done + int(page.get('count', 0))} {directory} in etcd")
        for entry in page.pop("kvs", ()):
            key, encoded = base64.b64decode(entry["key"]), entry.get("value", "")
            header, size = base64.b64decode(encoded[: HEADER_BYTES // 3 * 4]), len(key) + len(encoded) // 4 * 3
            yield Stored(key[len(base) :].decode(), header, size, int(entry["mod_revision"]))
            start, done = key + b"\0", done + 1
        if not page.get("more"):
            return


def directories(gateway: Gateway, endpoint: str, prefix: str) -> Iterator[str]:
    """Where each resource that has objects is stored, such as `pods`, `services/specs` or `example.com/widgets`."""
    base = start = f"{prefix}/".encode()
    while found := gateway.call(endpoint, RANGE, {**_rest_of(base, start), "limit": 1, "keys_only": True}).get("kvs"):
        key = base64.b64decode(found[0]["key"])
        parts = key[len(base) :].split(b"/")
        depth = 2 if b"." in parts[0] or parts[0] == b"services" else 1
        start = key + b"\0"
        if len(parts) > depth:
            directory = b"/".join(parts[:depth])
            yield directory.decode()
            start = base + directory + b"0"


def _rest_of(directory: bytes, start: bytes) -> dict[str, str]:
    return {"key": _encode(start), "range_end": _encode(directory[:-1] + b"0")}  # "0" follows "/"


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
) -> Iterator[Member]:
    """The members whose snapshot has an unencrypted Secret, the leader last. Waits until etcd is healthy."""
    for member in leader_last(Defragmenter(membership).wait()):
        progress.report(f"Searching the etcd member {member.label} for old values of Secrets")
        if has_plaintext(gateway.snapshot(member.client_urls[0]), prefix, retired_keys):
            yield member


def purge_plaintext(
    gateway: HttpGateway, membership: Membership, prefix: str, retired_keys: Sequence[str] = (), force: bool = False
) -> list[str]:
    """Compact etcd and defragment one member at a time, until no snapshot has an unencrypted Secret.

    With `force`, every member is defragmented at least once.
    """
    steps: list[str] = []
    defragmenter, attempts = Defragmenter(membership), 0
    forced = leader_last(defragmenter.wait()) if force else []
    while members := forced or list(members_with_plaintext(gateway, membership, prefix, retired_keys)):
        if attempts == PURGE_ATTEMPTS:
            name = members[0].label
            problem = f"a snapshot of the etcd member {name} still contains unencrypted Secrets after defragmentation"
            fix = "check that no API server outside the inventory writes unencrypted Secrets to etcd, then run again"
            raise QuorumError("E2593", problem, fix)
        attempts, forced = attempts + 1, []
        defragmenter.compact()
        for member in members:
            steps += defragmenter.defragment(member.member_id)
    return steps


def _encode(key: bytes) -> str:
    return base64.b64encode(key).decode()
