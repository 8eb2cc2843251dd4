# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read values from a snapshot without etcd.

A snapshot is a bbolt database. Its bucket "key" maps each revision, in ascending order, to a KeyValue message of
etcd's mvccpb. The message of a deletion has no value.
"""

from __future__ import annotations

import json
import mmap
import re
import struct
from collections.abc import Iterator

#: What reading a missing or corrupt database can raise.
READ_ERRORS = (OSError, ValueError, LookupError, OverflowError, RecursionError, struct.error)

#: The field manager of the objects that restore.yml has not finished, followed by the time of their backup.
RESTORE_MANAGER = "quorum-restore-"

_KUBEADM_CONFIG, _NAMESPACES = b"/registry/configmaps/kube-system/kubeadm-config", b"/registry/namespaces/"
_PAGE = struct.Struct("<8xHH4x")  # flags, number of elements
_META = struct.Struct("<I4xI4xQ24xQ")  # magic, page size, root page, transaction
_BRANCH = struct.Struct("<8xQ")  # child page
_LEAF = struct.Struct("<4xIII")  # offset of the key, key size, value size
_BUCKET = struct.Struct("<Q8x")  # root page, or 0 if the page follows inline
_MAGIC, _IS_BRANCH = 0xED0CDAED, 0x01
_KEY_FIELD, _VALUE_FIELD, _LENGTH_DELIMITED = 1, 5, 2
# A page fault maps up to 2 MiB of the file.
_REGION_BYTES, _MAX_REGIONS = 2 << 20, 8


def values(
    path: str, prefix: bytes | tuple[bytes, ...], length: int | None = None, offset: int = 0
) -> dict[bytes, bytes]:
    """The first `length` bytes of the current value of each key with this prefix. `offset` is that in an archive."""
    found = {}
    with open(path, "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        for start, end in _bucket(data, b"key", offset):
            fields = _fields(data, start, end)
            # A restore raises the revision with an empty message.
            if _KEY_FIELD in fields and (key := data[fields[_KEY_FIELD]]).startswith(prefix):
                found[key] = data[fields.get(_VALUE_FIELD, slice(0))][:length]
    return {key: value for key, value in found.items() if value}


def summary(path: str, offset: int = 0) -> tuple[str, dict[str, str]]:
    """The Kubernetes version, "" if it is encrypted, and the namespaces that are not terminating.

    Each namespace has the time of the backup from which it was still being restored, or "".
    """
    found = values(path, (_KUBEADM_CONFIG, _NAMESPACES), offset=offset)
    version = re.search(rb"\nkubernetesVersion: (v[\d.]+)", found.get(_KUBEADM_CONFIG, b""))
    namespaces = {}
    for key, value in found.items():
        is_terminating = value.startswith(b"k8s\0") and field(value[4:], 2, 1, 9)  # metadata.deletionTimestamp
        if key.startswith(_NAMESPACES) and not is_terminating:
            origin = re.search(RESTORE_MANAGER.encode() + rb"(\d{8}T\d{6}Z)", value)
            namespaces[key[len(_NAMESPACES) :].decode()] = origin[1].decode() if origin else ""
    return version[1].decode() if version else "", namespaces


def count_keys(path: str) -> int:
    """The number of keys that exist at the newest revision."""
    keys = set()
    with open(path, "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        for start, end in _bucket(data, b"key"):
            if key := _fields(data, start, end).get(_KEY_FIELD):
                keys.add(data[key])
                if key.stop == end:  # a deletion has only the key
                    keys.discard(data[key])
    return len(keys)


def peer_urls(path: str) -> dict[str, str]:
    """The name of the member at each peer URL, in a snapshot or a member's database."""
    with open(path, "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        members = [json.loads(data[start:end]) for start, end in _bucket(data, b"members")]
    return {url: member.get("name", "") for member in members for url in member["peerURLs"]}


def _bucket(data: mmap.mmap, wanted: bytes, offset: int = 0) -> Iterator[tuple[int, int]]:
    magic, page_size, _root, _transaction = _META.unpack_from(data, offset + _PAGE.size)
    if magic != _MAGIC:
        return
    pages = range(offset, len(data), page_size)
    newest = max((_META.unpack_from(data, page + _PAGE.size) for page in pages[:2]), key=lambda meta: meta[3])
    for name, bucket, _end in _entries(data, pages[newest[2]], pages):
        if name == wanted:
            root = _BUCKET.unpack_from(data, bucket)[0]
            yield from _unmapping(data, _entries(data, pages[root] if root else bucket + _BUCKET.size, pages))


def _unmapping(data: mmap.mmap, entries: Iterator[tuple[bytes, int, int]]) -> Iterator[tuple[int, int]]:
    """The start and end of each value. Releases the pages that were read, or the whole file would become resident."""
    regions = set()
    for _key, start, end in entries:
        yield start, end
        regions.add(start // _REGION_BYTES)
        if len(regions) > _MAX_REGIONS:
            data.madvise(mmap.MADV_DONTNEED)
            regions = set()


def _entries(data: mmap.mmap, page: int, pages: range) -> Iterator[tuple[bytes, int, int]]:
    """Each key in the B+ tree at this offset, with the start and end of its value."""
    flags, count = _PAGE.unpack_from(data, page)
    for index in range(count):
        element = page + _PAGE.size + index * _LEAF.size
        if flags & _IS_BRANCH:
            yield from _entries(data, pages[_BRANCH.unpack_from(data, element)[0]], pages)
        else:
            offset, key_size, value_size = _LEAF.unpack_from(data, element)
            value = element + offset + key_size
            yield data[element + offset : value], value, value + value_size


def revision(path: str) -> int:
    """The newest revision in a snapshot or a member's database."""
    newest = 0
    with open(path, "rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        for start, _end in _bucket(data, b"key"):
            # The key precedes the value: 8 bytes of revision, "_", 8 more bytes, and "t" for a deletion.
            separator = start - 9 if data[start - 9] == ord("_") else start - 10
            newest = int.from_bytes(data[separator - 8 : separator], "big")
    return newest


def field(message: bytes, *numbers: int) -> bytes:
    """The byte string at this path of field numbers in a protobuf message. Empty if it is missing."""
    for number in numbers:
        message = message[_fields(message, 0, len(message)).get(number, slice(0))]
    return message


def first_number(message: bytes) -> int:
    """The varint in the first field of a protobuf message, such as the seconds of a timestamp."""
    return _varint(message, 1)[0]


def _fields(data: mmap.mmap | bytes, position: int, end: int) -> dict[int, slice]:
    """Where the byte strings of a protobuf message are, by field number. Its other fields are varints."""
    fields = {}
    while position < end:
        tag, position = _varint(data, position)
        number, position = _varint(data, position)
        if tag & 7 == _LENGTH_DELIMITED:
            fields[tag >> 3] = slice(position, position + number)
            position += number
    return fields


def _varint(data: mmap.mmap | bytes, position: int) -> tuple[int, int]:
    number = shift = 0
    while data[position] & 0x80:
        number |= (data[position] & 0x7F) << shift
        position, shift = position + 1, shift + 7
    return number | data[position] << shift, position + 1
