# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Make a lab cluster look used: applications, admission policies, quotas, and what is broken in any real cluster.

`Tenants(api).install()` adds these, by namespace:

- policy: a fail-closed webhook for pods, with two replicas and a PodDisruptionBudget; it exempts itself, kube-system
  and flannel
- shop: a replicated application with a budget and an autoscaler, a quota, a running Job, a Deployment in
  CrashLoopBackOff, a pod with a stuck finalizer, and a ConfigMap of Argo CD
- data: a StatefulSet with a local volume on w1, which fills its quota
- kube-system: a quota, and an admission policy that warns
- all: an admission policy that denies images without a version

The autoscaler has no metrics, and Argo CD is only its tracking annotation.
"""

from __future__ import annotations

import base64
import contextlib
import http.client
from collections.abc import Iterator
from pathlib import Path
from string import Template
from typing import Any

import yaml

from tests.support.clients.kube_api import ApiError, KubeApi
from tests.support.clients.pods import IMAGE
from tests.support.servers.registry_pki import issue
from tests.support.waiting import wait_until

Object = dict[str, Any]

WEBHOOK = "pods.policy.example.com"
WORKER = "w1"  # it has the local volume and the stuck pod
NODE_PORT = 30080
REPLICAS = 2  # of the application, and of the webhook
TIMEOUT = 180.0
SHOP = "/api/v1/namespaces/shop"
_REQUESTS_PER_NODE = 10  # enough to reach every endpoint


def _load(name: str, **values: object) -> Any:
    return yaml.safe_load(Template(Path(__file__).with_name(name).read_text(encoding="utf-8")).substitute(values))


WORKLOADS = _load("workloads.yml", IMAGE=IMAGE, WORKER=WORKER, NODE_PORT=NODE_PORT)


def path_of(item: Object) -> str:
    metadata, kind = item["metadata"], item["kind"].lower()
    group = "/api/v1" if item["apiVersion"] == "v1" else f"/apis/{item['apiVersion']}"
    namespace = f"/namespaces/{metadata['namespace']}" if "namespace" in metadata else ""
    resource = f"{kind[:-1]}ies" if kind.endswith("y") else f"{kind}s"
    return f"{group}{namespace}/{resource}/{metadata['name']}"


class Tenants:
    def __init__(self, api: KubeApi) -> None:
        self._api = api

    def install(self) -> None:
        """Create what is missing, and wait until it works."""
        self.apply(*self._policies(), *WORKLOADS["webhook"])
        wait_until(self._webhook_problem, timeout=TIMEOUT, what="the webhook")
        if not self.ready("report"):  # each drain doubles the Job's back-off delay
            self._api.delete("/apis/batch/v1/namespaces/shop/jobs/report?propagationPolicy=Background")
        self.apply(*WORKLOADS["applications"])
        if not self._api.items(f"{SHOP}/pods?fieldSelector=metadata.name%3Dstuck"):
            self.apply(*WORKLOADS["stuck"])
        self.wait_ready("report", 1)
        self._api.delete(f"{SHOP}/pods/stuck")
        wait_until(self._stuck_pod_problem, timeout=TIMEOUT, what="the stuck pod")
        self.wait_working()

    def remove_budgets(self) -> None:
        for item in (*WORKLOADS["webhook"], *WORKLOADS["applications"]):
            if item["kind"] == "PodDisruptionBudget":
                self._api.delete(path_of(item))

    def apply(self, *items: Object) -> None:
        for item in items:
            self._api.apply(path_of(item), item)

    @contextlib.contextmanager
    def temporary(self, *items: Object) -> Iterator[None]:
        try:
            self.apply(*items)
            yield
        finally:
            for item in (one for one in items if one["kind"] != "Namespace"):
                self._api.delete(path_of(item))

    @contextlib.contextmanager
    def webhook_down(self) -> Iterator[None]:
        deployment = WORKLOADS["webhook"][0]
        try:
            self.apply({**deployment, "spec": {**deployment["spec"], "replicas": 0}})
            wait_until(lambda: "pods are left" if self._pods("webhook") else "", timeout=TIMEOUT, what="the outage")
            yield
        finally:
            self.apply(deployment)

    def ready(self, *apps: str) -> dict[str, str]:
        """The node of each ready pod with one of these app labels, by the pod's UID."""
        return {
            pod["metadata"]["uid"]: pod["spec"]["nodeName"]
            for pod in self._pods(*apps)
            if "deletionTimestamp" not in pod["metadata"]
            and any(one["type"] == "Ready" and one["status"] == "True" for one in pod["status"].get("conditions", []))
        }

    def wait_ready(self, app: str, count: int) -> None:
        wait_until(lambda: self._count_problem(app, count), timeout=TIMEOUT, what="ready pods", interval=1)

    def wait_working(self) -> float:
        """Wait for real responses, because the status of pods is stale after a restore or a cold start."""
        return wait_until(self._problem, timeout=TIMEOUT, what="working applications", interval=2)

    def _problem(self) -> str:
        if problem := self._webhook_problem() or self._count_problem("web", REPLICAS):
            return problem
        nodes = {node["metadata"]["name"]: node for node in self._api.items("/api/v1/nodes")}
        if WORKER in nodes and not nodes[WORKER]["spec"].get("unschedulable"):
            if problem := self._count_problem("db", 1):
                return problem
            self._api.get("/api/v1/namespaces/data/pods/db-0:9376/proxy/", retry_for=0)
        return "; ".join(filter(None, map(_node_port_problem, nodes.values())))

    def _webhook_problem(self) -> str:
        try:
            self._api.request("POST", f"{SHOP}/pods?dryRun=All", WORKLOADS["forbidden"][0], retry_for=0)
        except ApiError as error:
            return self._count_problem("webhook", REPLICAS) if "unwanted label" in str(error) else str(error)
        return "a pod was admitted that the webhook must deny"

    def _stuck_pod_problem(self) -> str:
        phase = self._api.get(f"{SHOP}/pods/stuck")["status"]["phase"]
        return "" if phase in ("Failed", "Succeeded") else f"it is still {phase}"

    def _count_problem(self, app: str, count: int) -> str:
        ready = len(self.ready(app))
        return "" if ready == count else f"{app} has {ready} of {count} ready pods"

    def _pods(self, *apps: str) -> list[Object]:
        return self._api.items(f"/api/v1/pods?labelSelector=app+in+({','.join(apps)})")

    def _policies(self) -> list[Object]:
        """An existing certificate is reused, because the webhook reads it only once."""
        if secrets := self._api.items("/api/v1/namespaces/policy/secrets"):
            certificate, key = (secrets[0]["data"][name] for name in ("tls.crt", "tls.key"))
        else:
            new = issue("webhook", dns_name="webhook.policy.svc")
            certificate, key = (base64.b64encode(pem.encode()).decode() for pem in (new.certificate_pem, new.key_pem))
        return list(_load("policies.yml", CERTIFICATE=certificate, KEY=key))


def _node_port_problem(node: Object) -> str:
    address = next(one["address"] for one in node["status"]["addresses"] if one["type"] == "InternalIP")
    try:
        for _ in range(_REQUESTS_PER_NODE):
            with contextlib.closing(http.client.HTTPConnection(address, NODE_PORT, timeout=3)) as connection:
                connection.request("GET", "/")
                if not (body := connection.getresponse().read()).startswith(b"web-"):
                    return f"{address}:{NODE_PORT} leads to another pod: {body!r}"
    except (OSError, http.client.HTTPException) as error:
        return f"{address}:{NODE_PORT}: {error}"
    return ""
