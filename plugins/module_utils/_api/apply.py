# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Server-side apply and diff with kubectl."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping, Sequence

from .._core.errors import QuorumError
from .._core.runner import Result
from . import admission
from .kubectl import FIELD_MANAGER, Kubectl, is_not_found
from .objects import parse_output
from .schema import Workload, of_kind

# kubectl diff exits with 1 if there are differences, and with a higher code on errors.
RC_DIFFERENT = 1

# Temporary errors while a new CustomResourceDefinition or admission webhook is not available yet.
NOT_SERVED_YET = (
    "no matches for kind",
    "the server could not find the requested resource",
    "ensure crds are installed",
    "failed calling webhook",
)
SERVED_TIMEOUT = 30.0
PAUSE_SECONDS = 2.0

SERVER_SIDE = ["--server-side", "--force-conflicts", f"--field-manager={FIELD_MANAGER}", "-f", "-"]


def stream(objects: Sequence[Mapping[str, object]], manifests: Sequence[str]) -> str:
    """Join the manifests (YAML or JSON) and then the objects into one YAML stream; "" if there are none."""
    parts = [text.strip("\n") for text in manifests if text.strip()]
    # Use separate documents: a `kind: List` would make kubectl fetch all OpenAPI schemas, which is slow.
    parts += [json.dumps(one) for one in objects]
    return "".join(f"---\n{part}\n" for part in parts)


def difference(kubectl: Kubectl, manifest: str) -> str:
    """How the cluster would change, as diff(1) prints it; "" if nothing would.

    kubectl cannot compare an object whose namespace or kind does not exist yet. Such an object is reported as new.
    """
    result = kubectl.run(["diff", *SERVER_SIDE], stdin=manifest)
    if result.rc == RC_DIFFERENT and result.stdout:
        return result.stdout
    if result.ok:
        return ""
    if rejection := admission.rejection(result):
        if not rejection.unavailable:
            raise rejection.error("the dry run of the change")
        return f"~ no diff is available, because of {rejection}\n"  # the apply may repair that webhook
    if is_not_found(result) or is_not_served_yet(result):
        return "+ new objects (no diff is available, because their namespace or CRD does not exist yet)\n"
    raise QuorumError(
        "E2201",
        f"kubectl diff failed: {result.reason()}",
        "check the manifest and that the API server is reachable, then run again",
    )


def dry_run(kubectl: Kubectl, items: Sequence[Workload]) -> list[Workload]:
    """DaemonSets and Deployments as they would be after an apply. Raises QuorumError if one is rejected."""
    if not items:
        return []
    result = kubectl.run(["apply", "--dry-run=server", "-o", "json", *SERVER_SIDE], stdin=stream(items, []))
    if rejection := admission.rejection(result):
        raise rejection.error("the dry run of the change")
    if not result.ok:
        message = f"the API server rejected the dry run, so nothing was applied: {result.reason()}"
        raise QuorumError("E2765", message, "correct the manifest and run again")
    return of_kind(parse_output(result), Workload, "DaemonSet", "Deployment")


def apply(
    kubectl: Kubectl,
    manifest: str,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
    retry_seconds: float = SERVED_TIMEOUT,
) -> list[str]:
    """Apply the objects; return kubectl's output, one line ``kind/name action`` for each object.

    `retry_seconds` is how many seconds to retry while a CustomResourceDefinition or a webhook is not served yet.
    A webhook that is not in the manifest gets at most SERVED_TIMEOUT.
    """
    start = clock()
    while True:
        result = kubectl.run(["apply", *SERVER_SIDE], stdin=manifest)
        if result.ok:
            return result.stdout.splitlines()
        rejection = admission.rejection(result)
        limit = min(retry_seconds, SERVED_TIMEOUT) if rejection and rejection.name not in manifest else retry_seconds
        if not is_not_served_yet(result) or clock() + PAUSE_SECONDS > start + limit:
            if rejection:
                raise rejection.error("kubectl apply")
            raise QuorumError("E2202", f"kubectl apply failed: {result.reason()}", "correct the manifest and run again")
        sleep(PAUSE_SECONDS)


def is_not_served_yet(result: Result) -> bool:
    text = result.stderr.lower()
    return any(error in text for error in NOT_SERVED_YET)
