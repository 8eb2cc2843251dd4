# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""After a power loss, the first problem names the command that repairs it."""

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import World, service


@pytest.mark.parametrize("unit", ["containerd", "kubelet"])
def test_a_service_that_crashes_can_be_rebuilt(unit):
    world = World()
    world.facts["w1"]["services"][unit] = service(ready=False, message="panic: invalid page type")
    assert world.look()[0].fix.endswith("run cluster.yml -e kube_rebuild_hosts=w1")


@pytest.mark.parametrize("pods", [["shop/db-0"], []])
def test_the_pods_that_a_dead_node_holds_are_named(pods):
    world = World().kill("w1")
    for facts in world.facts.values():
        (facts.get("cluster") or {}).get("objects", {})["stranded_pods"] = {"w1": pods}
    first = world.look()[0]
    assert ("shop/db-0" in first.fault.message, "kube_confirm_powered_off=w1" in first.fix) == (bool(pods), bool(pods))
