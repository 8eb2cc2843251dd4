# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Generate the new keys of a rotation on the controller, and sign the hosts' new certificates. Nothing is stored."""

import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import cast

# ansible-core depends on cryptography, but ansible-test imports plugins without it.
lazy from cryptography import x509
lazy from cryptography.hazmat.primitives import hashes, serialization
lazy from cryptography.hazmat.primitives.asymmetric import ec, rsa

from ...module_utils._core.errors import QuorumError
from ...module_utils._encryption import secret_encryption
from ...module_utils._rotation import layout, stages
from ...module_utils._rotation.host import Request
from ...module_utils._rotation.layout import Pair

type PrivateKey = ec.EllipticCurvePrivateKey | rsa.RSAPrivateKey
type PublicKey = ec.EllipticCurvePublicKey | rsa.RSAPublicKey

CA_LIFETIME = timedelta(days=3650)
BACKDATE = timedelta(minutes=5)


@dataclass(frozen=True)
class Applicant:
    """A host's request, and its identity according to the inventory."""

    request: Request
    is_control_plane: bool
    is_etcd_host: bool = False
    node_name: str = ""
    addresses: Sequence[str] = ()

    def may_hold(self, name: str) -> bool:
        """Whether the host may get this private key or certificate. Rotations follow leaks, so requests are suspect."""
        is_etcd_key = self.is_etcd_host and name in (stages.ETCD_CA, *layout.ETCD_LEAVES)
        return self.is_control_plane or is_etcd_key or bool(self.node_name and name in layout.KUBELET_LEAVES)


def issue(hosts: Mapping[str, Applicant], supplied: Mapping[str, Pair], now: datetime) -> dict[str, dict[str, Pair]]:
    """The new keys and certificates of each host. `supplied` are CAs to use instead of self-signed ones."""
    current = next(host.request.current for host in hosts.values() if host.is_control_plane)
    keys = {name: supplied.get(name) or _generate(name, current[name], now) for name in stages.KEYS if name in current}
    certificates = sign(hosts, keys, now)
    issued: dict[str, dict[str, Pair]] = {}
    for hostname, host in hosts.items():
        request = host.request
        issued[hostname] = {
            **{name: Pair(keys[name].public) for name in keys if name in request.current},
            **{name: keys[name] for name in request.has_private},
            **certificates[hostname],
        }
    return issued


def sign(hosts: Mapping[str, Applicant], keys: Mapping[str, Pair], now: datetime) -> dict[str, dict[str, Pair]]:
    """The certificates that each host has requested, from these CAs."""
    for hostname, host in hosts.items():
        request = host.request
        if forbidden := [name for name in (*request.has_private, *request.public_keys) if not host.may_hold(name)]:
            problem = f"{hostname} has private keys that only control planes need: {', '.join(forbidden)}"
            raise QuorumError("E2919", problem, "delete them from /etc/kubernetes on that host, and run again")
    needed = {layout.ISSUERS[name] for host in hosts.values() for name in host.request.public_keys}
    signers = {name: _Signer(keys[name], now) for name in needed}
    return {
        hostname: {name: Pair(signers[layout.ISSUERS[name]].reissue(name, host)) for name in host.request.public_keys}
        for hostname, host in hosts.items()
    }


def _generate(name: str, current: str, now: datetime) -> Pair:
    """A new key with the algorithm of the current one."""
    if name == stages.ENCRYPTION:
        config = secret_encryption.Config(secret_encryption.new_key(), True)
        return Pair(config.key_name, config.key)
    pem = serialization.Encoding.PEM
    if name == stages.SERVICE_ACCOUNT:
        key = _key_like(serialization.load_pem_public_key(current.encode()))
        public = key.public_key().public_bytes(pem, serialization.PublicFormat.SubjectPublicKeyInfo)
    else:
        old = x509.load_pem_x509_certificate(current.encode())
        key = _key_like(old.public_key())
        # The subject is unique, because some TLS libraries try only the first CA in a bundle that has the right name.
        common_name = f"{'kubernetes' if name == stages.CA else name}@{now:%Y%m%dT%H%M%SZ}"
        subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, common_name)])
        lifetime = _lifetime(old) if old.subject == old.issuer else CA_LIFETIME
        builder = _builder(subject, subject, key.public_key(), now - BACKDATE, now - BACKDATE + lifetime)
        builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        builder = builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        builder = builder.add_extension(_key_usage(is_ca=True), critical=True)
        public = builder.sign(key, hashes.SHA256()).public_bytes(pem)
    private = key.private_bytes(pem, serialization.PrivateFormat.TraditionalOpenSSL, serialization.NoEncryption())
    return Pair(public.decode(), private.decode())


class _Signer:
    def __init__(self, ca: Pair, now: datetime) -> None:
        self._certificate = x509.load_pem_x509_certificate(ca.public.encode())
        self._key = cast("PrivateKey", serialization.load_pem_private_key(ca.private.encode(), None))
        self._start = now - BACKDATE

    def reissue(self, name: str, host: Applicant) -> str:
        """A certificate for the host's new key, with the identity, usages and lifetime of the current one."""
        old = x509.load_pem_x509_certificate(host.request.current[name].encode())
        public_key = cast("PublicKey", serialization.load_pem_public_key(host.request.public_keys[name].encode()))
        copied = (x509.SubjectAlternativeName, x509.ExtendedKeyUsage)
        subject = old.subject
        extensions: list[x509.ExtensionType] = [one.value for one in old.extensions if isinstance(one.value, copied)]
        if name in layout.KUBELET_LEAVES:
            subject, extensions = _kubelet_identity(name, host)
        for extension in self._certificate.extensions:
            if isinstance(extension.value, x509.SubjectKeyIdentifier):
                extensions.append(x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(extension.value))
        end = min(self._start + _lifetime(old), self._certificate.not_valid_after_utc)
        builder = _builder(subject, self._certificate.subject, public_key, self._start, end)
        builder = builder.add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        builder = builder.add_extension(_key_usage(is_ca=False), critical=True)
        for value in extensions:
            builder = builder.add_extension(value, critical=False)
        return builder.sign(self._key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM).decode()


def _kubelet_identity(name: str, host: Applicant) -> tuple[x509.Name, list[x509.ExtensionType]]:
    """Nothing is copied from a kubelet's certificate, because whoever has the old CA could have forged it."""
    parts = {x509.NameOID.ORGANIZATION_NAME: "system:nodes", x509.NameOID.COMMON_NAME: f"system:node:{host.node_name}"}
    subject = x509.Name([x509.NameAttribute(oid, value) for oid, value in parts.items()])
    if name != layout.KUBELET_SERVER:
        return subject, [x509.ExtendedKeyUsage([x509.OID_CLIENT_AUTH])]
    sans = [x509.DNSName(host.node_name), *(x509.IPAddress(ipaddress.ip_address(one)) for one in host.addresses)]
    return subject, [x509.ExtendedKeyUsage([x509.OID_SERVER_AUTH]), x509.SubjectAlternativeName(sans)]


def _builder(
    subject: x509.Name, issuer: x509.Name, key: PublicKey, start: datetime, end: datetime
) -> x509.CertificateBuilder:
    builder = x509.CertificateBuilder().subject_name(subject).issuer_name(issuer).public_key(key)
    return builder.serial_number(x509.random_serial_number()).not_valid_before(start).not_valid_after(end)


def _key_usage(is_ca: bool) -> x509.KeyUsage:
    unused = ("content_commitment", "data_encipherment", "key_agreement", "crl_sign", "encipher_only", "decipher_only")
    return x509.KeyUsage(
        digital_signature=True, key_encipherment=True, key_cert_sign=is_ca, **dict.fromkeys(unused, False)
    )


def _key_like(public_key: object) -> PrivateKey:
    if isinstance(public_key, ec.EllipticCurvePublicKey):
        return ec.generate_private_key(public_key.curve)
    return rsa.generate_private_key(65537, max(getattr(public_key, "key_size", 0), 2048))


def _lifetime(certificate: x509.Certificate) -> timedelta:
    return certificate.not_valid_after_utc - certificate.not_valid_before_utc
