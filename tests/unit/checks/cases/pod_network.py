# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/pod_network.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    changed,
    fact,
    interface,
    repaired,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack, ipv6, upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    Change,
    World,
    clusters,
    deployed,
    without,
    world,
)


def found(**network: object) -> Change:
    """What the cluster says about its pod network."""

    def change(made: World) -> None:
        for cluster in clusters(made):
            cluster["network"] = network

    return change


def on_cilium() -> World:
    """A running cluster with Cilium."""
    files = fact("cp1", "theirs", "networks", ["05-cilium.conflist"])
    return changed(lambda: deployed(world().set("kube_network_plugin", "cilium")), found(cilium="1.20.5"), files)


def on_calico() -> World:
    """A running cluster with Calico."""
    files = fact("cp1", "theirs", "networks", ["10-calico.conflist"])
    network = found(calico="kube-system", vxlan="Always")
    return changed(lambda: deployed(world().set("kube_network_plugin", "calico")), network, files)


def without_policies() -> World:
    """A running cluster whose flannel ignores NetworkPolicies."""
    return deployed(without("kube_network_policies"))


def newest() -> World:
    """A new cluster of a Kubernetes that is newer than the CNIs."""
    return world().set("kube_version", "1.37.1")


def by_helm(**settings: str) -> Change:
    """Helm installed the cluster's Cilium."""
    return found(cilium="1.20.5", unmanaged={"plugin": "cilium", "helm": True, "settings": settings})


def upgrading_by_helm(made: World) -> None:
    """The cluster that is upgraded has a Cilium with another IPAM mode."""
    made.set("kube_network_plugin", "cilium")
    found(unmanaged={"plugin": "cilium", "helm": True, "settings": {"ipam": "multi-pool"}})(made)


SERVICE_IP = interface("w1", "kube-ipvs0", "10.96.0.1", 32)


def on_nftables() -> World:
    """A running cluster with kube-proxy in nftables mode."""
    return deployed(world().set("kube_proxy_mode", "nftables"))


def runs_ipvs(made: World) -> None:
    """kube-proxy runs in ipvs mode, whatever the inventory asks for."""
    SERVICE_IP(made)
    for cluster in clusters(made):
        cluster["proxy_configuration"] = {**cluster["proxy_configuration"], "mode": "ipvs"}


WRONG = [
    Case(
        "E0450",
        value("kube_network_plugin", "calico"),
        "kube_pod_subnet",
        "IPv6",
        ipv6,
        fix=value("kube_network_plugin", "cilium"),
    ),
    Case(
        "E0451",
        found(calico="calico-system", vxlan="CrossSubnet"),
        "kube_network_plugin",
        "is already installed in the namespace calico-system",
        on_calico,
        fix=value("kube_network_plugin", "none"),
    ),
    Case(
        "E0452",
        value("kube_calico_vxlan", "CrossSubnet"),
        "kube_calico_vxlan",
        "set it to Always",
        on_calico,
        fix=value("kube_calico_vxlan", "Always"),
    ),
    Case(
        "E0452",
        found(calico="kube-system", vxlan="Never"),
        "kube_calico_vxlan",
        "Never. Fix: set kube_network_plugin: none",
        on_calico,
        fix=value("kube_network_plugin", "none"),
    ),
    Case(
        "E0530",
        value("kube_cilium_version", "1.22.1"),
        "kube_cilium_version",
        "is more than one minor version away from the cluster's 1.20.5. Fix: first install the latest 1.21.x",
        on_cilium,
        fix=value("kube_cilium_version", "1.21.3"),
    ),
    Case(
        "E0530",
        value("kube_cilium_version", "1.18.9"),
        "kube_cilium_version",
        "the latest 1.19.x",
        on_cilium,
        fix=value("kube_cilium_version", "1.19.7"),
    ),
    Case(
        "W0531",
        found(cilium="1.20.5"),
        "kube_version",
        "is newer than 1.36",
        upgrading,
        fix=found(cilium="1.21.0"),
    ),
    Case(
        "W0531",
        value("kube_network_plugin", "cilium"),
        "kube_version",
        "Cilium 1.20.6",
        newest,
        fix=value("kube_cilium_version", "1.21.0"),
    ),
    Case(
        "W0532",
        value("kube_network_plugin", "calico"),
        "kube_version",
        "Calico 3.32.4",
        newest,
        fix=value("kube_calico_version", "3.33.0"),
    ),
    Case(
        "E1061",
        by_helm(ipam="cluster-pool"),
        "kube_network_plugin",
        'kube_cilium_values: {"ipam": {"mode": "cluster-pool"}}',
        on_cilium,
        fix=value("kube_cilium_values", {"ipam": {"mode": "cluster-pool"}}),
    ),
    Case("W1062", by_helm(ipam="kubernetes"), "kube_network_plugin", "Helm", on_cilium),
    Case(
        "W1062",
        upgrading_by_helm,
        "kube_network_plugin",
        "ipam=multi-pool",
        upgrading,
        fix=value("kube_network_plugin", "none"),
    ),
    Case(
        "W1060",
        found(unenforced="shop/deny-all"),
        "kube_network_policies",
        "shop/deny-all",
        without_policies,
        fix=found(unenforced=""),
    ),
    Case("W1290", runs_ipvs, "kube_proxy_mode", "ipvs", deployed, fix=value("kube_proxy_mode", "nftables")),
    Case("W1291", SERVICE_IP, "w1", "kube-ipvs0", on_nftables, fix=repaired),
]

RIGHT = {
    "the change from ipvs to nftables": lambda: changed(on_nftables, runs_ipvs),
    "Calico with dual-stack": lambda: (
        dual_stack().set("kube_network_plugin", "calico").set("kube_calico_version", "3.33.0")
    ),
    "Calico as it runs": on_calico,
    "a flannel that was applied manually": lambda: changed(
        deployed, found(unmanaged={"plugin": "flannel", "helm": False, "settings": {}})
    ),
    "a Cilium that stays with Helm": lambda: changed(
        on_cilium, by_helm(ipam="cluster-pool"), value("kube_network_plugin", "none")
    ),
    "Cilium one minor back": lambda: changed(on_cilium, value("kube_cilium_version", "1.19.7")),
    "another pod network that enforces policies": lambda: changed(
        deployed, value("kube_network_plugin", "none"), found(unenforced="shop/deny-all")
    ),
}
