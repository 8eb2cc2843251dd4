# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Create and delete a cluster's short-lived join secrets: bootstrap tokens and uploaded certificates.

A token is a Secret (see "Authenticating with Bootstrap Tokens" on kubernetes.io). It is passed on standard input, never
in argv. Its description marks it as created by this collection.
"""

from __future__ import annotations

import base64
import binascii
import json
import secrets
import string
import time

from .._api.apply import SERVER_SIDE
from .._api.kubectl import Kubectl
from .._kubeadm.documents import TOKEN_DESCRIPTION, Document

NAMESPACE = "kube-system"
SECRET_PREFIX = "bootstrap-token-"  # noqa: S105 - a part of a public name
SECRET_TYPE = "bootstrap.kubernetes.io/token"  # noqa: S105 - a type's name
# kubeadm's RBAC lets members of this group request a node certificate.
NODE_GROUP = "system:bootstrappers:kubeadm:default-node-token"
CERTIFICATES_SECRET = "kubeadm-certs"  # noqa: S105 - an object's name
# The description of the token that kubeadm creates to make the uploaded certificates expire after two hours.
UPLOAD_CERTS_DESCRIPTION = "Proxy for managing TTL for the kubeadm-certs secret"

ID_LENGTH = 6
SECRET_LENGTH = 16
ALPHABET = string.ascii_lowercase + string.digits

_LIST = '{range .items[*]}{.metadata.name}{"\\t"}{.data.description}{"\\n"}{end}'


def new_token() -> tuple[str, str]:
    """A new random token: its public ID and its secret."""

    def random_text(length: int) -> str:
        return "".join(secrets.choice(ALPHABET) for _position in range(length))

    return random_text(ID_LENGTH), random_text(SECRET_LENGTH)


def new_certificate_key() -> str:
    """A certificate key for kubeadm: 32 random bytes in hexadecimal."""
    return secrets.token_hex(32)


def describe(run_id: str) -> str:
    """The description for a token of this collection."""
    return f"{TOKEN_DESCRIPTION} {run_id}".strip()


def expiration(now: float, ttl: float) -> str:
    """The time `ttl` seconds after `now` (epoch seconds), in RFC 3339."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now + ttl))


def token_object(token_id: str, secret: str, expires: str, description: str) -> Document:
    return {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": SECRET_PREFIX + token_id, "namespace": NAMESPACE},
        "type": SECRET_TYPE,
        "stringData": {
            "token-id": token_id,
            "token-secret": secret,
            "expiration": expires,
            "description": description,
            "usage-bootstrap-authentication": "true",
            "usage-bootstrap-signing": "true",
            "auth-extra-groups": NODE_GROUP,
        },
    }


def create(kubectl: Kubectl, token: Document) -> None:
    """Store a token. Retrying after a lost response is harmless."""
    kubectl.checked(["apply", *SERVER_SIDE], stdin=json.dumps(token))


def managed_ids(kubectl: Kubectl) -> list[str]:
    """The IDs of this collection's tokens, and of those that kubeadm created for uploaded certificates.

    Only names and descriptions are read, no secrets.
    """
    arguments = ["get", "secrets", "-n", NAMESPACE, f"--field-selector=type={SECRET_TYPE}", "-o", f"jsonpath={_LIST}"]
    token_ids = []
    for line in kubectl.checked(arguments).stdout.splitlines():
        name, _separator, encoded = line.partition("\t")
        if name.startswith(SECRET_PREFIX) and is_managed(decode(encoded)):
            token_ids.append(name[len(SECRET_PREFIX) :])
    return token_ids


def is_managed(description: str) -> bool:
    """Whether a token with this description was created by a run of this collection."""
    return description.split(" ")[0] == TOKEN_DESCRIPTION or description == UPLOAD_CERTS_DESCRIPTION


def decode(encoded: str) -> str:
    """A value of a Secret as text, "" if it is not base64."""
    try:
        return base64.b64decode(encoded).decode(errors="replace")
    except binascii.Error:
        return ""


def exists(kubectl: Kubectl, token_id: str) -> bool:
    """Whether there is a token with this public ID."""
    return bool(token_id) and _has_secret(kubectl, SECRET_PREFIX + token_id)


def delete(kubectl: Kubectl, token_ids: list[str]) -> None:
    """Delete tokens by their public IDs. Missing tokens are ignored."""
    kubectl.delete("secrets", [SECRET_PREFIX + token_id for token_id in token_ids], NAMESPACE)


def certificates_uploaded(kubectl: Kubectl) -> bool:
    """Whether the cluster has the encrypted certificates for control planes."""
    return _has_secret(kubectl, CERTIFICATES_SECRET)


def _has_secret(kubectl: Kubectl, name: str) -> bool:
    arguments = ["get", "secret", name, "-n", NAMESPACE, "--ignore-not-found", "-o", "name"]
    return bool(kubectl.checked(arguments).stdout.strip())


def delete_certificates(kubectl: Kubectl) -> None:
    kubectl.delete("secret", [CERTIFICATES_SECRET], NAMESPACE)
