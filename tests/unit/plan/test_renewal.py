# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which hosts need a task for the renewal timer."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world


def selected(cluster: World) -> list[str]:
    return [host for host, plan in cluster.plan()["hosts"].items() if "quorum_renewal_timer" in plan["groups"]]


def test_new_control_planes_get_the_timer() -> None:
    assert selected(world().set("kube_renew_schedule", "daily")) == ["cp1", "cp2", "cp3"]


def test_without_a_schedule_only_existing_timers_need_a_task() -> None:
    cluster = deployed()
    cluster.facts["cp2"]["timers"] = {"quorum-renew-certs": ""}
    assert selected(cluster) == ["cp2"]
