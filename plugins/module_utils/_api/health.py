# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cluster health checks, without I/O. Each check returns one message for every unmet requirement."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from . import nodes
from .pods import is_finished, is_ready, is_terminating, node_name
from .schema import Node, Pod, Workload, WorkloadStatus, of_kind

COREDNS = "coredns"
COREDNS_SELECTOR = "k8s-app=kube-dns"
KUBE_PROXY = "kube-system/kube-proxy"
#: A kubelet with --cloud-provider=external registers with this taint, which CoreDNS does not tolerate.
UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized"


@dataclass(frozen=True)
class Requirements:
    """The conditions to wait for."""

    apis: tuple[str, ...] = ()  # API servers as host:port
    nodes_ready: tuple[str, ...] = ()
    nodes_changed: tuple[str, ...] = ()  # reconfigured nodes, which must send a new heartbeat
    versions: tuple[tuple[str, str], ...] = ()  # node and kubelet version
    coredns: bool = False
    spread: bool = False  # also read the CoreDNS pods, so that the caller can spread them over nodes
    daemon_sets: tuple[str, ...] = ()  # namespace/name
    pod_network: str = ""  # the CNI DaemonSet among `daemon_sets`, which must have pods
    etcd: bool = False
    static_pods: bool = False
    cloud_timeout: int = 0  # seconds in which a cloud provider must initialize `nodes_ready`; 0 if there is none
    node_fields: str = ""  # the field selector for Nodes and their Leases

    @property
    def needs_objects(self) -> bool:
        names = self.nodes_ready or self.nodes_changed or self.versions or self.daemon_sets
        return bool(names or self.coredns or self.spread)


@dataclass(frozen=True)
class Observation:
    """The state of the cluster at one moment."""

    apis: Mapping[str, str]  # why each API server is not ready, "" if it is
    objects: Sequence[Mapping[str, object]] | None = None  # of mixed kinds; None if the query failed
    reason: str = ""  # why the query failed
    etcd: tuple[str, ...] = ()  # problems of the etcd cluster
    static_pods: tuple[str, ...] = ()  # problems of this host's static pods
    stale: frozenset[str] = frozenset()  # nodes without a recent heartbeat
    renewed: frozenset[str] = frozenset()  # nodes with a heartbeat since the first observation
    daemon_pods: Mapping[str, Sequence[Pod]] = field(default_factory=dict)  # by DaemonSet, read only when needed

    def workloads(self, kind: str) -> list[Workload]:
        """The Deployments or the DaemonSets."""
        return of_kind(self.objects or (), Workload, kind)

    @property
    def pods(self) -> list[Pod]:
        """The CoreDNS pods."""
        return of_kind(self.objects or (), Pod)

    @cached_property
    def nodes(self) -> dict[str, Node]:
        return {node["metadata"]["name"]: node for node in of_kind(self.objects or (), Node)}

    @cached_property
    def down(self) -> set[str]:
        """Nodes that are NotReady or have no recent heartbeat. A node stays Ready for 50 seconds after it fails."""
        return {name for name, node in self.nodes.items() if not nodes.is_ready(node) or name in self.stale}


def missing(required: Requirements, state: Observation) -> list[str]:
    problems = [f"the API server {name} is not ready: {reason}" for name, reason in state.apis.items() if reason]
    problems += [*state.static_pods, *state.etcd]
    if required.needs_objects and state.objects is None:
        return [*problems, f"the API query failed: {state.reason}"]
    problems += _unready_nodes(required.nodes_ready, state.nodes)
    problems += _missing_heartbeats(required, state)
    problems += [f"{name} still has the taint {UNINITIALIZED}" for name in uninitialized(required, state)]
    problems += _version_mismatches(required.versions, state.nodes)
    if required.coredns and not _awaits_cloud_provider(state):
        problems += _dns_problems(state, ignored_nodes(required, state))
    for daemon_set in state.workloads("DaemonSet"):
        problems += _daemon_set_problems(daemon_set, required, state)
    return problems


def awaited_workloads(required: Requirements, state: Observation) -> list[Workload]:
    """The DaemonSets and the CoreDNS Deployment that have an unmet requirement."""
    awaited = [one for one in state.workloads("DaemonSet") if _daemon_set_problems(one, required, state)]
    dns = coredns(state.workloads("Deployment")) if required.coredns and not _awaits_cloud_provider(state) else None
    return [*awaited, dns] if dns and _dns_problems(state, ignored_nodes(required, state)) else awaited


def updated_pods(state: Observation) -> int:
    """How far the rollouts of the DaemonSets have advanced."""
    current = filter(_is_status_current, state.workloads("DaemonSet"))
    return sum(_status(one).get("updatedNumberScheduled", 0) for one in current)


def next_steps(required: Requirements, state: Observation) -> list[str]:
    """Instructions for the administrator about conditions that were skipped."""
    steps = []
    if required.coredns and _awaits_cloud_provider(state):
        steps.append(
            "install your cloud-controller-manager: "
            f"CoreDNS stays Pending while all nodes have the taint {UNINITIALIZED}"
        )
    for one in state.workloads("DaemonSet"):
        if state.down and _has_rolling_update(one) and _status(one).get("updatedNumberScheduled", 0) < _desired(one):
            down = ", ".join(sorted(state.down))
            steps.append(f"recover or remove {down}: the rollout of {one['metadata']['name']} is not finished")
    return steps


def ignored_nodes(required: Requirements, state: Observation) -> set[str]:
    """The nodes whose pods are not waited for: all except `nodes_ready`, or if that is empty, those that are down."""
    return set(state.nodes).difference(required.nodes_ready) if required.nodes_ready else state.down


def _unready_nodes(names: Sequence[str], registered: Mapping[str, Node]) -> list[str]:
    problems = []
    for name in names:
        if name not in registered:
            problems.append(f"{name} has no Node object")
        elif not nodes.is_ready(registered[name]):
            problems.append(f"{name} is NotReady: {nodes.not_ready_reason(registered[name])}")
        elif nodes.has_lifecycle_taint(registered[name]):
            problems.append(f"{name} is Ready, but still has a not-ready or unreachable taint")
    return problems


def _missing_heartbeats(required: Requirements, state: Observation) -> list[str]:
    """Nodes whose Ready condition may be out of date."""
    ready = {name for name, node in state.nodes.items() if nodes.is_ready(node)}
    stale = [name for name in required.nodes_ready if name in ready and name in state.stale]
    awaited = [name for name in required.nodes_changed if name not in state.renewed and name not in stale]
    return [
        *(f"{name} is Ready, but its kubelet has stopped renewing its Lease" for name in stale),
        *(f"{name} has not renewed its Lease since it was reconfigured" for name in awaited),
    ]


def _version_mismatches(versions: Sequence[tuple[str, str]], registered: Mapping[str, Node]) -> list[str]:
    return [
        f"the kubelet version on {name} is {actual or 'unknown'}, not {version.lstrip('v')}"
        for name, version in versions
        if name in registered and (actual := nodes.summary(registered[name])["version"]) != version.lstrip("v")
    ]


def uninitialized(required: Requirements, state: Observation) -> list[str]:
    """The nodes that a required cloud-controller-manager has not initialized yet."""
    names = required.nodes_ready if required.cloud_timeout else ()
    return [name for name, node in state.nodes.items() if name in names and _is_uninitialized(node)]


def _is_uninitialized(node: Node) -> bool:
    return any(taint.get("key") == UNINITIALIZED for taint in nodes.summary(node)["taints"])


def _awaits_cloud_provider(state: Observation) -> bool:
    """Whether all nodes that are up still wait for a cloud-controller-manager to initialize them."""
    up = [node for name, node in state.nodes.items() if name not in state.down]
    return bool(up) and all(map(_is_uninitialized, up))


def _dns_problems(state: Observation, ignored: set[str]) -> list[str]:
    """The reasons why CoreDNS is not yet ready and stable. Pods on `ignored` nodes need not be ready."""
    terminating = [pod for pod in _all_dns_pods(state) if is_terminating(pod)]
    problems = [
        f"the CoreDNS pod {pod['metadata']['name']} is terminating"
        for pod in terminating
        if node_name(pod) not in ignored | state.down
    ]
    pods = dns_pods(state)
    awaited = [pod for pod in pods if node_name(pod) not in ignored]
    deployment = coredns(state.workloads("Deployment"))
    if deployment is None or len(awaited) == len(pods):
        return coredns_missing(state.workloads("Deployment")) + problems
    # The Deployment's status counts the pods of a failed node as available until the node is NotReady.
    replicas = deployment["spec"].get("replicas", 1) - (len(pods) - len(awaited))
    status: WorkloadStatus = {**_status(deployment), "availableReplicas": sum(map(is_ready, awaited))}
    problems += deployment_missing({**deployment, "spec": {"replicas": replicas}, "status": status}, "CoreDNS")
    has_ready_pod = any(is_ready(pod) and node_name(pod) not in state.down for pod in pods)
    return problems or ([] if has_ready_pod else ["no CoreDNS pod is ready on a node that is up"])


def _daemon_set_problems(daemon_set: Workload, required: Requirements, state: Observation) -> list[str]:
    """Why a DaemonSet is not ready on the nodes that are waited for.

    A node that is down uses up maxUnavailable and stalls the rollout. In that case, ready pods of any revision count.
    """
    name, status = daemon_set["metadata"]["name"], _status(daemon_set)
    is_pod_network = f"{daemon_set['metadata'].get('namespace')}/{name}" == required.pod_network
    if is_pod_network and state.nodes and not status.get("currentNumberScheduled"):
        return [
            f"the CNI DaemonSet {required.pod_network} has no pods (desiredNumberScheduled is {_desired(daemon_set)}): "
            "check its nodeSelector, affinity, tolerations and events"
        ]
    problems = rollout_missing(daemon_set, 0)
    if not problems or name not in state.daemon_pods or not _is_status_current(daemon_set):
        return problems
    scheduled = status.get("currentNumberScheduled", 0) if state.down else status.get("updatedNumberScheduled", 0)
    if scheduled < _desired(daemon_set) - len(state.down):
        return problems
    ignored = ignored_nodes(required, state)
    pods = [pod for pod in state.daemon_pods[name] if node_name(pod) and node_name(pod) not in ignored]
    return [f"the {name} pod on {node_name(pod)} is not ready" for pod in pods if not is_ready(pod)]


def coredns(deployments: Sequence[Workload]) -> Workload | None:
    return next((one for one in deployments if one["metadata"]["name"] == COREDNS), None)


def coredns_missing(deployments: Sequence[Workload]) -> list[str]:
    """Why not all CoreDNS replicas are available."""
    deployment = coredns(deployments)
    return (
        ["the coredns Deployment does not exist"] if deployment is None else deployment_missing(deployment, "CoreDNS")
    )


def deployment_missing(deployment: Workload, name: str) -> list[str]:
    """Why not all replicas of a Deployment are updated and available. `name` is used in the message."""
    status, replicas = _status(deployment), deployment["spec"].get("replicas", 1)
    if not _is_status_current(deployment):
        return [f"the rollout of {name} has not started yet"]
    ready = min(status.get("availableReplicas", 0), status.get("updatedReplicas", 0))
    return [] if ready >= replicas else [f"{name} has {ready} of {replicas} replicas available"]


def rollout_missing(daemon_set: Workload, nodes_down: int) -> list[str]:
    """Why a DaemonSet's rollout is not complete on the nodes that are up."""
    name, status, desired = daemon_set["metadata"]["name"], _status(daemon_set), _desired(daemon_set)
    if not _has_rolling_update(daemon_set):
        return []
    if not _is_status_current(daemon_set):
        return [f"the rollout of {name} has not started yet"]
    updated = min(status.get("updatedNumberScheduled", 0), status.get("numberAvailable", 0))
    return [] if updated >= desired - nodes_down else [f"{name} has {updated} of {desired} pods updated and available"]


def _has_rolling_update(daemon_set: Workload) -> bool:
    """With the OnDelete strategy, the administrator replaces the pods."""
    return (daemon_set["spec"].get("updateStrategy") or {}).get("type") != "OnDelete"


def _status(workload: Workload) -> WorkloadStatus:
    return workload.get("status") or {}


def _desired(daemon_set: Workload) -> int:
    return _status(daemon_set).get("desiredNumberScheduled", 0)


def _is_status_current(workload: Workload) -> bool:
    """Whether the status describes the current spec."""
    return _status(workload).get("observedGeneration", 0) >= workload["metadata"].get("generation", 0)


def _all_dns_pods(state: Observation) -> list[Pod]:
    # kubeadm still labels CoreDNS as kube-dns.
    return [pod for pod in state.pods if (pod["metadata"].get("labels") or {}).get("k8s-app") == "kube-dns"]


def dns_pods(state: Observation) -> list[Pod]:
    """The CoreDNS pods, except those that are terminating or were evicted."""
    return [pod for pod in _all_dns_pods(state) if not is_terminating(pod) and not is_finished(pod)]


def _can_run(pod: Pod, node: Node) -> bool:
    """Whether a CoreDNS pod can be scheduled on the node. kubeadm lets it tolerate the control plane taint."""
    tolerated = {one.get("key", "") for one in pod["spec"].get("tolerations") or []} & {nodes.CONTROL_PLANE_LABEL}
    return nodes.is_schedulable(node, tolerated) and nodes.selects(pod["spec"], node)


def pod_to_move(state: Observation) -> str | None:
    """The CoreDNS pod to delete so that its replacement can start on another node, or None.

    A pod is moved if two or more replicas all run on one node and another node can run them. An unready pod is
    preferred, otherwise the newest. The scheduler prefers another node but does not guarantee it. No pod is moved
    while a Ready node has a stale heartbeat, because the replacement could be scheduled on that failed node.
    """
    pods = dns_pods(state)
    current_nodes = {node_name(pod) for pod in pods}
    other_nodes = {name for name, node in state.nodes.items() if pods and _can_run(pods[0], node)} - current_nodes
    if len(pods) < 2 or len(current_nodes) != 1 or "" in current_nodes or not other_nodes or other_nodes & state.stale:
        return None
    unready = [pod for pod in pods if not is_ready(pod)]
    candidates = unready or sorted(pods, key=lambda pod: pod["metadata"].get("creationTimestamp", ""))
    return candidates[-1]["metadata"]["name"]
