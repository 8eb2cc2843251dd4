# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""check.yml quotes the log of an unusable etcd member, and prints the command that replaces it."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health_model import HealthFacts, Unit
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import World, container, ended, member

LOG = "Validation on configuration change failed: membership: ID exists"
REJOIN = "run cluster.yml -e kube_confirm_rejoin="
STUCK = {"error": "timed out", "leader": "3"}


def world_with(**changes: dict[str, object]) -> World:
    members = [{**member(name), **changes.get(name, {})} for name in ("cp1", "cp2", "cp3")]
    world = World().on_control_planes("etcd", {"members": members})
    world.facts["cp2"]["etcd_log"] = LOG
    return world


@pytest.mark.parametrize("leader", ["3", ""], ids=["it follows a leader", "it has none"])
def test_a_running_member_that_serves_no_reads(leader: str) -> None:
    (problem,) = world_with(cp2={**STUCK, "leader": leader}).look()
    assert LOG in problem.fault.detail
    assert problem.fix.endswith(f"{REJOIN}cp2")


def test_a_member_that_crashes() -> None:
    world = world_with(cp2={"error": "refused", "version": None})
    world.facts["cp2"]["containers"] = ended(container("etcd", "kube-system", message="is a directory"))
    (problem,) = world.look()
    assert "is a directory" in problem.fault.detail
    assert problem.fix.endswith(f"{REJOIN}cp2")


def test_an_external_member() -> None:
    members = [{**member("e1"), **STUCK}, member("e2"), member("e3")]
    cluster = World().on_control_planes("etcd", {"members": members}).cluster
    hosts = dict.fromkeys(("e1", "e2", "e3"), HealthFacts(services={"etcd": Unit(True, True, 0.0, "")}, etcd_log=LOG))
    problem = diagnosis.diagnose(replace(cluster, etcd_hosts=tuple(hosts), facts=cluster.facts | hosts))[0]
    assert LOG in problem.fault.detail
    assert problem.fix.endswith(f"{REJOIN}e1")


def test_no_replacement_is_advised_that_the_run_would_not_make() -> None:
    for world in (world_with(cp2=STUCK, cp3=STUCK), world_with(cp2={"alarms": ["NOSPACE"]}), World().kill("cp2")):
        fixes = [one.fix for root in world.look() for one in (root, *root.effects)]
        assert fixes
        assert not any(REJOIN in fix for fix in fixes)
