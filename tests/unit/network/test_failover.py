# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Handing over the virtual IP."""

from __future__ import annotations

import json
import select
import socket
from contextlib import nullcontext

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import balancer_files, failover
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


def test_keepalived_starts_again_if_no_peer_takes_over(tmp_path) -> None:
    runner = FakeRunner().on("systemctl")
    with pytest.raises(QuorumError, match="E2805"):
        failover.leave(runner, Disk(str(tmp_path)), [], lambda: "no route to host", timeout=0)
    assert [call.argv[1] for call in runner.calls] == ["stop", "start"]


def load_balancer(tmp_path, vip="10.0.0.10/24"):
    files = {
        balancer_files.HAPROXY: "frontend kube_api_clients\n    bind *:8443\n",
        balancer_files.KEEPALIVED: f"vrrp_instance kube_api {{\n virtual_ipaddress {{\n # API\n {vip} dev eth0\n}}\n}}",
    }
    for path, text in files.items():
        (tmp_path / path[1:]).parent.mkdir(parents=True)
        (tmp_path / path[1:]).write_text(text)
    return Disk(str(tmp_path))


def with_address(*in_turn):
    answers = [Result(0, json.dumps([{"addr_info": [{"local": address}]}])) for address in in_turn]
    return FakeRunner().on("ip", *answers).on("systemctl")


def verbs(runner):
    return [call.argv[1] for call in runner.calls if call.argv[0] == "systemctl"]


@pytest.mark.parametrize(
    ("configured", "assigned", "endpoint"),
    [("10.0.0.10/24", "10.0.0.10", "10.0.0.10:8443"), ("FD00:0::10/64", "fd00::10", "[fd00::10]:8443")],
)
def test_the_holder_hands_over_and_becomes_a_backup(tmp_path, monkeypatch, configured, assigned, endpoint):
    quiesced = []
    monkeypatch.setattr(failover, "ignoring_connections", lambda held: nullcontext(quiesced.append(held)))
    monkeypatch.setattr(failover, "IN_FLIGHT_SECONDS", 0)
    runner, problems = with_address(assigned, "10.0.0.11"), {"down": "refused", "up": "", endpoint: ""}
    assert failover.hand_over(runner, load_balancer(tmp_path, configured), ["down", "up"], problems.pop, False) == [
        endpoint
    ]
    assert (verbs(runner), problems, quiesced) == (["stop", "start"], {}, [endpoint])


@pytest.mark.parametrize(
    ("assigned", "check_mode", "moved"), [("10.0.0.11", False, []), ("10.0.0.10", True, ["10.0.0.10:8443"])]
)
def test_keepalived_keeps_running_on_a_backup_and_in_check_mode(tmp_path, assigned, check_mode, moved):
    runner = with_address(assigned)
    assert failover.hand_over(runner, load_balancer(tmp_path), ["up"], lambda _: "", check_mode) == moved
    assert verbs(runner) == []


@pytest.mark.parametrize("peers", [[], ["10.0.0.12:8443"]])
def test_the_last_working_load_balancer_keeps_the_virtual_ip(tmp_path, peers):
    runner = with_address("10.0.0.10")
    with pytest.raises(QuorumError, match="E2805"):
        failover.hand_over(runner, load_balancer(tmp_path), peers, lambda _: "refused", False)
    assert verbs(runner) == []


def test_new_connections_are_delayed_and_open_ones_keep_working():
    with socket.create_server(("", 0), reuse_port=True) as server, socket.socket() as late:
        address = ("127.0.0.1", server.getsockname()[1])
        with socket.create_connection(address) as early, server.accept()[0] as accepted:
            with failover.ignoring_connections("{}:{}".format(*address)):
                late.setblocking(False)
                late.connect_ex(address)
                early.sendall(b"x")
                assert accepted.recv(1) == b"x"
                assert select.select([server], [late], [], 0.2) == ([], [], [])
            assert select.select([server], [], [], 10)[0] == [server]
