# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Validate and install a CA from kube_certificate_authorities. No message contains a part of its value."""

from __future__ import annotations

import contextlib
import os
import re
import ssl
import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from .._core.errors import QuorumError
from .._host import files
from . import x509

VARIABLE = "kube_certificate_authorities"
NAMES = ("ca", "etcd-ca", "front-proxy-ca")

_MINIMUM_BITS = {"RSA": 2048, "ECDSA": 256}
_KEY_LABELS = ("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY")
# The length is limited, so that a block fits into a pipe's buffer.
_BLOCK = re.compile(r"-----BEGIN ([A-Z ]+)-----([A-Za-z0-9+/=\s]{1,15000})-----END \1-----")
_PEM_FIX = "set it to the content of the PEM file, such as \"{{ lookup('file', 'PATH') }}\""


@dataclass(frozen=True)
class Authority:
    """A CA's certificate and private key, one PEM block each."""

    certificate: str
    key: str = field(repr=False)


def normalize(entry: object) -> Authority:
    """The CA in an entry of the variable, without CRLF and surrounding text. Raises QuorumError if it is unusable.

    The validity period is not checked here.
    """
    if not isinstance(entry, Mapping) or set(entry) != {"certificate", "key"}:
        raise QuorumError("E1200", "the entry must have exactly the fields certificate and key", "set both to PEM text")
    authority = Authority(_certificate(str(entry["certificate"])), _key(str(entry["key"])))
    try:
        with _pipe(authority.certificate) as certificate, _pipe(authority.key) as key:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.set_ciphers("DEFAULT:@SECLEVEL=0")  # nobody verifies the issuer's signature, so it may be weak
            context.load_cert_chain(certificate, key, password="")
    except OSError as error:
        fix = "use the private key with which this certificate was requested"
        raise QuorumError("E1203", "the key is corrupt or does not match the certificate", fix) from error
    return authority


def install(authority: Authority, base: str) -> None:
    """Write BASE.key, then BASE.crt. A CA whose certificate exists is therefore complete."""
    files.replace(f"{base}.key", authority.key.encode(), lambda new: os.chmod(new, 0o600))
    files.replace(f"{base}.crt", authority.certificate.encode(), lambda new: os.chmod(new, 0o644))


def _certificate(text: str) -> str:
    if "PRIVATE KEY" in text:
        raise QuorumError("E1200", "the certificate field contains a private key", "move it to the key field")
    if text.count("BEGIN CERTIFICATE") > 1:
        problem = "the certificate is a chain, so the cluster would trust everything that the parent CAs have signed"
        raise QuorumError("E1205", problem, "keep only the intermediate CA's own certificate")
    pem = "".join(_blocks(text, "CERTIFICATE"))
    try:
        can_sign, usages, (algorithm, bits) = x509.can_sign(pem), x509.usages(pem), x509.key_type(pem)
    except QuorumError as error:
        raise QuorumError("E1200", "the certificate is not valid PEM", _PEM_FIX) from error
    if not can_sign:
        fix = "request one with basicConstraints CA:TRUE and keyUsage keyCertSign"
        raise QuorumError("E1201", "the certificate is not a CA", fix)
    if usages != ["server", "client"]:
        problem = "the certificate's extendedKeyUsage lacks serverAuth or clientAuth"
        raise QuorumError("E1201", problem, "request one with both, or without that extension")
    if not algorithm or bits < _MINIMUM_BITS[algorithm]:
        fix = "use RSA with at least 2048 bits, or ECDSA with P-256, P-384 or P-521"
        raise QuorumError("E1204", "the key type or size is not supported", fix)
    return pem


def _key(text: str) -> str:
    if "ENCRYPTED PRIVATE KEY" in text or "4,ENCRYPTED" in text:
        fix = "decrypt it with openssl pkey -in FILE, and protect it with ansible-vault"
        raise QuorumError("E1204", "the key is encrypted with a passphrase, so kubeadm cannot read it", fix)
    keys = _blocks(text, *_KEY_LABELS)
    if len(keys) != 1:
        raise QuorumError("E1200", "the key is not a single PEM private key", _PEM_FIX)
    return keys[0]


def _blocks(text: str, *labels: str) -> list[str]:
    return [
        f"-----BEGIN {label}-----\n{textwrap.fill(''.join(body.split()), 64)}\n-----END {label}-----\n"
        for label, body in _BLOCK.findall(text)
        if label in labels
    ]


@contextlib.contextmanager
def _pipe(text: str) -> Iterator[str]:
    """A path from which the text can be read once. The ssl module needs paths, and the key must stay off the disk."""
    read_end, write_end = os.pipe()
    with os.fdopen(read_end):
        with os.fdopen(write_end, "w") as stream:
            stream.write(text)
        yield f"/dev/fd/{read_end}"
