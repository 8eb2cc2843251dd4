# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which zones of firewalld get which rules."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network.firewalld import (
    PERMANENT,
    PROGRAM,
    RUNTIME,
    Firewalld,
)
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.network.test_firewall_rules import request

RULE = 'rule family="ipv4" source address="10.0.0.1" port port="10250" protocol="tcp" accept'
ZONES = f"""\
drop (active)
  target: DROP
  sources: 192.0.2.0/24

internal (active)
  target: default
  sources: 10.1.0.0/16

work (active)
  target: default
  interfaces: eth0
  rich rules:
\t{RULE}
"""


def loaded(root: Path, status: int = 0) -> tuple[Firewalld, FakeRunner]:
    runner = FakeRunner().on("systemctl", Result(status)).on("--zone=work").on("--list-all-zones", Result(0, ZONES))
    runner.on("--permanent --list-all-zones", Result(0, ZONES.replace("eth0", "")))
    one = Firewalld(runner.on("--get-default-zone", Result(0, "public\n")), Host(root).write(PROGRAM).disk)
    one.read()
    runner.calls.clear()
    return one, runner


@pytest.mark.parametrize(
    ("source", "interface", "zones"),
    [
        ("10.0.0.1", "eth0", []),
        ("10.0.0.1", "eth1", ["public"]),
        ("fd00::1", "eth0", ["work"]),
        ("10.1.0.1", "eth0", ["work", "internal"]),
        ("0.0.0.0/0", "eth0", ["work", "internal"]),
    ],
)
def test_rules_go_to_the_zones_that_get_the_packets(
    tmp_path: Path, source: str, interface: str, zones: list[str]
) -> None:
    one = loaded(tmp_path)[0]
    missing = one.needed({**request(source), "interfaces": [interface]}) - one.read()
    assert {entry[:2] for entry in missing} == {(config, zone) for config in (RUNTIME, PERMANENT) for zone in zones}


def test_pods_are_trusted_unless_they_have_a_zone(tmp_path: Path) -> None:
    one = loaded(tmp_path)[0]
    missing = one.needed(request(pods="10.1.0.0/16 fd10::/56")) - one.read()
    assert missing == {(config, "trusted", "source", "fd10::/56") for config in (RUNTIME, PERMANENT)}


def test_a_permanent_rule_of_the_administrator_stays_in_effect(tmp_path: Path) -> None:
    one, runner = loaded(tmp_path)
    one.delete([(RUNTIME, "work", "rich-rule", RULE)])
    assert runner.lines() == []
    one.delete([(config, "work", "rich-rule", RULE) for config in (RUNTIME, PERMANENT)])
    assert len(runner.lines()) == 2


def test_a_stopped_firewalld_is_changed_offline(tmp_path: Path) -> None:
    one, runner = loaded(tmp_path, status=3)
    one.delete([(PERMANENT, "work", "rich-rule", RULE)])
    assert runner.lines() == [f"firewall-offline-cmd --zone=work --remove-rich-rule={RULE}"]
