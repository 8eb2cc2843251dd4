# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Intermediate CAs for kube_certificate_authorities."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.types import CertificateIssuerPrivateKeyTypes
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests.support.servers.registry_pki import issue

ROOT = issue("Example Root")


def intermediate(
    name: str = "kubernetes",
    key: CertificateIssuerPrivateKeyTypes | None = None,
    days: tuple[int, int] = (-1, 1000),
    extension: x509.ExtensionType | None = None,
    is_ca: bool = True,
) -> dict[str, str]:
    """An entry of the variable. `days` is the validity period, relative to now."""
    key = key or ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name.from_rfc4514_string(f"CN={name}")
    start, end = (datetime.now(UTC) + timedelta(days=one) for one in days)
    builder = x509.CertificateBuilder(ROOT.certificate.subject, subject, key.public_key(), x509.random_serial_number())
    builder = builder.not_valid_before(start).not_valid_after(end)
    builder = builder.add_extension(x509.BasicConstraints(ca=is_ca, path_length=0 if is_ca else None), critical=True)
    builder = builder.add_extension(extension or x509.SubjectKeyIdentifier.from_public_key(key.public_key()), False)
    return {
        "certificate": builder.sign(ROOT.key, hashes.SHA256()).public_bytes(Encoding.PEM).decode(),
        "key": key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode(),
    }
