# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions for API server dependencies: admission webhooks, aggregated APIs, kubelets and controllers."""

from collections.abc import Iterator

from .machines import NODE_CAUSES, duration
from .model import WARNING, Cluster, Condition, Fault, abridged

#: Errors which show that the backend does not exist, so that no node or network fault is the cause.
_BACKEND_MISSING = ("not found", "not present", "no endpoints")


def _suspects(cluster: Cluster, error: str) -> tuple[str, ...]:
    """The hosts whose faults could explain this error."""
    return () if any(phrase in error for phrase in _BACKEND_MISSING) else cluster.nodes


def unreachable_webhooks(cluster: Cluster) -> Iterator[Fault]:
    """Fail-closed admission webhooks that do not respond."""
    blocking = next((view.blocking_webhook for view in cluster.views.values() if view.blocking_webhook), None)
    if blocking:
        message = f"the API server rejects pods, because webhook {blocking.name} is unreachable"
        yield Fault(message, detail=blocking.message, suspects=_suspects(cluster, blocking.message), cluster_wide=True)
    for webhook in cluster.objects.unreachable_webhooks:
        if not blocking or webhook.name != blocking.name:
            message = f"webhook {webhook.name} is unreachable, so the API server rejects the requests that it matches"
            yield Fault(message, detail=webhook.message, suspects=_suspects(cluster, webhook.message))


def unavailable_apis(cluster: Cluster) -> Iterator[Fault]:
    """Aggregated APIs whose servers do not respond."""
    for api in cluster.objects.unavailable_apis:
        suspects = _suspects(cluster, api.message)
        yield Fault(f"APIService {api.name} is not available", detail=api.message, suspects=suspects, cluster_wide=True)


def unreachable_kubelets(cluster: Cluster) -> Iterator[Fault]:
    """Kubelets of Ready nodes that an API server cannot reach."""
    for host, view in cluster.views.items():
        if view.objects and (names := view.objects.unreachable_kubelets):
            nodes = tuple(node for name in names for node in cluster.host_of(name))
            yield Fault(f"the API server cannot reach the kubelet on {abridged(names)}", (host,), suspects=nodes)


def stuck_namespaces(cluster: Cluster) -> Iterator[Fault]:
    for namespace in cluster.objects.stuck_namespaces:
        yield Fault(f"namespace {namespace.name} is stuck in Terminating", state=WARNING, detail=namespace.message)


def leaderless_controllers(cluster: Cluster) -> Iterator[Fault]:
    """Control plane components without an active leader, even if their containers are running."""
    for lease in cluster.objects.stale_leases:
        message = f"{lease.name} has no active leader: its lease was last renewed {duration(lease.seconds)} ago"
        yield Fault(message, suspects=cluster.control_planes, cluster_wide=True)


#: Conditions whose failure makes a backend pod unreachable.
_POD_CAUSES = ("HostsAnswer", "ContainerdRuns", "KubeletRuns", "KernelForwards", "PodRoutesExist", "PodNetworkConnects")

CONDITIONS = (
    Condition(
        "WebhooksAnswer",  # admission webhooks are reachable
        "Objects that the webhook matches, such as pods or Ingresses, cannot be created or updated.",
        "start the webhook's pods, or delete its configuration"
        " (kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations)",
        unreachable_webhooks,
        _POD_CAUSES,
    ),
    Condition(
        "ControllersWork",  # the scheduler and the controller manager have a leader
        "New pods are not scheduled, and failed pods are not replaced.",
        "check the scheduler and controller manager containers on the control planes (crictl ps -a, crictl logs)",
        leaderless_controllers,
        (
            *NODE_CAUSES,
            "ContainerdRuns",
            "KubeletRuns",
            "EtcdMembersWork",
            "WebhooksAnswer",
            "ComponentsRun",
            "ApiServersAreReady",
        ),
    ),
    Condition(
        "KubeletsAnswer",  # the API servers can reach the kubelets
        "kubectl logs, exec and top fail for pods on these nodes.",
        "check what blocks TCP port 10250 from the control planes (nft list ruleset, iptables -S INPUT)",
        unreachable_kubelets,
        (*NODE_CAUSES, "KubeletRuns", "NodesAreReady", "EtcdMembersConnect"),
    ),
    Condition(
        "ApisAreServed",
        "Clients of this API, such as kubectl top or autoscalers, fail, and namespaces cannot be deleted.",
        "start the pods that serve this API, or remove the API if it is unused (kubectl delete apiservice)",
        unavailable_apis,
        (
            *_POD_CAUSES,
            "CertificatesAreValid",
            "SystemPodsRun",
            "PodsStart",
            "DnsAnswers",
            "WebhooksAnswer",
            "KubeletsAnswer",
        ),
    ),
    Condition(
        "NamespacesEnd",  # no namespace is stuck in Terminating
        "The namespace cannot be used or recreated until its deletion finishes.",
        "start the controller that owns the finalizers, or fix the unavailable API;"
        " remove finalizers only as a last resort",
        stuck_namespaces,
        ("ApisAreServed", "WebhooksAnswer", "ControllersWork"),
    ),
)
