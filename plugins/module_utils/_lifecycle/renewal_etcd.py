# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The renewal timer's job for external etcd. etcd and the API servers load the new certificates without a restart.

A member signs its own certificates. A control plane lacks the CA key, so it leaves its client certificate in etcd,
a member replaces it there with a renewed copy, and the control plane collects that at its next run.
"""

from __future__ import annotations

import base64
import contextlib
import time

from .._core import paths
from .._core.addresses import etcd_client_url
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._etcd import client
from .._pki import certificates, reissue, x509
from .._pki.authority import Authority

PKI = paths.EXTERNAL_ETCD_PKI
CA, CA_KEY, API_SERVER = f"{PKI}/ca.crt", f"{PKI}/ca.key", f"{PKI}/apiserver.crt"
#: A control plane's key in etcd is this prefix and its node name.
PREFIX = "/quorum/certificates/"
PUT, DELETE = "/v3/kv/put", "/v3/kv/deleterange"
#: A CA rotation can leave certificates of a single day, which a daily timer would not keep valid.
MIN_DAYS = 7


class Job:
    """One run of the timer. Certificates keep their key, SANs, usages and lifetime."""

    def __init__(self, runner: Runner, disk: Disk, days: int) -> None:
        self._runner, self._disk, self._days = runner, disk, days

    def run(self, node: str) -> list[str]:
        """Return the lines to log."""
        if self._disk.exists(paths.ROTATION_JOURNAL):
            return []
        if self._disk.exists(CA_KEY):
            return self._renew_own() + self._renew_submitted()
        connection = client.api_server_connection(self._disk.read(paths.API_SERVER_MANIFEST))
        if connection and connection[1].cert == API_SERVER and self._is_due(self._disk.read(API_SERVER)):
            return [self._submit_or_collect(self._store("apiserver", connection[0]), PREFIX + node)]
        return []

    def _renew_own(self) -> list[str]:
        lines = []
        for cert in certificates.read(self._disk):
            if cert.holder == certificates.EXTERNAL_ETCD and self._is_due(pem := self._disk.read(cert.path)):
                reissue.write(self._disk, cert.path, self._sign(pem))
                lines.append(f"Renewed {cert.path}.")
        return lines

    def _renew_submitted(self) -> list[str]:
        store, lines = self._store("client", [etcd_client_url("127.0.0.1")]), []
        try:
            submitted = store.read(PREFIX, end=PREFIX[:-1] + "0")
        except QuorumError as error:  # not a failure: there is usually nothing to renew, and the next run looks again
            return [f"Did not look for certificates of control planes: {error.problem}"]
        for key, pem in submitted.items():
            if self._is_trusted(pem) and x509.usages(pem) == ["client"] and self._is_due(pem):
                store.write(key, self._sign(pem))
                lines.append(f"Renewed {key}.")
        return lines

    def _submit_or_collect(self, store: Store, key: str) -> str:
        current, stored = self._disk.read(API_SERVER), store.read(key).get(key, "")
        is_ours = self._is_trusted(stored) and x509.ca_cert_hash(stored) == x509.ca_cert_hash(current)
        if is_ours and x509.not_after(stored) > x509.not_after(current):
            reissue.write(self._disk, API_SERVER, stored)
            store.delete(key)
            return f"Renewed {API_SERVER}."
        store.write(key, x509.certificates(current)[0])
        return f"Submitted {API_SERVER} to the etcd members for renewal."

    def _is_due(self, pem: str) -> bool:
        days = certificates.renewal_days(self._days, _lifetime_days(pem) * certificates.DAY)
        return x509.not_after(pem) - time.time() < days * certificates.DAY

    def _is_trusted(self, pem: str) -> bool:
        """Whether this is a single certificate of etcd's CA that has not expired."""
        is_signed = x509.certificates(pem) == [pem] and reissue.is_signed_by(self._runner, pem, self._disk.path(CA))
        return is_signed and x509.not_after(pem) > time.time()

    def _sign(self, pem: str) -> str:
        ca = Authority(self._disk.read(CA), self._disk.read(CA_KEY))
        return reissue.sign(self._runner, ca, pem, days=_lifetime_days(pem))

    def _store(self, name: str, endpoints: list[str]) -> Store:
        files = map(self._disk.path, (CA, f"{PKI}/{name}.crt", f"{PKI}/{name}.key"))
        return Store(client.HttpGateway(client.Credentials(*files)), endpoints)


class Store:
    """Text values in etcd, through the first endpoint that responds."""

    def __init__(self, gateway: client.Gateway, endpoints: list[str]) -> None:
        self._gateway, self._endpoints = gateway, endpoints

    def read(self, key: str, end: str = "") -> dict[str, str]:
        entries = self._call(client.RANGE, key=key, range_end=end).get("kvs", [])
        return {_decode(one["key"]): _decode(one.get("value", "")) for one in entries}

    def write(self, key: str, value: str) -> None:
        self._call(PUT, key=key, value=value)

    def delete(self, key: str) -> None:
        self._call(DELETE, key=key)

    def _call(self, path: str, **fields: str) -> dict[str, list[client.KeyValue]]:
        body = {name: base64.b64encode(text.encode()).decode() for name, text in fields.items()}
        for endpoint in self._endpoints[:-1]:
            with contextlib.suppress(QuorumError):
                return dict(self._gateway.call(endpoint, path, body))
        return dict(self._gateway.call(self._endpoints[-1], path, body))


def _decode(text: str) -> str:
    return base64.b64decode(text).decode(errors="replace")


def _lifetime_days(pem: str) -> int:
    return max(MIN_DAYS, round((x509.not_after(pem) - x509.not_before(pem)) / certificates.DAY))
