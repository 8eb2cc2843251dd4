"""Faults of nodes and pods."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import NODES, Case, World, fact, node


def known(**changes: object) -> Callable[[World], object]:
    """Override fields of the Node w1."""
    nodes = [{**node(name), **(changes if name == "w1" else {})} for name in NODES]
    return lambda world: world.on_control_planes("objects", {"nodes": nodes, "coredns": []})


def waiting(pod: str, node_name: str = "w1", owned: bool = False, **more: object) -> Callable[[World], object]:
    """Make a pod wait for its image."""
    pods = [{"pod": pod, "owned": owned, "node": node_name, "message": "ErrImagePull: not found", **more}]
    return lambda world: world.on_control_planes("pod_problems", pods)


def state(**changes: object) -> Callable[[World], object]:
    """Override the kubeadm state of w1."""
    return lambda world: world.facts["w1"]["kubeadm"].update(changes)


def control_plane_in_maintenance(world: World) -> None:
    nodes = [{**node(name), "unschedulable": name == "cp1"} for name in NODES]
    world.on_control_planes("objects", {"nodes": nodes, "coredns": []})
    world.facts["lb1"]["haproxy_servers"] = {"cp1": False, "cp2": True, "cp3": True}


def known_apis(world: World) -> None:
    """One API server has clients of an API that the upgrade removes."""
    world.facts["cp2"]["cluster"]["objects"]["removed_apis"] = ["a/v1/b"]


def homeless_dns(world: World) -> None:
    """The CoreDNS pods are unschedulable, so DNS fails on every node."""
    waiting("kube-system/coredns", "", owned=True)(world)
    for host in NODES:
        world.facts[host]["dns"] = "rejected"


def scaled_away(world: World) -> None:
    """CoreDNS is scaled to zero."""
    world.on_control_planes("objects", {"nodes": [], "scaled_to_zero": ["Deployment coredns has 0 desired pods"]})
    world.facts["w1"]["dns"] = "rejected"


def forget(world: World) -> None:
    """The Node w1 is deleted."""
    world.on_control_planes("objects", {"nodes": [node(name) for name in NODES if name != "w1"]})


def copy(world: World) -> None:
    """A backup copy of the scheduler manifest is left in the manifest directory."""
    world.facts["cp2"]["kubeadm"]["unknown_manifests"] = ["kube-scheduler.yaml.bak"]
    world.facts["cp2"]["containers"]["running"].remove("kube-scheduler")


def lose_kube_vip(world: World) -> None:
    """One node's manifest was deleted."""
    for host in ("cp1", "cp3"):
        world.facts[host]["kubeadm"]["unknown_manifests"] = ["kube-vip.yaml"]


CASES = (
    Case("NodesAreReady", "w1", "NotReady: no network yet", known(ready=False, reason="no network yet")),
    Case("NodesAreReady", "w1", "DiskPressure", known(pressure=["DiskPressure"])),
    Case("NodesAreReady", "w1", "no Node object", forget),
    Case("VersionsAgree", "w1", "1.36.3 is older", known(version="1.36.3"), WARNING),
    Case("VersionsAgree", "w1", "1.38.0 is newer", known(version="1.38.0"), WARNING),
    Case("NodesTakePods", "w1", "cordoned", known(unschedulable=True), WARNING),
    Case("NodesTakePods", "cp1", "is cordoned", control_plane_in_maintenance, WARNING),
    Case("PodsStart", "w1", "shop/web does not start: ErrImagePull: not found", waiting("shop/web"), WARNING),
    Case("PodsStart", "w1", "pod kube-system/one does not start", waiting("kube-system/one")),
    Case("PodsStart", "w1", "a/b is running but not ready: 500", waiting("a/b", running=True, message="500"), WARNING),
    Case("PodsStart", "", "a pod of kube-system/coredns does not start", homeless_dns, effects="DnsAnswers"),
    Case("PodsStart", "", "Deployment coredns has 0 desired pods", scaled_away, effects="DnsAnswers"),
    Case("ApisStay", "", "clients use a/v1/b, which", known_apis, WARNING),
    Case("HostsAreNodes", "w1", "no CA", state(state="partial", reasons=["no CA"])),
    Case("HostsAreNodes", "w1", "kubeadm has not run", state(state="none")),
    Case("HostsAreNodes", "cp2", "may run kube-scheduler.yaml.bak instead", copy, effects="ComponentsRun"),
    Case("HostsAreNodes", "w1", "the manifest old.yaml", state(unknown_manifests=["old.yaml"]), WARNING),
    Case("HostsAreNodes", "cp2", "kube-vip.yaml of cp1, cp3 is missing", lose_kube_vip, WARNING),
    Case("KernelForwards", "w1", "disabled (net.ipv4.ip_forward)", fact("w1", "forwarding", {"ipv4/ip_forward": "0"})),
)
