"""Faults of webhooks, aggregated APIs and controllers."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import NODES, Case, World, node


def refuse(world: World) -> None:
    """A webhook without pods keeps the kubelets from renewing their leases too."""
    world.on_control_planes("blocking_webhook", {"name": "a.b.c", "message": "no endpoints available"})
    nodes = [{**node(name), "ready": False, "reason": "Kubelet stopped posting node status."} for name in NODES]
    world.on_control_planes("objects", {"nodes": nodes})


def idle(world: World) -> None:
    """All schedulers hang."""
    view = {"nodes": [node(name) for name in NODES], "stale_leases": [{"name": "kube-scheduler", "seconds": 300}]}
    world.on_control_planes("objects", view)
    world.on_control_planes(
        "pod_problems", [{"pod": "shop/web", "owned": True, "node": "", "message": "no reason given"}]
    )


def unserved(world: World) -> None:
    """The pods of an add-on are gone."""
    unserved = [{"name": "v1beta1.metrics.k8s.io", "message": "service not found"}]
    ends = [{"name": "shop", "message": "unable to retrieve the complete list of server APIs"}]
    view = {"nodes": [node(name) for name in NODES], "unavailable_apis": unserved, "stuck_namespaces": ends}
    world.on_control_planes("objects", view)


def judge(world: World) -> None:
    """An Ingress webhook is unreachable. Pods are still admitted."""
    hooks = [{"name": "validate.ingress.x", "message": "service ingress/x: refused"}]
    world.on_control_planes("objects", {"nodes": [node(name) for name in NODES], "webhooks": hooks})


def confine(world: World) -> None:
    """A firewall on w1 blocks the kubelet port."""
    world.on_control_planes("objects", {"nodes": [node(name) for name in NODES], "unreachable_kubelets": ["w1"]})


def linger(world: World) -> None:
    """A namespace is deleted after its operator was removed."""
    ends = [{"name": "shop", "message": "a.b/c in 1 resource instances"}]
    world.on_control_planes("objects", {"nodes": [node(name) for name in NODES], "stuck_namespaces": ends})


def fail_metrics(world: World) -> None:
    """The readiness probe of metrics-server fails, so its API is unavailable."""
    unserved(world)
    view = world.facts["cp1"]["cluster"]["objects"]
    view["unavailable_apis"][0]["message"] = "endpoints for service/metrics-server have no addresses"
    pod = {"pod": "kube-system/m", "owned": True, "node": "w1", "running": True, "message": "no IP SANs"}
    world.on_control_planes("pod_problems", [pod])


CASES = (
    Case("NamespacesEnd", "", "shop is stuck in Terminating: a.b/c in 1", linger, WARNING),
    Case(
        "PodsStart",
        "w1",
        "kube-system/m is running but not ready: no IP",
        fail_metrics,
        effects="ApisAreServed NamespacesEnd",
    ),
    Case("WebhooksAnswer", "", "webhook validate.ingress.x", judge),
    Case("KubeletsAnswer", "cp1 cp2 cp3", "kubelet on w1", confine),
    Case("WebhooksAnswer", "", "a.b.c is unreachable: no endpoints", refuse, effects="NodesAreReady"),
    Case("ControllersWork", "", "kube-scheduler has no active leader", idle, effects="PodsStart"),
    Case(
        "ApisAreServed",
        "",
        "v1beta1.metrics.k8s.io is not available: service not found",
        unserved,
        effects="NamespacesEnd",
    ),
)
