# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Extracts public keys from an OpenPGP key file (RFC 9580) by their fingerprints, and merges copies of a key.

All other keys are dropped, because the package manager would trust them too.
"""

from __future__ import annotations

import base64
import binascii
import hashlib
import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from .._core.errors import QuorumError
from .package_manager import KEY_ADVICE, fingerprints

SIGNATURE = 2
PUBLIC_KEY = 6
USER_ID = 13
SUBKEY = 14
_TRUST = 12
_KEY_URL_FIX = "check that kube_package_key_url and kube_containerd_key_url point to OpenPGP public keys"

_ARMOR = re.compile(
    r"-----BEGIN PGP PUBLIC KEY BLOCK-----\r?\n(?:[^\r\n]+: [^\r\n]*\r?\n)*\r?\n(?P<body>.*?)-----END", re.DOTALL
)


@dataclass(frozen=True)
class Packet:
    """A packet's type, its body, and its complete encoding."""

    tag: int
    body: bytes
    octets: bytes = field(compare=False)  # a header can be encoded in several ways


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
                register ^= 0x1864CFB
    return register.to_bytes(3, "big")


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
    """The keys with these comma-separated fingerprints. If there is none, QuorumError lists those in the file."""
    all_keys = keys(data)
    key = b"".join(all_keys.get(name, b"") for name in fingerprints(expected))
    if not key:
        raise QuorumError(
            "E2412",
            f"the repository's key file should contain the signing key {' or '.join(fingerprints(expected))}, "
            f"but contains {', '.join(all_keys) or 'no key'}",
            KEY_ADVICE,
        )
    return key


def expiry(key: bytes) -> float:
    """When a version 4 primary key expires, as a Unix timestamp; infinity if it never does.

    The newest self-signature decides (RFC 9580, section 5.2.3.13): the owner renews a key by adding one.
    """
    components = _components(dearmor(key))
    primary = next(iter(components))
    self_signed = [
        _subpackets(signature.body, hashed_only=True)
        for component, signatures in components.items()
        for signature in signatures
        if signature.body[:2] in _CERTIFYING and _is_self_signature(primary, component, signature.body)
    ]
    newest = max(self_signed, key=lambda sig: sig.get(_CREATED, b""), default={})
    lifetime = int.from_bytes(newest.get(_LIFETIME, b""), "big")
    return int.from_bytes(primary.body[1:5], "big") + lifetime if lifetime else math.inf


def merge(key: bytes, copy: bytes) -> bytes:
    """Add the self-signatures of another copy of a key, including revocations, with what they sign."""
    merged = _components(key)
    primary = next(iter(merged))
    for component, signatures in _components(copy).items():
        for signature in signatures:
            if signature not in merged.get(component, ()) and _is_self_signature(primary, component, signature.body):
                merged.setdefault(component, []).append(signature)
    ordered = sorted(merged, key=lambda component: component.tag == SUBKEY)  # RFC 9580, section 10.1
    return b"".join(packet.octets for component in ordered for packet in (component, *merged[component]))


def _components(key: bytes) -> dict[Packet, list[Packet]]:
    """The primary key, the user ids and the subkeys, each with its signatures."""
    components: dict[Packet, list[Packet]] = {}
    signatures: list[Packet] = []
    for packet in packets(key):
        if packet.tag == SIGNATURE:
            signatures.append(packet)
        elif packet.tag != _TRUST:
            signatures = components.setdefault(packet, [])
    return components


def _is_self_signature(primary: Packet, component: Packet, signature: bytes) -> bool:
    """Whether the primary key made this version 4 signature over the component (RFC 9580, section 5.2.4).

    This keeps a bad copy from passing for an extension. Trust does not depend on it, because the package manager does
    its own verification. So only RSA, which upstream uses, is verified; otherwise the digest's prefix must match.
    """
    if signature[:1] != b"\x04":
        return False
    subpackets = _subpackets(signature)
    issuer = subpackets.get(_ISSUER, subpackets.get(_ISSUER_FINGERPRINT, b""))
    if issuer[-8:] != bytes.fromhex(fingerprint(primary.body))[-8:] or signature[3] not in _HASHES:
        return False
    hashed_end, unhashed_end = _area_ends(signature)
    signed = b"".join(map(_hashed_form, dict.fromkeys([primary, component])))
    signed += signature[:hashed_end] + b"\x04\xff" + hashed_end.to_bytes(4, "big")
    algorithm, digest_info = _HASHES[signature[3]]
    digest = hashlib.new(algorithm, signed, usedforsecurity=False).digest()
    if primary.body[5] not in _RSA:
        return signature[unhashed_end : unhashed_end + 2] == digest[:2]
    # Each number follows its length in bits, which takes two octets (RFC 9580, section 3.2).
    size = (_read_integer(primary.body, 6, 2) + 7) // 8
    modulus, exponent, value = (
        int.from_bytes(number, "big")
        for number in (primary.body[8 : 8 + size], primary.body[10 + size :], signature[unhashed_end + 4 :])
    )
    padded = b"\x01" + (b"\x00" + bytes.fromhex(digest_info) + digest).rjust(size - 2, b"\xff")
    return pow(value, exponent, modulus) == int.from_bytes(padded, "big")


def _hashed_form(packet: Packet) -> bytes:
    length = len(packet.body).to_bytes(4, "big")
    return (b"\xb4" + length if packet.tag == USER_ID else b"\x99" + length[2:]) + packet.body


_RSA = (1, 3)

# Hash algorithms by their id, each with the start of its DigestInfo (RFC 8017, section 9.2).
_HASHES = {
    2: ("sha1", "3021300906052b0e03021a05000414"),
    8: ("sha256", "3031300d060960864801650304020105000420"),
    9: ("sha384", "3041300d060960864801650304020205000430"),
    10: ("sha512", "3051300d060960864801650304020305000440"),
    11: ("sha224", "302d300d06096086480165030402040500041c"),
}

# First octets of version 4 signatures that bind a user id to its key (RFC 9580, section 5.2.1).
_CERTIFYING = (b"\x04\x10", b"\x04\x11", b"\x04\x12", b"\x04\x13")

# Types of subpackets (RFC 9580, section 5.2.3.7).
_CREATED, _LIFETIME, _ISSUER, _ISSUER_FINGERPRINT = 2, 9, 16, 33


def _area_ends(signature: bytes) -> tuple[int, int]:
    """Where the hashed and the unhashed subpackets of a version 4 signature end."""
    hashed_end = 6 + _read_integer(signature, 4, 2)
    return hashed_end, hashed_end + 2 + _read_integer(signature, hashed_end, 2)


def _subpackets(signature: bytes, hashed_only: bool = False) -> dict[int, bytes]:
    """The subpackets of a version 4 signature by type. Hashed subpackets override unhashed ones."""
    try:
        hashed_end, unhashed_end = _area_ends(signature)
        unhashed = b"" if hashed_only else signature[hashed_end + 2 : unhashed_end]
        return dict([*_split_subpackets(unhashed), *_split_subpackets(signature[6:hashed_end])])
    except (KeyError, IndexError) as error:
        raise QuorumError("E2411", "the repository's signing key file has a corrupt signature", _KEY_URL_FIX) from error


def _split_subpackets(area: bytes) -> Iterator[tuple[int, bytes]]:
    position = 0
    while position < len(area):
        length, start = _read_new_format_length(area, position)
        position = start + length
        yield area[start] & 0x7F, area[start + 1 : position]
