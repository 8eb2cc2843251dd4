# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which hosts need a task for the renewal timer, and which ones cluster.yml renews."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._lifecycle import renewal_timer
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

DAY = 86400


def selected(cluster: World, group: str = "quorum_renewal_timer") -> list[str]:
    return [host for host, plan in cluster.plan()["hosts"].items() if group in plan["groups"]]


def expiring(**days_left: float) -> World:
    cluster = deployed()
    for host, days in days_left.items():
        cluster.facts[host]["next_expiry"] = cluster.facts[host]["epoch"] + days * DAY
    return cluster


def test_control_planes_and_etcd_members_get_the_timer_by_default() -> None:
    assert selected(world()) == ["cp1", "cp2", "cp3"]
    cluster = world().group("etcd", "etcd1", "etcd2", "etcd3")
    assert set(selected(cluster)) == {*cluster.inventory.control_planes, *cluster.inventory.etcd_hosts}


def test_without_a_schedule_only_existing_timers_need_a_task() -> None:
    cluster = deployed().set("kube_renew_schedule", "")
    cluster.facts["cp2"]["timers"] = {"quorum-renew-certs": ""}
    assert selected(cluster) == ["cp2"]


def test_the_lifetime_is_the_inventorys_or_else_the_stored_one() -> None:
    cluster = deployed()
    stored = cluster.facts["cp1"]["cluster"]["cluster_configuration"]
    stored |= {"certificateValidityPeriod": "8760h0m0s", "encryptionAlgorithm": "RSA-2048"}
    assert cluster.plan()["renewal"] == world().plan()["renewal"]  # or the second run would change the timer
    stored["certificateValidityPeriod"] = "48h0m0s"
    assert cluster.plan()["renewal"]["validity"] == "48h0m0s"
    cluster.set("kube_cluster_configuration", {"certificateValidityPeriod": "720h"})
    assert cluster.plan()["renewal"]["validity"] == "720h"


@pytest.mark.parametrize(("validity", "interval"), [("8760h", []), ("48h", ["OnUnitInactiveSec=10800"])])
def test_the_timer_keeps_up_with_a_short_lifetime(validity: str, interval: list[str]) -> None:
    unit = renewal_timer.build("daily", 90, validity, "").timer
    assert [line for line in unit.splitlines() if line.startswith("OnUnitInactiveSec")] == interval


@pytest.mark.parametrize(
    ("days_left", "validity", "hosts"),
    [
        ({"cp1": 91, "cp2": 89}, "8760h", ["cp2"]),
        ({"cp1": 1.9, "cp2": 0.9}, "48h", ["cp2"]),
        ({"cp1": 5, "cp3": -1}, "8760h", ["cp3"]),  # cp1 could not restart while cp3 is down
    ],
)
def test_cluster_yml_renews_what_is_due(days_left: dict[str, float], validity: str, hosts: list[str]) -> None:
    cluster = expiring(**days_left).set("kube_cluster_configuration", {"certificateValidityPeriod": validity})
    assert selected(cluster, "quorum_renew_planned") == hosts


def test_nothing_is_renewed_while_a_control_plane_is_unreachable() -> None:
    cluster = expiring(cp1=5)
    del cluster.facts["cp3"]
    assert selected(cluster, "quorum_renew_planned") == []


@pytest.mark.parametrize(("days", "identity"), [(300, "fetched"), (5, "")])
def test_a_renewed_admin_kubeconfig_is_fetched_in_the_same_run(days: int, identity: str) -> None:
    cluster = expiring(cp1=days)
    cluster.facts["cp1"]["cluster"]["admin"] = "fetched"
    assert cluster.plan()["left_to_hand_over"]["admin"] == identity
