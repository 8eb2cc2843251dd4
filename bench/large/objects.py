# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The API objects of the simulated cluster, each derived from its number."""

import base64
import hashlib
import os
import time
from ipaddress import IPv4Address
from typing import Any

Json = dict[str, Any]

LABEL = "bench.quorum.test/simulated"
WORKLOADS_PER_NODE, REPLICAS, SECRETS_PER_NODE = 2, 15, 40
#: There is one namespace for each group of this many nodes.
GROUP = 5
POD_SUBNET = "10.244.0.0/14"
MAX_NODES = 750  # a /24 for each in 10.245.0.0 to 10.247.255.255
HEARTBEAT_SECONDS = 30 * 86400  # so that no Lease needs a renewal
_TEMPLATE_HASH = "6d4b75cb6d"


def node_name(number: int) -> str:
    """Return the name of a simulated Node."""
    return f"simulated-{number:03}"


def namespace(node_number: int) -> str:
    """Return the namespace of this node's group."""
    return f"team-{node_number // GROUP:03}"


def _metadata(name: str) -> Json:
    return {"name": name, "labels": {LABEL: "true", "app.kubernetes.io/name": name}}


def node(number: int, info: Json) -> Json:
    """Return a Ready Node with the nodeInfo `info`.

    It has no label kubernetes.io/os, so flannel, kube-proxy and CoreDNS avoid it. Its address is on loopback, so a
    probe of its kubelet port reaches the control plane's own kubelet.
    """
    name, now = node_name(number), time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    labels = {LABEL: "true", "kubernetes.io/hostname": name, "topology.kubernetes.io/zone": f"zone-{number % 3}"}
    states = {"Ready": "True", "MemoryPressure": "False", "DiskPressure": "False", "PIDPressure": "False"}
    images = [f"registry.example.com/shop/app-{one}" for one in range(30)]
    status = {
        "addresses": [{"type": "InternalIP", "address": str(IPv4Address("127.1.0.1") + number)}],
        "capacity": {"cpu": "32", "memory": "128Gi", "pods": "110"},
        "conditions": [{"type": kind, "status": state, "lastHeartbeatTime": now} for kind, state in states.items()],
        "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
        "images": [{"names": [f"{one}@sha256:{_digest(one)}", f"{one}:1.0"], "sizeBytes": 10**8} for one in images],
        "nodeInfo": info,
    }
    spec = {"podCIDR": f"{IPv4Address('10.245.0.0') + 256 * number}/24"}
    return {"metadata": {"name": name, "labels": labels}, "spec": spec, "status": status}


def lease(number: int) -> Json:
    """Return a Node's Lease."""
    name, now = node_name(number), time.strftime("%Y-%m-%dT%H:%M:%S.000000Z", time.gmtime())
    spec = {"holderIdentity": name, "leaseDurationSeconds": HEARTBEAT_SECONDS, "renewTime": now}
    return {"metadata": _metadata(name), "spec": spec}


def deployment(number: int) -> Json:
    """Return the Deployment of a web application."""
    metadata = _metadata(f"app-{number:04}")
    container = {
        "name": "app",
        "image": f"registry.example.com/shop/{metadata['name']}:1.0",
        "env": [{"name": f"BACKEND_{one}_URL", "value": f"https://backend-{one}.example.com/api"} for one in range(10)],
        "ports": [{"name": "http", "containerPort": 8080}],
        "readinessProbe": {"httpGet": {"path": "/ready", "port": "http"}},
        "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"memory": "256Mi"}},
    }
    template = {"metadata": {"labels": metadata["labels"]}, "spec": {"containers": [container]}}
    spec = {"replicas": REPLICAS, "selector": {"matchLabels": metadata["labels"]}, "template": template}
    return {"metadata": metadata, "spec": spec}


def budget(owner: Json) -> Json:
    """Return a Deployment's PodDisruptionBudget."""
    spec = {"maxUnavailable": "25%", "selector": owner["spec"]["selector"]}
    return {"metadata": _metadata(owner["metadata"]["name"]), "spec": spec}


def _owned_by(owner: Json, suffix: str) -> Json:
    name, uid = owner["metadata"]["name"], owner["metadata"]["uid"]
    reference = {"apiVersion": "apps/v1", "kind": owner["kind"], "name": name, "uid": uid, "controller": True}
    labels = {**owner["metadata"]["labels"], "pod-template-hash": _TEMPLATE_HASH}
    return {"name": f"{name}-{suffix}", "labels": labels, "ownerReferences": [reference]}


def replica_set(owner: Json) -> Json:
    """Return a ReplicaSet that this stored Deployment accepts as its current one."""
    metadata = _owned_by(owner, _TEMPLATE_HASH)
    template = {**owner["spec"]["template"], "metadata": {"labels": metadata["labels"]}}
    spec = {"replicas": REPLICAS, "selector": {"matchLabels": metadata["labels"]}, "template": template}
    return {"metadata": metadata, "spec": spec}


def pod(owner: Json, replica: int, node_number: int) -> Json:
    """Return a pod of this stored ReplicaSet, already bound to a node."""
    spec = {**owner["spec"]["template"]["spec"], "nodeName": node_name(node_number)}
    return {"metadata": _owned_by(owner, f"{replica:05}"), "spec": spec}


def secret(number: int, size: int) -> Json:
    """Return a Secret with `size` random bytes and their checksum."""
    value = base64.b64encode(os.urandom(size)).decode()
    metadata = {**_metadata(f"secret-{number:05}"), "annotations": {"sha256": _digest(value)}}
    return {"metadata": metadata, "data": {"value": value}}


def is_intact(stored: Json) -> bool:
    """Return whether a Secret still has its value."""
    return bool(stored["metadata"]["annotations"]["sha256"] == _digest(stored.get("data", {}).get("value", "")))


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()
