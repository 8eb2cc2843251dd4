# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The CAs of a host: where they are, which ones lack their key, and which ones the cluster used before."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._host import files
from . import x509

#: The path of each kubeadm CA, without .crt and .key.
BASES = {
    "ca": f"{paths.PKI}/ca",
    "etcd-ca": f"{paths.STACKED_ETCD_PKI}/ca",
    "front-proxy-ca": f"{paths.PKI}/front-proxy-ca",
}
EXTERNAL_ETCD_BASE = f"{paths.EXTERNAL_ETCD_PKI}/ca"


@dataclass(frozen=True)
class State:
    """The public facts of a host's CAs."""

    hashes: Mapping[str, str] = field(default_factory=dict)  # of each signing certificate, by the CA's name
    without_key: Sequence[str] = ()  # names in BASES; on a worker this is normal
    related: Sequence[str] = ()  # hashes of the cluster CA, its counterpart in a rotation, and all retired CAs
    etcd: Sequence[str] = ()  # hashes of etcd's CA, and its counterpart in a rotation
    since: float = 0.0  # when the oldest of the related CAs was issued


def state(disk: Disk) -> State:
    found = (("etcd-ca", EXTERNAL_ETCD_BASE), *BASES.items())
    hashes = {name: one for name, base in found for one in x509.ca_cert_hashes(disk.read(f"{base}.crt"))[:1]}
    related = in_use(disk, paths.CA_CERTIFICATE) + disk.read(paths.RETIRED_AUTHORITIES)
    etcd = "".join(in_use(disk, f"{base}.crt") for base in (EXTERNAL_ETCD_BASE, BASES["etcd-ca"]))
    since = 0.0
    with contextlib.suppress(QuorumError):
        since = min(map(x509.not_before, x509.certificates(related)), default=0.0)
    return State(hashes, without_key(disk), x509.ca_cert_hashes(related), x509.ca_cert_hashes(etcd), since)


def in_use(disk: Disk, path: str) -> str:
    """The cluster's own certificates in a CA file."""
    # Outside a rotation, further certificates in ca.crt are the administrator's, and other clusters may share them.
    return "".join(x509.certificates(disk.read(path))[: None if disk.exists(paths.ROTATION) else 1])


def without_key(disk: Disk) -> list[str]:
    """The CAs that kubeadm treats as external: the host has the certificate, but not the key."""
    names = [name for name, base in BASES.items() if disk.exists(f"{base}.crt") and not disk.exists(f"{base}.key")]
    # With external etcd, a copy of its CA certificate may be in kubeadm's place.
    return [name for name in names if name != "etcd-ca" or disk.exists(paths.manifest("etcd"))]


def no_key(names: Sequence[str]) -> str:
    """The start of every message about CAs without a key."""
    return f"the CA has no private key on this host (missing: {', '.join(f'{BASES[name]}.key' for name in names)})"


def retire(disk: Disk, pems: Sequence[str]) -> None:
    """Record that these CA certificates have belonged to this cluster."""
    known = x509.certificates(disk.read(paths.RETIRED_AUTHORITIES))
    if not set(pems) <= set(known):
        text = "".join(dict.fromkeys([*known, *pems]))
        files.replace(disk.path(paths.RETIRED_AUTHORITIES), text.encode(), lambda new: os.chmod(new, 0o644))
