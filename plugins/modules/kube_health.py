#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.kube_health."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_health
short_description: Wait until a cluster is healthy
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Checks the cluster from a control plane until all wanted conditions hold. Fails after O(timeout) and says what is
    missing, such as C(w2 is NotReady; container network is not ready).
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  api_ready:
    description: Whether this host's own API server has to be ready.
    type: bool
    default: false
  api_servers:
    description: Further API servers that have to be ready, as C(host:port).
    type: list
    elements: str
    default: []
  nodes_ready:
    description:
      - Names of the nodes that have to be Ready, with a recent heartbeat (15 seconds with the kubelet's defaults).
      - If given, pods on other nodes are not waited for.
    type: list
    elements: str
    default: []
  nodes_changed:
    description:
      - Names of the nodes that have to send a heartbeat after the module has started. That takes up to 10 seconds.
    type: list
    elements: str
    default: []
  node_versions:
    description: The wanted version of each node's kubelet.
    type: dict
    default: {}
  coredns:
    description:
      - Whether CoreDNS has to be available with all its replicas. The module fails at once without its Deployment.
      - It is not waited for while all nodes wait for an external cloud provider.
    type: bool
    default: false
  spread_coredns:
    description:
      - Whether to move a replica of CoreDNS if all of them are on one node and another node takes pods. The module
        deletes one pod, and never the last one that is ready. With O(coredns) it waits for the new pod.
    type: bool
    default: false
  daemon_set:
    description:
      - DaemonSet of the pod network as C(namespace/name). If it was changed, its new pods have to run on all nodes. One
        that does not exist is not awaited. One that has no pods although the cluster has nodes is not healthy.
    type: str
    default: ""
  kube_proxy:
    description: Whether the pods of kube-proxy have to be ready, as for O(daemon_set). It may have no pods.
    type: bool
    default: false
  etcd:
    description: Whether all members of etcd have to be healthy and in agreement.
    type: bool
    default: false
  static_pods:
    description:
      - Whether to wait until the kubelet has restarted this host's static pods. After an upgrade to another minor
        version it restarts all of them, some seconds after its own start.
      - An old API server that the kubelet replaces is ended after five seconds, and not after thirty.
      - A scheduler or controller manager that has ended starts again as soon as the API server is ready, once.
    type: bool
    default: false
  timeout:
    description: Seconds to wait.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Checks once, returns what is missing, and never fails.
"""

EXAMPLES = r"""
- name: Wait until the cluster is healthy
  quorum.kubernetes.kube_health:
    api_ready: true
    etcd: true
    nodes_ready: [cp1, w1, w2]
    coredns: true
    spread_coredns: true
"""

RETURN = r"""
nodes:
  description: All nodes with C(name), C(roles), C(version), C(ready), C(internal_ip) and more.
  returned: when a condition needed the API
  type: list
  elements: dict
missing:
  description: What is missing. Empty except in check mode.
  returned: always
  type: list
  elements: str
next:
  description: What the administrator has to do for the things that were not waited for.
  returned: when a condition needed the API
  type: list
  elements: str
moved:
  description: The pod of CoreDNS that was deleted to spread its replicas, or would be.
  returned: when there was one
  type: str
elapsed:
  description: Seconds that it took.
  returned: always
  type: float
"""

import contextlib
import http.client
import os
import time
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api import health, heartbeats, nodes
from ..module_utils.api.direct import DirectKubectl
from ..module_utils.api.kubectl import Kubectl
from ..module_utils.core import paths
from ..module_utils.core.addresses import join_host_port
from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.module import Json, finish
from ..module_utils.core.runner import SubprocessRunner
from ..module_utils.core.threads import parallel
from ..module_utils.core.waiter import wait_until
from ..module_utils.etcd import client as etcd_client
from ..module_utils.etcd import members as etcd_members
from ..module_utils.kubeadm import cluster_facts, disk_facts, host_state, kubelet, static_pods

DNS_SECONDS = 1.0  # for a pod that may not be reached from this host
INTERVAL_SECONDS = 1.0
LOOK_SECONDS = 60.0
PROBE_ANNOTATION = "quorum.kubernetes/probe-requested"
FIX = "look at what is missing (kubectl describe, journalctl -u kubelet on that host) and run again"


def wanted_conditions(params: Json, disk: Disk) -> health.Wanted:
    """The wanted conditions. The manifest names the address of this host's API server."""
    apis = list(params["api_servers"])
    if params["api_ready"]:
        own = disk_facts.read(disk).api
        if own is None:
            raise QuorumError("E2210", "this host has no API server", "run this on a control plane")
        apis.insert(0, join_host_port(*own))
    return health.Wanted(
        apis=tuple(dict.fromkeys(apis)),
        nodes_ready=tuple(params["nodes_ready"]),
        versions=tuple(params["node_versions"].items()),
        coredns=params["coredns"],
        spread=params["spread_coredns"],
        daemon_sets=tuple(filter(None, (params["daemon_set"], params["kube_proxy"] and health.KUBE_PROXY))),
        pod_network=params["daemon_set"],
        nodes_changed=tuple(params["nodes_changed"]),
        etcd=params["etcd"],
        static_pods=params["static_pods"],
    )


def api_reason(name: str, ca_path: str) -> str:
    """Why the API server at ``host:port`` is not ready, "" if it is."""
    host, _separator, port = name.rpartition(":")
    return cluster_facts.readyz(host.strip("[]"), port, ca_path)


def etcd_reasons(disk: Disk) -> list[str]:
    """What etcd's members do not agree on. The API server's manifest names their endpoints."""
    connection = etcd_client.api_server_connection(disk.read(paths.API_SERVER_MANIFEST))
    if connection is None:
        return ["the API server's manifest does not say where etcd is"]
    endpoints, credentials = connection
    try:
        return etcd_members.disagreements(etcd_client.look(etcd_client.HttpGateway(credentials), endpoints))
    except QuorumError as error:
        return [error.seen]


def static_pod_reasons(disk: Disk, containers: static_pods.Containers, check_mode: bool) -> list[str]:
    """Static pods of this host that do not run as its kubelet wants them. Cuts the kubelet's waits short."""
    manifests = host_state.static_pods(disk.filled)
    try:
        wanted, running = kubelet.pods(disk), containers.running()
        if not check_mode:
            old = static_pods.of_component(kubelet.replaced(wanted, running), paths.API_SERVER)
            containers.end([str(one.get("id")) for one in old], static_pods.API_SERVER_SECONDS)
            containers.hurry(kubelet.paused(wanted, running))
        return kubelet.unsettled(wanted, running, manifests)
    except QuorumError as error:
        return [error.seen]
    except (OSError, ValueError, http.client.HTTPException) as error:
        return [f"the kubelet does not say which pods it runs: {error}"]


def objects(kubectl: Kubectl, monitor: heartbeats.Monitor, wanted: health.Wanted) -> health.Observed:
    """Nodes with their heartbeats, the DaemonSets, and for CoreDNS also Deployments and Pods."""
    kinds = "nodes,deployments.apps,pods" if wanted.coredns or wanted.spread else "nodes"
    places = (one.partition("/") for one in wanted.daemon_sets)
    sets = [found for namespace, _slash, name in places if (found := kubectl.get("daemonset", name, namespace))]
    seen = health.Observed({}, (*kubectl.list(kinds, "kube-system"), *sets))
    stale, renewed = monitor.observe(seen.of_kind("Node"))
    seen = replace(seen, stale=stale, renewed=renewed)
    # The status of a DaemonSet does not say on which nodes its pods are not ready.
    unfinished = [one for one in sets if health.rollout_missing(one, 0)] if health.ignored(wanted, seen) else []
    return replace(seen, daemon_pods={one["metadata"]["name"]: pods_of(kubectl, one) for one in unfinished})


def pods_of(kubectl: Kubectl, daemon_set: Json) -> list[Json]:
    """The pods of a DaemonSet."""
    labels = daemon_set["spec"]["selector"].get("matchLabels") or {}
    selector = ",".join(f"{key}={value}" for key, value in labels.items())
    return kubectl.list("pods", daemon_set["metadata"]["namespace"], selector)


def look(
    kubectl: Kubectl,
    monitor: heartbeats.Monitor,
    disk: Disk,
    containers: static_pods.Containers,
    wanted: health.Wanted,
    check_mode: bool,
) -> health.Observed:
    """Observe the cluster once. Independent questions are asked at the same time.

    Static pods come first: once no old one runs, only the new ones can answer the other questions.
    """
    static = static_pod_reasons(disk, containers, check_mode) if wanted.static_pods else []
    ca_path = disk.path(paths.CA_CERTIFICATE)

    def asking(name: str) -> Callable[[], str]:
        return lambda: api_reason(name, ca_path)

    jobs: dict[str, Callable[[], Any]] = {f"api {name}": asking(name) for name in wanted.apis}
    if wanted.etcd:
        jobs["etcd"] = lambda: etcd_reasons(disk)
    if wanted.asks_api:
        jobs["objects"] = lambda: objects(kubectl, monitor, wanted)
    answers, failed, _late = parallel(jobs, LOOK_SECONDS)
    seen: health.Observed = answers.get("objects") or health.Observed({}, reason=failed.get("objects", ""))
    return replace(
        seen,
        apis={name: failed.get(f"api {name}") or answers[f"api {name}"] for name in wanted.apis},
        etcd=tuple([f"etcd: {failed['etcd']}"] if "etcd" in failed else answers.get("etcd", ())),
        static_pods=tuple(static),
    )


class Gate:
    """Observes the cluster for `wait_until`, and moves one pod of CoreDNS on the way if needed."""

    def __init__(self, kubectl: Kubectl, wanted: health.Wanted, observe: Callable[[], health.Observed]) -> None:
        self._kubectl = kubectl
        self._wanted = wanted
        self._observe = observe
        self._probed: set[str] = set()
        self.moved: str | None = None

    def look(self) -> health.Observed:
        """Observe once; delete a pod of CoreDNS if this spreads its replicas, but only once."""
        seen = self._observe()
        if self._wanted.coredns and seen.objects is not None and not health.coredns(seen.of_kind("Deployment")):
            fix = "run cluster.yml, which restores it, or set dns.disabled in kube_cluster_configuration"
            raise QuorumError("E2212", "the Deployment kube-system/coredns does not exist", fix)
        starting = {pod["metadata"]["name"]: pod for pod in health.dns_pods(seen) if not health.pod_ready(pod)}
        name = health.pod_to_move(seen) if self._wanted.spread and not self.moved else None
        if name:
            # A pod that is not ready has no clients to wait for.
            self._kubectl.delete("pod", [name], "kube-system", now=starting.pop(name, None) is not None)
            self.moved = name
        for pod in starting.values() if self._wanted.coredns else ():
            if pod["spec"].get("nodeName") not in seen.down:
                self._request_probe(pod)
        return seen

    def _request_probe(self, pod: Json) -> None:
        """Save up to 10 s until the next readiness probe: the kubelet runs it at once when an unready pod is updated.

        A pod that responds is not an endpoint of kube-dns before that. If this fails, the wait is only longer.
        """
        name, address = pod["metadata"]["name"], pod["status"].get("podIP")
        if address and name not in self._probed and kubelet.answers(pod, health.COREDNS, address, DNS_SECONDS):
            self._probed.add(name)
            patch = {"metadata": {"annotations": {PROBE_ANNOTATION: str(int(time.time()))}}}
            with contextlib.suppress(QuorumError):
                self._kubectl.patch("pod", name, patch, "kube-system", "merge")

    def missing(self, seen: health.Observed) -> list[str]:
        """What is missing. Right after a pod was deleted, the observation is out of date."""
        lacking = health.missing(self._wanted, seen)
        if self._wanted.coredns and self.moved and any(map(self._still_there, seen.of_kind("Pod"))):
            lacking.append("a replica of CoreDNS is moving to another node")
        return lacking

    def _still_there(self, pod: Json) -> bool:
        """Whether this is the deleted pod, seen before its deletion."""
        return pod["metadata"]["name"] == self.moved and not pod["metadata"].get("deletionTimestamp")


def check(params: Json, check_mode: bool, kubectl: Kubectl, disk: Disk, containers: static_pods.Containers) -> Json:
    """Wait for the conditions, or look once in check mode."""
    begun = time.monotonic()
    if check_mode and not os.path.exists(params["kubeconfig"]):
        return {"changed": False, "nodes": [], "missing": ["there is no cluster yet"], "elapsed": 0.0}
    wanted = wanted_conditions(params, disk)
    if check_mode:  # nothing was changed
        wanted = replace(wanted, nodes_changed=())
    monitor = heartbeats.Monitor(kubectl)

    def observe() -> health.Observed:
        return look(kubectl, monitor, disk, containers, wanted, check_mode)

    gate = Gate(kubectl, wanted, observe)
    result: Json = {"missing": []}
    if check_mode:
        seen = observe()
        result["missing"] = health.missing(wanted, seen)
        moved = health.pod_to_move(seen) if params["spread_coredns"] else None
    else:
        seen = wait_until(gate.look, gate.missing, params["timeout"], "E2211", FIX, INTERVAL_SECONDS)
        moved = gate.moved
    if moved:
        result["moved"] = moved
    if wanted.asks_api:
        result["nodes"] = [nodes.summary(node) for node in seen.of_kind("Node")]
        result["next"] = health.next_steps(wanted, seen)
    return dict(result, changed=bool(moved), elapsed=round(time.monotonic() - begun, 1))


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "api_ready": {"type": "bool", "default": False},
            "api_servers": {"type": "list", "elements": "str", "default": []},
            "nodes_ready": {"type": "list", "elements": "str", "default": []},
            "nodes_changed": {"type": "list", "elements": "str", "default": []},
            "node_versions": {"type": "dict", "default": {}},
            "coredns": {"type": "bool", "default": False},
            "spread_coredns": {"type": "bool", "default": False},
            "daemon_set": {"type": "str", "default": ""},
            "kube_proxy": {"type": "bool", "default": False},
            "etcd": {"type": "bool", "default": False},
            "static_pods": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    # No retries here, because wait_until repeats the whole check.
    runner = SubprocessRunner()
    kubectl = DirectKubectl(runner, module.params["kubeconfig"], retry_seconds=0)
    containers = static_pods.Containers(runner)
    finish(module, lambda: check(module.params, module.check_mode, kubectl, Disk(), containers))


if __name__ == "__main__":
    main()
