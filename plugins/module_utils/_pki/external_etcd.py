# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Certificates for external etcd. Every member has the CA key; other private keys stay on their host.

Every host generates its own keys and certificate signing requests (CSRs). One member with the CA key signs them. The
SANs and usages of a certificate come from the inventory, not from the CSR. openssl does all the cryptography, and keys
are never passed on a command line.
"""

from __future__ import annotations

import base64
import contextlib
import hashlib
import os
import re
import secrets
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TypedDict

from .._core.addresses import canonical
from .._core.runner import Runner, run_checked
from .._host import files as host_files
from . import x509

USAGES: dict[str, str] = {"server": "serverAuth", "client": "clientAuth"}

# A minimal openssl configuration, so that the result does not depend on the host's openssl.cnf.
_OPENSSL_CONFIG = """\
[req]
distinguished_name = dn
[dn]
[ca]
basicConstraints = critical, CA:TRUE
keyUsage = critical, keyCertSign, cRLSign
subjectKeyIdentifier = hash
"""

CA_DAYS = 3650
_DAY = 86400


@dataclass(frozen=True)
class CertificateSpec:
    """A certificate that a host needs. ``names`` are its SANs, and ``usages`` are keys of USAGES."""

    name: str
    common_name: str
    names: tuple[str, ...]
    usages: tuple[str, ...]


class Request(TypedDict, total=False):
    """A CSR with the SANs and usages to sign it for. The signing plan adds ``host``."""

    name: str
    csr: str
    names: list[str]
    usages: list[str]
    host: str


class Report(TypedDict, total=False):
    """The part of a host's result of ``state: requested`` that the signing plan needs."""

    ca: str
    has_ca_key: bool
    ca_key_hash: str
    is_rotating: bool
    requests: list[Request]


class SigningPlan(TypedDict, total=False):
    """The result of the filter etcd_signing."""

    host: str
    requests: list[Request]
    new_ca: bool
    ca: str
    problem: str
    recipients: list[str]


def _san(name: str) -> str:
    """A name in openssl's subjectAltName syntax: ``DNS:etcd1`` or ``IP:10.0.0.1``."""
    is_address = ":" in name or re.fullmatch(r"\d+(\.\d+){3}", name)
    return f"IP:{name}" if is_address else f"DNS:{name}"


def extensions(usages: Sequence[str], names: Sequence[str]) -> str:
    """The extensions of a certificate, as a section of openssl's configuration."""
    lines = [
        "[leaf]",
        "basicConstraints = critical, CA:FALSE",
        "keyUsage = critical, digitalSignature, keyEncipherment",
        "extendedKeyUsage = " + ", ".join(USAGES[usage] for usage in usages),
        "authorityKeyIdentifier = keyid, issuer",  # issuer applies only to a CA without a key ID
    ]
    if names:
        lines.append("subjectAltName = " + ", ".join(map(_san, names)))
    return "\n".join(lines) + "\n"


def signing_plan(reports: Mapping[str, Report], candidates: Sequence[str]) -> SigningPlan:
    """Choose the signing host among ``candidates``, and collect the CSRs in the hosts' ``reports``.

    A host with the CA key signs, and the ``recipients`` get a copy of that key. If no host has a CA certificate yet,
    the first candidate creates the CA. A second CA is never created, because it would split the cluster.
    """
    members = {host: reports[host] for host in candidates if host in reports}
    # A key without a hash is unreadable, and equals no other.
    keys = {host: report.get("ca_key_hash") or host for host, report in members.items() if report.get("has_ca_key")}
    signers = [host for host, key in keys.items() if key == _signing_ca(members[host])]
    known_cas = {report["ca"] for report in reports.values() if report.get("ca")}
    requests: list[Request] = [
        {**request, "host": host} for host, report in reports.items() for request in report.get("requests", ())
    ]
    problem = ""
    # While a stage of a rotation is rolled out, the members have the keys of two trusted CAs.
    foreign = [host for host, key in keys.items() if key not in x509.ca_cert_hashes("".join(known_cas))]
    if foreign and len(set(keys.values())) > 1:
        problem = (
            f"{' and '.join(keys)} have different etcd CA keys (ca.key); "
            f"move it away on {' and '.join(foreign)}, where it does not match ca.crt"
        )
    elif len(known_cas) > 1 and not _trust_each_other(known_cas):
        problem = "the hosts have different etcd CA certificates (ca.crt); copy the one that etcd uses to all hosts"
    elif not keys and known_cas and requests:
        problem = "no etcd host has the CA key (ca.key), which is needed to sign certificates; restore it from a backup"
        if absent := " or ".join(host for host in candidates if host not in reports):
            problem = f"the etcd CA key (ca.key) may be on {absent}, which is unreachable or excluded from this run"
    reporters = list(reports) if problem else []  # the signer reports the problem, so it must be reachable
    signer = next(iter([*signers, *keys, *reporters, *candidates]), "")
    # A rotation writes ca.key itself, and could leave a copy of the old key behind on a host that lacked it.
    lacking = [host for host in members if host not in (*keys, signer) and not members[host].get("is_rotating")]
    can_share = not problem and bool(signers or (requests and not known_cas))
    return {
        "host": signer,
        "requests": requests,
        "new_ca": not keys and not known_cas,
        "ca": reports.get(signer, {}).get("ca") or next(iter(known_cas), ""),
        "problem": problem,
        "recipients": [host for host in lacking if can_share and _signing_ca(members[host]) in ("", keys.get(signer))],
    }


def _signing_ca(report: Report) -> str:
    """The hash of the first CA in the host's ca.crt, "" if there is none."""
    return next(iter(x509.ca_cert_hashes(report.get("ca", ""))), "")


def _trust_each_other(bundles: Iterable[str]) -> bool:
    """Whether each bundle has the first, signing CA of all others. That holds in every stage of a rotation."""
    parsed = [x509.certificates(bundle) for bundle in bundles]
    return all(one and one[0] in other for one in parsed for other in parsed)


class Pki:
    """A directory of PEM files on this host."""

    def __init__(self, runner: Runner, directory: str) -> None:
        self._runner = runner
        self.directory = directory

    def path(self, name: str) -> str:
        return os.path.join(self.directory, name)

    def read(self, name: str) -> str:
        """The text of a file, "" if it does not exist."""
        return host_files.read(self.path(name)).content or ""

    def openssl(self, *arguments: str, stdin: str = "") -> str:
        """Run openssl and return its output."""
        fix = (
            "make sure that openssl is installed on this host, "
            "and that the etcd certificates and keys are valid PEM files"
        )
        return run_checked(self._runner, ["openssl", *arguments], "E2320", fix, stdin=stdin, timeout=60).stdout

    def new_key(self) -> str:
        """A private key, as PEM."""
        return self.openssl("genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256")

    def ca_key_hash(self) -> str:
        """The `x509.ca_cert_hash` of the CA that ca.key belongs to, "" if the key is missing or unreadable."""
        if not os.path.exists(key := self.path("ca.key")):
            return ""
        public = self._runner.run(["openssl", "pkey", "-in", key, "-passin", "pass:", "-pubout"], timeout=60)
        der = base64.b64decode("".join(public.stdout.splitlines()[1:-1]))
        return f"sha256:{hashlib.sha256(der).hexdigest()}" if public.ok else ""

    def request(self, spec: CertificateSpec) -> str:
        """A CSR signed with the certificate's private key, as PEM."""
        with _temporary_file(_OPENSSL_CONFIG) as config:
            key, subject = self.path(f"{spec.name}.key"), f"/CN={spec.common_name}"
            return self.openssl("req", "-new", "-config", config, "-key", key, "-subj", subject)

    def renewal_reason(self, spec: CertificateSpec, renew_days: int) -> str:
        """Why a new certificate is needed. "" if the current one is valid for ``renew_days`` more days."""
        key, cert, ca = (self.path(name) for name in (f"{spec.name}.key", f"{spec.name}.crt", "ca.crt"))
        if not os.path.exists(key):
            return "the private key is missing"
        if not os.path.exists(cert) or not os.path.exists(ca):
            return "the certificate is missing"
        if not self._runner.run(["openssl", "verify", "-partial_chain", "-CAfile", ca, cert], timeout=60).ok:
            return "it does not verify against the CA"
        if self.openssl("x509", "-in", cert, "-noout", "-pubkey") != self.openssl("pkey", "-in", key, "-pubout"):
            return "it does not match the private key"
        renew_seconds = str(renew_days * _DAY)
        if not self._runner.run(["openssl", "x509", "-in", cert, "-noout", "-checkend", renew_seconds], timeout=60).ok:
            return f"it expires within {renew_days} days"
        pem = self.read(f"{spec.name}.crt")
        names, usages = set(map(canonical, x509.alternative_names(pem))), set(x509.usages(pem, explicit=True))
        if not {canonical(name) for name in spec.names} <= names or set(spec.usages) != usages:
            return "its SANs or usages differ"
        return ""

    def new_ca(self, common_name: str) -> str:
        """A self-signed certificate for the CA key, as PEM."""
        with _temporary_file(_OPENSSL_CONFIG) as config:
            arguments = ("req", "-x509", "-new", "-config", config, "-extensions", "ca", "-key", self.path("ca.key"))
            return self.openssl(*arguments, "-subj", f"/CN={common_name}", "-days", str(CA_DAYS), "-sha256")

    def sign(self, request: str, usages: Sequence[str], names: Sequence[str], days: int) -> str:
        """A certificate for the key and subject of the request, with the given usages and SANs, as PEM."""
        with _temporary_file(extensions(usages, names)) as extension_file:
            arguments = ["x509", "-req", "-CA", self.path("ca.crt"), "-CAkey", self.path("ca.key"), "-sha256"]
            arguments += ["-set_serial", str(secrets.randbits(127)), "-days", str(days)]
            return self.openssl(*arguments, "-extfile", extension_file, "-extensions", "leaf", stdin=request)


@contextlib.contextmanager
def _temporary_file(text: str) -> Iterator[str]:
    """Yield the path of a temporary file with this text, which must not be secret."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
        file.write(text)
        file.flush()
        yield file.name
