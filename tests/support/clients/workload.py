# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A Deployment with a PodDisruptionBudget, which drains must respect."""

from __future__ import annotations

from typing import Any

from tests.support.clients.kube_api import KubeApi
from tests.support.clients.pods import IMAGE
from tests.support.waiting import wait_until

NAME = "web"
NAMESPACE = "quorum-workload"
LABELS = {"app": NAME}
REPLICAS = 2
PORT = 8080
GOODBYE = 10  # seconds for all nodes to remove a terminating pod's endpoint
READY_TIMEOUT = 120.0  # seconds for the image to be pulled and the pods to run
DEPLOYMENT = f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/{NAME}"


class Workload:
    """The Deployment is fully available after `start`."""

    def __init__(self, api: KubeApi) -> None:
        self._api = api

    def start(self, *, may_miss: int, served: bool = False) -> None:
        """Create it, with `may_miss` as the budget's maxUnavailable. For `served`, see `deployment`."""
        document = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}
        self._api.apply(f"/api/v1/namespaces/{NAMESPACE}", document)
        self._api.apply(DEPLOYMENT, deployment(served=served))
        self.allow(may_miss)
        wait_until(self._missing, timeout=READY_TIMEOUT, what="the pods of a Deployment", interval=1)

    def serve(self) -> int:
        """Start it behind a NodePort Service, and return that port."""
        self.start(may_miss=1, served=True)
        path = f"/api/v1/namespaces/{NAMESPACE}/services/{NAME}"
        document = {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": NAME, "namespace": NAMESPACE},
            "spec": {"type": "NodePort", "selector": LABELS, "ports": [{"port": PORT}]},
        }
        self._api.apply(path, document)
        return int(self._api.get(path)["spec"]["ports"][0]["nodePort"])

    def remove(self) -> None:
        """Delete it and wait for its pods, so that a later test does not count them as its own."""
        pods = f"/api/v1/namespaces/{NAMESPACE}/pods"
        self._api.delete(DEPLOYMENT)
        wait_until(lambda: "pods are left" if self._api.items(pods) else "", timeout=READY_TIMEOUT, what="its removal")

    def allow(self, may_miss: int) -> None:
        """Set the budget's maxUnavailable."""
        document = {
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": {"name": NAME, "namespace": NAMESPACE},
            "spec": {"maxUnavailable": may_miss, "selector": {"matchLabels": LABELS}},
        }
        self._api.apply(f"/apis/policy/v1/namespaces/{NAMESPACE}/poddisruptionbudgets/{NAME}", document)

    def serving(self) -> int:
        """How many of its pods are available now."""
        return int(self._api.get(DEPLOYMENT)["status"].get("availableReplicas", 0))

    def _missing(self) -> str:
        serving = self.serving()
        return "" if serving == REPLICAS else f"{serving} of {REPLICAS} are available"


def deployment(*, served: bool) -> dict[str, Any]:
    """A Deployment whose pods terminate quickly and prefer different nodes.

    With `served`, they also tolerate control planes, and delay their shutdown until the Service has stopped using them.
    """
    apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": LABELS}}
    spread = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": apart}]}
    container = {
        "name": NAME,
        "image": IMAGE,
        "args": ["netexec", f"--http-port={PORT}", f"--delay-shutdown={GOODBYE if served else 0}"],
        "readinessProbe": {"httpGet": {"path": "/hostname", "port": PORT}, "periodSeconds": 1},
    }
    pod = {
        "affinity": {"podAntiAffinity": spread},
        "containers": [container],
        "terminationGracePeriodSeconds": 2 + (GOODBYE if served else 0),
        "tolerations": [{"key": "node-role.kubernetes.io/control-plane"}] if served else [],
        "automountServiceAccountToken": False,
    }
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": NAME, "namespace": NAMESPACE},
        "spec": {
            "replicas": REPLICAS,
            "selector": {"matchLabels": LABELS},
            "template": {"metadata": {"labels": LABELS}, "spec": pod},
        },
    }
