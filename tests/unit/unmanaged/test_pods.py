# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The user's static pods restart with new credentials, give their virtual IP up, and survive a rejoin."""

import os

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import cleanup
from ansible_collections.quorum.kubernetes.plugins.module_utils._unmanaged import endpoint, pods
from ansible_collections.quorum.kubernetes.tests.unit.unmanaged.node import KUBE_VIP, VIP, Node, kube_vip, pod


@pytest.fixture
def node(tmp_path):
    return Node(tmp_path)


@pytest.fixture
def warnings(monkeypatch):
    found = []
    monkeypatch.setattr(endpoint, "warn", found.append)
    return found


def restart(node):
    return pods.restart_stale(node.runner, node.disk, 60, node.clock.sleep, node.clock)


@pytest.mark.parametrize(
    ("mount", "written", "expected"),
    [
        (paths.ADMIN_CONF, paths.ADMIN_CONF, ["kube-vip"]),
        (paths.PKI, paths.CA_CERTIFICATE, ["kube-vip"]),
        (paths.ADMIN_CONF, paths.CA_CERTIFICATE, []),
        ("/", paths.KUBELET_CERTIFICATE, []),  # the kubelet rotates it
    ],
)
def test_a_pod_restarts_once_if_it_mounts_a_replaced_file(node, mount, written, expected):
    node.write(KUBE_VIP, pod("kube-vip", mount))
    os.utime(node.disk.path(written), (600, 600))
    assert (restart(node), restart(node), node.stops) == (expected, [], len(expected))


def test_a_pod_that_keeps_crashing_stops_the_rollout(node):
    def sleep(seconds):
        node.clock.sleep(seconds)
        node.start()

    os.utime(node.disk.path(paths.ADMIN_CONF), (600, 600))
    with pytest.raises(QuorumError, match=r"E2572 .*kube-vip"):
        pods.restart_stale(node.runner, node.disk, 60, sleep, node.clock)


def test_a_pod_that_did_not_come_back_stops_every_run_until_it_does(node):
    os.utime(node.disk.path(paths.ADMIN_CONF), (600, 600))
    node.on_stop = lambda: None
    for _run in range(2):
        with pytest.raises(QuorumError, match=r"E2572 .*kube-vip"):
            restart(node)
    node.on_stop = node.start
    node.start()
    node.clock.sleep(1)
    assert (restart(node), restart(node)) == (["kube-vip"], [])


def test_a_pod_that_was_down_before_stops_no_run(node):
    os.utime(node.disk.path(paths.ADMIN_CONF), (600, 600))
    node.created = None
    assert (restart(node), endpoint.running_pods(node.runner, node.disk)) == ([], [])


def test_without_crictl_a_pod_counts_as_running(node):
    node.runner.on("crictl ps --output", Result(127, "", "crictl: No such file or directory"))
    assert endpoint.running_pods(node.runner, node.disk) == ["kube-vip"]


def test_only_the_first_document_of_a_manifest_counts(node):
    node.write(KUBE_VIP, f"# generated\n---\n{kube_vip()}---\n{pod('other')}")
    assert pods.read(node.runner, node.disk, KUBE_VIP).name == "kube-vip"
    assert not any(paths.ADMIN_CONF in line for line in node.runner.lines())  # workers have none


def move(node):
    endpoint.move(node.runner, node.disk, lambda _endpoint: "", node.clock.sleep, node.clock)


@pytest.mark.parametrize("needed", [1, 2, 3])
def test_the_address_moves_or_the_run_goes_on_with_a_warning(node, warnings, needed):
    def on_stop():
        node.start()
        if node.stops == needed:
            node.addresses.remove(VIP)

    node.addresses, node.on_stop = ["10.0.0.11", VIP], on_stop
    move(node)
    assert (node.stops, [one[:5] for one in warnings]) == (min(needed, 2), ["W2809"] * (needed > 2))


def test_a_response_is_no_move_if_the_restarted_pod_took_the_address_back(node, warnings):
    def api_problem(_endpoint):
        if node.stops == 1:
            node.addresses = ["10.0.0.11", VIP]
        return ""

    node.addresses, node.on_stop = ["10.0.0.11", VIP], lambda: (node.start(), node.addresses.remove(VIP))
    endpoint.move(node.runner, node.disk, api_problem, node.clock.sleep, node.clock)
    assert (node.stops, node.addresses, warnings) == (2, ["10.0.0.11"], [])


def test_a_failed_move_waits_for_the_pod_that_it_stopped(node, warnings):
    node.addresses, node.on_stop = ["10.0.0.11", VIP], lambda: None
    with pytest.raises(QuorumError, match=r"E2572 .*kube-vip"):
        move(node)
    assert warnings == []


def test_the_only_address_of_a_second_interface_is_not_virtual(node):
    assigned = '[{"ifname": "eth1", "addr_info": [{"local": "%s", "prefixlen": 24}]}]'
    node.runner.on("ip address show", Result(0, assigned % VIP))
    assert endpoint.held(node.runner, node.disk) == []


@pytest.mark.parametrize(
    ("manifest", "server", "addresses"),
    [
        (kube_vip(), VIP, []),
        (kube_vip(address="10.0.0.200"), VIP, [VIP]),
        (pod("kube-vip", args=[VIP]), VIP, [VIP]),
        (kube_vip(address="10.0.0.11"), "10.0.0.11", []),
    ],
    ids=["a standby", "another address", "a pod that cannot assign addresses", "the node's own address"],
)
def test_other_pods_and_addresses_are_left_alone(node, manifest, server, addresses):
    node.write(KUBE_VIP, manifest).write(paths.ADMIN_CONF, f"    server: https://{server}:6443\n")
    node.addresses += addresses
    move(node)
    endpoint.release(node.runner, node.disk)
    assert (node.stops, [line for line in node.runner.lines() if "delete" in line]) == (0, [])


def test_an_address_that_cannot_be_deleted_has_its_own_code(node):
    node.addresses.append(VIP)
    node.runner.on("ip address delete", Result(2, "", "Operation not permitted"))
    node.on_stop = lambda: None
    with pytest.raises(QuorumError, match="E2127"):
        endpoint.release(node.runner, node.disk)


def test_keepalived_names_the_address_in_its_own_file(node):
    node.write(KUBE_VIP, pod("kube-vip", "/etc/keepalived", securityContext={"privileged": True}))
    node.write("/etc/keepalived/keepalived.conf", f"virtual_ipaddress {{\n {VIP}/24\n}}")
    assert [one.name for one in endpoint.serving_pods(node.runner, node.disk)] == ["kube-vip"]


class Kubeadm:
    """kubeadm reset empties the manifest directory, and may then be killed."""

    log_path = ""

    def __init__(self, disk, is_killed):
        self._disk, self._is_killed = disk, is_killed

    def run(self, *_arguments):
        self._disk.empty(paths.MANIFESTS)
        if self._is_killed:
            raise KeyboardInterrupt
        return Result(0)


@pytest.mark.parametrize("is_killed", [False, True])
def test_a_rejoin_keeps_the_manifest_and_releases_the_address(node, is_killed):
    node.write(KUBE_VIP, kube_vip(paths.SUPER_ADMIN_CONF)).addresses.append(VIP)
    node.runner.on("kubeadm version", Result(0)).on("ip address delete", Result(0))
    node.on_stop = lambda: None
    assert f"virtual IP {VIP}" in cleanup.find(node.runner, node.disk).describe()
    if is_killed:
        with pytest.raises(KeyboardInterrupt):
            cleanup.reset_for_rejoin(node.runner, node.disk, Kubeadm(node.disk, True), 60)
    cleanup.reset_for_rejoin(node.runner, node.disk, Kubeadm(node.disk, False), 60)
    assert node.disk.names(paths.MANIFESTS) == ["kube-vip.yaml"]
    assert (node.disk.read(KUBE_VIP), node.disk.exists(cleanup.SAVED_MANIFESTS)) == (kube_vip(), False)
    assert f"ip address delete {VIP}/32 dev eth0" in node.runner.lines()
