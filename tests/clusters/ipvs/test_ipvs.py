# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A virtual machine runs kube-proxy in ipvs mode, and changes to nftables under running pods."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.clients.pods import SERVICE_NAME, NetworkPods
from tests.support.figures import Figure
from tests.support.hosts import remote, virtual_worker
from tests.support.hosts.inventory import Host, Inventory, kubeconfig_path, part
from tests.support.hosts.nodes import Lab
from tests.support.sites.site import Site
from tests.support.waiting import PATIENCE, wait_until
from tests.unit.roles.rendering import render

SETTLED = 20.0  # seconds on a lab node
# Commands that print each part of kube-proxy's state. It never deletes its IPv6 sets, which no rule uses afterwards.
STATE = {
    "kube-ipvs0": "ip -o link show | grep kube-ipvs0",
    "IPVS services": "tail -n +4 /proc/net/ip_vs",
    "IP sets": "ipset list -name | grep ^KUBE- | grep -v ^KUBE-6-",
    "iptables rules": "(iptables-save; ip6tables-save) | grep -E '^-A .*KUBE-(SERVICES|IPVS|NODE-PORT)'",
    "nftables rules": "nft list tables | grep kube-proxy",
}
# The container's kernel may lack IPVS, so its kube-proxy uses iptables. The worker reads the real configuration.
KUBE_PROXY = """
config=/var/lib/kube-proxy/config.conf
if [ "$NODE_NAME" = cp1 ]; then
  sed 's/^mode: ipvs/mode: iptables/' $config >/tmp/config.conf
  config=/tmp/config.conf
fi
exec /usr/local/bin/kube-proxy --config=$config --hostname-override="$NODE_NAME"
"""


@pytest.fixture(scope="module")
def site(lab: Lab, inventory: Inventory, scenario_directory: Path) -> Site:
    """A cluster in ipvs mode. The worker joins last, because each run on it takes minutes."""
    whole = virtual_worker.add(lab, inventory)
    found = Site("ipvs", part(whole, ["cp1"]), scenario_directory)
    if not kubeconfig_path(whole).exists():
        set_mode(found, "iptables")
        command = "/spec/template/spec/containers/0/command"
        patch = [{"op": "replace", "path": command, "value": ["/bin/sh", "-ec", KUBE_PROXY]}]
        daemon_set = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy"
        found.api.request("PATCH", daemon_set, patch, content="application/json-patch+json")
        set_mode(found, "ipvs")
    found.inventory = whole
    set_mode(found, "ipvs")
    return found


@pytest.fixture(scope="module")
def pods(site: Site) -> Iterator[NetworkPods]:
    """A pod on each node, behind a Service."""
    with NetworkPods(site.api, len(site.inventory.kubernetes_hosts)) as found:
        yield found


def state(host: Host) -> set[str]:
    """The parts of STATE that exist on a host."""
    script = "\n".join(f"if {command} | grep -q .; then echo {name}; fi" for name, command in STATE.items())
    return set(remote.output(host, script).splitlines())


def set_mode(site: Site, mode: str) -> float:
    """Run cluster.yml, and return its duration."""
    variables = {"kube_proxy_mode": mode, "host_rollout_timeout": round(SETTLED * PATIENCE)}
    modules = render("node", "__node_ipvs_modules")
    variables["__node_ipvs_modules"] = f"{{{{ [] if inventory_hostname == 'cp1' else {modules} }}}}"  # see KUBE_PROXY
    outcome, errors = site.run("cluster.yml", f"--extra-vars={json.dumps(variables)}", minutes=30)
    assert errors == ""
    return outcome.seconds


def wait_for_services(worker: Host, pods: NetworkPods, expected: set[str]) -> None:
    """Wait until the worker has the expected state and its pod reaches the Service."""
    (pod,) = (pod for pod in pods.pods if pod.node == worker.name)

    def missing() -> str:
        if (found := state(worker)) != expected:
            return f"{worker.name} has {sorted(found)}"
        # Resolving the name uses a UDP Service.
        return "".join(pods.dial(pod, target, pods.service_port) for target in (*pods.service_addresses, SERVICE_NAME))

    wait_until(missing, timeout=SETTLED, what="Services on the worker", interval=5)


def test_ipvs_forwards_to_a_service(site: Site, pods: NetworkPods) -> None:
    worker = site.inventory.hosts["w1"]
    wait_for_services(worker, pods, STATE.keys() - {"nftables rules"})
    service = f"{pods.service_addresses[0]}:{pods.service_port}"
    command = f"ipvsadm --list --numeric --stats --exact --tcp-service {service} | awk '/^TCP/ {{print $3}}'"

    def idle() -> str:
        return "" if int(remote.output(worker, command)) else "no connections"

    wait_until(idle, timeout=SETTLED, what="IPVS to count the connections", interval=2)


def test_nftables_replaces_ipvs_without_a_reboot(site: Site, pods: NetworkPods, figure: Figure) -> None:
    worker = site.inventory.hosts["w1"]
    assert "IPVS services" in state(worker)
    seconds = set_mode(site, "nftables")
    wait_for_services(worker, pods, {"nftables rules"})
    figure(f"kube-proxy changed from ipvs to nftables in {seconds:.0f} s")
