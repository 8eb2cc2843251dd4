# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filter only allows more until it is pruned, and what the kernel has decides whether it is up to date."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import firewall, tunnel_filter, ufw
from ansible_collections.quorum.kubernetes.plugins.modules.host_firewall import converge
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeModule, FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.network.test_firewall_rules import request

A, B = "11.0.0.1", "2a00:1::/64"


class Node(Host):
    """A host whose systemd loads the rules, which iptables-save prints with prefix lengths."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.write(tunnel_filter.IPTABLES).write("/proc/net/if_inet6").write(tunnel_filter.UNIT_LINK)
        self.kernel = {"4": "", "6": ""}
        self.runner = FakeRunner().on("systemctl").on("systemctl restart", self._load)
        self.runner.on("iptables-save", lambda *_: Result(0, self.kernel["4"]))
        self.runner.on("ip6tables-save", lambda *_: Result(0, self.kernel["6"]))

    def _load(self, _argv: list[str], _stdin: str | None) -> Result:
        text = self.disk.read(tunnel_filter.RULES).replace(A, f"{A}/32")
        self.kernel = {family: re.sub(f"(?m)^-{family} ", "", text) for family in self.kernel}
        return Result(0)

    def run(self, *sources: str, state: str = "present", port: int = 8472, check: bool = False) -> list[str]:
        tunnel = {"port": port, "clients": ["nodes"], "destinations": ["10.0.0.0/8"]}
        module = FakeModule({**request(*sources), "ports": [], "state": state, "tunnel": tunnel})
        module.check_mode = check
        return converge(module, self.runner, self.disk)["changes"]

    def is_current(self, *sources: str) -> bool:
        desired = tunnel_filter.fingerprint(tunnel_filter.rules(8472, sources, ["10.0.0.0/8"]))
        return tunnel_filter.state(self.runner, self.disk) == {"fingerprint": desired, "has_sources": True}


def test_sources_stay_until_they_are_pruned(tmp_path: Path) -> None:
    node = Node(tmp_path)
    for source, state, expected in ((A, "present", [A]), (B, "present", [A, B]), (B, "pruned", [B])):
        assert node.run(source, state=state, check=True) == node.run(source, state=state) != []
        assert node.is_current(*expected)
        assert node.run(source, state=state) == []


@pytest.mark.parametrize("family", ["4", "6"])
def test_flushed_rules_are_loaded_again(tmp_path: Path, family: str) -> None:
    node = Node(tmp_path)
    node.run(A, B)
    node.kernel[family] = ""
    assert not node.is_current(A, B)
    assert node.run(A, B)
    assert node.is_current(A, B)


def test_rules_that_do_not_load_are_an_error_once_iptables_is_installed(tmp_path: Path) -> None:
    node = Node(tmp_path)
    node.runner = FakeRunner().on("systemctl")
    with pytest.raises(QuorumError, match="E2951"):
        node.run(A)
    node.disk.remove(tunnel_filter.IPTABLES)
    assert node.run(A, B)


@pytest.mark.parametrize(("state", "port"), [("absent", 8472), ("present", 0)])
def test_the_filter_is_removed(tmp_path: Path, state: str, port: int) -> None:
    node = Node(tmp_path)
    node.run(A)
    assert node.run(state=state, port=port)
    assert f"systemctl disable --now {tunnel_filter.UNIT}" in node.runner.lines()
    assert not any(map(node.disk.exists, (tunnel_filter.RULES, tunnel_filter.UNIT_FILE)))


def test_ports_that_were_opened_earlier_stay_open(tmp_path: Path) -> None:
    node = Node(tmp_path)
    record = '{"request": {}, "owned": {"ufw": [["allow", "from", "10.0.0.1"]]}}'
    node.write(ufw.PROGRAM).write(firewall.RECORD, record)
    node.runner.on("ufw status", Result(0, "Status: active\n"))
    node.run(A, state="pruned")
    assert node.disk.read(firewall.RECORD) == record
