# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Test host_firewall without a firewall, and with a rule that denies cluster traffic."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import network
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import firewall, packet_filter, ufw
from ansible_collections.quorum.kubernetes.plugins.modules.host_firewall import converge
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.network.test_firewall_rules import request
from ansible_collections.quorum.kubernetes.tests.unit.network.test_packet_filter import UFW
from ansible_collections.quorum.kubernetes.tests.unit.network.test_ufw import RULES


@pytest.mark.parametrize("state", ["present", "pruned", "absent"])
def test_a_host_without_a_firewall_is_not_touched(tmp_path: Path, state: str) -> None:
    host, runner = Host(tmp_path), FakeRunner()
    assert not converge(FakeModule({**request("10.0.0.1"), "state": state, "tunnel": None}), runner, host.disk)[
        "changed"
    ]
    assert (runner.lines(), host.files()) == ([], set())


@pytest.mark.parametrize(("chains", "codes"), [(UFW, ["W2953"]), (UFW.replace("dport 22", "dport 10250"), [])])
def test_blocked_traffic_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, chains: str, codes: list[str]
) -> None:
    monkeypatch.setattr(network, "addresses", lambda _runner: [{"interface": "eth0", "address": "10.0.0.9"}])
    host = Host(tmp_path).write(ufw.PROGRAM).write("/etc/ufw/user.rules", RULES)
    runner = FakeRunner().on("ufw status", Result(0, "Status: active\n")).on("nft", Result(0, chains))
    result = converge(FakeModule({**request("10.0.0.2"), "state": "present", "tunnel": None}), runner, host.disk)
    assert [line.split()[0] for line in result["warnings"]] == codes


def test_adding_a_node_tests_only_its_traffic(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(network, "addresses", lambda _runner: [{"interface": "eth0", "address": "10.0.0.9"}])
    monkeypatch.setattr(packet_filter, "refused_by", lambda _chains, _packet: "INPUT")
    blocked = firewall.still_blocked(FakeRunner(), request("10.0.0.1", "10.0.0.2"), request("10.0.0.1"))
    assert {one.split()[-1] for one in blocked} == {"10.0.0.2"}
