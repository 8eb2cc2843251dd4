# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Calico uses the inventory's addresses and CIDRs, and still works after kube-proxy has changed to nftables."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_address, ip_network
from pathlib import Path

import pytest

from tests.clusters.cluster.test_network import (  # noqa: F401 - they run again, with the fixture `pods` below
    test_every_pod_reaches_the_pod_of_every_other_node,
    test_every_pod_resolves_a_service_and_reaches_it,
    test_network_policies_deny_and_allow_traffic_from_every_node,
)
from tests.support.clients.kube_api import KubeApi
from tests.support.clients.pods import NetworkPods
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.remote import on_all
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

DATA_PLANES = """
if (iptables-save; ip6tables-save) | grep -q '^-A FORWARD.*cali'; then echo iptables; fi
if nft list table ip calico | grep -q 'hook forward'; then echo nftables; fi
"""


@pytest.fixture(scope="module")
def pods(inventory: Inventory, api: KubeApi, scenario_directory: Path) -> Iterator[NetworkPods]:
    """Pods that were started before kube-proxy and Calico changed to nftables."""

    def missing() -> str:
        found = on_all(inventory.kubernetes_hosts, DATA_PLANES)
        return ", ".join(f"{host} has {text.split()}" for host, text in found.items() if text.split() != ["nftables"])

    with NetworkPods(api, len(inventory.kubernetes_hosts)) as running:
        Site("calico", inventory, scenario_directory).succeed("cluster.yml", "--extra-vars=kube_proxy_mode=nftables")
        wait_until(missing, timeout=120, what="Calico to use only nftables", interval=2)
        yield running


def test_tunnels_use_the_node_ips(api: KubeApi) -> None:
    for node in api.items("/api/v1/nodes"):
        annotations = node["metadata"]["annotations"]
        detected = {annotations[f"projectcalico.org/IPv{family}Address"].partition("/")[0] for family in (4, 6)}
        assert detected == {one["address"] for one in node["status"]["addresses"] if one["type"] == "InternalIP"}


def test_each_pod_cidr_is_a_pool_with_vxlan_and_nat(inventory: Inventory, api: KubeApi) -> None:
    pools = [pool["spec"] for pool in api.items("/apis/crd.projectcalico.org/v1/ippools")]
    expected = dict.fromkeys(inventory.variable("kube_pod_subnet").split(","), ("Always", True))
    assert {pool["cidr"]: (pool["vxlanMode"], pool["natOutgoing"]) for pool in pools} == expected


def test_pods_have_an_address_in_each_cidr(inventory: Inventory, pods: NetworkPods) -> None:
    cidrs = [ip_network(cidr) for cidr in inventory.variable("kube_pod_subnet").split(",")]
    for pod in pods.pods:
        assert [cidr for cidr in cidrs for address in pod.addresses if ip_address(address) in cidr] == cidrs
