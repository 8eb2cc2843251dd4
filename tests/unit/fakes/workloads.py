# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A cluster with a DaemonSet controller and kubelets, behind kubectl. Time passes when the code under test sleeps.

The controller follows rollingUpdate() in Kubernetes' pkg/controller/daemon/update.go. A pod behaves as the name of its
image says: `missing` cannot be pulled, `crashes` exits, `late-crash` is ready for two seconds first, `unready` never
passes its probe, `unmountable` lacks a volume, `fatal` takes its node down, `isolating` is ready and cuts its node
off the pod network. All others work.
"""

from __future__ import annotations

import copy
import difflib
import hashlib
import json
import math
from collections.abc import Mapping, Sequence
from typing import Any

import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._api.kubectl import FIELD_MANAGER, Kubectl
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import as_get

Json = dict[str, Any]
NAMESPACE = "net"
CONTROL_PLANE = "node-role.kubernetes.io/control-plane"


class KilledError(BaseException):
    """The process under test is killed."""


def daemon_set(image: str, name: str = "agent", unavailable: int | str = 1, **spec: Any) -> Json:
    """A DaemonSet with one container."""
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "main", "image": image}]}}
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": unavailable}}
    return {
        "apiVersion": "apps/v1",
        "kind": "DaemonSet",
        "metadata": {"name": name, "namespace": NAMESPACE},
        "spec": {"selector": {"matchLabels": {"app": name}}, "template": template, "updateStrategy": strategy, **spec},
    }


def config_map(name: str = "settings", **data: str) -> Json:
    """A ConfigMap."""
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": NAMESPACE}, "data": data}


def _key(item: Json) -> tuple[str, str]:
    return item["kind"].lower(), item["metadata"]["name"]


def _hash(workload: Json) -> str:
    return hashlib.sha256(json.dumps(workload["spec"]["template"], sort_keys=True).encode()).hexdigest()[:8]


def _image(pod: Json) -> str:
    return str(pod["spec"]["containers"][0]["image"])


class Cluster:
    """`disrupted` are the nodes that had a pod that cannot work; `most_unavailable` counts nodes at one moment."""

    def __init__(self, *objects: Json, nodes: int = 4, manager: str = FIELD_MANAGER) -> None:
        self.now = self.now_at_start = 0.0
        self.nodes = {f"n{number}": "True" for number in range(1, nodes + 1)}
        self.control_planes = {"n1"}
        self.objects: dict[tuple[str, str], Json] = {}
        self.pods: list[Json] = []
        self.calls: list[list[str]] = []
        self.kill_at = math.inf
        self.rejection = ""  # what admission says to the dry run of a pod
        self.unpullable = {"missing"}
        self.disrupted: set[str] = set()
        self.most_unavailable = 0
        self.kubectl = Kubectl(self, retry_seconds=0)
        for item in objects:
            self.objects[_key(item)] = self._merged(item, manager)
        self.sleep(30)
        self.now_at_start, self.disrupted, self.most_unavailable = self.now, set(), 0

    def clock(self) -> float:
        """The time in seconds."""
        return self.now

    @property
    def elapsed(self) -> float:
        """Seconds since the test began."""
        return self.now - self.now_at_start

    def sleep(self, seconds: float) -> None:
        """Let the controller and the kubelets work."""
        for _ in range(math.ceil(seconds)):
            self.now += 1
            self.pods = [pod for pod in self.pods if not (self._is_up(pod) and "deletionTimestamp" in pod["metadata"])]
            for pod in self.pods:
                self._run(pod)
            for (kind, _name), item in self.objects.items():
                if kind == "daemonset":
                    self._control(item)
            failing = {pod["spec"]["nodeName"] for pod in self.pods if self._is_up(pod) and not self._available(pod, 0)}
            self.most_unavailable = max(self.most_unavailable, len(failing))
        if self.now >= self.kill_at:
            self.kill_at = math.inf
            raise KilledError

    def apply(self, item: Json) -> None:
        """Change an object, as kubectl does."""
        self.objects[_key(item)] = self._merged(item, FIELD_MANAGER)

    def images(self, name: str = "agent") -> dict[str, str]:
        """The image of the ready pod on each node."""
        own = [pod for pod in self.pods if pod["metadata"]["labels"]["app"] == name and self._available(pod, 0)]
        return {pod["spec"]["nodeName"]: _image(pod) for pod in own}

    def connect(self, address: str, _port: int) -> str:
        """What `tcp.connect` says of a probe pod, whose address is the name of its node."""
        return "timed out" if self.images().get(address) == "isolating" else "connection refused"

    def _is_up(self, pod: Json) -> bool:
        return self.nodes[pod["spec"]["nodeName"]] == "True"

    def _available(self, pod: Json, seconds: int) -> bool:
        return "deletionTimestamp" not in pod["metadata"] and self.now - pod.get("ready_at", math.inf) >= seconds

    def _run(self, pod: Json) -> None:
        image, age, node = _image(pod), self.now - pod["created"], pod["spec"]["nodeName"]
        crashes = image == "crashes" or (image == "late-crash" and age > 2)
        state: Json = {"running": {}}
        if image in self.unpullable and pod["created"] >= self.now_at_start:
            state = {"waiting": {"reason": "ImagePullBackOff", "message": 'Back-off pulling image "missing"'}}
        elif crashes:
            state = {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off 10s"}}
        elif image == "fatal":
            self.nodes[node] = "Unknown"
        broken = "running" not in state or image in ("unready", "unmountable", "fatal")
        self.disrupted |= {node} if broken or image == "isolating" else set()
        ready = self._is_up(pod) and not broken
        pod["ready_at"] = min(pod.get("ready_at", math.inf), self.now) if ready else math.inf
        container = {"name": "main", "state": state, "lastState": {"terminated": {"exitCode": 1}}}
        pod["status"] = {"conditions": [{"type": "Ready", "status": str(ready)}], "containerStatuses": [container]}

    def _control(self, workload: Json) -> None:
        name, spec, current = workload["metadata"]["name"], workload["spec"], _hash(workload)
        own = {pod["spec"]["nodeName"]: pod for pod in self.pods if pod["metadata"]["labels"]["app"] == name}
        for node in self.nodes.keys() - own.keys():
            metadata = {
                "name": f"{name}-{node}-{self.now:g}",
                "namespace": NAMESPACE,
                "labels": {"app": name, "controller-revision-hash": current},
                "ownerReferences": [{"uid": name}],
            }
            pod_spec = {**spec["template"]["spec"], "nodeName": node}
            own[node] = {"kind": "Pod", "metadata": metadata, "spec": pod_spec, "created": self.now}
            self.pods.append(own[node])
        workload["status"] = {
            "observedGeneration": workload["metadata"]["generation"],
            "desiredNumberScheduled": len(self.nodes),
        }
        if spec["updateStrategy"]["type"] == "OnDelete":
            return
        limit = str(spec["updateStrategy"]["rollingUpdate"]["maxUnavailable"])
        allowed = math.ceil(int(limit[:-1]) * len(self.nodes) / 100) if "%" in limit else int(limit)
        unavailable = [pod for pod in own.values() if not self._available(pod, spec.get("minReadySeconds", 0))]
        old = [
            pod for _, pod in sorted(own.items()) if pod["metadata"]["labels"]["controller-revision-hash"] != current
        ]
        working = [pod for pod in old if pod not in unavailable]
        for pod in [pod for pod in old if pod in unavailable] + working[: max(0, allowed - len(unavailable))]:
            pod["metadata"]["deletionTimestamp"] = "now"

    def _merged(self, item: Json, manager: str) -> Json:
        """The object after a server-side apply."""
        before, after = self.objects.get(_key(item), {}), copy.deepcopy(item)
        metadata = before.get("metadata", {})
        managers = {one["manager"] for one in metadata.get("managedFields", [])} | {manager}
        after["metadata"].update(
            uid=item["metadata"]["name"],
            generation=metadata.get("generation", 0) + (before.get("spec") != after.get("spec")),
            managedFields=[{"manager": one} for one in sorted(managers)],
        )
        if item["kind"] == "Pod":
            after["status"] = {"podIP": item["spec"]["nodeName"]}
        return {**after, **({"status": before["status"]} if "status" in before else {})}

    def run(
        self,
        argv: Sequence[str],
        stdin: str | None = None,
        env: Mapping[str, str] | None = None,
        timeout: float | None = None,
    ) -> Result:
        """kubectl."""
        words = as_get(argv[4:])
        self.calls.append(words)
        if words[0] == "create" and "dryRun=All" in words[2]:
            return Result(int(bool(self.rejection)), "", self.rejection)
        if "--type=json" in words:
            return self._patch(self.objects[words[1].partition(".")[0].lower(), words[2]], json.loads(stdin or ""))
        given = [
            one for document in yaml.safe_load_all(stdin or "") if document for one in document.get("items", [document])
        ]
        if words[0] in ("apply", "diff"):
            return self._write(words, given)
        if words[0] == "delete":
            for pod in self.pods:
                if pod["metadata"]["name"] in words:
                    pod["metadata"]["deletionTimestamp"] = "now"
            for key in [*map(_key, given), (words[1], words[2])]:
                self.objects.pop(key, None)
            return Result(0)
        if words[:2] == ["get", "pods"]:
            return Result(0, json.dumps({"items": self.pods}))
        if words[0] == "api-resources":  # it fails if one aggregated API is down
            return Result(1, "bindings     v1       true  Binding\ndaemonsets ds apps/v1  true  DaemonSet\n", "stale")
        if words[0] == "logs":
            return Result(0, "starting\nE1226 10:00:00.000000 1 main.go:1] Failed to find interface eth9\n")
        if words[0] == "patch" and "--local" not in words:
            self.objects[words[1], words[2]]["spec"].update(given[0]["spec"])
        if words[0] == "patch":
            return Result(0, "\n".join(map(json.dumps, given)))
        if given:
            items = [self.objects[_key(one)] for one in given if _key(one) in self.objects]
        elif words[2] != "-o":
            found = self.objects.get((words[1], words[2]))
            return Result(0, json.dumps(found)) if found else Result(1, "", "Error from server (NotFound)")
        else:
            items = self._list(words[1])
        return Result(0, json.dumps({"kind": "List", "items": items}))

    def _patch(self, item: Json, operations: list[Json]) -> Result:
        for operation in operations:
            *parents, key = operation["path"].split("/")[1:]
            parent = item[parents[0]] if parents else item
            parent.pop(key, None)
            parent.update({key: operation["value"]} if "value" in operation else {})
            item["metadata"]["generation"] += key == "spec"
        return Result(0)

    def _write(self, words: list[str], given: list[Json]) -> Result:
        workloads = [one for one in given if "selector" in one.get("spec", {})]
        selectors = [(one["spec"]["selector"], self.objects.get(_key(one), one)) for one in workloads]
        # kubectl diff hides this error behind one about a namespace that does not exist yet.
        if words[0] != "diff" and any(selector != live["spec"]["selector"] for selector, live in selectors):
            return Result(1, "", "spec.selector: Invalid value: field is immutable")
        merged = [self._merged(item, FIELD_MANAGER) for item in given]
        if words[0] == "diff":
            before, after = (
                [line for one in side for line in yaml.safe_dump({**one, "metadata": None}).splitlines(keepends=True)]
                for side in ([self.objects.get(_key(item), {}) for item in given], merged)
            )
            text = "".join(difflib.unified_diff(before, after))
            return Result(int(bool(text)), text)
        if "--dry-run=server" in words:
            return Result(0, json.dumps({"kind": "List", "items": merged}))
        self.objects.update((_key(item), item) for item in merged)
        return Result(0, "".join("{}/{} serverside-applied\n".format(*_key(item)) for item in merged))

    def _list(self, resource: str) -> list[Json]:
        if resource == "nodes":
            return [
                {
                    "metadata": {"name": name, "labels": {CONTROL_PLANE: ""} if name in self.control_planes else {}},
                    "status": {"conditions": [{"type": "Ready", "status": ready}]},
                }
                for name, ready in self.nodes.items()
            ]
        if resource == "events":
            reasons = {"unmountable": "FailedMount", "unready": "Unhealthy"}
            return [
                {"involvedObject": pod["metadata"], "reason": reasons.get(_image(pod), "Started"), "message": "details"}
                for pod in self.pods
            ]
        revisions = [
            {
                "kind": "ControllerRevision",
                "revision": 1,
                "metadata": {
                    "uid": f"{name}-revision",
                    "labels": {"controller-revision-hash": _hash(item)},
                    "ownerReferences": [{"uid": name}],
                },
            }
            for (kind, name), item in self.objects.items()
            if kind == "daemonset"
        ]
        return revisions + self.pods
