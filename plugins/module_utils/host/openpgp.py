# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Extracts one public key from an OpenPGP key file (RFC 9580) by its fingerprint.

All other keys are dropped, because the package manager would trust them too.
"""

from __future__ import annotations

import base64
import binascii
import hashlib
import math
import re
from collections.abc import Iterator
from dataclasses import dataclass

from ..core.errors import QuorumError

SIGNATURE = 2
PUBLIC_KEY = 6
_KEY_URL_FIX = "check that kube_package_key_url and kube_containerd_key_url point to OpenPGP public keys"

_ARMOR = re.compile(
    r"-----BEGIN PGP PUBLIC KEY BLOCK-----\r?\n(?:[^\r\n]+: [^\r\n]*\r?\n)*\r?\n(?P<body>.*?)-----END", re.DOTALL
)


@dataclass(frozen=True)
class Packet:
    """A packet's type, its body, and its complete encoding."""

    tag: int
    body: bytes
    octets: bytes


def normalize_fingerprint(text: str) -> str:
    """A fingerprint in upper case, without spaces and colons."""
    return re.sub(r"[\s:]", "", text).upper()


def dearmor(data: bytes) -> bytes:
    """The octets of an ASCII-armored public key block. Other data is returned unchanged."""
    if not data.lstrip().startswith(b"-----BEGIN"):
        return data
    blocks = [match["body"] for match in _ARMOR.finditer(data.decode("ascii", errors="replace"))]
    if not blocks:
        raise QuorumError("E2411", "the repository's signing key file has no OpenPGP public key block", _KEY_URL_FIX)
    return b"".join(_decode(block) for block in blocks)


def _decode(body: str) -> bytes:
    lines = body.split()
    checksum = lines.pop() if lines and lines[-1].startswith("=") else ""
    try:
        octets = base64.b64decode("".join(lines), validate=True)
    except binascii.Error as error:
        raise QuorumError("E2411", f"the repository's signing key file is corrupt: {error}", _KEY_URL_FIX) from error
    if checksum and checksum[1:] != base64.b64encode(crc24(octets)).decode():
        raise QuorumError(
            "E2411", "the repository's signing key file is corrupt: its checksum does not match", _KEY_URL_FIX
        )
    return octets


def crc24(octets: bytes) -> bytes:
    """The checksum of ASCII armor (RFC 9580, section 6.1.1), three octets."""
    register = 0xB704CE
    for octet in octets:
        register ^= octet << 16
        for _bit in range(8):
            register <<= 1
            if register & 0x1000000:
                register ^= 0x864CFB
    return (register & 0xFFFFFF).to_bytes(3, "big")


def armor(octets: bytes) -> str:
    """A public key in ASCII armor."""
    text = base64.b64encode(octets).decode()
    lines = [text[start : start + 64] for start in range(0, len(text), 64)]
    checksum = "=" + base64.b64encode(crc24(octets)).decode()
    begin, end = "-----BEGIN PGP PUBLIC KEY BLOCK-----", "-----END PGP PUBLIC KEY BLOCK-----"
    return "\n".join([begin, "", *lines, checksum, end, ""])


def packets(octets: bytes) -> Iterator[Packet]:
    """Split octets into packets (RFC 9580, section 4.2). Raises QuorumError if they are truncated."""
    position = 0
    while position < len(octets):
        start = position
        tag, length, position = _read_header(octets, position)
        end = position + length
        if end > len(octets):
            raise QuorumError("E2411", "the repository's signing key file is truncated", _KEY_URL_FIX)
        yield Packet(tag, octets[position:end], octets[start:end])
        position = end


def _read_header(octets: bytes, position: int) -> tuple[int, int, int]:
    """Type and length of the packet at `position`, and where its content begins."""
    first = octets[position]
    if not first & 0x80:
        raise QuorumError("E2411", "the repository's signing key file is not OpenPGP data", _KEY_URL_FIX)
    try:
        if first & 0x40:
            length, position = _read_new_format_length(octets, position + 1)
            return first & 0x3F, length, position
        size = {0: 1, 1: 2, 2: 4}[first & 0x03]
        return first >> 2 & 0x0F, _read_integer(octets, position + 1, size), position + 1 + size
    except (KeyError, IndexError) as error:
        raise QuorumError(
            "E2411", "the repository's signing key file has a packet of unknown length", _KEY_URL_FIX
        ) from error


def _read_new_format_length(octets: bytes, position: int) -> tuple[int, int]:
    first = octets[position]
    if first < 192:
        return first, position + 1
    if first < 224:
        return ((first - 192) << 8) + octets[position + 1] + 192, position + 2
    if first == 255:
        return _read_integer(octets, position + 1, 4), position + 5
    raise KeyError(first)


def _read_integer(octets: bytes, position: int, size: int) -> int:
    if position + size > len(octets):
        raise IndexError(position)
    return int.from_bytes(octets[position : position + size], "big")


def fingerprint(body: bytes) -> str:
    """The fingerprint of a public key packet (RFC 9580, section 5.5.4): SHA-1 for version 4, SHA-256 for version 6."""
    if body[:1] == b"\x04":
        # Version 4 defines SHA-1. The fingerprint is only a name here, and verifies no signature.
        return hashlib.sha1(b"\x99" + len(body).to_bytes(2, "big") + body, usedforsecurity=False).hexdigest().upper()
    if body[:1] == b"\x06":
        return hashlib.sha256(b"\x9b" + len(body).to_bytes(4, "big") + body).hexdigest().upper()
    return ""


def keys(data: bytes) -> dict[str, bytes]:
    """All primary keys in a key file with their subkeys, user ids and signatures, by fingerprint."""
    all_keys: dict[str, bytes] = {}
    current = ""
    for packet in packets(dearmor(data)):
        if packet.tag == PUBLIC_KEY:
            current = fingerprint(packet.body)
        if current:
            all_keys[current] = all_keys.get(current, b"") + packet.octets
    return all_keys


def extract(data: bytes, expected: str) -> bytes:
    """The key with this fingerprint. If it is missing, QuorumError lists the fingerprints in the file."""
    all_keys = keys(data)
    key = all_keys.get(normalize_fingerprint(expected))
    if key is None:
        raise QuorumError(
            "E2412",
            f"the repository's key file should contain the signing key {normalize_fingerprint(expected)}, "
            f"but contains {', '.join(all_keys) or 'no key'}",
            "compare the fingerprint with the one published upstream, then correct the URL or the fingerprint",
        )
    return key


def expiry(key: bytes) -> float:
    """When a version 4 primary key expires, as a Unix timestamp; infinity if it never does.

    The newest self-signature decides (RFC 9580, section 5.2.3.13): the owner renews a key by adding one. Signatures are
    not verified here, because the package manager does that.
    """
    primary, *rest = packets(dearmor(key))
    key_id = bytes.fromhex(fingerprint(primary.body))[-8:]
    signatures = [_subpackets(sig.body) for sig in rest if sig.tag == SIGNATURE and sig.body[:2] in _CERTIFYING]
    # The key may also carry third-party signatures.
    self_signed = [sig for sig in signatures if sig.get(_ISSUER, sig.get(_ISSUER_FINGERPRINT, b""))[-8:] == key_id]
    newest = max(self_signed, key=lambda sig: sig.get(_CREATED, b""), default={})
    lifetime = int.from_bytes(newest.get(_LIFETIME, b""), "big")
    return int.from_bytes(primary.body[1:5], "big") + lifetime if lifetime else math.inf


# First octets of version 4 signatures that bind a user id to its key (RFC 9580, section 5.2.1).
_CERTIFYING = (b"\x04\x10", b"\x04\x11", b"\x04\x12", b"\x04\x13")

# Types of subpackets (RFC 9580, section 5.2.3.7).
_CREATED, _LIFETIME, _ISSUER, _ISSUER_FINGERPRINT = 2, 9, 16, 33


def _subpackets(signature: bytes) -> dict[int, bytes]:
    """The subpackets of a version 4 signature by type. Hashed subpackets override unhashed ones."""
    try:
        hashed_end = 6 + _read_integer(signature, 4, 2)
        unhashed_end = hashed_end + 2 + _read_integer(signature, hashed_end, 2)
        return dict(
            [*_split_subpackets(signature[hashed_end + 2 : unhashed_end]), *_split_subpackets(signature[6:hashed_end])]
        )
    except (KeyError, IndexError) as error:
        raise QuorumError("E2411", "the repository's signing key file has a corrupt signature", _KEY_URL_FIX) from error


def _split_subpackets(area: bytes) -> Iterator[tuple[int, bytes]]:
    position = 0
    while position < len(area):
        length, start = _read_new_format_length(area, position)
        position = start + length
        yield area[start] & 0x7F, area[start + 1 : position]
