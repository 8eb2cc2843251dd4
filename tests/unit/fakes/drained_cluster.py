# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster whose controllers replace evicted pods on the other of its two nodes, behind kubectl's command line."""

from __future__ import annotations

import json
import re
from urllib.parse import parse_qsl, urlsplit

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain import eviction
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.drainer import Drainer
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain.eviction import Policy
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import Json, budget, items, node, pod
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock, FakeRunner, kubectl_of

UNSCHEDULABLE = {
    "phase": "Pending",
    "conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}],
}


class Cluster:
    """`rejection` is admission's error, and `next_status` the status of replacements that do not become ready."""

    def __init__(self) -> None:
        self.clock = FakeClock()
        self.nodes = {name: node(name, labels={"name": name}, annotations={}) for name in ("w1", "w2")}
        self.pods: list[Json] = []
        self.replicas: dict[str, int] = {}
        self.templates: dict[str, Json] = {}
        self.lists: dict[str, list[Json]] = {}
        self.objects: dict[str, Json] = {}
        self.rejection = ""
        self.next_status: Json = {}
        self.evicted: dict[str, float] = {}
        self.deleted: dict[str, float] = {}
        self.runner = FakeRunner().on("delete --raw", self._delete).on("get", self._get).on("get --raw", self._list)
        self.kubectl = kubectl_of(self.runner.on("create", self._create).on("patch", self._patch))

    def deploy(self, app: str, *nodes: str, kind: str = "ReplicaSet", **parts) -> Cluster:
        self.replicas[app] = len(nodes)
        for index, name in enumerate(nodes):
            one = pod(f"{app}-{index}", kind, labels={"app": app, "pod-template-hash": "x"}, nodeName=name, **parts)
            for owner in one["metadata"].get("ownerReferences", ()):
                owner["name"] = f"{app}-x" if kind == "ReplicaSet" else app
                owner["apiVersion"] = "apps/v1" if kind.endswith("Set") else "example.com/v1"
            self.pods.append(one)
        return self

    def pin(self, app: str, *nodes: str, **parts) -> Cluster:
        self.deploy(app, *nodes, **parts)
        for one in self.pods[-len(nodes) :]:
            one["spec"]["nodeSelector"] = {"name": one["spec"]["nodeName"]}
        return self

    def protect(self, name: str, *apps: str, pods: int, required: int, owner: str = "") -> Json:
        """Add a budget whose pods are all healthy. `owner` is an object of the kind Database."""
        selector = {"matchExpressions": [{"key": "app", "operator": "In", "values": apps}]}
        one = budget(name, selector, pods - required, pods, required)
        one["status"]["expectedPods"] = pods
        reference = {"apiVersion": "example.com/v1", "kind": "Database", "name": owner, "controller": True}
        one["metadata"]["ownerReferences"] = [reference] if owner else []
        self.lists.setdefault("poddisruptionbudgets", []).append(one)
        return one

    def bind(self, claim: str, node_name: str) -> list[Json]:
        """Add a local volume, and return the volumes of a pod that uses it."""
        terms = [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node_name]}]}]
        spec = {
            "claimRef": {"namespace": "default", "name": claim},
            "nodeAffinity": {"required": {"nodeSelectorTerms": terms}},
        }
        volume = {"metadata": {"name": f"pv-{claim}"}, "spec": spec, "status": {"phase": "Bound"}}
        self.lists.setdefault("persistentvolumes", []).append(volume)
        self.lists.setdefault("persistentvolumeclaims", []).append({"metadata": {"name": claim}})
        return [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]

    def drainer(self, name: str = "w1", **policy) -> Drainer:
        return Drainer(self.kubectl, name, Policy(**policy), clock=self.clock, sleep=self.clock.sleep)

    def pod(self, name: str) -> Json:
        return next(one for one in self.pods if one["metadata"]["name"] == name)

    def _get(self, argv, _stdin) -> Result:
        resource, name = argv[argv.index("get") + 1 :][:2]
        if resource == "nodes":
            return items(*self.nodes.values())
        found = self.nodes[name] if resource == "node" else self.objects.get(f"{resource}/{name}")
        found = self.pod(name) if resource == "pod" else found
        if "." in resource and (app := name.removesuffix("-x")) in self.replicas:
            own = [one for one in self.pods if one["metadata"]["labels"]["app"] == app]
            ready = sum(one["status"]["conditions"][0]["status"] == "True" for one in own)
            spec = {"replicas": self.replicas[app], "selector": {}, "template": {"spec": self.templates.get(app, {})}}
            found = {"metadata": {}, "spec": spec, "status": {"readyReplicas": ready}}
        return Result(0, json.dumps(found)) if found else Result(1, "", "(NotFound)")

    def _list(self, argv, _stdin) -> Result:
        url = urlsplit(argv[-1])
        query = dict(parse_qsl(url.query))
        found = {"pods": self.pods, "nodes": self.nodes.values(), **self.lists}.get(url.path.split("/")[-1], [])
        if "labelSelector" in query:
            key, _equals, value = query["labelSelector"].partition("=")
            found = [one for one in found if one["metadata"]["labels"].get(key) == (value or "true")]
        if "fieldSelector" in query:
            part, field, value = re.split("[.=]", query["fieldSelector"], maxsplit=2)
            found = [one for one in found if one[part].get(field) == value]
        return items(*found)

    def _create(self, _argv, stdin) -> Result:
        body = json.loads(stdin)
        if body["kind"] == "Pod":
            return Result(int(bool(self.rejection)), "", self.rejection)
        one = self.pod(body["metadata"]["name"])
        if eviction.blocked_by_budgets([one], self.lists.get("poddisruptionbudgets", [])):
            return Result(1, "", "Cannot evict pod as it would violate the pod's disruption budget.")
        self.evicted[body["metadata"]["name"]] = self.clock()
        return self.replace(one)

    def _delete(self, argv, stdin) -> Result:
        one = self.pod(argv[-3].rpartition("/")[2])
        assert json.loads(stdin) == {"preconditions": {"uid": one["metadata"]["uid"]}}
        self.deleted[one["metadata"]["name"]] = self.clock()
        return self.replace(one)

    def replace(self, one: Json) -> Result:
        """A pod with a node selector waits for its node."""
        if one["spec"].get("nodeSelector"):
            one["spec"]["nodeName"], one["status"] = "", UNSCHEDULABLE
            return Result(0)
        one["spec"]["nodeName"] = "w2" if one["spec"]["nodeName"] == "w1" else "w1"
        one["status"] = self.next_status or one["status"]
        return Result(0)

    def _patch(self, argv, stdin) -> Result:
        found, patch = self.nodes[argv[argv.index("node") + 1]], json.loads(stdin)
        if patch["metadata"].pop("resourceVersion", None) not in (None, found["metadata"]["resourceVersion"]):
            return Result(1, "", "Error from server (Conflict): the object has been modified")
        found["spec"].update(patch.get("spec", {}))
        for field, values in patch["metadata"].items():
            found["metadata"][field] = {key: one for key, one in (found["metadata"][field] | values).items() if one}
        return Result(0)
