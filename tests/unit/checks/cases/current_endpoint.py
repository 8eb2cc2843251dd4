# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/current_endpoint.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, both, fact, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import behind_a_vip, deployed, world

VIP = "10.0.0.100"


def running(made, operation):
    made = deployed(made)
    made.purpose, made.raw.deferred = "maintain", {"operation": operation}
    return made


def balanced_by_a_worker():
    return running(world().group("load_balancer", "w1"), "remove_node")


def with_kube_vip():
    made = running(world().set("kube_api_endpoint", f"{VIP}:6443"), "remove_node")
    for host in ("cp1", "cp2", "cp3"):
        made.facts[host]["kubeadm"]["unknown_manifests"] = ["kube-vip.yaml"]
        made.facts[host]["endpoint_pods"] = ["kube-vip"]
    return made


def renewing():
    return running(behind_a_vip(), "renew_certs")


WRONG = [
    Case(
        "E1340",
        value("kube_remove_hosts", "w1"),
        "API endpoint",
        "w1",
        balanced_by_a_worker,
        "cluster.yml has to move the endpoint",
    ),
    Case(
        "E1340",
        both(value("kube_remove_hosts", "cp3"), fact("cp1", "endpoint_pods", []), fact("cp2", "endpoint_pods", [])),
        "API endpoint",
        "cp3",
        with_kube_vip,
        fact("cp1", "endpoint_pods", ["kube-vip"]),
    ),
    Case(
        "W1341",
        value("kube_api_vip", "10.0.0.101"),
        "API endpoint",
        "10.0.0.100",
        renewing,
        value("kube_api_vip", "10.0.0.100"),
    ),
]

RIGHT = {"the removal of a worker without the endpoint": lambda: balanced_by_a_worker().set("kube_remove_hosts", "w2")}
