# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read a host's certificates and their expiry, and find static pods that still use a replaced certificate.

Certificates are named as in ``kubeadm certs check-expiration`` (kubernetes/cmd/kubeadm/app/phases/certs).
"""

from __future__ import annotations

import base64
import binascii
import contextlib
import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.module import Result
from . import authorities, kubeconfigs, x509

DAY = 86400.0
YEAR = 365 * DAY  # the default lifetime

AUTHORITY = "authority"
KUBELET = "kubelet"
EXTERNAL_ETCD = "external-etcd"

# In stop order: each component stops before its dependencies.
COMPONENTS = ("kube-scheduler", "kube-controller-manager", "kube-apiserver", "etcd")
# The components that reload certificates without a restart, and the base path of their serving certificate and key.
RELOADING = {"kube-apiserver": f"{paths.PKI}/apiserver", "etcd": f"{paths.PKI}/etcd/server"}

# Name, path, and who uses it: the component to restart after a renewal ("" if none), or a constant from above.
_FILES = (
    ("apiserver", f"{paths.PKI}/apiserver.crt", "kube-apiserver"),
    ("apiserver-kubelet-client", f"{paths.PKI}/apiserver-kubelet-client.crt", "kube-apiserver"),
    ("front-proxy-client", f"{paths.PKI}/front-proxy-client.crt", "kube-apiserver"),
    ("apiserver-etcd-client", f"{paths.PKI}/apiserver-etcd-client.crt", "kube-apiserver"),
    ("etcd-server", f"{paths.PKI}/etcd/server.crt", "etcd"),
    ("etcd-peer", f"{paths.PKI}/etcd/peer.crt", "etcd"),
    ("etcd-healthcheck-client", f"{paths.PKI}/etcd/healthcheck-client.crt", ""),
    ("admin.conf", paths.ADMIN_CONF, ""),
    ("super-admin.conf", paths.SUPER_ADMIN_CONF, ""),
    ("controller-manager.conf", f"{paths.KUBERNETES}/controller-manager.conf", "kube-controller-manager"),
    ("scheduler.conf", f"{paths.KUBERNETES}/scheduler.conf", "kube-scheduler"),
    ("ca", paths.CA_CERTIFICATE, AUTHORITY),
    ("front-proxy-ca", f"{paths.PKI}/front-proxy-ca.crt", AUTHORITY),
    ("etcd-ca", f"{paths.PKI}/etcd/ca.crt", AUTHORITY),
    ("kubelet-client", paths.KUBELET_CERTIFICATE, KUBELET),
    ("kubelet-server", f"{paths.KUBELET}/pki/kubelet-server-current.pem", KUBELET),
)
# The files that the etcd role writes.
_ETCD_FILES = ("ca.crt", "apiserver.crt", "client.crt", "peer.crt", "server.crt")


@dataclass(frozen=True)
class Certificate:
    """One certificate. `holder` is the component that uses it, or one of the constants. `written` is its mtime."""

    name: str
    path: str
    holder: str
    not_after: float
    written: float
    not_before: float = 0.0

    def days_left(self, now: float) -> int:
        """Whole days until it expires; negative if it has expired."""
        return int((self.not_after - now) // DAY)

    @property
    def renewable(self) -> bool:
        """Whether kubeadm renews it: not CAs, and not those of the kubelet or of external etcd."""
        return self.holder not in (AUTHORITY, KUBELET, EXTERNAL_ETCD)

    def as_dict(self, now: float) -> Result:
        """The certificate as the module returns it."""
        return {**asdict(self), "days_left": self.days_left(now), "renewable": self.renewable}


def read(disk: Disk) -> list[Certificate]:
    """The certificates that matter for a renewal. A corrupt one raises QuorumError, unless it is external etcd's."""
    found = _read_kubernetes(disk)
    for name in _ETCD_FILES:
        with contextlib.suppress(QuorumError):  # kubeadm can renew the others without it
            found.append(_read_etcd(disk, name))
    return found


def read_all(disk: Disk) -> list[Certificate]:
    """Every certificate, including unmanaged ones of external etcd. Any corrupt one raises QuorumError."""
    names = [name for name in disk.names(paths.EXTERNAL_ETCD_PKI) if name.endswith(".crt")]
    return _read_kubernetes(disk) + [_read_etcd(disk, name) for name in names]


def _read_kubernetes(disk: Disk) -> list[Certificate]:
    return [_read_one(disk, name, path, holder) for name, path, holder in _FILES if disk.read(path)]


def _read_etcd(disk: Disk, name: str) -> Certificate:
    holder = AUTHORITY if name == "ca.crt" else EXTERNAL_ETCD
    return _read_one(disk, f"etcd's {name}", f"{paths.EXTERNAL_ETCD_PKI}/{name}", holder)


def _read_one(disk: Disk, name: str, path: str, holder: str) -> Certificate:
    text = disk.read(path)
    try:
        pem = _client_certificate(text) if path.endswith(".conf") else text
        return Certificate(name, path, holder, x509.not_after(pem), disk.modified(path), x509.not_before(pem))
    except QuorumError as error:
        fix = "restore the file from a backup, or regenerate it with kubeadm"
        raise QuorumError("E2540", f"{path}: {error.problem}", fix) from error


def _client_certificate(kubeconfig: str) -> str:
    """The client certificate inside a kubeconfig."""
    try:
        return base64.b64decode(kubeconfigs.certificate_data(kubeconfig), validate=True).decode()
    except (binascii.Error, UnicodeDecodeError):
        return ""


def renewal_days(days: float, lifetime: float) -> float:
    """`days`, but at most half of the lifetime in seconds, so that a new certificate is never due."""
    return min(days, lifetime / 2 / DAY)


def signable(disk: Disk, certificates: Iterable[Certificate]) -> list[Certificate]:
    """The certificates that kubeadm can renew with the CA keys on this host."""
    issuers = {name for name, base in authorities.BASES.items() if disk.exists(f"{base}.key")}
    if not disk.exists(paths.manifest("etcd")):
        issuers.discard("etcd-ca")
    return [one for one in certificates if one.renewable and issuer(one.name) in issuers]


def next_expiry(disk: Disk) -> float:
    """When the first `signable` certificate expires. 0 without any, or if one is corrupt, which check.yml reports."""
    with contextlib.suppress(QuorumError):
        return min((one.not_after for one in signable(disk, _read_kubernetes(disk))), default=0.0)
    return 0.0


def to_renew(certificates: Iterable[Certificate], days: float, now: float, early: bool = False) -> list[str]:
    """Names of kubeadm's certificates that expire within `days`, and with `early` those that are not yet valid."""
    due = (one for one in certificates if one.not_after - now < days * DAY or (early and one.not_before > now))
    return [one.name for one in due if one.renewable]


def issuer(name: str) -> str:
    """The name of the CA that signs a renewable certificate."""
    return "etcd-ca" if "etcd" in name else "front-proxy-ca" if name.startswith("front-proxy") else "ca"


def expired(certificates: Iterable[Certificate], now: float) -> list[str]:
    """Names of the certificates that have expired, or are not yet valid."""
    return [one.name for one in certificates if not one.not_before <= now < one.not_after]


def to_restart(certificates: Sequence[Certificate], started: Mapping[str, float]) -> list[str]:
    """Static pods that started before their certificate was written, in the order in which to stop them.

    `started`: when the container of each running component was created, in epoch seconds. A stopped component needs no
    restart, because it reads the new certificate when the kubelet starts it.
    """
    last_written: dict[str, float] = {}
    for cert in certificates:
        last_written[cert.holder] = max(last_written.get(cert.holder, 0.0), cert.written)
    return [name for name in COMPONENTS if name in started and last_written.get(name, 0.0) > started[name]]


def missing_components(certificates: Sequence[Certificate], started: Mapping[str, float]) -> list[str]:
    """Components that have certificates on this host but are not running."""
    components = {one.holder for one in certificates}
    return [name for name in COMPONENTS if name in components and name not in started]


def lines(certificates: Sequence[Certificate], now: float) -> list[str]:
    """Format the report as aligned lines, sorted by expiry."""
    width = max((len(one.name) for one in certificates), default=0)
    ordered = sorted(certificates, key=lambda one: one.not_after)
    return [
        f"{one.name:<{width}}  {_format_days_left(one.days_left(now))}  {format_date(one.not_after)}  {one.path}"
        for one in ordered
    ]


def format_date(timestamp: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(timestamp))


def _format_days_left(days: int) -> str:
    return "expired        " if days < 0 else f"{days:>5} days left"
