# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""ufw's rule files and commands."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import ufw
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner
from ansible_collections.quorum.kubernetes.tests.unit.network.test_firewall_rules import request

RULES = """\
### tuple ### allow tcp 10250 0.0.0.0/0 any 10.0.0.1 in comment=6d696e65
### tuple ### deny tcp 10250 0.0.0.0/0 any 10.0.0.2 in
### tuple ### allow tcp 10250 0.0.0.0/0 any 10.0.0.3 in_eth1
### tuple ### route:allow any any 0.0.0.0/0 any 10.244.0.0/16 in
"""


def test_no_rule_of_the_administrator_is_replaced(tmp_path: Path) -> None:
    one = ufw.Ufw(FakeRunner(), Host(tmp_path).write(ufw.PROGRAM).write("/etc/ufw/user.rules", RULES).disk)
    missing = one.needed(request("10.0.0.1", "10.0.0.2", "10.0.0.3", pods="10.244.0.0/16")) - one.read()
    assert set(map(" ".join, missing)) == {
        "allow from 10.0.0.3 to 0.0.0.0/0 port 10250 proto tcp",
        "allow from 10.244.0.0/16 to 0.0.0.0/0",
        "route allow from 0.0.0.0/0 to 10.244.0.0/16",
    }


@pytest.mark.parametrize(("setting", "count"), [("IPV6=yes", 1), ("IPV6=no", 0)])
def test_ipv6_rules_need_ipv6(tmp_path: Path, setting: str, count: int) -> None:
    one = ufw.Ufw(FakeRunner(), Host(tmp_path).write("/etc/default/ufw", setting).disk)
    assert len(one.needed(request("::/0"))) == count


@pytest.mark.parametrize(("error", "match"), [("", ("proto", "vrrp")), ("ERROR: Unsupported protocol 'vrrp'", ())])
def test_the_peer_is_allowed_if_ufw_lacks_vrrp(tmp_path: Path, error: str, match: tuple[str, ...]) -> None:
    one = ufw.Ufw(FakeRunner().on("ufw --dry-run", Result(bool(error), "", error)), Host(tmp_path).disk)
    assert one.needed(request("10.0.0.6", port=0, protocol="vrrp")) == {
        ("allow", "from", "10.0.0.6", "to", "0.0.0.0/0", *match)
    }


def test_a_rule_is_deleted_only_with_our_comment(tmp_path: Path) -> None:
    runner = FakeRunner().on("ufw")
    ufw.Ufw(runner, Host(tmp_path).disk).delete([("route", "allow", "from", "10.244.0.0/16")])
    assert runner.lines() == ["setsid --wait ufw route delete allow from 10.244.0.0/16 comment quorum.kubernetes"]
