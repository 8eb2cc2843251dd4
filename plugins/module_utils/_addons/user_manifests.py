# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Applies the administrator's manifests once per version of a file, so that other tools can take the objects over."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Sequence
from typing import cast

from .._api import admission, apply, objects
from .._api.kubectl import Kubectl
from .._api.schema import Object
from .._core.errors import QuorumError, one_line
from .._core.runner import Result
from .._core.waiter import wait_until

RECORD = objects.Reference("v1", "ConfigMap", "kube-system", "quorum-manifests")
#: With the collection's usual manager, a partial object would remove the other fields of a CNI or add-on object.
FIELD_MANAGER = "quorum.kubernetes.manifests"
#: Kinds that other objects depend on.
DEFINITIONS = ("CustomResourceDefinition", "Namespace")
#: Kubernetes deletes a token Secret whose ServiceAccount does not exist.
ACCOUNT = "ServiceAccount"
SECRET = "Secret"  # noqa: S105 - a kind
_CONFLICT = re.compile(r"Apply failed with \d+ conflicts?: (.*?)(?:Please review|\Z)", re.DOTALL)
_WITHOUT_VALUES = re.compile(r'namespaces "[\w-]+" not found|illegal base64 data|expected string|field is immutable')


def fingerprint(text: str) -> str:
    """A slow hash, because it appears in facts and the text may contain a password."""
    return hashlib.pbkdf2_hmac("sha256", text.strip().encode(), RECORD.name.encode(), 100_000).hex()[:24]


def applied(kubectl: Kubectl) -> list[str]:
    """The fingerprints of the files that have been applied."""
    return ((kubectl.config_map(RECORD.name, RECORD.namespace) or {}).get("data") or {}).get("applied", "").split()


def save_record(kubectl: Kubectl, fingerprints: Iterable[str]) -> None:
    apply.apply(kubectl, apply.stream([{**RECORD.bare, "data": {"applied": " ".join(sorted(fingerprints))}}], []))


def parse(kubectl: Kubectl, name: str, text: str) -> list[Object]:
    """The objects in a file. kubectl's error is not shown, because it quotes the document."""
    error = QuorumError("E2865", f"{name} is not a valid manifest", "check it with kubectl apply --dry-run=client")
    try:
        items = cast("list[Object]", objects.parse(kubectl, text))
    except QuorumError:
        raise error from None
    if not all(item.get("apiVersion") and item.get("metadata", {}).get("name") for item in items):
        raise error
    return items


def _reason(result: Result, items: Sequence[Object]) -> str:
    secrets = ", ".join(item["metadata"]["name"] for item in items if item["kind"] == SECRET)
    if not secrets:
        return one_line(" ".join(line for line in result.stderr.splitlines() if not line.startswith("Warning:")))
    if rejection := admission.rejection(result):  # its detail may quote secret values
        outcome = "is unavailable" if rejection.unavailable else "rejected it"
        return f"Secret {secrets}: {rejection.kind} {rejection.name} {outcome}"
    known = _WITHOUT_VALUES.search(result.stderr)
    return f"Secret {secrets}: {known[0] if known else 'the error is hidden, because it may quote secret values'}"


def apply_objects(kubectl: Kubectl, name: str, items: Sequence[Object], overwrite: bool, timeout: float) -> None:
    """Apply objects of the file `name`, and retry while a CRD or a webhook is not served yet."""
    if not items:
        return
    command = ["apply", "--server-side", f"--field-manager={FIELD_MANAGER}", "-f", "-"]
    command += ["--force-conflicts"] if overwrite else []
    result = wait_until(
        lambda: kubectl.run(command, stdin=apply.stream(items, [])),
        lambda last: [_reason(last, items)] if not last.ok and apply.is_not_served_yet(last) else [],
        timeout,
        "E2865",
        "correct the object's apiVersion and kind, or list the file that installs its CRD or webhook earlier",
        apply.PAUSE_SECONDS,
        summary=f"{name} could not be applied",
    )
    if conflict := _CONFLICT.search(result.stderr):
        fix = "copy the cluster's values into the file, or run with -e kube_overwrite_manual_changes=true"
        raise QuorumError("E2866", f"{name} would overwrite changes in the cluster: {one_line(conflict[1])}", fix)
    if not result.ok:
        problem = f"{name} could not be applied: {_reason(result, items)}"
        rejection = admission.rejection(result)
        fix = f"correct the file, or {rejection.fix}" if rejection else "correct the file, then run again"
        raise QuorumError("E2865", problem, fix)
