"""Objects of the Kubernetes API and containers, as small as tests need them."""

from __future__ import annotations

import json
import time
from typing import Any

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result

Json = dict[str, Any]


def pod(
    name: str,
    controller: str = "ReplicaSet",
    *,
    namespace: str = "default",
    phase: str = "Running",
    ready: bool = True,
    terminating: bool = False,
    **parts: Any,
) -> Json:
    """Return a pod; `labels` and `annotations` go to its metadata, other parts to its spec."""
    metadata: Json = {"name": name, "namespace": namespace, "uid": f"uid-{name}"}
    metadata.update({key: parts.pop(key) for key in ("labels", "annotations") if key in parts})
    if controller:
        metadata["ownerReferences"] = [{"kind": controller, "name": "owner", "controller": True}]
    if terminating:
        metadata["deletionTimestamp"] = "2026-11-29T00:00:00Z"
    conditions = [{"type": "Ready", "status": str(ready and phase == "Running")}]
    return {"metadata": metadata, "spec": parts, "status": {"phase": phase, "conditions": conditions}}


def budget(
    name: str,
    selector: Json | None,
    allowed: int = 0,
    healthy: int = 1,
    wanted: int = 1,
    namespace: str = "default",
    **spec: Any,
) -> Json:
    """Return a PodDisruptionBudget; other parts go to its spec."""
    status = {"disruptionsAllowed": allowed, "currentHealthy": healthy, "desiredHealthy": wanted}
    return {
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"selector": selector, **spec},
        "status": status,
    }


def node(
    name: str,
    ready: bool | str = True,
    message: str = "",
    *,
    version: str = "v1.37.1",
    unschedulable: bool = False,
    **parts: Any,
) -> Json:
    """Return a Node; `labels` and `annotations` go to its metadata, `taints` to its spec."""
    metadata: Json = {"name": name, "resourceVersion": "7"}
    metadata.update({key: parts[key] for key in ("labels", "annotations") if key in parts})
    spec: Json = {"taints": parts["taints"]} if "taints" in parts else {}
    if unschedulable:
        spec["unschedulable"] = True
    conditions = [
        {"type": "DiskPressure", "status": "False"},
        {"type": "Ready", "status": str(ready), "message": message},
    ]
    addresses = [{"type": "Hostname", "address": name}, {"type": "InternalIP", "address": "10.0.0.1"}]
    status = {"conditions": conditions, "nodeInfo": {"kubeletVersion": version}, "addresses": addresses}
    return {"kind": "Node", "metadata": metadata, "spec": spec, "status": status}


def container(name: str, created: int = 1, namespace: str = "kube-system", identifier: str = "", uid: str = "") -> Json:
    """Return a container as crictl prints it; `created` in seconds, `uid` of its pod."""
    return {
        "id": identifier or f"id-{name}",
        "metadata": {"name": name},
        "labels": {
            "io.kubernetes.pod.namespace": namespace,
            "io.kubernetes.pod.name": f"{name}-cp1",
            "io.kubernetes.pod.uid": uid,
        },
        "createdAt": str(created * 10**9),
    }


def items(*objects: Json) -> Result:
    """Return kubectl's answer with these objects."""
    return Result(0, json.dumps({"items": list(objects)}))


def leader_lease(election, now):
    """The Lease at second `now`. The old leader stopped at second 0, and a new one is elected at second `election`."""
    seconds = (election, now) if now >= election else (-500, 0)
    acquired, renewed = (time.strftime("%Y-%m-%dT%H:%M:%S.000000Z", time.gmtime(1e9 + one)) for one in seconds)
    return {"spec": {"acquireTime": acquired, "renewTime": renewed}}
