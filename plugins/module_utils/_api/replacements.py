# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Whether the replacement of a pod would start: a server-side dry run is admitted, and the objects that it needs exist.

The request imitates the controller's: a running pod has already been mutated, and policies may depend on the user.
"""

from __future__ import annotations

import json
import re
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from decimal import Decimal
from typing import cast

from .._core import progress, quantities
from .._core.errors import QuorumError, one_line
from .._core.module import Json
from .._core.runner import Result
from . import admission, workloads
from .kubectl import Kubectl, is_connection_error, kubectl_error
from .schema import Pod
from .workloads import Owner

SETTLE_SECONDS, POLL_SECONDS = 60.0, 5.0
#: The service accounts in kube-system that create pods.
_CONTROLLERS = {
    "Deployment": "replicaset-controller",
    "ReplicaSet": "replicaset-controller",
    "ReplicationController": "replication-controller",
    "StatefulSet": "statefulset-controller",
    "DaemonSet": "daemon-set-controller",
    "Job": "job-controller",
}
_REQUIRES = "it requires the deleted "
_UNAUTHORIZED = re.compile(r'User "[^"]*" cannot (impersonate|create) resource')
_QUOTA = re.compile(r"exceeded quota: \S+, requested: (\S+), used: (\S+), limited: (\S+)")


def rejections(kubectl: Kubectl, pods: Iterable[Pod]) -> dict[Owner, str]:
    """Why replacements would be rejected, by workload. Pods that are not ready have nothing to lose."""
    samples = {workloads.controller(pod): pod for pod in pods if workloads.is_serving(pod)}
    return {owner: why for pod in samples.values() if (owner := workloads.of(pod)) and (why := rejection(kubectl, pod))}


def lasting_rejections(
    kubectl: Kubectl,
    pods: Sequence[Pod],
    timeout: float = SETTLE_SECONDS,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> dict[Owner, str]:
    """Like `rejections`, but waits for a webhook whose pod is moving, and for an API server that has just started."""
    deadline = clock() + timeout
    while (rejected := rejections(kubectl, pods)) and all(map(_is_transient, rejected.values())) and clock() < deadline:
        progress.report(f"Waiting for admission: {next(iter(rejected.values()))}")
        sleep(POLL_SECONDS)
        pods = [pod for pod in pods if workloads.of(pod) in rejected]
    return rejected


def _is_transient(why: str) -> bool:
    cause = admission.rejection_in(why)
    return bool(cause and cause.unavailable) or "not yet ready" in why or "status unknown for quota" in why


def error(rejected: Mapping[Owner, str]) -> QuorumError:
    reasons = progress.summarize([f"{owner}: {why}" for owner, why in rejected.items()], "rejected-pods", 5)
    problem, action = "be rejected", "repair the webhook or satisfy the policy or quota"
    if all(why.startswith(_REQUIRES) for why in rejected.values()):
        problem, action = "not start", "create these objects again, or remove them from the workload"
    return QuorumError(
        "E2507",
        f"replacement pods would {problem}: {'; '.join(reasons)}",
        f"{action}, then run again; or set kube_allow_workload_downtime=true",
    )


def rejection(kubectl: Kubectl, pod: Pod) -> str:
    """Why the pod's replacement would be rejected or not start, or "" if no reason is known."""
    owner, old = workloads.controller(pod), cast("Json", pod)
    if owner is None:
        return ""
    if not _is_built_in(owner):
        why = _dry_run(kubectl, owner.namespace, new := _copy(old), "")
        # Other verdicts may depend on the operator's identity, or on the mutations that the copy already has.
        cause = admission.rejection_in(why)
        why = why if cause and (cause.unavailable or cause.kind in (admission.QUOTA, admission.POD_SECURITY)) else ""
    elif found := workloads.read(kubectl, owner):
        why = _dry_run(kubectl, owner.namespace, new := _successor(owner, found["spec"], old), owner.kind)
    else:
        return ""
    return why if why and not fits_quota(why, old["spec"]) else _deleted_objects(kubectl, owner.namespace, new)


def deleted_objects(kubectl: Kubectl, pod: Pod) -> str:
    """Like `rejection`, without the dry run."""
    owner, old = workloads.controller(pod), cast("Json", pod)
    found = workloads.read(kubectl, owner) if owner and _is_built_in(owner) else None
    new = _successor(owner, found["spec"], old) if owner and found else old
    return _deleted_objects(kubectl, old["metadata"]["namespace"], new)


def _deleted_objects(kubectl: Kubectl, namespace: str, pod: Json) -> str:
    """What a one-off pod needed at its start is often deleted on purpose."""
    from . import references  # kube_apply need not compile it

    is_service = not workloads.runs_to_completion(cast(Pod, pod))
    gone = references.missing(kubectl, references.required(namespace, pod["spec"])) if is_service else []
    return _REQUIRES + ", ".join(map(str, gone)) if gone else ""


def _is_built_in(owner: Owner) -> bool:
    return owner.kind in _CONTROLLERS and owner.group in workloads.BUILT_IN_GROUPS


def template_rejection(kubectl: Kubectl, workload: Mapping[str, object], replaces: bool = True) -> str:
    """Like `rejection`, for a Deployment, DaemonSet or Job that need not exist yet.

    With `replaces`, a pod of the same size is deleted first, which frees its share of a quota.
    """
    found = cast("Json", workload)
    metadata, kind = found["metadata"], found["kind"].replace("Deployment", "ReplicaSet")
    name = metadata.get("name") or metadata["generateName"].rstrip("-")
    reference = {"apiVersion": "batch/v1" if kind == "Job" else "apps/v1", "kind": kind, "name": name}
    owners = [{**reference, "uid": metadata.get("uid", "dry-run"), "controller": True}]
    why = _dry_run(kubectl, metadata["namespace"], _from_template(found["spec"]["template"], name, owners), kind)
    return "" if replaces and fits_quota(why, None) else why


def _from_template(template: Json, name: str, owners: list[Json]) -> Json:
    metadata = {key: dict((template.get("metadata") or {}).get(key) or {}) for key in ("labels", "annotations")}
    return {
        "metadata": {**metadata, "generateName": f"{name}-", "ownerReferences": owners},
        "spec": {**template["spec"]},
    }


def _successor(owner: Owner, spec: Json, old: Json) -> Json:
    pod = _from_template(spec["template"], owner.name, old["metadata"]["ownerReferences"])
    # Controllers add labels, such as the revision and the index.
    pod["metadata"]["labels"] = {**old["metadata"].get("labels", {}), **pod["metadata"]["labels"]}
    if owner.kind == "StatefulSet":
        # The name is taken, but AlreadyExists is only reported after admission.
        name = pod["metadata"]["name"] = old["metadata"]["name"]
        claims = [one["metadata"]["name"] for one in spec.get("volumeClaimTemplates") or ()]
        volumes = [{"name": one, "persistentVolumeClaim": {"claimName": f"{one}-{name}"}} for one in claims]
        volumes += [one for one in pod["spec"].get("volumes") or () if one["name"] not in claims]
        pod["spec"].update(hostname=name, subdomain=spec.get("serviceName", ""), volumes=volumes)
    return pod


def _copy(old: Json) -> Json:
    added_later = ("nodeName", "ephemeralContainers", "priority", "preemptionPolicy", "overhead")
    return {
        "metadata": {key: old["metadata"].get(key) for key in ("name", "labels", "annotations", "ownerReferences")},
        "spec": {key: value for key, value in old["spec"].items() if key not in added_later},
    }


def dry_run_arguments(path: str) -> list[str]:
    """kubectl's arguments to create the object on standard input at an API path, as a server-side dry run."""
    # A webhook may take 30 s to time out, and only then is it named.
    return ["create", "--raw", f"{path}?dryRun=All", "-f", "-", "--request-timeout=40s"]


def dry_run(kubectl: Kubectl, path: str, body: Json, *options: str) -> Result:
    """Create an object as a server-side dry run. Raises QuorumError if the API server gives no verdict."""
    arguments = [*dry_run_arguments(path), *options]
    result = kubectl.run(arguments, json.dumps(body))
    if is_connection_error(result) and " is forbidden: " not in result.stderr:
        raise kubectl_error(arguments, result)
    return result


def _dry_run(kubectl: Kubectl, namespace: str, pod: Json, kind: str) -> str:
    """A webhook that does not support dry runs gives no verdict, and a terminating namespace needs no pods."""
    path = f"/api/v1/namespaces/{namespace}/pods"
    user = [f"--as=system:serviceaccount:kube-system:{_CONTROLLERS[kind]}"] if kind else []
    result = dry_run(kubectl, path, {"apiVersion": "v1", "kind": "Pod", **pod}, *user)
    message = one_line(re.sub(r"(?m)^Warning: .*", "", result.stderr))
    if result.ok or "because it is being terminated" in message:
        return ""
    if _UNAUTHORIZED.search(message):
        return _dry_run(kubectl, namespace, pod, "") if kind else ""
    if admission.rejection(result) or " is forbidden: " in message:  # such as a missing ServiceAccount
        return re.sub(
            r'^(Error from server[^:]*: |Internal error occurred: |(The )?pods "[^"]*" is \w+[: ]+)+', "", message
        )
    return ""


def fits_quota(why: str, old_spec: Json | None) -> bool:
    """Whether a quota is exceeded only while the old pod exists. Quotas are the last step of admission."""
    match = _QUOTA.search(why)
    if not match:
        return False
    requested, used, limit = (
        {name: _amount(text) for name, text in re.findall(r"([^,=]+)=([^,]+)", group)} for group in match.groups()
    )
    return all(
        used[name] + amount - (_usage(old_spec, name) if old_spec else amount) <= limit[name]
        for name, amount in requested.items()
    )


def _usage(spec: Json, quota_key: str) -> Decimal:
    """What a pod counts towards a key such as limits.memory."""
    if quota_key in ("pods", "count/pods"):
        return Decimal(1)
    section = "limits" if quota_key.startswith("limits.") else "requests"
    resource = quota_key.removeprefix(f"{section}.")

    def amount(holder: Json) -> Decimal:
        return _amount(holder.get("resources", {}).get(section, {}).get(resource))

    sidecars = peak = Decimal(0)
    for container in spec.get("initContainers") or ():
        peak = max(peak, sidecars + amount(container))
        sidecars += amount(container) if container.get("restartPolicy") == "Always" else 0
    total = amount(spec) or max(peak, sum(map(amount, spec["containers"]), sidecars))
    return total + _amount(spec.get("overhead", {}).get(resource))


def _amount(quantity: object) -> Decimal:
    return quantities.value(quantity) or Decimal(0)
