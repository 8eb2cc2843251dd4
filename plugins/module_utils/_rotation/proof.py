# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Prove on new connections that this host's servers refuse the dropped keys.

Each server must also accept the same request with the kept key. Otherwise a server that is down would pass.
"""

from __future__ import annotations

import ssl
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .._components import kubelet
from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.temporary import private_file
from .._encryption import secret_encryption
from .._encryption.secret_store import SecretStore
from .._etcd import write_budget
from .._etcd.client import split_endpoint
from .._etcd.options import LOCAL_ENDPOINT
from .._host import tls, web
from .._kubeadm import cluster_facts, disk_facts, kubelet_config
from . import layout, stages
from .layout import Pair
from .openssl import OpenSsl

TIMEOUT_SECONDS = 15
ACCEPTED, REFUSED = "accepted", "refused"
_FOREIGN_WRITER_FIX = "check that no API server outside the inventory writes to this etcd, then run again"


class Login(NamedTuple):
    """A request that needs authentication, with a client certificate or with headers."""

    address: tuple[str, int]
    path: str
    certificate: Pair | None = None
    headers: tuple[tuple[str, str], ...] = ()

    def outcome(self, scratch: str) -> str:
        """ACCEPTED, REFUSED, or why neither is certain."""
        context = tls.unverified()
        # With TLS 1.3 a refusal arrives after the handshake, and may appear as a mere connection reset.
        refusals = (ssl.SSLError, ConnectionResetError, BrokenPipeError)
        if self.certificate:
            with private_file(scratch, "login", "".join(self.certificate)) as path:
                context.load_cert_chain(path)
        try:
            with web.get(*self.address, self.path, TIMEOUT_SECONDS, context, self.headers) as response:
                status, is_anonymous = response.status, b"system:anonymous" in response.read(4096)
        except refusals:
            return REFUSED
        except web.ERRORS as error:
            return str(error) or type(error).__name__
        # 403 means that the user is authenticated, but not authorized.
        return {200: ACCEPTED, 401: REFUSED, 403: REFUSED if is_anonymous else ACCEPTED}.get(status, f"status {status}")


def prove(disk: Disk, openssl: OpenSsl, kept: Mapping[str, Pair], dropped: Mapping[str, Pair]) -> list[str]:
    """A sentence for each proof. Raises QuorumError if one fails."""
    proofs = []
    controls = dict(_logins(disk, openssl, kept))
    for (server, name), login in _logins(disk, openssl, dropped):
        outcomes = login.outcome(openssl.scratch), controls[server, name].outcome(openssl.scratch)
        if outcomes != (REFUSED, ACCEPTED):
            problem = f"{server} must accept only the current {name} (retired: {outcomes[0]}; current: {outcomes[1]})"
            raise QuorumError("E2914", problem, f"check that {server} is running and which files it trusts; run again")
        proofs.append(f"{server} refuses the retired {name}")
    return proofs


def require_space(disk: Disk) -> None:
    """Raise QuorumError if etcd is too full to rewrite Secrets. Its quota cannot be raised during a rotation."""
    write_budget.require_space(SecretStore(disk, TIMEOUT_SECONDS).membership.observe())


def require_rewritten(disk: Disk, key: Pair, fix: str = _FOREIGN_WRITER_FIX) -> None:
    """Raise QuorumError unless etcd stores every Secret with this key."""
    config = secret_encryption.Config(key.private, True)
    for name, value in SecretStore(disk, TIMEOUT_SECONDS).values():
        if not config.is_current(value):
            raise QuorumError("E2914", f"Secret {name} is not encrypted with {key.public}", fix)


def _logins(disk: Disk, openssl: OpenSsl, pairs: Mapping[str, Pair]) -> Iterator[tuple[tuple[str, str], Login]]:
    """A login with these credentials for each server on this host and each key that it trusts."""
    node = pairs.get(layout.KUBELET_CLIENT) or pairs.get(layout.KUBELET_CONF)
    if node:
        yield (stages.KUBELET, stages.CA), Login(kubelet.address(kubelet_config.read(disk)), "/healthz", node)
    if "etcd-client" in pairs:
        yield (stages.ETCD, stages.ETCD_CA), Login(split_endpoint(LOCAL_ENDPOINT), "/version", pairs["etcd-client"])
    api = disk_facts.read(disk).api
    if api is None:
        return
    address = api[0], int(api[1])
    if "admin.conf" in pairs:
        yield (paths.API_SERVER, stages.CA), Login(address, "/api", pairs["admin.conf"])
    if "front-proxy-client" in pairs:
        user = (("X-Remote-User", "quorum:rotation"),)
        yield (paths.API_SERVER, stages.FRONT_PROXY_CA), Login(address, "/api", pairs["front-proxy-client"], user)
    if stages.SERVICE_ACCOUNT in pairs:
        # A token from the start of the rotation could have expired, which would prove nothing.
        kubectl = cluster_facts.local_kubectl(openssl.runner, api, TIMEOUT_SECONDS)
        issued = kubectl.checked(["create", "token", "default", "--namespace=kube-public", "--duration=10m"]).stdout
        bearer = (("Authorization", f"Bearer {openssl.signed_token(issued, pairs[stages.SERVICE_ACCOUNT].private)}"),)
        yield (paths.API_SERVER, stages.SERVICE_ACCOUNT), Login(address, "/api", None, bearer)
