# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads the few fields of X.509 certificates that the collection needs (RFC 5280, section 4.1).

It only walks the DER structure. It does not interpret keys or verify signatures.
"""

from __future__ import annotations

import base64
import binascii
import calendar
import hashlib
import ipaddress
import re
import time
from typing import NamedTuple

from ..core.errors import QuorumError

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


def not_after(pem: str) -> float:
    """When the first certificate in a PEM text expires, as a Unix timestamp (RFC 5280, section 4.1.2.5)."""
    value = _child_elements(_certificate_field(certificate_der(pem), _VALIDITY_POSITION).content)[-1]
    text = value.content.decode(errors="replace")
    if value.tag == _UTC_TIME:
        text = ("19" if text >= "5" else "20") + text
    try:
        return float(calendar.timegm(time.strptime(text, "%Y%m%d%H%M%SZ")))
    except ValueError as error:
        raise _parse_error("it has no valid notAfter date") from error


def alternative_names(pem: str) -> list[str]:
    """The DNS and IP SANs of the first certificate in a PEM text (RFC 5280, section 4.2.1.6)."""
    to_be_signed = _child_elements(_read_element(certificate_der(pem)).content)[0]
    extensions = [field for field in _child_elements(to_be_signed.content) if field.tag == _EXPLICIT_EXTENSIONS]
    for extension in _child_elements(_read_element(extensions[0].content).content) if extensions else []:
        identifier, *_critical, value = _child_elements(extension.content)
        if identifier.content == _SUBJECT_ALTERNATIVE_NAME:
            names = _child_elements(_read_element(value.content).content)
            return [_general_name(name) for name in names if name.tag in (_DNS_NAME, _IP_ADDRESS)]
    return []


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
