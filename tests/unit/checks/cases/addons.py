# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/addons.py."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.running_nodes import after_restore
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    KUBELET,
    Case,
    both,
    changed,
    fact,
    grouped,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, behind_a_vip, deployed, lacking, world


def needing(version: str) -> Change:
    """metrics-server requires this Kubernetes version."""
    addons = {"metrics-server": {"kubernetes": version, "images": []}}
    return both(value("kube_addons", ["metrics-server"]), lambda made: setattr(made.raw, "addons", addons))


def tested(version: str) -> Change:
    """Upstream tests cert-manager up to this Kubernetes version."""
    addons = {"certificates": {"kubernetes": "1.33", "tested": version, "images": []}}
    return both(value("kube_addons", ["certificates"]), lambda made: setattr(made.raw, "addons", addons))


BALANCED, FREE = value("kube_addons", ["load-balancer"]), "kube_load_balancer_addresses"
L2 = {"l2announcements": {"enabled": True}}
GATEWAY, CILIUM = value("kube_addons", ["gateway"]), value("kube_network_plugin", "cilium")


def upgrading_without_approver():
    made = lacking("kube_verify_kubelets")
    made.purpose = "upgrade"
    return made.set("kube_version", "1.37.3")


WRONG = [
    *(
        Case(
            "W0475",
            tested("1.36"),
            "kube_version",
            "is newer than 1.36",
            site,
            fix=tested("1.37"),
        )
        for site in (world, upgrading)
    ),
    Case(
        "E0460",
        value("kube_addons", ["metrics-servr"]),
        "kube_addons",
        "'metrics-servr' is not an add-on of this collection. Fix: change it to metrics-server",
        fix=value("kube_addons", ["metrics-server"]),
    ),
    Case(
        "E0460",
        value("kube_addons", "local-storage,prometheus"),
        "kube_addons",
        "'prometheus' is not an add-on of this collection. Fix: use one of ",
        fix=value("kube_addons", ["local-storage"]),
    ),
    Case(
        "E0461",
        needing("1.38"),
        "kube_addons",
        "metrics-server needs Kubernetes 1.38 or later, but kube_version is 1.37.1",
        fix=unset("kube_addons"),
    ),
    Case(
        "E0463",
        BALANCED,
        FREE,
        "load-balancer add-on needs",
        fix=value(FREE, ["10.0.0.200-10.0.0.220"]),
    ),
    *(
        Case("E0464", both(BALANCED, value(FREE, [text])), FREE, f"'{text}'", fix=value(FREE, [right]))
        for text, right in (
            ("10.0.0.200", "10.0.0.200/32"),
            ("10.0.0.220-10.0.0.200", "10.0.0.200-10.0.0.220"),
            ("10.0.0.200-fd00::1", "10.0.0.200-10.0.0.220"),
            ("10.0.0.200/24", "10.0.0.192/27"),
        )
    ),
    *(
        Case(
            "E0465", both(BALANCED, value(FREE, [text])), FREE, f"overlaps {taken}", fix=value(FREE, ["10.0.0.200/32"])
        )
        for text, taken in (
            ("10.0.0.0/24", "10.0.0."),
            ("10.0.0.200-10.255.0.0", "kube_pod_subnet 10.244.0.0/16"),
            ("10.96.0.0/24", "kube_service_subnet 10.96.0.0/12"),
        )
    ),
    Case(
        "E0465",
        both(both(BALANCED, value(FREE, ["10.0.0.21/32"])), value("ansible_host", "w1.example.com", "w1")),
        FREE,
        "'10.0.0.21/32' contains the address of w1",
        fix=value(FREE, ["10.0.0.200/32"]),
    ),
    Case(
        "E0467",
        value("kube_addons", ["local-storage", "metrics-server"]),
        "kube_addons",
        "metrics-server needs signed",
        upgrading_without_approver,
        fix=(value("kube_addons", ["local-storage"]), fact("cp1", "kubelet_certificates", True)),
    ),
    Case(
        "E0468",
        both(both(BALANCED, value(FREE, ["10.0.0.200/32"])), value("kube_network_plugin", "none")),
        "kube_addons",
        "load-balancer needs a pod network",
        fix=value("kube_network_plugin", "flannel"),
    ),
    Case(
        "E0466",
        both(BALANCED, both(value(FREE, ["10.0.0.200/32"]), value("kube_proxy_mode", "ipvs"))),
        "kube_proxy_config",
        "add ipvs: {strictARP: true}",
        fix=value("kube_proxy_config", {"ipvs": {"strictARP": True}}),
    ),
    Case(
        "E0469",
        both(both(BALANCED, value(FREE, ["10.0.0.200/32"])), both(CILIUM, value("kube_cilium_values", L2))),
        "kube_addons",
        "kube_cilium_values",
        fix=(unset("kube_addons"), unset("kube_cilium_values")),
    ),
    Case(
        "E0470",
        both(GATEWAY, value("kube_local_load_balancer_port", 443)),
        "kube_local_load_balancer_port",
        "hostPort",
        fix=value("kube_local_load_balancer_port", 8443),
    ),
    Case(
        "E0470",
        both(both(GATEWAY, grouped("kube_node", "cp1", "w1")), value("kube_api_port", 443)),
        "kube_api_port",
        "hostPort",
        behind_a_vip,
        fix=both(value("kube_addons", ["gateway", "load-balancer"]), value(FREE, ["10.0.0.200/32"])),
    ),
    Case(
        "E0471",
        both(GATEWAY, CILIUM),
        "kube_cilium_values",
        "add cni: {chainingMode: portmap}",
        fix=(
            value("kube_cilium_values", {"cni": {"chainingMode": "portmap"}}),
            value("kube_cilium_values", L2),
            value("kube_cluster_configuration", {"proxy": {"disabled": True}}),
        ),
    ),
    Case(
        "E0462",
        both(value("kube_addons", ["metrics-server"]), value(KUBELET, {"serverTLSBootstrap": False})),
        KUBELET,
        "serverTLSBootstrap: false",
        fix=unset(KUBELET),
    ),
]

RIGHT = {
    "a restore onto new machines, whose backup has the CNI plugin": lambda: changed(
        world, BALANCED, value(FREE, ["10.0.0.200/32"]), value("kube_network_plugin", "none"), after_restore
    ),
    "addresses beside those of the nodes": lambda: changed(world, BALANCED, value(FREE, ["10.0.0.200-10.0.0.220"])),
    "addresses as a network": lambda: changed(world, BALANCED, value(FREE, "10.0.0.192/27,fd00::100-fd00::1ff")),
    "a gateway beside an API at 443": lambda: changed(behind_a_vip, GATEWAY, value("kube_api_port", 443)),
    "add-ons as text": lambda: changed(world, value("kube_addons", "metrics-server,local-storage")),
    "an add-on for a running cluster": lambda: changed(deployed, value("kube_addons", ["metrics-server"])),
    "an add-on for exactly this version": lambda: changed(world, needing("1.37")),
    "self-signed kubelets that nobody checks": lambda: changed(
        world, value("kube_addons", ["local-storage"]), value(KUBELET, {"serverTLSBootstrap": False})
    ),
}
