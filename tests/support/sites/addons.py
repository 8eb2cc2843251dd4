# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Helpers for the add-on tests: a namespace, one-shot pods and web servers."""

from __future__ import annotations

import json
import socket
from collections.abc import Iterator
from typing import Any

from tests.support.clients.kube_api import ApiError, KubeApi, KubeConfig
from tests.support.hosts.inventory import Host, node_ip
from tests.support.waiting import wait_until

NAMESPACE = "quorum-addons"
FOLDER = f"/api/v1/namespaces/{NAMESPACE}"
IMAGE = "docker.io/library/busybox:1.37.0"
READY = 120.0  # seconds for an image to be pulled and a pod to run
PAGE = "served"
_KUBELET_PORT = 10250
_RECORD = "/api/v1/namespaces/kube-system/configmaps/quorum-addons"


def run_pod(api: KubeApi, name: str, command: str, **spec: Any) -> float:
    """Run a command in a pod until it succeeds, delete the pod, and return the seconds it took.

    `spec` has its volumes; each is mounted at its name.
    """
    mounts = [{"name": one["name"], "mountPath": f"/{one['name']}"} for one in spec.get("volumes", ())]
    container = {"name": "main", "image": IMAGE, "command": ["sh", "-c", command], "volumeMounts": mounts}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}}
    pod["spec"] = {"restartPolicy": "Never", "containers": [container], **spec}
    api.apply(f"{FOLDER}/pods/{name}", pod)

    def missing() -> str:
        status = api.get(f"{FOLDER}/pods/{name}")["status"]
        return "" if status["phase"] == "Succeeded" else json.dumps(status)[-600:]

    seconds = wait_until(missing, timeout=READY, what=f"the pod {name} to succeed", interval=1)
    api.delete(f"{FOLDER}/pods/{name}?gracePeriodSeconds=0")
    wait_until(lambda: _still_there(api, f"{FOLDER}/pods/{name}"), timeout=60, what=f"the end of {name}")
    return seconds


def _still_there(api: KubeApi, path: str) -> str:
    try:
        api.get(path, retry_for=0)
    except ApiError as error:
        return "" if error.status == 404 else str(error)
    return f"{path} is there"


def serve(api: KubeApi, name: str, pods: int = 1, **service: Any) -> None:
    """Serve PAGE on port 80 of a Service, from pods on different nodes. `service` is merged into its spec."""
    labels = {"app": name}
    command = f"echo {PAGE} > /tmp/index.html && exec httpd -f -p 8080 -h /tmp"
    container = {"name": "main", "image": IMAGE, "command": ["sh", "-c", command]}
    apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": labels}}
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}
    pod = {"containers": [container], "affinity": affinity, "terminationGracePeriodSeconds": 0}
    template = {"metadata": {"labels": labels}, "spec": pod}
    deployment = {"replicas": pods, "selector": {"matchLabels": labels}, "template": template}
    ports = [{"port": 80, "targetPort": 8080}]
    for path, version, kind, spec in (
        (f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/{name}", "apps/v1", "Deployment", deployment),
        (f"{FOLDER}/services/{name}", "v1", "Service", {"selector": labels, "ports": ports, **service}),
    ):
        api.apply(path, {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec})


def workloads(api: KubeApi) -> Iterator[tuple[str, str]]:
    """Yield namespace and name of every Deployment and DaemonSet of the add-ons, from the cluster's own list."""
    for text in api.get(_RECORD)["data"].values():
        for line in text.splitlines():
            _version, kind, place = line.split()
            if kind in ("Deployment", "DaemonSet"):
                namespace, _slash, name = place.partition("/")
                yield namespace, name


def certificate_of(host: Host, config: KubeConfig) -> str:
    """The serial number of a kubelet's serving certificate, verified against the cluster CA and the node's IP."""
    plain = socket.create_connection((node_ip(host), _KUBELET_PORT), timeout=10)
    with plain, config.trust().wrap_socket(plain, server_hostname=node_ip(host)) as connection:
        certificate = connection.getpeercert() or {}
    return str(certificate["serialNumber"])


def certificates_object(kind: str, name: str, **spec: Any) -> tuple[str, dict[str, Any]]:
    """Return the path and content of a cert-manager object in the test namespace."""
    version = "cert-manager.io/v1"
    path = f"/apis/{version}/namespaces/{NAMESPACE}/{kind.lower()}s/{name}"
    return path, {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}
