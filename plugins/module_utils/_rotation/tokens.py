# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Long-lived token Secrets, which contain the cluster CA and a token, and the pods that use them."""

from __future__ import annotations

import base64
import time
from collections.abc import Iterator
from typing import NamedTuple, cast

from .._api.kubectl import Kubectl
from .._api.pods import parse_time
from .._api.schema import Pod
from .._core import progress
from .._core.errors import QuorumError
from .._core.module import Json
from .._core.waiter import wait_until
from .._pki import key_ids
from .published import PUBLISH_FIX

#: In epoch seconds. After an interruption, it tells which pods have yet to restart.
REISSUED_AT = "quorum.kubernetes/reissued-at"


class Token(NamedTuple):
    issued_at: int
    is_retired: bool  # signed with a key that is being dropped
    is_immutable: bool
    is_pending: bool  # removed by `reissue`, and not replaced yet


def read(kubectl: Kubectl, public_key: str) -> dict[str, Token]:
    """All token Secrets by NAMESPACE/NAME. `public_key` is the kept service account key, "" if it is not rotated."""
    current, found = key_ids.of_public_keys(public_key), {}
    for secret in kubectl.each("/api/v1/secrets", fields="type=kubernetes.io/service-account-token"):
        metadata, token = secret["metadata"], (secret.get("data") or {}).get("token")
        mark = metadata.get("annotations", {}).get(REISSUED_AT, "")
        issued_at = max(parse_time(metadata["creationTimestamp"]), int(mark) if mark.isdecimal() else 0)
        found[f"{metadata['namespace']}/{metadata['name']}"] = Token(
            issued_at=min(issued_at, _next_second()),
            is_retired=bool(public_key and token) and key_ids.of_token(base64.b64decode(token or "")) not in current,
            is_immutable=bool(secret.get("immutable")),
            is_pending=bool(mark and not token and not metadata.get("deletionTimestamp")),
        )
    return found


def reissue(kubectl: Kubectl, public_key: str, timeout: float) -> list[str]:
    """Remove the retired tokens, and wait until the controller manager has replaced them. Returns the changes."""
    due = [name for name, token in read(kubectl, public_key).items() if token.is_retired and not token.is_immutable]
    for done, (namespace, name) in enumerate(one.split("/") for one in due):
        progress.report(f"Reissued {done} of {len(due)} token Secrets")
        patch = {"metadata": {"annotations": {REISSUED_AT: str(_next_second())}}, "data": {"token": None}}
        try:
            kubectl.patch("secret", name, patch, namespace)
        except QuorumError:
            if kubectl.get("secret", name, namespace):
                raise

    def pending() -> list[str]:
        return [f"Secret {name} has no token" for name, one in read(kubectl, public_key).items() if one.is_pending][:3]

    wait_until(pending, list, timeout, "E2920", PUBLISH_FIX, 2.0, summary="the tokens were not reissued")
    return [f"reissue the token in Secret {name}" for name in due]


def secrets_of(pod: Pod) -> Iterator[str]:
    """NAMESPACE/NAME of the Secrets in a pod's volumes and environment."""
    spec, names = cast(Json, pod["spec"]), []
    for volume in spec.get("volumes") or ():
        names.append(volume.get("secret", {}).get("secretName"))
        names += [one.get("secret", {}).get("name") for one in volume.get("projected", {}).get("sources") or ()]
    for container in (*spec.get("initContainers", ()), *spec.get("containers", ())):
        names += [one.get("valueFrom", {}).get("secretKeyRef", {}).get("name") for one in container.get("env", ())]
        names += [one.get("secretRef", {}).get("name") for one in container.get("envFrom", ())]
    return (f"{pod['metadata']['namespace']}/{name}" for name in names if name)


def _next_second() -> int:
    """Rounded up, because the creationTimestamp of a pod is rounded down."""
    return int(time.time()) + 1
