# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which objects of a namespace are restored, in which order, and without which fields."""

from __future__ import annotations

import copy
from collections.abc import Sequence

from .._api import users
from .._core.module import Json
from .resources import Saved

CLAIM = "PersistentVolumeClaim"
BY_CONTROLLER, FINISHED = "left to its controller", "not restored, because it had finished"
#: What can start a pod comes after all that the pod needs. A quota comes last, because it may have been exceeded.
NAMESPACE, ACCOUNTS, SETTINGS, CUSTOM, WORKLOADS, QUOTAS = range(6)
_TIERS = {
    "Namespace": NAMESPACE,
    "ServiceAccount": ACCOUNTS,
    **dict.fromkeys(("CronJob", "DaemonSet", "Deployment", "Job", "Pod"), WORKLOADS),
    **dict.fromkeys(("HorizontalPodAutoscaler", "ReplicaSet", "ReplicationController", "StatefulSet"), WORKLOADS),
    "ResourceQuota": QUOTAS,
}
_SHORT_LIVED = ("Event", "Lease", "PodCertificateRequest")
_JOB_LABELS = ("controller-uid", "batch.kubernetes.io/controller-uid")


def tier(saved: Saved) -> int:
    return _TIERS.get(saved.kind, CUSTOM if saved.resource.is_custom else SETTINGS)


def omissions(objects: Sequence[Saved]) -> dict[str, str]:
    """Why objects are not restored, by their UID."""
    selecting = {one.name for one in objects if one.kind == "Service" and one.body["spec"].get("selector")}
    reasons = {one.metadata["uid"]: reason for one in objects if (reason := _omission(one, selecting))}
    for one in objects:  # what the garbage collector would delete again
        owners = one.metadata.get("ownerReferences", ())
        if owners and not _has_data(one) and all(owner["uid"] in reasons for owner in owners):
            reasons.setdefault(one.metadata["uid"], BY_CONTROLLER)
    return reasons


def _omission(saved: Saved, selecting_services: set[str]) -> str:
    metadata, kind = saved.metadata, saved.kind
    if metadata.get("deletionTimestamp") and kind != CLAIM:  # a claim stays for as long as its pod runs
        return "not restored, because it was being deleted"
    if users.LABEL in metadata.get("labels", {}) or saved.body.get("type") == "bootstrap.kubernetes.io/token":
        return "not restored, because its access may have been revoked"
    is_controlled = any(owner.get("controller") for owner in metadata.get("ownerReferences", ()))
    is_published = (kind, metadata["name"]) == ("ConfigMap", "kube-root-ca.crt")
    is_selected = kind == "Endpoints" and saved.name in selecting_services
    if (is_controlled and not _has_data(saved)) or is_published or is_selected or kind in _SHORT_LIVED:
        return BY_CONTROLLER
    return FINISHED if _is_finished(saved) else ""


def _has_data(saved: Saved) -> bool:
    """An operator would replace its claims with empty ones, and its passwords with some that the data does not know."""
    owners = {owner["kind"] for owner in saved.metadata.get("ownerReferences", ())}
    return saved.kind in (CLAIM, "Secret") and not (owners and owners <= {"Job", "Pod"})


def _is_finished(saved: Saved) -> bool:
    if saved.kind == "Job":
        conditions = {one["type"] for one in saved.body["status"].get("conditions", ()) if one["status"] == "True"}
        return not conditions.isdisjoint(("Complete", "Failed", "SuccessCriteriaMet", "FailureTarget"))
    if saved.resource.is_custom and isinstance(status := saved.body.get("status"), dict):  # it would run again too
        has_end = not status.keys().isdisjoint(("completionTime", "completionTimestamp"))
        is_snapshot = saved.kind == "VolumeSnapshot.snapshot.storage.k8s.io"
        return has_end or is_snapshot or str(status.get("phase")).lower() == "completed"
    return saved.kind == "Pod" and saved.body["status"].get("phase") in ("Succeeded", "Failed")


def fresh(saved: Saved) -> Json:
    """The object to create. Its owners and managedFields follow when all objects exist."""
    body = copy.deepcopy(saved.body)  # the API server drops a status that is not the client's to write
    kept = ("name", "namespace", "generateName", "labels", "annotations", "finalizers")
    metadata = body["metadata"] = {name: value for name, value in body["metadata"].items() if name in kept}
    if saved.kind == "Job" and not body["spec"].get("manualSelector"):
        del body["spec"]["selector"]
        for labels in (metadata.get("labels", {}), body["spec"]["template"]["metadata"]["labels"]):
            _remove(labels, *_JOB_LABELS)
    elif saved.kind == "Pod":
        is_pinned = any(
            "f:nodeName" in one["fieldsV1"].get("f:spec", {}) for one in saved.metadata.get("managedFields", ())
        )
        _remove(body["spec"], "ephemeralContainers", "priority", *(() if is_pinned else ("nodeName",)))
    elif saved.kind == "Secret" and body["type"] == "kubernetes.io/service-account-token":
        body["data"] = {}  # the token names the UID of its account, which changes
        _remove(metadata["annotations"], "kubernetes.io/service-account.uid")
    return body


def without_addresses(service: Json, is_port: bool) -> Json:
    """The Service with new node ports, or else new cluster IPs."""
    spec = copy.deepcopy(service["spec"])
    _remove(spec, *(("healthCheckNodePort",) if is_port else ("clusterIP", "clusterIPs")))
    for port in spec.get("ports", ()) if is_port else ():
        _remove(port, "nodePort")
    return {**service, "spec": spec}


def _remove(fields: Json, *names: str) -> None:
    for name in names:
        fields.pop(name, None)
