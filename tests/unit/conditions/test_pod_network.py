# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What check.yml concludes from the state of the tunnel."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import network
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world as inventory_world
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.network import cut
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import NODES, World


@pytest.mark.parametrize("dns", ["", "connection rejected (possibly no CoreDNS pod is ready)"])
def test_a_host_firewall_that_admits_only_ping_is_no_fault(dns: str) -> None:
    world = World()
    cut(("w1", "cp1"), fact="only_ping")(world)
    world.facts["w1"]["dns"] = dns
    assert list(network.broken_overlay(world.cluster)) == []


@pytest.mark.parametrize(("unmanaged", "expected"), [({}, len(NODES)), ({"plugin": "flannel"}, 0)])
def test_the_interface_may_be_missing_on_all_nodes(unmanaged: dict[str, str], expected: int) -> None:
    world = World().on_control_planes("unmanaged_cni", unmanaged)
    world.inventory = inventory_world().inventory
    for host in NODES:
        world.facts[host]["overlay"].update(address="", routes=[])
    assert len(list(network.missing_routes(world.cluster))) == expected
