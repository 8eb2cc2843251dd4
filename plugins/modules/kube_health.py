#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_health
short_description: Wait until a cluster is healthy (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Checks the cluster from a control plane until all requested conditions are met. Fails after O(timeout) with the
    unmet conditions, such as C(w2 is NotReady; container network is not ready).
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  api_ready:
    description: Whether this host's own API server must be ready.
    type: bool
    default: false
  api_servers:
    description: Additional API servers that must be ready, as C(host:port).
    type: list
    elements: str
    default: []
  nodes_ready:
    description:
      - Names of the nodes that must be Ready, with a recent heartbeat (15 seconds with the kubelet's defaults).
      - If given, pods on other nodes are not waited for.
    type: list
    elements: str
    default: []
  nodes_changed:
    description:
      - Names of the nodes that must send a heartbeat after the module has started. That takes up to 10 seconds.
    type: list
    elements: str
    default: []
  node_versions:
    description: The required kubelet version, by node name.
    type: dict
    default: {}
  coredns:
    description:
      - Whether all CoreDNS replicas must be available. The module fails immediately if the Deployment is missing.
      - The check is skipped while an external cloud provider has not initialized any node.
    type: bool
    default: false
  spread_coredns:
    description:
      - Whether to move a CoreDNS replica if all replicas run on one node and another node is schedulable. The module
        deletes one pod, at most twice, and never the last one that is ready.
        With O(coredns) it waits for the new pod.
    type: bool
    default: false
  cloud_timeout:
    description:
      - Seconds in which a cloud-controller-manager must remove the C(uninitialized) taint from O(nodes_ready). With
        V(0) the taint may stay.
    type: int
    default: 0
  daemon_set:
    description:
      - The CNI DaemonSet as C(namespace/name). Its rollout must be complete, and it must have pods if the cluster has
        nodes. It is ignored if it does not exist.
    type: str
    default: ""
  pod_traffic:
    description:
      - Whether TCP and UDP must pass from this host to the pod CIDRs of O(nodes_ready), once the conditions are met.
      - Up to 10 nodes get a temporary pod, if their tunnel address does not respond, or is unknown and they are in
        O(nodes_changed). The test is skipped in check mode.
    type: bool
    default: false
  kube_proxy:
    description: Whether the rollout of kube-proxy must be complete. A DaemonSet without pods is accepted.
    type: bool
    default: false
  advance_kube_proxy:
    description: Internal to C(upgrade.yml). Whether to replace the outdated kube-proxy pods in growing waves.
    type: bool
    default: false
  etcd:
    description: Whether all etcd members must be healthy and consistent with each other.
    type: bool
    default: false
  static_pods:
    description:
      - Whether to wait until the kubelet has restarted this host's static pods. After a minor version upgrade, the
        kubelet restarts all of them a few seconds after it starts.
      - An API server container that the kubelet is replacing is stopped after 5 seconds instead of 30.
      - A scheduler or controller manager in CrashLoopBackOff is restarted once, as soon as the API server is ready.
      - With O(node_versions), the kubelet is restarted once if a static pod stays down, which resets its back-off.
    type: bool
    default: false
  record_version:
    description:
      - Whether to store the collection's version in the label C(quorum.kubernetes/collection-version) of the control
        plane nodes, once the conditions are met. A higher version is kept.
    type: bool
    default: false
  all_nodes:
    description:
      - Whether C(nodes) must list all nodes. With V(false), conditions about a single node read only that Node.
    type: bool
    default: true
  timeout:
    description: Seconds to wait. They start again whenever the rollout of an awaited DaemonSet advances.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Checks once, returns the unmet conditions, and never fails.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - nodes (when a condition needed the API): all nodes with `name`, `roles`, `version`, `ready`, `internal_ip` and more.
# - missing: the unmet conditions. Empty except in check mode.
# - next (when a condition needed the API): next steps for the administrator about conditions that were skipped.
# - moved (when a CoreDNS pod was moved): the CoreDNS pod that was deleted to spread the replicas.
# - elapsed: duration in seconds.

import contextlib
import http.client
import os
import time
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons.pod_traffic import PodTraffic
from ..module_utils._api import (
    collection_version,
    health,
    heartbeats,
    nodes,
    pods,
    proxy_rollout,
    replacements,
    rollout,
)
from ..module_utils._api.admission import RejectedError
from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.health import Observation, Requirements
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._api.schema import Pod, Workload, of_kind
from ..module_utils._components import kubelet, static_pods
from ..module_utils._core import paths, progress
from ..module_utils._core.addresses import join_host_port
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish, warn
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._core.threads import parallel
from ..module_utils._core.waiter import wait_until
from ..module_utils._etcd import client as etcd_client
from ..module_utils._etcd import members as etcd_members
from ..module_utils._kubeadm import cluster_facts, disk_facts, host_state

DNS_TIMEOUT = 1.0  # seconds; short because the pod may be unreachable from this host
INTERVAL_SECONDS = 1.0
POLLS_PER_ADMISSION_CHECK = 5
OBSERVE_SECONDS = 60.0
PROBE_ANNOTATION = "quorum.kubernetes/probe-requested"
UNHEALTHY_FIX = "inspect the affected nodes and pods (kubectl describe, journalctl -u kubelet), then run again"


def requirements_from_params(module: AnsibleModule, disk: Disk) -> Requirements:
    """The conditions that the options request. The local API server's address is read from its manifest."""
    params = module.params
    apis = list(params["api_servers"])
    if params["api_ready"]:
        local = disk_facts.read(disk).api
        if local is None:
            raise QuorumError("E2210", "this host has no API server", "run this task on a control plane")
        apis.insert(0, join_host_port(*local))
    names = {*params["nodes_ready"], *params["nodes_changed"], *params["node_versions"]}
    cluster_wide = ("all_nodes", "coredns", "spread_coredns", "daemon_set", "kube_proxy", "record_version")
    return Requirements(
        node_fields="" if any(params[name] for name in cluster_wide) else heartbeats.name_selector(names),
        apis=tuple(dict.fromkeys(apis)),
        nodes_ready=tuple(params["nodes_ready"]),
        nodes_changed=() if module.check_mode else tuple(params["nodes_changed"]),  # no node changes in check mode
        versions=tuple(params["node_versions"].items()),
        coredns=params["coredns"],
        spread=params["spread_coredns"],
        daemon_sets=tuple(filter(None, (params["daemon_set"], params["kube_proxy"] and health.KUBE_PROXY))),
        pod_network=params["daemon_set"],
        cloud_timeout=params["cloud_timeout"],
        etcd=params["etcd"],
        static_pods=params["static_pods"],
    )


def api_server_problem(name: str, ca_path: str) -> str:
    """Why the API server at ``host:port`` is not ready, or "" if it is."""
    host, _separator, port = name.rpartition(":")
    return cluster_facts.readyz(host.strip("[]"), port, ca_path)


def etcd_problems(disk: Disk) -> list[str]:
    """Why etcd is not healthy. Its endpoints are read from the API server's manifest."""
    connection = etcd_client.api_server_connection(disk.read(paths.API_SERVER_MANIFEST))
    if connection is None:
        return ["the kube-apiserver manifest has no etcd connection settings"]
    endpoints, credentials = connection
    try:
        return etcd_members.disagreements(etcd_client.query_cluster(etcd_client.HttpGateway(credentials), endpoints))
    except QuorumError as error:
        return [error.problem]


class StaticPodCheck:
    """Compares the local static pods with their manifests.

    To shorten the wait, it also stops a replaced API server container early and resets restart back-offs.
    """

    def __init__(
        self,
        disk: Disk,
        containers: static_pods.Containers,
        check_mode: bool,
        new_kubelet: kubelet.NewVersion | None = None,
    ) -> None:
        self._disk, self._containers, self._check_mode, self._new_kubelet = disk, containers, check_mode, new_kubelet
        self._is_authorized = False  # the kubelet remembers it, and then responds while the API server restarts

    def problems(self) -> list[str]:
        found = self._compare()
        if found and self._new_kubelet and not self._check_mode:
            with contextlib.suppress(QuorumError):  # the comparison reports a runtime that is down
                self._new_kubelet.poll()
        return found

    def _compare(self) -> list[str]:
        if not self._is_authorized and (reason := kubelet.authorization_error(self._disk)):
            return [f"{paths.API_SERVER} is not ready: {reason}"]
        try:
            desired, running = kubelet.pods(self._disk), self._containers.running()
            self._is_authorized = True
            if not self._check_mode:
                self._shorten_restarts(desired, running)
            return kubelet.pending_restarts(desired, running, host_state.static_pods(self._disk.has_content))
        except QuorumError as error:
            return [error.problem]
        except (OSError, ValueError, http.client.HTTPException) as error:
            return [f"cannot list the kubelet's pods: {error}"]

    def _shorten_restarts(self, desired: list[Pod], running: list[static_pods.CriContainer]) -> None:
        replaced = static_pods.component_containers(kubelet.replaced_containers(desired, running), paths.API_SERVER)
        self._containers.stop_by_id([str(one.get("id")) for one in replaced], static_pods.api_server_grace(self._disk))
        self._containers.reset_backoff(kubelet.in_backoff(desired, running))


def read_objects(kubectl: Kubectl, monitor: heartbeats.Monitor, required: Requirements) -> Observation:
    """Read the Nodes with their heartbeats, the DaemonSets, and for CoreDNS its Deployment and pods."""
    objects = kubectl.list("nodes", fields=required.node_fields, follow=True)
    if required.coredns or required.spread:
        objects += kubectl.list("deployments.apps", "kube-system", fields=f"metadata.name={health.COREDNS}")
        objects += kubectl.list("pods", "kube-system", health.COREDNS_SELECTOR)
    names = (path.partition("/") for path in required.daemon_sets)
    daemon_sets = [ds for namespace, _slash, name in names if (ds := kubectl.workload("daemonset", name, namespace))]
    state = Observation({}, (*objects, *daemon_sets))
    stale, renewed = monitor.observe(state.nodes.values())
    state = replace(state, stale=stale, renewed=renewed)
    if not health.ignored_nodes(required, state):
        return state
    # A DaemonSet's status does not say on which nodes its pods are not ready.
    unfinished = [ds for ds in daemon_sets if health.rollout_missing(ds, 0)]
    return replace(state, daemon_pods={ds["metadata"]["name"]: _daemon_set_pods(kubectl, ds) for ds in unfinished})


def _daemon_set_pods(kubectl: Kubectl, daemon_set: Workload) -> list[Pod]:
    labels = daemon_set["spec"]["selector"].get("matchLabels") or {}
    selector = ",".join(f"{key}={value}" for key, value in labels.items())
    return of_kind(kubectl.list("pods", daemon_set["metadata"]["namespace"], selector, follow=True), Pod)


def observe(
    kubectl: Kubectl,
    monitor: heartbeats.Monitor,
    disk: Disk,
    local_pods: StaticPodCheck,
    required: Requirements,
) -> Observation:
    """Observe the cluster once, running independent queries in parallel.

    Static pods are checked first, so that an old container that is about to stop cannot answer the other queries.
    """
    pod_problems = local_pods.problems() if required.static_pods else []
    queries: dict[str, Callable[[], object]] = {
        f"api {name}": partial(api_server_problem, name, disk.path(paths.CA_CERTIFICATE)) for name in required.apis
    }
    if required.etcd:
        queries["etcd"] = partial(etcd_problems, disk)
    if required.needs_objects:
        queries["objects"] = partial(read_objects, kubectl, monitor, required)
    results, failed, _timed_out = parallel(queries, OBSERVE_SECONDS)
    state: Observation = results.get("objects") or Observation({}, reason=failed.get("objects", ""))
    return replace(
        state,
        apis={name: failed.get(f"api {name}") or results[f"api {name}"] for name in required.apis},
        etcd=tuple([f"etcd: {failed['etcd']}"] if "etcd" in failed else results.get("etcd", ())),
        static_pods=tuple(pod_problems),
    )


class Poller:
    """Observes the cluster for `wait_until`, and moves a CoreDNS pod to spread the replicas.

    While nodes are starting, the replacement may return to the same node. Such a move is repeated once, at the end.
    """

    def __init__(self, kubectl: Kubectl, required: Requirements, observe: Callable[[], Observation]) -> None:
        self._kubectl = kubectl
        self._required = required
        self._observe = observe
        self._probed: set[str] = set()
        self._started = time.monotonic()
        self.moved: str | None = None
        self._moved_early = False
        self._may_spread = required.spread
        self._polls = 0

    def wait(self, timeout: float) -> Observation:
        """Poll until all conditions are met, or until no rollout has advanced for `timeout` seconds."""
        updated = 0

        def missing_without_progress(state: Observation) -> list[str]:
            return [] if timeout and health.updated_pods(state) > updated else self.missing(state)

        while True:
            state = wait_until(self.poll, missing_without_progress, timeout, "E2211", UNHEALTHY_FIX, INTERVAL_SECONDS)
            if not (unmet := self.missing(state)):
                return state
            updated = health.updated_pods(state)
            progress.report(f"Waiting: {unmet[-1]}")

    def poll(self) -> Observation:
        """Observe once, and move or probe CoreDNS pods as needed."""
        state = self._observe()
        if self._required.coredns and state.objects is not None and not health.coredns(state.workloads("Deployment")):
            fix = "run cluster.yml, which restores it, or set dns.disabled in kube_cluster_configuration"
            raise QuorumError("E2212", "the Deployment kube-system/coredns does not exist", fix)
        self._require_cloud_controller(state)
        self._require_admission(state)
        unready_pods = {pod["metadata"]["name"]: pod for pod in health.dns_pods(state) if not pods.is_ready(pod)}
        is_healthy = not self.missing(state)
        may_move = not self.moved or (self._moved_early and is_healthy)
        name = health.pod_to_move(state) if self._may_spread and may_move else None
        if name and self._is_replaceable(next(pod for pod in state.pods if pod["metadata"]["name"] == name)):
            # An unready pod has no clients, so it needs no grace period.
            self._kubectl.delete("pod", [name], "kube-system", now=unready_pods.pop(name, None) is not None)
            self.moved, self._moved_early = name, not is_healthy
        for pod in unready_pods.values() if self._required.coredns else ():
            if pods.node_name(pod) not in state.down:
                self._request_probe(pod)
        return state

    def _require_admission(self, state: Observation) -> None:
        self._polls += 1
        if self._polls % POLLS_PER_ADMISSION_CHECK:
            return
        try:
            for workload in health.awaited_workloads(self._required, state):
                rollout.require_admission(self._kubectl, workload)
        except RejectedError:
            raise
        except QuorumError:
            pass  # the next observation reports an API server that is unavailable

    def _is_replaceable(self, pod: Pod) -> bool:
        if reason := replacements.rejection(self._kubectl, pod):
            warn(f"All CoreDNS pods stay on {pods.node_name(pod)}, because a replacement would be rejected: {reason}")
            self._may_spread = False
        return not reason

    def _require_cloud_controller(self, state: Observation) -> None:
        names, timeout = health.uninitialized(self._required, state), self._required.cloud_timeout
        if names and time.monotonic() - self._started >= timeout:
            raise QuorumError(
                "E2870",
                f"no cloud-controller-manager removed the taint {health.UNINITIALIZED} from {', '.join(names)} "
                f"within {timeout} s",
                "add your cloud's controller and its credentials to kube_manifests; if it is installed, read its log "
                "and check that it tolerates this taint",
            )

    def _request_probe(self, pod: Pod) -> None:
        """Annotate a responding pod: the kubelet runs the readiness probe immediately when an unready pod is updated.

        This saves up to 10 s until the pod becomes a kube-dns endpoint. A failure only makes the wait longer.
        """
        name, address = pod["metadata"]["name"], pod["status"].get("podIP")
        if address and name not in self._probed and kubelet.passes_probe(pod, health.COREDNS, address, DNS_TIMEOUT):
            self._probed.add(name)
            patch = {"metadata": {"annotations": {PROBE_ANNOTATION: str(int(time.time()))}}}
            with contextlib.suppress(QuorumError):
                self._kubectl.patch("pod", name, patch, "kube-system", "merge")

    def missing(self, state: Observation) -> list[str]:
        """The unmet conditions. Also wait if `state` was observed before the moved CoreDNS pod was deleted."""
        unmet = health.missing(self._required, state)
        outdated = any(pod["metadata"]["name"] == self.moved and not pods.is_terminating(pod) for pod in state.pods)
        return [*unmet, "a CoreDNS replica is moving to another node"] if self._required.coredns and outdated else unmet


def advancing_proxy(kubectl: Kubectl, observe_once: Callable[[], Observation]) -> Observation:
    with contextlib.suppress(QuorumError):  # the DaemonSet controller finishes the rollout in any case
        proxy_rollout.advance(kubectl)
    return observe_once()


def check_health(module: AnsibleModule, kubectl: Kubectl, disk: Disk, containers: static_pods.Containers) -> Result:
    """Wait for the conditions. In check mode, observe only once."""
    started = time.monotonic()
    if module.check_mode and not os.path.exists(module.params["kubeconfig"]):
        predicted = labeled() if module.params["record_version"] else {"changed": False}
        return {**predicted, "nodes": [], "missing": ["there is no cluster yet"], "elapsed": 0.0}
    required = requirements_from_params(module, disk)
    monitor = heartbeats.Monitor(kubectl, fields=required.node_fields)
    new_kubelet = kubelet.NewVersion(SubprocessRunner(), disk) if module.params["node_versions"] else None
    local_pods = StaticPodCheck(disk, containers, module.check_mode, new_kubelet)
    observe_once = partial(observe, kubectl, monitor, disk, local_pods, required)
    result: Result = {"missing": []}
    if module.check_mode:
        state = observe_once()
        result["missing"] = health.missing(required, state)
        moved = health.pod_to_move(state) if required.spread else None
    else:
        advances = module.params.get("advance_kube_proxy")
        poller = Poller(
            kubectl, required, partial(advancing_proxy, kubectl, observe_once) if advances else observe_once
        )
        state = poller.wait(module.params["timeout"])
        moved = poller.moved
        if module.params["pod_traffic"] and len(state.nodes) > 1:
            tested = [state.nodes[name] for name in required.nodes_ready]
            PodTraffic(kubectl, SubprocessRunner()).verify(tested, required.pod_network, required.nodes_changed)
    if moved:
        result["moved"] = moved
    if required.needs_objects:
        result["nodes"] = [nodes.summary(node) for node in state.nodes.values()]
        result["next"] = health.next_steps(required, state)
    result["changed"] = bool(moved or (new_kubelet and new_kubelet.restarted))
    if module.params["record_version"]:
        result.update(record_version(kubectl, state, module.check_mode))
    return dict(result, elapsed=round(time.monotonic() - started, 1))


def record_version(kubectl: Kubectl, state: Observation, check_mode: bool) -> Result:
    """A failure is only a warning, because an admission policy may forbid the label."""
    try:
        summaries = [nodes.summary(node) for node in state.nodes.values() or kubectl.nodes()]
        return labeled() if collection_version.record(kubectl, summaries, check_mode) else {}
    except QuorumError as error:
        return {"warnings": [f"the collection's version was not recorded: {error.problem}"]}


def labeled() -> Result:
    label = f"{collection_version.LABEL}={collection_version.CURRENT}"
    return {"changed": True, "diff": {"before": "", "after": f"control plane label {label}\n"}}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "api_ready": {"type": "bool", "default": False},
            "api_servers": {"type": "list", "elements": "str", "default": []},
            "nodes_ready": {"type": "list", "elements": "str", "default": []},
            "nodes_changed": {"type": "list", "elements": "str", "default": []},
            "node_versions": {"type": "dict", "default": {}},
            "coredns": {"type": "bool", "default": False},
            "spread_coredns": {"type": "bool", "default": False},
            "cloud_timeout": {"type": "int", "default": 0},
            "daemon_set": {"type": "str", "default": ""},
            "pod_traffic": {"type": "bool", "default": False},
            "kube_proxy": {"type": "bool", "default": False},
            "advance_kube_proxy": {"type": "bool", "default": False},
            "etcd": {"type": "bool", "default": False},
            "static_pods": {"type": "bool", "default": False},
            "record_version": {"type": "bool", "default": False},
            "all_nodes": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 300},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    # No retries here, because wait_until repeats the whole check.
    runner = SubprocessRunner()
    kubectl = DirectKubectl(runner, module.params["kubeconfig"], retry_seconds=0)
    containers = static_pods.Containers(runner)
    finish(module, lambda: check_health(module, kubectl, Disk(), containers))


if __name__ == "__main__":
    main()
