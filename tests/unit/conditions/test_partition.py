# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""check.yml names an etcd member that is cut off, whichever hosts it hears from."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health_model import HealthFacts, Unit
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.control_plane import cut_off
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import World, member


def assert_names(problems, host: str) -> None:
    assert [one.fault.hosts for one in problems if one.condition.name == "EtcdMembersConnect"] == [(host,)]
    everything = [one for root in problems for one in (root, *root.effects)]
    assert {one.fault.hosts for one in everything if one.condition.name.startswith("Etcd")} == {(host,)}
    assert not any("restore" in one.fix for one in everything)


@pytest.mark.parametrize("absence", ["limit", "slow", "no ssh"])
def test_the_minority_alone_proves_no_loss_of_quorum(absence: str) -> None:
    world = World()
    cut_off(world)
    del world.facts["cp1"], world.facts["cp3"]
    errors = {} if absence == "limit" else dict.fromkeys(("cp1", "cp3"), absence)
    cluster = replace(world.cluster, errors=errors, timed_out=frozenset(errors if absence == "slow" else ()))
    assert_names(diagnosis.diagnose(cluster), "cp2")


@pytest.mark.parametrize("version", ["3.7.0", None], ids=["from its peers", "from the control planes too"])
def test_an_external_member_is_cut_off(version: str | None) -> None:
    members = [{**member("e1"), "error": "timed out", "leader": version and "", "version": version}]
    cluster = World().on_control_planes("etcd", {"members": [*members, member("e2"), member("e3")]}).cluster
    hosts = dict.fromkeys(("e1", "e2", "e3"), HealthFacts(services={"etcd": Unit(True, True, 0.0, "")}))
    assert_names(diagnosis.diagnose(replace(cluster, etcd_hosts=tuple(hosts), facts=cluster.facts | hosts)), "e1")


def test_probes_that_the_partition_delays_are_not_blamed_on_load() -> None:
    world = World()
    cut_off(world)
    for host in ("cp1", "cp2", "cp3"):
        world.facts[host]["timed_out"] = ["overlay"]
    assert_names(world.look(), "cp2")
    assert not any("load" in one.fix for one in world.look())
