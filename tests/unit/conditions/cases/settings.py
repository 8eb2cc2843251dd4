"""Differences between the inventory and the cluster."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.drift import Configuration
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.containerd_edits import GPU
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world as site
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import NODES, Case, World, node


def configuration(pods: int = 110, version: str = "v1.37.1", **scheduler: Any) -> Configuration:
    """A configuration with this maxPods and these scheduler settings."""
    return Configuration({"kubernetesVersion": version, "scheduler": scheduler}, {"maxPods": pods})


def want(wanted: Configuration, kept: Configuration | None = None) -> Callable[[World], object]:
    """Set the desired configuration."""

    def happens(world: World) -> None:
        world.wanted, world.kept = wanted, kept or configuration()
        world.facts["cp2"]["cluster"]["static_pods"] = {
            "kube-scheduler": {"error": "", "settings": ["--leader-elect=true"]}
        }

    return happens


def join(world: World) -> None:
    """A node is joined manually."""
    world.on_control_planes("objects", {"nodes": [node(name) for name in (*NODES, "w9")]})


def runs_with(**found: Any) -> Callable[[World], object]:
    """Let cp2 report this configuration."""

    def happens(world: World) -> None:
        world.wanted = world.kept = configuration()
        world.facts["cp2"]["configuration"] = found

    return happens


VERBOSE = configuration(extraArgs=[{"name": "v", "value": "3"}])


def installed(helm: bool, **settings: str) -> Callable[[World], object]:
    """The inventory chooses Cilium, and the cluster has one that the collection never applied."""

    def happens(world: World) -> None:
        world.inventory = site().set("kube_network_plugin", "cilium").inventory
        world.on_control_planes("unmanaged_cni", {"plugin": "cilium", "helm": helm, "settings": settings})

    return happens


def unencrypted(world: World) -> None:
    world.wanted = world.kept = configuration()
    world.inventory = site().set("kube_encrypt_secrets", True).inventory


CASES = (
    Case(
        "InventoryAgrees",
        "cp2",
        "manual changes: --encryption-provider-config=/etc/kubernetes/enc.yaml",
        runs_with(components={"kube-apiserver": ["--encryption-provider-config=/etc/kubernetes/enc.yaml"]}),
        WARNING,
    ),
    Case("InventoryAgrees", "cp2", "kube-apiserver was interrupted", runs_with(unverified=["kube-apiserver"]), WARNING),
    Case("InventoryAgrees", "", "unencrypted Secrets", unencrypted, WARNING),
    Case("InventoryAgrees", "cp2", "/etc/policy.json", runs_with(missing_files=["/etc/policy.json"]), WARNING),
    Case("InventoryAgrees", "", "+ maxPods: 60", want(configuration(60)), WARNING),
    Case("InventoryAgrees", "cp2", "kube-scheduler differ", want(VERBOSE, VERBOSE), WARNING),
    Case(
        "InventoryAgrees",
        "w1",
        "runtimes.nvidia",
        lambda world: world.facts["w1"].update(containerd_edits=GPU),
        WARNING,
    ),
    Case("InventoryAgrees", "", "node w9", join, WARNING),
    Case(
        "InventoryAgrees",
        "",
        "1.36.3, but 1.37.1",
        want(configuration(version="v1.36.3")),
        WARNING,
    ),
    Case("CniIsManaged", "", "Helm", installed(True), WARNING),
    Case("CniIsManaged", "", "ipam=cluster-pool", installed(False, ipam="cluster-pool"), WARNING),
)
