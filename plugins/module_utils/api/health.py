# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Checks of a cluster's health; pure. Each returns a list of short sentences that say what is missing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..core.module import Json
from . import nodes

COREDNS = "coredns"
# kubeadm still uses the label of kube-dns.
COREDNS_LABEL = ("k8s-app", "kube-dns")
KUBE_PROXY = "kube-system/kube-proxy"
#: A kubelet with --cloud-provider=external registers with this taint, and CoreDNS does not tolerate it.
UNINITIALIZED = "node.cloudprovider.kubernetes.io/uninitialized"


@dataclass(frozen=True)
class Wanted:
    """The conditions that must hold.

    `apis`: API servers as ``host:port``. `nodes_ready`: names. `versions`: node to kubelet version without v. `spread`
    is no condition: it only makes the observation include CoreDNS' pods. `daemon_sets`: each as namespace/name.
    `pod_network` is the one among them that must have pods. `nodes_changed` have to send a heartbeat after the first
    observation.
    """

    apis: tuple[str, ...] = ()
    nodes_ready: tuple[str, ...] = ()
    versions: tuple[tuple[str, str], ...] = ()
    coredns: bool = False
    spread: bool = False
    daemon_sets: tuple[str, ...] = ()
    pod_network: str = ""
    etcd: bool = False
    static_pods: bool = False
    nodes_changed: tuple[str, ...] = ()

    @property
    def asks_api(self) -> bool:
        """Whether Kubernetes objects have to be read."""
        names = self.nodes_ready or self.nodes_changed or self.versions or self.daemon_sets
        return bool(names or self.coredns or self.spread)


@dataclass(frozen=True)
class Observed:
    """The state of the cluster at one moment.

    `apis`: why each API server is not ready, "" if it is. `objects`: Node, Deployment, Pod and DaemonSet objects, or
    None if the API server did not answer, and then `reason` says why. `etcd`: what etcd's members do not agree on.
    `static_pods`: this host's static pods that do not run yet as the kubelet wants them. `stale`: nodes without a
    recent heartbeat. `renewed`: those that sent one since the first observation. `daemon_pods`: the pods of
    DaemonSets, by the DaemonSet's name, where its status does not tell enough.
    """

    apis: Mapping[str, str]
    objects: tuple[Json, ...] | None = None
    reason: str = ""
    etcd: tuple[str, ...] = ()
    static_pods: tuple[str, ...] = ()
    stale: frozenset[str] = frozenset()
    renewed: frozenset[str] = frozenset()
    daemon_pods: Mapping[str, Sequence[Json]] = field(default_factory=dict)

    def of_kind(self, kind: str) -> list[Json]:
        """The objects of one kind."""
        return [found for found in self.objects or () if found.get("kind") == kind]

    @property
    def nodes(self) -> dict[str, Json]:
        """The Node objects by name."""
        return {node["metadata"]["name"]: node for node in self.of_kind("Node")}

    @property
    def down(self) -> set[str]:
        """Nodes that are NotReady or have no recent heartbeat. A node stays Ready for 50 seconds after it died."""
        return {name for name, node in self.nodes.items() if nodes.not_ready_reason(node) or name in self.stale}


def missing(wanted: Wanted, seen: Observed) -> list[str]:
    """Everything that is missing for the wanted conditions."""
    lacking = [f"the API server {name} is not ready: {reason}" for name, reason in seen.apis.items() if reason]
    lacking += [*seen.static_pods, *seen.etcd]
    if wanted.asks_api and seen.objects is None:
        return [*lacking, f"the API query failed: {seen.reason}"]
    lacking += not_ready(wanted.nodes_ready, seen.nodes)
    lacking += heartbeats_missing(wanted, seen)
    lacking += other_versions(wanted.versions, seen.nodes)
    if wanted.coredns and not awaits_cloud_provider(seen):
        lacking += dns_missing(seen, ignored(wanted, seen))
    return lacking + [reason for one in seen.of_kind("DaemonSet") for reason in daemon_set_missing(one, wanted, seen)]


def next_steps(wanted: Wanted, seen: Observed) -> list[str]:
    """What the administrator has to do for the things that were not waited for."""
    steps = []
    if wanted.coredns and awaits_cloud_provider(seen):
        steps.append(f"install your cloud-controller-manager: CoreDNS stays Pending while nodes have {UNINITIALIZED}")
    for one in seen.of_kind("DaemonSet"):
        status = one.get("status") or {}
        if seen.down and _rolls(one) and status.get("updatedNumberScheduled", 0) < _desired(one):
            down = ", ".join(sorted(seen.down))
            steps.append(f"bring back or remove {down}: the rollout of {one['metadata']['name']} is not finished")
    return steps


def ignored(wanted: Wanted, seen: Observed) -> set[str]:
    """The nodes whose pods are not waited for: all but `nodes_ready`, or without these the nodes that are down."""
    return set(seen.nodes).difference(wanted.nodes_ready) if wanted.nodes_ready else seen.down


def heartbeats_missing(wanted: Wanted, seen: Observed) -> list[str]:
    """Nodes whose condition Ready may be out of date."""
    ready = {name for name, node in seen.nodes.items() if nodes.not_ready_reason(node) is None}
    stale = [name for name in wanted.nodes_ready if name in ready and name in seen.stale]
    awaited = [name for name in wanted.nodes_changed if name not in seen.renewed and name not in stale]
    return [
        *(f"{name} is Ready, but its kubelet has stopped renewing its Lease" for name in stale),
        *(f"{name} has not renewed its Lease since it was changed" for name in awaited),
    ]


def awaits_cloud_provider(seen: Observed) -> bool:
    """Whether no node that is up takes CoreDNS before a cloud-controller-manager has initialized it."""
    up = [nodes.summary(node) for name, node in seen.nodes.items() if name not in seen.down]
    return bool(up) and all(any(taint.get("key") == UNINITIALIZED for taint in node["taints"]) for node in up)


def dns_missing(seen: Observed, ignore: set[str]) -> list[str]:
    """Why the endpoints of the cluster's DNS are not final yet. Pods on the nodes in `ignore` need not be ready."""
    every, pods = _dns_pods(seen), dns_pods(seen)
    ending = [pod["metadata"] for pod in every if _node_of(pod) not in ignore | seen.down]
    lacking = [f"the CoreDNS pod {one['name']} is terminating" for one in ending if one.get("deletionTimestamp")]
    awaited = [pod for pod in pods if _node_of(pod) not in ignore]
    deployment = coredns(seen.of_kind("Deployment"))
    if deployment is None or len(awaited) == len(pods):
        return coredns_missing(seen.of_kind("Deployment")) + lacking
    # The Deployment's status counts the pods of a dead node as available until the node is NotReady.
    replicas = deployment["spec"].get("replicas", 1) - (len(pods) - len(awaited))
    status = {**(deployment.get("status") or {}), "availableReplicas": sum(map(pod_ready, awaited))}
    lacking += deployment_missing({**deployment, "spec": {"replicas": replicas}, "status": status}, "CoreDNS")
    serves = any(pod_ready(pod) and _node_of(pod) not in seen.down for pod in pods)
    return lacking or ([] if serves else ["no CoreDNS pod is ready on a node that is up"])


def daemon_set_missing(daemon_set: Json, wanted: Wanted, seen: Observed) -> list[str]:
    """Why a DaemonSet is not ready on the nodes that are waited for.

    A node that is down counts against maxUnavailable and so blocks a rollout. Then ready pods of any revision will do.
    """
    name, ignore = daemon_set["metadata"]["name"], ignored(wanted, seen)
    status = daemon_set.get("status") or {}
    is_pod_network = f"{daemon_set['metadata'].get('namespace')}/{name}" == wanted.pod_network
    if is_pod_network and seen.nodes and not status.get("currentNumberScheduled"):
        return [
            f"the CNI DaemonSet {wanted.pod_network} has no pods (desiredNumberScheduled is {_desired(daemon_set)}): "
            "check its nodeSelector, affinity, tolerations and events"
        ]
    lacking = rollout_missing(daemon_set, 0)
    if not lacking or name not in seen.daemon_pods or not _is_observed(daemon_set):
        return lacking
    scheduled = status.get("currentNumberScheduled" if seen.down else "updatedNumberScheduled", 0)
    if scheduled < _desired(daemon_set) - len(seen.down):
        return lacking
    pods = [pod for pod in seen.daemon_pods[name] if _node_of(pod) and _node_of(pod) not in ignore]
    return [f"the pod of {name} on {_node_of(pod)} is not ready" for pod in pods if not pod_ready(pod)]


def not_ready(names: Sequence[str], found: Mapping[str, Json]) -> list[str]:
    """Nodes that do not exist, are not Ready, or still have a taint of the node lifecycle controller."""
    lacking = []
    for name in names:
        if name not in found:
            lacking.append(f"{name} has no Node object")
            continue
        reason = nodes.not_ready_reason(found[name])
        if reason is not None:
            lacking.append(f"{name} is NotReady: {reason}")
        elif nodes.still_closed(found[name]):
            lacking.append(f"{name} is Ready, but still has a not-ready or unreachable taint")
    return lacking


def other_versions(versions: Sequence[tuple[str, str]], found: Mapping[str, Json]) -> list[str]:
    """Nodes whose kubelet does not have the wanted version."""
    lacking = []
    for name, version in versions:
        actual = nodes.summary(found[name])["version"] if name in found else ""
        if name in found and actual != version.lstrip("v"):
            lacking.append(f"the kubelet of {name} is {actual or 'silent'}, not {version.lstrip('v')}")
    return lacking


def coredns(deployments: Sequence[Json]) -> Json | None:
    """The Deployment of CoreDNS among these."""
    return next((found for found in deployments if found["metadata"]["name"] == COREDNS), None)


def coredns_missing(deployments: Sequence[Json]) -> list[str]:
    """Why CoreDNS is not available with all its replicas."""
    deployment = coredns(deployments)
    return ["there is no Deployment coredns"] if deployment is None else deployment_missing(deployment, "CoreDNS")


def deployment_missing(deployment: Json, name: str) -> list[str]:
    """Why a Deployment is not available with all its replicas; `name` is for the reader."""
    status, replicas = deployment.get("status") or {}, deployment["spec"].get("replicas", 1)
    if not _is_observed(deployment):
        return [f"{name} is being changed"]
    ready = min(status.get("availableReplicas", 0), status.get("updatedReplicas", 0))
    return [] if ready >= replicas else [f"{name} has {ready} of {replicas} replicas available"]


def rollout_missing(daemon_set: Json, gone: int) -> list[str]:
    """Why a DaemonSet does not run everywhere as it was last changed. `gone` nodes are down, and nobody waits for them.

    With the strategy OnDelete its administrator replaces the pods.
    """
    name, status = daemon_set["metadata"]["name"], daemon_set.get("status") or {}
    if not _rolls(daemon_set):
        return []
    if not _is_observed(daemon_set):
        return [f"the pods of {name} are being changed"]
    nodes_wanted = _desired(daemon_set)
    new = min(status.get("updatedNumberScheduled", 0), status.get("numberAvailable", 0))
    return [] if new >= nodes_wanted - gone else [f"{name} runs in its new form on {new} of {nodes_wanted} nodes"]


def _rolls(daemon_set: Json) -> bool:
    return (daemon_set["spec"].get("updateStrategy") or {}).get("type") != "OnDelete"


def _desired(daemon_set: Json) -> int:
    return int((daemon_set.get("status") or {}).get("desiredNumberScheduled", 0))


def _is_observed(workload: Json) -> bool:
    """Whether its status is of its current spec."""
    observed = (workload.get("status") or {}).get("observedGeneration", 0)
    return bool(observed >= workload["metadata"].get("generation", 0))


def _node_of(pod: Json) -> str:
    return str(pod["spec"].get("nodeName") or "")


def _dns_pods(seen: Observed) -> list[Json]:
    key, value = COREDNS_LABEL
    return [pod for pod in seen.of_kind("Pod") if (pod["metadata"].get("labels") or {}).get(key) == value]


def dns_pods(seen: Observed) -> list[Json]:
    """The pods of CoreDNS, without those that are terminating or were evicted."""
    pods = [pod for pod in _dns_pods(seen) if not pod["metadata"].get("deletionTimestamp")]
    return [pod for pod in pods if (pod.get("status") or {}).get("phase") not in ("Failed", "Succeeded")]


def pod_to_move(seen: Observed) -> str | None:
    """The CoreDNS pod to delete so that its replacement can start on another node; None if none should be deleted.

    A pod is moved if there are two replicas or more, all on one node, and another node takes pods. A pod that is not
    ready goes first, otherwise the newest. The scheduler prefers another node but does not guarantee it. It may also
    choose one that has just died and is still Ready, so nothing is moved while there is such a node.
    """
    pods = dns_pods(seen)
    hosts = {_node_of(pod) for pod in pods}
    others = {name for name, node in seen.nodes.items() if nodes.takes_pods(node)} - hosts
    if len(pods) < 2 or len(hosts) != 1 or "" in hosts or not others or others & seen.stale:
        return None
    idle = [pod for pod in pods if not pod_ready(pod)]
    movable = idle or sorted(pods, key=lambda pod: str(pod["metadata"].get("creationTimestamp", "")))
    return str(movable[-1]["metadata"]["name"])


def pod_ready(pod: Json) -> bool:
    """Whether a pod is ready."""
    conditions = (pod.get("status") or {}).get("conditions") or []
    return any(found.get("type") == "Ready" and found.get("status") == "True" for found in conditions)
