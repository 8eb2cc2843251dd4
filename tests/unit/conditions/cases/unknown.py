# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Probes that fail, and objects of kubeadm that were deleted."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import CONTROL_PLANES, NODES, Case, World, fact

FORBIDDEN = 'Error from server (Forbidden): nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes"'
ADDONS = ["DaemonSet kube-system/kube-proxy", "Deployment kube-system/coredns"]


def refuse(*hosts: str) -> Callable[[World], None]:
    """The API servers of these hosts are ready, and refuse the queries."""

    def happens(world: World) -> None:
        for host in hosts:
            world.facts[host]["cluster"]["objects"] = None
            world.facts[host]["failed"] = {"objects": FORBIDDEN}

    return happens


def delete_addons(world: World) -> None:
    """CoreDNS and kube-proxy are deleted. One node still gets a reply from a terminating pod."""
    world.on_control_planes("missing", ADDONS)
    for host in CONTROL_PLANES:
        world.facts[host]["cluster"]["objects"]["coredns"] = ["the coredns Deployment does not exist"]
    for host in NODES:
        world.facts[host].update(
            dns="refused", external_dns={"cluster_dns_error": "refused", "failing_servers": [], "working_servers": 1}
        )
    world.facts["w1"].update(dns="", pod={"error": "", "dns": "refused", "unreachable": []})


def stop_haproxy(world: World) -> None:
    """HAProxy stops, but its socket file remains."""
    world.facts["lb2"]["services"]["haproxy"]["ready"] = False
    world.facts["lb2"].update(haproxy_servers=None, failed={"haproxy_servers": "connection refused"})


CASES = (
    Case("ProbesSucceed", "cp1 cp2 cp3", "(Forbidden)", refuse(*CONTROL_PLANES)),
    Case("ProbesSucceed", "cp1", "(Forbidden)", refuse("cp1"), WARNING),
    Case("ProbesSucceed", "w1", "free disk space: OSError", fact("w1", "failed", {"disk": "OSError"}), WARNING),
    Case(
        "ProbesSucceed",
        "cp1 cp2 cp3",
        "could not be listed: timed out",
        lambda world: world.on_control_planes("etcd", {"members": [], "reasons": ["timed out"]}),
        WARNING,
    ),
    Case("HaproxyRuns", "lb2", "haproxy is not running", stop_haproxy, effects="ProbesSucceed"),
    Case(
        "KubeadmObjectsExist",
        "",
        ", ".join(ADDONS),
        delete_addons,
        effects="DnsAnswers PodsReachOthers NameServersAnswer",
    ),
    Case(
        "KubeadmObjectsExist",
        "",
        "ConfigMap kube-public/cluster-info",
        lambda world: world.on_control_planes("missing", ["ConfigMap kube-public/cluster-info"]),
        WARNING,
    ),
)
