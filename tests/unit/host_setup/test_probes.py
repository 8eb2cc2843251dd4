"""Each probe fails for what it is there to find, and gives the reason that it observed."""

from __future__ import annotations

import json
import socket
import time
from datetime import datetime, timezone
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import options
from ansible_collections.quorum.kubernetes.plugins.module_utils._host_setup import probes
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

LOG = r"""level=warning msg="failed to load plugin" error="an earlier start" id=io.containerd.grpc.v1.cri
level=info msg="starting containerd" version=2.4.3
level=warning msg="failed to load plugin" error="no zfs" id=io.containerd.snapshotter.v1.zfs
level=warning msg="failed to load plugin" error="no runtime \"nvidia\"" id=io.containerd.cri.v1.runtime
level=warning msg="failed to load plugin" error="a dependency failed" id=io.containerd.grpc.v1.cri
"""


def test_a_cri_that_did_not_load_has_the_reason_of_containerds_last_start():
    runner = FakeRunner().on("crictl version", Result(1, "", "unknown service")).on("journalctl", Result(0, LOG))
    assert 'no runtime "nvidia"' in probes.runtime(runner, ["crictl"])


@pytest.mark.parametrize(("pod_network", "namespaces"), [(True, {}), (False, {"network": 2})])
def test_the_sandbox_is_removed_again(pod_network, namespaces):
    def runp(argv, _stdin):
        assert json.loads(Path(argv[-1]).read_text())["linux"]["security_context"]["namespace_options"] == namespaces
        return Result(0, "abc\n")

    runner = FakeRunner().on("runp", runp).on("rmp")
    assert (probes.sandbox(runner, ["crictl"], pod_network), runner.lines()[-1]) == ("", "crictl rmp --force abc")


def test_a_sandbox_that_does_not_start_fails():
    assert probes.sandbox(FakeRunner().on("runp", Result(1, "", "no runc")), ["crictl"], True) == "no runc"


@pytest.mark.parametrize(("age", "changed", "passes"), [(1, 5, True), (5, 1, False), (5, 1e9, True), (60, 1e9, False)])
def test_a_lease_counts_if_it_is_newer_than_the_change_and_has_not_expired(age, changed, passes):
    renewed = datetime.fromtimestamp(time.time() - age, timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
    runner = FakeRunner().on("get lease w1", Result(0, renewed))
    assert (probes.lease(runner, "w1", time.time() - changed) == "") is passes


def test_a_service_has_to_accept_connections(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as server:
        address = f"127.0.0.1:{server.getsockname()[1]}"
        assert probes.service(FakeRunner(), Disk(str(tmp_path)), address) == ""
    assert "refused" in probes.service(FakeRunner(), Disk(str(tmp_path)), address)


def test_haproxy_is_probed_on_every_address_of_its_file(tmp_path, monkeypatch):
    config = tmp_path / "etc/haproxy/haproxy.cfg"
    config.parent.mkdir(parents=True)
    config.write_text("frontend kube_api_clients\n    bind *:6443\n    bind [::]:8443\n")
    monkeypatch.setattr(probes, "api_ready", lambda address: "" if address == "127.0.0.1:6443" else address)
    assert probes.haproxy(Disk(str(tmp_path))) == "[::1]:8443"


@pytest.mark.parametrize(("path", "pulls"), [("/etc/containerd/proxy.env", True), ("/etc/sysctl.d/a.conf", False)])
def test_the_registry_is_only_probed_if_containerd_changes(tmp_path, path, pulls):
    rollout = {name: spec["default"] for name, spec in options.ROLLOUT.items()} | {"cri_socket": "s", "image": "pause"}
    names = [probe.name for probe in probes.of_host(FakeRunner(), Disk(str(tmp_path)), rollout, [path])]
    assert ("image pull" in names) is pulls


def test_a_runtime_that_forgot_all_pods_fails_even_if_it_has_new_ones():
    runner, before = FakeRunner().on("pods", *(Result(0, ids) for ids in ("a b", "b c", "c d", "a"))), set()
    assert [bool(probes.keeps_pods(runner, ["crictl"], before)) for _call in range(4)] == [False, False, True, False]


def test_forwarding_is_probed_before_a_sandbox_can_turn_it_on_again(tmp_path):
    sysctl = tmp_path / "proc/sys/net/ipv4/ip_forward"
    sysctl.parent.mkdir(parents=True)
    sysctl.write_text("1\n")
    options = {"cri_socket": "unix:///cri", "node_name": "w1", "services": []}
    options |= dict.fromkeys(("image", "load_balancer", "api_server"), "")
    first = probes.of_host(FakeRunner(), Disk(str(tmp_path)), options, [])[0]
    assert (first.name, first.run(0)) == ("IPv4 forwarding", "")
    sysctl.write_text("0\n")
    assert "ip_forward" in first.run(0)


def test_the_renew_time_of_a_lease():
    assert [probes.parse_renew_time(text) for text in ("1970-01-01T00:01:00.500000Z", "")] == [60.5, 0]
