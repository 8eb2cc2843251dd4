# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""When certificates, disks and kernel settings become a warning or an error."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import machines
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions.model import ERROR, WARNING
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import DAY, NOW, World, space


@pytest.mark.parametrize(
    ("lifetime", "left", "states"),
    [
        (365, 31, []),
        (365, 15, [WARNING]),
        (365, 13, [ERROR]),
        (3650, 13, [ERROR]),
        (3650, 31, []),
        (2, 1, []),
        (2, 0.1, [WARNING]),
        (2, 0.05, [ERROR]),
    ],
)
def test_days_left_of_a_certificate(lifetime: float, left: float, states: list[str]) -> None:
    world, end = World(), NOW + left * DAY
    world.facts["cp1"]["certificates"] = [{"name": "apiserver", "not_before": end - lifetime * DAY, "not_after": end}]
    assert [fault.state for fault in machines.expiring_certificates(world.cluster)] == states


def test_both_expired_kubelet_certificates_need_one_command() -> None:
    world = World()
    world.facts["w1"]["certificates"] = [
        {"name": name, "not_after": NOW - DAY} for name in ("kubelet-client", "kubelet-server")
    ]
    assert [fault.fix for fault in machines.expiring_certificates(world.cluster)] == [""]  # the condition's


@pytest.mark.parametrize(
    ("available", "inodes", "states"),
    [(2100, 900, []), (1520, 900, [WARNING]), (1490, 900, [ERROR]), (9000, 60, [WARNING]), (1520, 40, [ERROR])],
)
def test_a_disk_is_a_warning_before_evictions_begin(available: int, inodes: int, states: list[str]) -> None:
    world = World()
    world.facts["w1"]["disk_limits"] = {"imagefs.available": "15%"}
    world.facts["w1"]["disk"] = dict.fromkeys(("/", "/var/lib/containerd"), space(10000, available, free=inodes))
    assert [fault.state for fault in machines.full_disks(world.cluster)] == states


def test_a_missing_bridge_sysctl_is_an_error() -> None:
    world = World()
    world.facts["w1"]["forwarding"] = {"ipv4/ip_forward": "1", "bridge/bridge-nf-call-iptables": ""}
    assert [(one.hosts, one.state) for one in machines.disabled_forwarding(world.cluster)] == [(("w1",), ERROR)]
