"""Faults of the pod network, DNS and Services."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import Case, World, fact, stop


def cut(*ways: tuple[str, str], fact: str = "unreachable") -> Callable[[World], object]:
    """Break pod traffic between these pairs of nodes."""

    def happens(world: World) -> None:
        for host, other in ways:
            world.facts[host]["overlay"][fact].append(f"pods-{other}")

    return happens


def overlay(host: str, **changes: object) -> Callable[[World], object]:
    """Override one node's flannel state, so that other nodes cannot reach it."""

    def happens(world: World) -> None:
        world.facts[host]["overlay"].update(changes)
        cut(("cp1", host), ("w2", host))(world)

    return happens


def service(**link: object) -> Callable[[World], object]:
    """Set the diagnosis of the checked Service on all control planes."""
    found = {"name": "shop/web", "path": "", "fix": "repair it", "nodes": ["w1"], **link}
    return lambda world: world.on_control_planes("service", found)


def dead_kubelet(world: World) -> None:
    """The kubelet is down on the node that runs a Service's only pod."""
    service(error="none of its 1 pods is ready")(world)
    stop("w1", "kubelet")(world)


NAMES = {"cluster_dns_error": "server failure", "failing_servers": [], "working_servers": 1}


def policies(world: World) -> None:
    """A NetworkPolicy is created in a cluster that has only flannel."""
    world.on_control_planes("unenforced", "shop/deny-all")


def only_ping(world: World) -> None:
    """Only ping leaves w1, as with a NIC that writes wrong checksums."""
    cut(("w1", "cp1"), ("w1", "w2"), fact="only_ping")(world)
    world.facts["w1"]["dns"] = "no response"


def only_ping_to_coredns(world: World) -> None:
    """The same with any CNI plugin, as a control plane sees it."""
    world.facts["cp1"]["cluster"]["only_ping"] = ["w1", "w2"]
    world.facts["cp1"]["dns"] = "no response"


CASES = (
    Case("PodNetworkConnects", "w1", "ping passes", only_ping, effects="DnsAnswers"),
    Case("PodNetworkConnects", "cp1", "ping passes", only_ping_to_coredns, effects="DnsAnswers"),
    Case("PodNetworkConnects", "w1", "other nodes", cut(("w1", "cp1"), ("cp3", "w1"))),
    Case("PodNetworkConnects", "cp2 w1", "other nodes", cut(("w1", "cp2"))),
    Case("PodNetworkConnects", "cp1 cp2 cp3 w1", "other nodes", cut(("w1", "cp2"), ("cp1", "cp3"))),
    Case("PodNetworkConnects", "w1", "large packets", cut(("w1", "cp2"), ("cp1", "w1"), fact="mtu_too_large")),
    Case(
        "PodRoutesExist",
        "w1",
        "flannel.1 is down",
        overlay("w1", down=["flannel.1"], routes=[]),
        effects="PodNetworkConnects",
    ),
    Case(
        "PodRoutesExist",
        "w1",
        "interface is missing",
        lambda world: world.facts["w1"]["overlay"].update(address="", routes=[]),
    ),
    Case(
        "PodRoutesExist",
        "w1",
        "there is no route to the pods of cp2",
        overlay("w1", routes=["pods-cp1", "pods-cp3", "pods-w2"]),
        effects="PodNetworkConnects",
    ),
    Case(
        "PodsReachOthers",
        "w1",
        "the cluster DNS and other nodes, although the node can: no answer",
        fact("w1", "pod", {"error": "", "dns": "no answer", "unreachable": ["pods-cp1"]}),
    ),
    Case(
        "PodsReachOthers",
        "w1",
        "network setup fails for new pods: no range",
        fact("w1", "pod", {"error": "no range", "dns": "", "unreachable": []}),
    ),
    Case("DnsAnswers", "w1", "DNS does not respond: no answer", fact("w1", "dns", "no answer")),
    Case("NameServersAnswer", "", "but not external names", fact("w1", "external_dns", NAMES)),
    Case(
        "NameServersAnswer",
        "w1",
        "192.0.2.1",
        fact("w1", "external_dns", {"cluster_dns_error": "", "failing_servers": ["192.0.2.1"], "working_servers": 1}),
        WARNING,
    ),
    Case("PoliciesHold", "", "ignores NetworkPolicies, such as shop/deny-all", policies, WARNING),
    Case("ServiceAnswers", "", "shop/web: there is no such service", service(error="there is no such service")),
    Case("KubeletRuns", "w1", "Impact: shop/web: none of its 1 pods is ready", dead_kubelet, effects="ServiceAnswers"),
)
