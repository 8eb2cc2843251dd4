# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads the few fields of X.509 certificates that the collection needs (RFC 5280, section 4.1).

It only walks the DER structure. It does not verify signatures.
"""

from __future__ import annotations

import base64
import binascii
import calendar
import contextlib
import hashlib
import ipaddress
import re
import time
from typing import NamedTuple

from .._core.errors import QuorumError

_PEM = re.compile(r"-----BEGIN CERTIFICATE-----\s+(.+?)\s+-----END CERTIFICATE-----", re.DOTALL)

_SEQUENCE = 0x30
_UTC_TIME = 0x17
_EXPLICIT_VERSION = 0xA0
# tbsCertificate without the optional version: serial, signature, issuer, validity, subject, subjectPublicKeyInfo
_VALIDITY_POSITION = 3
_SUBJECT_POSITION = 4
_SPKI_POSITION = 5

_EXPLICIT_EXTENSIONS = 0xA3
_SUBJECT_ALTERNATIVE_NAME = bytes((0x55, 0x1D, 0x11))  # 2.5.29.17
_DNS_NAME = 0x82
_IP_ADDRESS = 0x87
_KEY_USAGE = bytes.fromhex("551d0f")  # 2.5.29.15
_KEY_CERT_SIGN = 0x04
_BASIC_CONSTRAINTS = bytes.fromhex("551d13")  # 2.5.29.19
_TRUE = bytes.fromhex("0101ff")
_EXTENDED_KEY_USAGE = bytes.fromhex("551d25")  # 2.5.29.37
_ANY_USAGE = _EXTENDED_KEY_USAGE + bytes(1)
_USAGES = {"server": bytes.fromhex("2b06010505070301"), "client": bytes.fromhex("2b06010505070302")}

_RSA = bytes.fromhex("2a864886f70d010101")  # 1.2.840.113549.1.1.1
_CURVES = {bytes.fromhex("2a8648ce3d030107"): 256, bytes.fromhex("2b81040022"): 384, bytes.fromhex("2b81040023"): 521}

NODE_PREFIX = b"system:node:"


class DerElement(NamedTuple):
    """One DER element: its tag, its content, and its whole encoding."""

    tag: int
    content: bytes
    encoded: bytes


def ca_cert_hash(pem: str) -> str:
    """The public key hash of the first certificate in a PEM text, as ``sha256:`` and 64 hex digits.

    The same as ``openssl x509 -pubkey -noout | openssl pkey -pubin -outform der | openssl dgst -sha256``.
    """
    return "sha256:" + hashlib.sha256(public_key_info(certificate_der(pem))).hexdigest()


def certificates(text: str) -> list[str]:
    """The PEM certificates in a text, each with a final newline."""
    return [f"{found[0]}\n" for found in _PEM.finditer(text)]


def ca_cert_hashes(text: str) -> list[str]:
    """The `ca_cert_hash` of each certificate in a text. Corrupt ones are skipped."""
    hashes = []
    for pem in certificates(text):
        with contextlib.suppress(QuorumError):
            hashes.append(ca_cert_hash(pem))
    return hashes


def certificate_der(pem: str) -> bytes:
    """The DER bytes of the first certificate in a PEM text (others, such as intermediates, follow it)."""
    found = _PEM.search(pem)
    if not found:
        raise _parse_error("it has no BEGIN CERTIFICATE ... END CERTIFICATE block")
    try:
        return base64.b64decode("".join(found.group(1).split()), validate=True)
    except binascii.Error as error:
        raise _parse_error(f"its base64 encoding is corrupt: {error}") from error


def public_key_info(der: bytes) -> bytes:
    """The encoded SubjectPublicKeyInfo of a DER certificate."""
    return _certificate_field(der, _SPKI_POSITION).encoded


def node_name(pem: str) -> str:
    """The node's name in a kubelet's client certificate (CN ``system:node:NAME``), or "" when it has none."""
    subject = _certificate_field(certificate_der(pem), _SUBJECT_POSITION)
    for relative_name in _child_elements(subject.content):
        for attribute in _child_elements(relative_name.content):
            value = _child_elements(attribute.content)[-1].content
            if value.startswith(NODE_PREFIX):
                return value[len(NODE_PREFIX) :].decode(errors="replace")
    return ""


def not_before(pem: str) -> float:
    """When the first certificate in a PEM text becomes valid, as a Unix timestamp."""
    return _validity(pem, 0, "notBefore")


def not_after(pem: str) -> float:
    """When the first certificate in a PEM text expires, as a Unix timestamp (RFC 5280, section 4.1.2.5)."""
    return _validity(pem, -1, "notAfter")


def alternative_names(pem: str) -> list[str]:
    """The DNS and IP SANs of the first certificate in a PEM text (RFC 5280, section 4.2.1.6)."""
    value = _extension(pem, _SUBJECT_ALTERNATIVE_NAME)
    names = _child_elements(value) if value else []
    return [_general_name(name) for name in names if name.tag in (_DNS_NAME, _IP_ADDRESS)]


def usages(pem: str, explicit: bool = False) -> list[str]:
    """Which of "server" and "client" authentication the extended key usage permits (RFC 5280, section 4.2.1.12).

    With `explicit`, only those that it lists: a missing extension and anyExtendedKeyUsage do not count.
    """
    value = _extension(pem, _EXTENDED_KEY_USAGE)
    listed = {one.content for one in _child_elements(value)} if value else {_ANY_USAGE}
    permits_any = _ANY_USAGE in listed and not explicit
    return [name for name, identifier in _USAGES.items() if permits_any or identifier in listed]


def can_sign(pem: str) -> bool:
    """Whether basicConstraints has CA:TRUE, and keyUsage, if present, has keyCertSign."""
    key_usage = _extension(pem, _KEY_USAGE)
    is_permitted = not key_usage or any(bits & _KEY_CERT_SIGN for bits in key_usage[1:2])
    return _extension(pem, _BASIC_CONSTRAINTS).startswith(_TRUE) and is_permitted


def key_type(pem: str) -> tuple[str, int]:
    """The algorithm and bits of a certificate's key: RSA, or ECDSA on a NIST curve. ("", 0) for any other."""
    fields = _child_elements(_certificate_field(certificate_der(pem), _SPKI_POSITION).content)
    algorithm = [one.content for one in _child_elements(fields[0].content)]
    if algorithm[0] == _RSA:
        modulus = _child_elements(_read_element(fields[-1].content[1:]).content)[0]
        return "RSA", int.from_bytes(modulus.content, "big").bit_length()
    return ("ECDSA", _CURVES[algorithm[-1]]) if algorithm[-1] in _CURVES else ("", 0)


def _validity(pem: str, position: int, name: str) -> float:
    value = _child_elements(_certificate_field(certificate_der(pem), _VALIDITY_POSITION).content)[position]
    text = value.content.decode(errors="replace")
    if value.tag == _UTC_TIME:
        text = ("19" if text >= "5" else "20") + text
    try:
        return float(calendar.timegm(time.strptime(text, "%Y%m%d%H%M%SZ")))
    except ValueError as error:
        raise _parse_error(f"it has no valid {name} date") from error


def _extension(pem: str, identifier: bytes) -> bytes:
    """The content of an extension's value, empty if the certificate does not have it."""
    to_be_signed = _child_elements(_read_element(certificate_der(pem)).content)[0]
    extensions = [field for field in _child_elements(to_be_signed.content) if field.tag == _EXPLICIT_EXTENSIONS]
    for extension in _child_elements(_read_element(extensions[0].content).content) if extensions else []:
        fields = _child_elements(extension.content)
        if fields[0].content == identifier:
            return _read_element(fields[-1].content).content
    return b""


def pem_blocks(text: str) -> list[str]:
    """The PEM blocks of any type in a text, each with a final newline."""
    return [f"{block}\n" for block in re.findall(r"-----BEGIN [A-Z ]+-----.+?-----END [A-Z ]+-----", text, re.DOTALL)]


def der_integers(der: bytes) -> list[int]:
    """The numbers in a DER sequence of positive integers, such as an ECDSA signature."""
    return [int.from_bytes(element.content, "big") for element in _child_elements(_read_element(der).content)]


def _parse_error(reason: str) -> QuorumError:
    fix = (
        "check the certificates in /etc/kubernetes/pki with openssl x509 -noout -in FILE, "
        "and restore the damaged file from a backup"
    )
    return QuorumError("E2150", f"a PEM certificate cannot be parsed: {reason}", fix)


def _general_name(name: DerElement) -> str:
    if name.tag == _IP_ADDRESS:
        return str(ipaddress.ip_address(name.content))
    return name.content.decode(errors="replace").lower()


def _certificate_field(der: bytes, position: int) -> DerElement:
    """A sequence in the to-be-signed part of a DER certificate; positions do not count the optional version."""
    certificate = _read_element(der)
    if certificate.tag != _SEQUENCE or len(certificate.encoded) != len(der):
        raise _parse_error("it is not a single DER sequence")
    to_be_signed = _child_elements(certificate.content)[0]
    fields = [field for field in _child_elements(to_be_signed.content) if field.tag != _EXPLICIT_VERSION]
    if len(fields) <= position or fields[position].tag != _SEQUENCE:
        raise _parse_error("it lacks a field that X.509 requires")
    return fields[position]


def _child_elements(content: bytes) -> list[DerElement]:
    children = []
    while content:
        child = _read_element(content)
        children.append(child)
        content = content[len(child.encoded) :]
    if not children:
        raise _parse_error("it is truncated")
    return children


def _read_element(data: bytes) -> DerElement:
    """The element at the start of data. Tags above 30 and indefinite lengths do not occur in certificates."""
    if len(data) < 2:
        raise _parse_error("it is truncated")
    length, header = data[1], 2
    if length & 0x80:
        size = length & 0x7F
        length, header = int.from_bytes(data[2 : 2 + size], "big"), 2 + size
    end = header + length
    if end > len(data):
        raise _parse_error("it is truncated")
    return DerElement(data[0], data[header:end], data[:end])
