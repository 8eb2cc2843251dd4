# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""With flannel, a NetworkPolicy holds from a pod's first packet, whatever happens to kube-router or the node.

Clients and server share a node, because only that node's rules stand between them. The tests run in order.
"""

import time

import pytest

from tests.support.clients.pods import FOLDER, IMAGE, NAMESPACE, NetworkPods
from tests.support.hosts import remote
from tests.support.hosts.inventory import node_ip, node_name
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

POLICY = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "isolated"},
    "spec": {"podSelector": {"matchLabels": {"isolated": "true"}}, "policyTypes": ["Egress"]},
}


@pytest.fixture(scope="module")
def site(inventory, scenario_directory):
    return Site("policies", inventory, scenario_directory)


@pytest.fixture(scope="module")
def worker(inventory):
    return inventory.group("kube_node")[-1]


@pytest.fixture(scope="module")
def servers(inventory, api, worker):
    """host:port of a pod on the worker, for each IP family."""
    with NetworkPods(api, len(inventory.kubernetes_hosts)) as pods:
        api.apply(f"/apis/networking.k8s.io/v1/namespaces/{NAMESPACE}/networkpolicies/isolated", POLICY)
        (server,) = [pod for pod in pods.pods if pod.node == node_name(worker)]
        yield [f"[{address}]:{pods.port}" for address in server.addresses]


@pytest.fixture
def start(api, worker):
    def start_pod(script, *, isolated, restart="Never"):
        name = f"client-{time.monotonic_ns()}"
        container = {"name": "client", "image": IMAGE, "command": ["sh", "-c", script]}
        spec = {"nodeName": node_name(worker), "containers": [container], "restartPolicy": restart}
        metadata = {"name": name, "labels": {"isolated": str(isolated).lower()}}
        document = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
        api.apply(f"{FOLDER}/pods/{name}", document | {"spec": spec | {"terminationGracePeriodSeconds": 0}})
        return f"{FOLDER}/pods/{name}"

    return start_pod


@pytest.fixture
def first_connections(api, start, servers):
    """Whether a new pod's only attempt succeeds, in each IP family."""

    def connect(*, isolated):
        pods = [start(f"/agnhost connect --timeout=8s '{one}'", isolated=isolated) for one in servers]

        def phases():
            return {api.get(pod)["status"]["phase"] for pod in pods}

        wait_until(lambda: ", ".join(phases() - {"Succeeded", "Failed"}), timeout=60, what="the clients", interval=0.2)
        return phases()

    return connect


def test_the_first_connection_of_a_pod_without_a_policy_is_only_delayed(api, start, servers, figure):
    pods = [start(f"time /agnhost connect --timeout=8s '{one}'", isolated=False) for one in servers]
    for pod in pods:
        wait_until(lambda pod=pod: api.get(pod)["status"]["phase"].replace("Succeeded", ""), timeout=60, what=pod)
    figure(f"first connection of a new pod: {[api.get(f'{pod}/log').splitlines()[0].split()[-1] for pod in pods]}")


def test_the_first_connection_of_an_isolated_pod_fails(first_connections):
    assert first_connections(isolated=True) == {"Failed"}


def test_a_new_pod_stays_isolated_while_kube_router_hangs(first_connections, worker):
    remote.output(worker, "pkill -STOP -x kube-router")
    try:
        assert first_connections(isolated=True) == {"Failed"}
    finally:
        remote.output(worker, "pkill -CONT -x kube-router")


def test_a_running_pod_stays_isolated_through_a_crash_of_kube_router_and_a_reboot(site, start, servers, worker, lab):
    target = f"{node_ip(site.inventory.control_planes[0])}:22"
    loop = f"while :; do /agnhost connect --timeout=200ms {target} && echo CONNECTED; sleep 0.05; done"
    pod = start(loop, isolated=True, restart="Always")

    def assert_refused(restarts):
        def missing():
            status = (site.api.get(pod)["status"].get("containerStatuses") or [{}])[0]
            if (status.get("restartCount"), status.get("ready")) != (restarts, True):
                return f"its status is {status.get('state')}"
            return "" if "REFUSED" in site.api.get(f"{pod}/log") else "no connection was refused yet"

        wait_until(missing, timeout=120, what="the isolated pod", interval=1)
        assert "CONNECTED" not in site.api.get(f"{pod}/log")

    assert_refused(0)
    remote.output(worker, "pkill -KILL -x kube-router; sleep 1; until pgrep -x kube-router; do sleep 1; done; sleep 3")
    assert_refused(0)
    remote.forget(worker)
    lab.node("kill", worker.name)
    lab.node("start", worker.name)
    assert_refused(1)
    site.api.delete(pod)


def test_the_rules_return_after_they_were_flushed(site, servers, worker):
    remote.output(worker, "iptables -F; iptables -X")
    check = "iptables -S KUBE-NEW-PODS | grep -q DROP && iptables -S FORWARD | grep -q KUBE-ROUTER"
    wait_until(lambda: "not yet" * remote.run(worker, check).rc, timeout=90, what="the rules", interval=2)
    site.succeed("check.yml")


def test_one_line_turns_them_off_and_on_again(site, start, servers):
    script = f"/agnhost connect --timeout=8s {node_ip(site.inventory.control_planes[0])}:22"
    for value, phase in (("false", "Succeeded"), ("true", "Failed")):
        site.succeed("cluster.yml", f"--extra-vars=kube_network_policies={value}")
        pod = start(script, isolated=True)
        wait_until(
            lambda pod=pod, phase=phase: site.api.get(pod)["status"]["phase"].replace(phase, ""), timeout=60, what=phase
        )
