# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A pod on every node reaches other pods, a Service and its DNS name."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.support.clients.kube_api import KubeApi
from tests.support.clients.pods import SERVICE_NAME, NetworkPods
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.waiting import wait_until

SETTLED = 60.0  # seconds; kube-proxy needs some after the pods are ready, many on an overloaded machine


@pytest.fixture(scope="module")
def pods(inventory: Inventory, api: KubeApi) -> Iterator[NetworkPods]:
    """One server pod on each node, behind a Service."""
    with NetworkPods(api, len(inventory.kubernetes_hosts)) as found:
        yield found


def test_every_pod_reaches_the_pod_of_every_other_node(pods: NetworkPods, figure: Figure) -> None:
    pairs = [(source, target, address) for source in pods.pods for target in pods.pods for address in target.addresses]
    left = dict.fromkeys(pairs, "not asked yet")

    def missing() -> str:
        for source, target, address in list(left):
            left[source, target, address] = pods.dial(source, address, pods.port)
            if not left[source, target, address]:
                del left[source, target, address]
        return ", ".join(f"{source.node} -> {to.node} ({at}): {reason}" for (source, to, at), reason in left.items())

    seconds = wait_until(missing, timeout=SETTLED, what="every pod to reach every other")
    figure(f"pod network: {len(pairs)} connections from pod to pod between {len(pods.pods)} nodes in {seconds:.1f} s")


def test_every_pod_resolves_a_service_and_reaches_it(inventory: Inventory, pods: NetworkPods, figure: Figure) -> None:
    name = f"{SERVICE_NAME}.svc.{inventory.variable('kube_dns_domain', 'cluster.local')}"
    hosts = [name, *pods.service_addresses]
    left = dict.fromkeys([(pod, host) for pod in pods.pods for host in hosts], "not asked yet")

    def missing() -> str:
        for pod, host in list(left):
            left[pod, host] = pods.dial(pod, host, pods.service_port)
            if not left[pod, host]:
                del left[pod, host]
        return ", ".join(f"{pod.node} -> {host}: {reason}" for (pod, host), reason in left.items())

    seconds = wait_until(missing, timeout=SETTLED, what=f"{hosts} from every node")
    figure(f"service by name and address from a pod on each of {len(pods.pods)} nodes in {seconds:.1f} s")


def test_network_policies_deny_and_allow_traffic_from_every_node(pods: NetworkPods, figure: Figure) -> None:
    ring = list(zip(pods.pods, [*pods.pods[1:], pods.pods[0]], strict=True))

    def wait_for(is_open: bool, what: str) -> float:
        def missing() -> str:
            found = {
                f"{source.node} -> {address}": pods.dial(source, address, pods.guarded_port, tries=1)
                for source, to in ring
                for address in to.addresses
            }
            return ", ".join(f"{node}: {why or 'answered'}" for node, why in found.items() if is_open == bool(why))

        return wait_until(missing, timeout=SETTLED, what=what)

    wait_for(True, "pods to answer without a policy")
    pods.allow("nothing-else", ports=[{"port": pods.port}])
    denied = wait_for(False, "a policy to deny")
    pods.allow("each-other", **{"from": [{"podSelector": {}}], "ports": [{"port": pods.guarded_port}]})
    allowed = wait_for(True, "a policy to allow")
    figure(f"NetworkPolicy between {len(ring)} nodes: denied after {denied:.1f} s, allowed after {allowed:.1f} s")
