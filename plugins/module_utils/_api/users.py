# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Issue, list and revoke personal client certificates.

Kubernetes cannot revoke a certificate. So each one has a unique username, no groups, and its own RBAC binding. The
binding is the only record of the certificate, and deleting it revokes the access.
"""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import cast

from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .kubectl import FIELD_MANAGER, Kubectl, parse_stream
from .schema import Object

PREFIX = "quorum-user:"
LABEL = "quorum.kubernetes/personal-kubeconfig"
EXPIRES = "quorum.kubernetes/expires"
LIFETIME = "quorum.kubernetes/lifetime"
RBAC = "rbac.authorization.k8s.io"
#: The full username, including its prefix and random suffix, must fit in a 64-character X.509 common name.
NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._@-]{0,39}")
#: The minimum of the CSR API, and the controller manager's default maximum.
MIN_SECONDS, MAX_SECONDS = 600, 365 * 86400
_UNITS = {"m": 60, "h": 3600, "d": 86400}


class Binding(Object, total=False):
    roleRef: dict[str, str]


@dataclass(frozen=True)
class Grant:
    """The RBAC access granted to one certificate.

    `username` is also the name of the binding. `lifetime` is in seconds and `expires` in epoch seconds; 0 if unknown.
    """

    username: str
    role: str
    namespace: str
    lifetime: int
    expires: int = 0

    @property
    def user(self) -> str:
        return self.username.removeprefix(PREFIX).partition(":")[0]

    def has_expired(self, now: float) -> bool:
        return 0 < self.expires <= now

    def satisfies(self, desired: Grant, now: float) -> bool:
        """Whether it gives the desired access, and has more than half of its lifetime left."""
        is_same = (self.role, self.namespace, self.lifetime) == (desired.role, desired.namespace, desired.lifetime)
        return is_same and self.expires - now > self.lifetime / 2

    def __str__(self) -> str:
        return f"{self.user}: {self.role} {f'in namespace {self.namespace}' if self.namespace else 'cluster-wide'}"


def lifetime_seconds(text: str) -> int | None:
    """Convert a lifetime such as 8h or 7d. None if it is malformed or out of range."""
    match = re.fullmatch(r"([0-9]{1,6})([mhd])", text)
    seconds = int(match[1]) * _UNITS[match[2]] if match else 0
    return seconds if MIN_SECONDS <= seconds <= MAX_SECONDS else None


def grants(kubectl: Kubectl) -> list[Grant]:
    """All grants, sorted by username."""
    result = kubectl.checked(["get", "clusterrolebindings,rolebindings", "-A", f"--selector={LABEL}", "-o", "json"])
    found = [grant_of(cast("Binding", item)) for item in parse_stream(result.stdout)[0]["items"]]
    return sorted((one for one in found if one.username.startswith(PREFIX)), key=lambda one: one.username)


def grant_of(binding: Binding) -> Grant:
    metadata = binding["metadata"]
    texts = (metadata.get("annotations", {}).get(key, "") for key in (LIFETIME, EXPIRES))
    lifetime, expires = (int(text) if text.isdecimal() else 0 for text in texts)
    return Grant(metadata["name"], binding["roleRef"]["name"], metadata.get("namespace", ""), lifetime, expires)


def check_references(kubectl: Kubectl, grant: Grant) -> None:
    """Raise QuorumError unless the role and the namespace exist. RBAC would accept a binding to a missing role."""
    for kind, name in (("ClusterRole", grant.role), ("Namespace", grant.namespace)):
        if name and kubectl.get(kind, name) is None:
            fix = f"create it, or choose one from kubectl get {kind.lower()}s"
            raise QuorumError("E2652", f"the {kind} {name} does not exist", fix)


def sign(kubectl: Kubectl, grant: Grant, request: str, timeout: float) -> str:
    """Have the controller manager sign a PEM certificate request, and return the PEM certificate."""
    name = grant.username
    spec = {
        "request": base64.b64encode(request.encode()).decode(),
        "signerName": "kubernetes.io/kube-apiserver-client",
        "expirationSeconds": grant.lifetime,
        "usages": ["digital signature", "client auth"],
    }
    kind = {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest"}
    _apply(kubectl, {**kind, "metadata": {"name": name}, "spec": spec})
    try:
        kubectl.checked(["certificate", "approve", name])
        certificate = wait_until(
            lambda: kubectl.checked(["get", "csr", name, "-o", "jsonpath={.status.certificate}"]).stdout,
            lambda issued: [] if issued else ["the approved CertificateSigningRequest was not signed"],
            timeout,
            "E2653",
            "check that kube-controller-manager is running (check.yml) and has the CA key",
        )
    finally:
        # Best effort: Kubernetes also garbage-collects old requests.
        kubectl.run_once(["delete", "csr", name, "--wait=false"])
    return base64.b64decode(certificate).decode()


def bind(kubectl: Kubectl, grant: Grant) -> None:
    metadata = {
        "name": grant.username,
        "namespace": grant.namespace,
        "labels": {LABEL: "true"},
        "annotations": {LIFETIME: str(grant.lifetime), EXPIRES: str(grant.expires)},
    }
    binding = {
        "apiVersion": f"{RBAC}/v1",
        "kind": _kind(grant),
        "metadata": metadata,
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": grant.role},
        "subjects": [{"apiGroup": RBAC, "kind": "User", "name": grant.username}],
    }
    _apply(kubectl, binding)


def revoke(kubectl: Kubectl, grant: Grant) -> None:
    kubectl.delete(_kind(grant), [grant.username], grant.namespace)


def _kind(grant: Grant) -> str:
    return "RoleBinding" if grant.namespace else "ClusterRoleBinding"


def _apply(kubectl: Kubectl, item: Mapping[str, object]) -> None:
    # Validation would download the OpenAPI schema.
    options = ["--server-side", f"--field-manager={FIELD_MANAGER}", "--validate=false"]
    kubectl.checked(["apply", *options, "-f", "-"], json.dumps(item))
