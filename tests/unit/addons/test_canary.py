# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A DaemonSet's canary is a worker, and a change that cuts it off the pod network goes no further."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons import canary
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import tcp
from ansible_collections.quorum.kubernetes.tests.unit.addons.test_transaction import content, reconcile
from ansible_collections.quorum.kubernetes.tests.unit.fakes.workloads import Cluster, KilledError, daemon_set


def cni(image):
    workload = daemon_set(image, unavailable="50%")
    workload["spec"]["template"]["spec"]["hostNetwork"] = True
    return [workload]


@pytest.fixture
def cluster(monkeypatch):
    made = Cluster(*cni("v1"))
    monkeypatch.setattr(tcp, "connect", made.connect)
    return made


@pytest.mark.parametrize(("control_planes", "node"), [("n1", "n2"), ("n1 n2 n3", "n4"), ("n1 n2 n3 n4", "n1")])
def test_the_canary_is_a_worker_if_there_is_one(cluster, control_planes, node):
    cluster.control_planes = set(control_planes.split())
    with pytest.raises(QuorumError, match="E2763"):
        reconcile(cluster, cni("crashes"))
    assert cluster.disrupted == {node}


def test_a_ready_pod_that_cuts_its_node_off_is_rolled_back(cluster):
    before = content(cluster)
    with pytest.raises(QuorumError, match=r"E2763 node n2 .*network_verify_traffic=false"):
        reconcile(cluster, cni("isolating"))
    assert (cluster.disrupted, content(cluster)) == ({"n2"}, before)
    assert cluster.images() == dict.fromkeys(cluster.nodes, "v1")


@pytest.mark.parametrize("seconds", [1, 4, 12])
def test_a_canary_that_a_killed_run_left_cut_off_is_no_excuse(cluster, seconds):
    before, cluster.kill_at = content(cluster), cluster.now + seconds
    with pytest.raises(KilledError):
        reconcile(cluster, cni("isolating"))
    with pytest.raises(QuorumError, match="E2763 node n2"):
        reconcile(cluster, cni("isolating"))
    assert (cluster.disrupted, content(cluster)) == ({"n2"}, before)


def test_a_good_change_leaves_no_probe_pod(cluster):
    reconcile(cluster, cni("v2"))
    assert cluster.images() == dict.fromkeys(cluster.nodes, "v2")
    assert content(cluster) == content(Cluster(*cni("v2")))


def test_a_network_that_was_unreachable_before_does_not_block_a_change(cluster, monkeypatch):
    monkeypatch.setattr(tcp, "connect", lambda *_address: "timed out")
    assert len(reconcile(cluster, cni("v2"))["warnings"]) == 1
    assert cluster.images() == dict.fromkeys(cluster.nodes, "v2")


def test_one_failed_request_does_not_turn_the_probe_off(cluster, monkeypatch):
    run, errors = cluster.run, [Result(1, "", "failed calling webhook")]

    def flaky(argv, stdin=None, **options):
        return errors.pop() if errors and canary.PROBE_POD in (stdin or "") else run(argv, stdin, **options)

    monkeypatch.setattr(cluster, "run", flaky)
    with pytest.raises(QuorumError, match="E2763 node n2"):
        reconcile(cluster, cni("isolating"))
    assert (errors, cluster.disrupted) == ([], {"n2"})


def test_a_canary_node_that_goes_down_stops_the_rollout(cluster, monkeypatch):
    delete = cluster.kubectl.delete

    def fatal(resource, names, namespace):
        cluster.nodes.update({"n2": "Unknown"} if any("agent-n2" in name for name in names) else {})
        delete(resource, names, namespace)

    monkeypatch.setattr(cluster.kubectl, "delete", fatal)
    with pytest.raises(QuorumError, match="E2763 node n2"):
        reconcile(cluster, cni("crashes"), verify_traffic=False)
    assert cluster.disrupted <= {"n2"}


def test_a_node_that_stays_cut_off_after_the_rollback_is_reported(cluster, monkeypatch):
    monkeypatch.setattr(tcp, "connect", lambda node, _port: "timed out" if node in cluster.disrupted else "")
    with pytest.raises(QuorumError, match="E2767 node n2"):
        reconcile(cluster, cni("isolating"))


def test_the_probe_can_be_turned_off(cluster):
    reconcile(cluster, cni("isolating"), verify_traffic=False)
    assert cluster.images() == dict.fromkeys(cluster.nodes, "isolating")
