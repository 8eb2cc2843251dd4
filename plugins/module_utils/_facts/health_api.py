# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Health probes that query an API server."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import chain

from .._api import admission, health, lists, nodes, pods, removed_apis
from .._api.kubectl import Kubectl, is_connection_error, kubectl_error
from .._api.schema import (
    ConfigMap,
    Lease,
    Node,
    ObjectWithConditions,
    WebhookConfiguration,
    Workload,
    condition,
    of_kind,
)
from .._core import log_lines, versions
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.threads import parallel
from .._drain.eviction import Cordon
from .._encryption import secret_encryption
from .._host import tcp
from .._kubeadm import config_facts
from .._network import overlay
from .health_model import ApiObjects, FailingObject, NodeHealth, StaleLease

PROBE_FAILED = "E2710"
PEER_SECONDS = 8.0
KINDS = (
    "nodes,namespaces,configmaps,deployments.apps,daemonsets.apps,leases.coordination.k8s.io,"
    "apiservices.apiregistration.k8s.io,validatingwebhookconfigurations.admissionregistration.k8s.io,"
    "mutatingwebhookconfigurations.admissionregistration.k8s.io"
)
#: This must exceed the default webhook timeout of 10 seconds.
ADMISSION_SECONDS = 11
#: The leader of each of these components renews its lease every 2 seconds, and loses it after 15.
LEADER_ELECTED = ("kube-controller-manager", "kube-scheduler")
STALE_LEASE_SECONDS = 45
#: Deleting a large namespace can take minutes.
TERMINATING_SECONDS = 600
#: Cluster DNS and Services depend on these workloads.
ESSENTIAL_WORKLOADS = (health.COREDNS, "kube-proxy")

# ExternalName and headless Services have no cluster IP to probe.
_NO_CLUSTER_IP = (None, "None")
_DRY_RUN = "/api/v1/namespaces/default/pods?dryRun=All"
_POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "quorum-check"},
    "spec": {"containers": [{"name": "check", "image": "registry.k8s.io/pause"}]},
}


def objects(kubectl: Kubectl, version: str) -> ApiObjects:
    """List the cluster's objects and evaluate them. `version` is the desired Kubernetes version."""
    items, now = kubectl.list(KINDS, "kube-system"), time.time()
    all_nodes, desired = of_kind(items, Node), versions.parse(version)
    summaries: list[NodeHealth] = [
        {**nodes.summary(node), "pressure": nodes.pressure(node), "drained_for": Cordon.of(node).purpose}
        for node in all_nodes
    ]
    needs_upgrade = any(desired and (versions.parse(node["version"]) or desired) < desired for node in summaries)
    metrics = kubectl.checked(["get", "--raw", "/metrics"]).stdout if needs_upgrade else ""
    webhooks = of_kind(items, WebhookConfiguration, "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration")
    silent = [node["metadata"]["name"] for node in all_nodes if nodes.is_silent(node)]
    return ApiObjects(
        nodes=summaries,
        created=min((pods.parse_time(node["metadata"]["creationTimestamp"]) for node in all_nodes), default=now),
        needs_upgrade=needs_upgrade,
        removed_apis=removed_apis.in_metrics(metrics, desired) if desired else [],
        coredns_problems=health.coredns_missing(of_kind(items, Workload, "Deployment")),
        scaled_to_zero=scaled_to_zero(of_kind(items, Workload, "Deployment", "DaemonSet")),
        stale_leases=stale_leases(of_kind(items, Lease), now),
        unreachable_webhooks=unreachable_webhooks(kubectl, webhooks),
        stuck_namespaces=stuck_namespaces(of_kind(items, ObjectWithConditions, "Namespace"), now),
        unavailable_apis=unavailable_apis(of_kind(items, ObjectWithConditions, "APIService")),
        unreachable_kubelets=unreachable_kubelets(all_nodes),
        stranded_pods={name: pods.stranded(pods.on_node(kubectl, name)) for name in silent[: pods.MAX_REPORTED_PODS]},
        encryption=secret_encryption.provider_in(of_kind(items, ConfigMap)),
        stored_yaml=config_facts.yaml_texts(of_kind(items, ConfigMap)),
    )


def pod_problems(kubectl: Kubectl) -> list[pods.PodProblem]:
    """Pods that are stuck in Pending, could not be created, or are not ready."""
    now = time.time()
    # System pods first, so that a backlog of other pods cannot hide them.
    pending = chain(
        pods.sample(kubectl, "kube-system", fields="status.phase=Pending"),
        pods.sample(kubectl, fields="status.phase=Pending,metadata.namespace!=kube-system"),
    )
    warnings = kubectl.events(fields="type=Warning,reason!=FailedScheduling")  # the pod's status has that reason too
    return [
        *pods.waiting(kubectl, pending, warnings, now),
        *pods.rejected_pods(kubectl, warnings, now),
        *pods.not_ready(kubectl, [*warnings, *kubectl.events(fields=f"reason={pods.SANDBOX_CHANGED}")], now),
    ]


def ingress_nginx(kubectl: Kubectl) -> list[str]:
    """The workloads that run the retired controller. Others use the name of its IngressClass too."""
    selector = "app.kubernetes.io/name=ingress-nginx"
    found = (one for kind in ("deployments", "daemonsets") for one in kubectl.each(lists.path_of(kind), selector))
    return [
        f"{one['metadata']['namespace']}/{one['metadata']['name']}"
        for one in found
        if "/nginx-ingress-controller" in one["spec"]["template"]["spec"]["containers"][0].get("args", ())
    ]


def scaled_to_zero(workloads: Sequence[Workload]) -> list[str]:
    """Essential workloads that are scaled to zero or match no node."""
    return [
        f"{one['kind']} {one['metadata']['name']} has 0 desired pods"
        for one in workloads
        if one["metadata"]["name"] in ESSENTIAL_WORKLOADS
        and (one.get("spec") or {}).get("replicas", (one.get("status") or {}).get("desiredNumberScheduled")) == 0
    ]


def stale_leases(leases: Sequence[Lease], now: float) -> list[StaleLease]:
    """The leases of control plane components that have no active leader."""
    stale = []
    for lease in leases:
        name, spec = lease["metadata"]["name"], lease.get("spec") or {}
        renewed, limit = spec.get("renewTime"), max(STALE_LEASE_SECONDS, spec.get("leaseDurationSeconds", 0))
        if name in LEADER_ELECTED and renewed and (age := now - pods.parse_time(renewed)) > limit:
            stale.append(StaleLease(name, int(age)))
    return stale


def stuck_namespaces(namespaces: Sequence[ObjectWithConditions], now: float) -> list[FailingObject]:
    """Namespaces that are stuck in Terminating, with what blocks their deletion."""
    stuck = []
    for namespace in namespaces:
        deleted = namespace["metadata"].get("deletionTimestamp")
        if deleted and now - pods.parse_time(deleted) > TERMINATING_SECONDS:
            conditions = (namespace.get("status") or {}).get("conditions") or []
            message = "; ".join(str(one.get("message")) for one in conditions if one.get("status") == "True")
            stuck.append(FailingObject(namespace["metadata"]["name"], log_lines.sanitized(message)))
    return stuck


def unavailable_apis(services: Sequence[ObjectWithConditions]) -> list[FailingObject]:
    """Aggregated APIs whose APIService is not Available."""
    return [
        FailingObject(one["metadata"]["name"], log_lines.sanitized(state.get("message") or state.get("reason") or ""))
        for one in services
        if (state := condition(one.get("status"), "Available")) and state.get("status") != "True"
    ]


def unreachable_webhooks(kubectl: Kubectl, configurations: Sequence[WebhookConfiguration]) -> list[FailingObject]:
    """Fail-closed admission webhooks whose Service does not accept connections."""
    targets: dict[tuple[str, str, int], str] = {}
    for webhook in (one for configuration in configurations for one in configuration.get("webhooks") or []):
        service = webhook["clientConfig"].get("service")
        if service and webhook.get("failurePolicy") != "Ignore":
            targets.setdefault((service["namespace"], service["name"], service.get("port") or 443), webhook["name"])
    services = kubectl.each("/api/v1/services") if targets else ()
    ips = {(one["metadata"]["namespace"], one["metadata"]["name"]): one["spec"].get("clusterIP") for one in services}
    unreachable = []
    for (namespace, name, port), webhook_name in targets.items():
        ip = ips.get((namespace, name), "")
        error = "" if ip in _NO_CLUSTER_IP else tcp.connect(ip, port) if ip else "not found"
        if error:
            unreachable.append(FailingObject(webhook_name, f"service {namespace}/{name}: {error}"))
    return unreachable


def blocking_webhook(kubectl: Kubectl) -> FailingObject | None:
    """The unreachable webhook that makes a dry-run pod creation fail, if there is one."""
    arguments = ["create", "--raw", _DRY_RUN, "-f", "-"]
    result = kubectl.run_once(arguments, stdin=json.dumps(_POD))
    rejection = admission.rejection(result)
    # A denial by a quota or policy means that admission works. A connection or authentication error is inconclusive.
    if not rejection and (is_connection_error(result) or "(Unauthorized)" in result.stderr):
        raise kubectl_error(arguments, result)
    return FailingObject(rejection.name, rejection.detail) if rejection and rejection.unavailable else None


def unreachable_kubelets(all_nodes: Sequence[Node]) -> list[str]:
    """Ready nodes whose kubelet port is unreachable from this control plane."""
    probes = {}
    for node in all_nodes:
        endpoints = (node.get("status") or {}).get("daemonEndpoints") or {}
        summary, port = nodes.summary(node), (endpoints.get("kubeletEndpoint") or {}).get("Port")
        if summary["ready"] and summary["internal_ip"] and port:
            probes[summary["name"]] = partial(tcp.connect, summary["internal_ip"], port)
    return [name for name, error in probe_peers(probes).items() if error]


def only_ping(kubectl: Kubectl, runner: Runner) -> list[str]:
    """The nodes of the CoreDNS pods that respond to ping, but not to TCP or UDP. No host firewall filters a pod."""

    def probe(address: str) -> str:
        return lost if (lost := overlay.lost_protocol(address)) and overlay.pings(runner, address) else ""

    ready = list(filter(pods.is_ready, kubectl.pods("kube-system", health.COREDNS_SELECTOR)))[: overlay.MAX_PEERS]
    probes = {pods.node_name(pod): partial(probe, pod["status"]["podIP"]) for pod in ready}
    return [name for name, lost in probe_peers(probes, "").items() if lost]


def probe_peers(probes: Mapping[str, Callable[[], str]], on_timeout: str = "timed out") -> dict[str, str]:
    """Probe several peers in parallel. An exception is a local failure, not the peer's, and raises QuorumError."""
    results, failed, timed_out = parallel(probes, PEER_SECONDS)
    for name, reason in failed.items():
        if name not in timed_out:
            raise QuorumError(PROBE_FAILED, f"{name}: {reason}")
    return {name: on_timeout if result is None else result for name, result in results.items()}
