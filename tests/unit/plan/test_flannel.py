"""flannel uses the node's address, and is not restarted for that where it works."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan.flannel import NODE_IP
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import dual_stack, ipv6
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, clusters, deployed, world

EARLIER = ["--ip-masq", "--kube-subnet-mgr"]


def running(arguments: list[str], *addresses: str) -> World:
    """A running cluster with flannel, and the address that it uses on each node."""
    made = deployed()
    for cluster in clusters(made):
        cluster["flannel"] = {"arguments": arguments}
        cluster["nodes"] = [
            {**node, "flannel_ip": address} for node, address in zip(cluster["nodes"], addresses, strict=False)
        ]
    return made


def without_flannel() -> World:
    made = deployed()
    for cluster in clusters(made):
        cluster["flannel"] = {}
    return made


@pytest.mark.parametrize(
    ("made", "interface"),
    [
        (world(), NODE_IP),
        (ipv6(), NODE_IP),
        (dual_stack(), NODE_IP),
        (dual_stack().set("ansible_host", "fd00::1", "cp1"), ""),
        (world().set("kube_flannel_interface", "eth0"), "eth0"),
        (without_flannel(), NODE_IP),
        (running(EARLIER, "10.0.0.11", "10.0.0.12"), ""),
        (running(EARLIER, "192.0.2.11", "192.0.2.12"), ""),
        (running(EARLIER, "10.0.2.15", "10.0.2.15"), NODE_IP),
        (running([*EARLIER, f"--iface={NODE_IP}"], "10.0.0.11", "10.0.0.12"), NODE_IP),
        (running([*EARLIER, "--iface=eth1"], "10.0.0.11", "10.0.0.12"), NODE_IP),
    ],
    ids=[
        "new",
        "IPv6",
        "dual stack",
        "dual stack by IPv6 addresses",
        "chosen",
        "interrupted before flannel",
        "earlier release",
        "earlier release in another network",
        "earlier release behind a NAT",
        "second run",
        "no longer chosen",
    ],
)
def test_the_interface(made: World, interface: Any) -> None:
    assert made.plan()["flannel_interface"] == interface
