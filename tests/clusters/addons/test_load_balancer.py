# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The load-balancer add-on assigns a Service an IP from its pool, which fails over when its node goes down."""

from __future__ import annotations

from ipaddress import ip_address
from typing import Any
from urllib.request import urlopen

import pytest

from tests.support.clients.kube_api import KubeApi, nodes_missing
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory, node_name
from tests.support.hosts.nodes import Lab
from tests.support.sites.addons import PAGE, READY, serve
from tests.support.waiting import wait_until

NAME = "balanced"
MOVED = 30.0  # seconds until another node announces the address


def no_page(address: str) -> str:
    """Why a request to the address fails; "" if it succeeds."""
    with urlopen(f"http://{address}/", timeout=1) as answer:
        text = answer.read().decode().strip()
    return "" if text == PAGE else f"{text!r} is something else"


def containers_on(api: KubeApi, node: str) -> list[dict[str, Any]]:
    pods = api.items(f"/api/v1/pods?fieldSelector=spec.nodeName={node},status.phase=Running")
    return [status for pod in pods for status in pod["status"]["containerStatuses"]]


@pytest.fixture(scope="module")
def address(inventory: Inventory, api: KubeApi, folder: str) -> str:
    """The Service's external IP. Only a node that runs one of its pods announces it."""
    serve(api, NAME, pods=2, type="LoadBalancer", externalTrafficPolicy="Local")
    found: list[str] = []

    def missing() -> str:
        status = api.get(f"{folder}/services/{NAME}")["status"]["loadBalancer"]
        found[:] = [one["ip"] for one in status.get("ingress", ())]
        return "" if found else "it has none"

    wait_until(missing, timeout=READY, what="an address for the service")
    return found[0]


def test_a_service_responds_at_an_address_from_the_pool(inventory: Inventory, address: str, figure: Figure) -> None:
    """Also if all nodes are control planes, whose label excludes them from external load balancers."""
    first, last = map(ip_address, inventory.variable("kube_load_balancer_addresses")[0].split("-"))
    assert int(first) <= int(ip_address(address)) <= int(last)
    seconds = wait_until(lambda: no_page(address), timeout=READY, what=f"a page at {address}")
    figure(f"{address} responded {seconds:.1f} s after it was assigned")


def test_the_address_fails_over_when_its_node_dies(
    inventory: Inventory, api: KubeApi, address: str, lab: Lab, figure: Figure
) -> None:
    if len(inventory.kubernetes_hosts) - len(inventory.control_planes) < 2:
        pytest.skip("this kind of cluster has no other node for the address")
    found = [one["status"] for one in api.items("/apis/metallb.io/v1beta1/servicel2statuses")]
    (node,) = {status["node"] for status in found if status["serviceName"] == NAME}
    killed = {one["containerID"] for one in containers_on(api, node)}
    lab.node("kill", node)
    try:
        seconds = wait_until(lambda: no_page(address), timeout=MOVED, what="the page from another node", interval=0.2)
        figure(f"{address} failed over {seconds:.1f} s after {node} was killed")
    finally:
        lab.node("start", node)

    def not_recovered() -> str:
        """After so short an outage, the node and its pods are still Ready in the API."""
        current = containers_on(api, node)
        return ", ".join(one["name"] for one in current if one.get("containerID") in killed or not one["ready"])

    wait_until(not_recovered, timeout=READY, what=f"the restart of the containers on {node}")
    every = [node_name(host) for host in inventory.kubernetes_hosts]
    wait_until(lambda: nodes_missing(api.items("/api/v1/nodes"), every), timeout=READY, what="all nodes to be Ready")
