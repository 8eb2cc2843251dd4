# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kube-proxy changes to ipvs and then to nftables under running pods. This needs a kernel with IPVS."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support import remote
from tests.support.figures import Figure
from tests.support.inventory import Host, Inventory
from tests.support.kube_api import KubeApi
from tests.support.pods import SERVICE_NAME, NetworkPods
from tests.support.site import Site
from tests.support.waiting import PATIENCE, wait_until

SETTLED = 20.0  # seconds on a lab node
# Commands that print each part of kube-proxy's state. It never deletes its IPv6 sets, which no rule uses afterwards.
STATE = {
    "kube-ipvs0": "ip -o link show | grep kube-ipvs0",
    "IPVS services": "tail -n +4 /proc/net/ip_vs",
    "IP sets": "ipset list -name | grep ^KUBE- | grep -v ^KUBE-6-",
    "iptables rules": "(iptables-save; ip6tables-save) | grep -E '^-A .*KUBE-(SERVICES|IPVS|NODE-PORT)'",
    "nftables rules": "nft list tables | grep kube-proxy",
}


@pytest.fixture(scope="module")
def pods(inventory: Inventory, api: KubeApi) -> Iterator[NetworkPods]:
    """A pod on each node, behind a Service."""
    with NetworkPods(api, len(inventory.kubernetes_hosts)) as found:
        yield found


def state(host: Host) -> set[str]:
    """The parts of STATE that exist on a host."""
    script = "\n".join(f"if {command} | grep -q .; then echo {name}; fi" for name, command in STATE.items())
    return set(remote.output(host, script).splitlines())


def change_mode(site: Site, pods: NetworkPods, mode: str, expected: set[str]) -> float:
    """Run cluster.yml, then wait for the expected state and for the Service. Return the duration of the run."""
    variables = {"kube_proxy_mode": mode, "host_rollout_timeout": round(SETTLED * PATIENCE)}
    outcome, errors = site.run("cluster.yml", f"--extra-vars={json.dumps(variables)}", minutes=30)
    assert errors == ""

    def missing() -> str:
        for host in site.inventory.kubernetes_hosts:
            if (found := state(host)) != expected:
                return f"{host.name} has {sorted(found)}"
        # Resolving the name uses a UDP Service.
        targets = [*pods.service_addresses, SERVICE_NAME]
        return "".join(pods.dial(pod, target, pods.service_port) for pod in pods.pods for target in targets)

    wait_until(missing, timeout=SETTLED, what=f"Services in {mode} mode", interval=5)
    return outcome.seconds


def test_ipvs_forwards_to_a_service(
    inventory: Inventory, pods: NetworkPods, scenario_folder: Path, figure: Figure
) -> None:
    seconds = change_mode(Site("ipvs", inventory, scenario_folder), pods, "ipvs", STATE.keys() - {"nftables rules"})
    service = f"{pods.service_addresses[0]}:{pods.service_port}"
    command = f"ipvsadm --list --numeric --stats --exact --tcp-service {service} | awk '/^TCP/ {{print $3}}'"

    def idle() -> str:
        connections = remote.on_all(inventory.kubernetes_hosts, command)
        return ", ".join(host for host, count in connections.items() if int(count) == 0)

    wait_until(idle, timeout=SETTLED, what="IPVS to count the connections", interval=2)
    figure(f"kube-proxy changed to ipvs in {seconds:.0f} s")


def test_nftables_replaces_ipvs_without_a_reboot(
    inventory: Inventory, pods: NetworkPods, scenario_folder: Path, figure: Figure
) -> None:
    assert all("IPVS services" in state(host) for host in inventory.kubernetes_hosts)
    seconds = change_mode(Site("nftables", inventory, scenario_folder), pods, "nftables", {"nftables rules"})
    figure(f"kube-proxy changed from ipvs to nftables in {seconds:.0f} s")
