# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The commands that check.yml prints when etcd has lost quorum."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.health_model import HealthFacts, Unit
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import diagnosis
from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases.control_plane import lose_quorum
from ansible_collections.quorum.kubernetes.tests.unit.conditions.world import World

RESTORE = "run restore.yml -e kube_restore_backup=FILE -e kube_confirm_restore=kubernetes"


def without_api() -> World:
    """No member serves, as after a reboot of the survivor."""
    world = World().on_control_planes("api", "connection refused").on_control_planes("objects", None)
    for facts in world.facts.values():
        facts["endpoint"] = "connection refused"
    return world.on_control_planes("etcd", {"members": []})


def test_unreachable_hosts_are_started_or_confirmed_as_lost() -> None:
    world, lost = World(), "-e kube_confirm_lost=cp2,cp3"
    lose_quorum(world)
    fix = world.look()[0].fix
    assert fix.startswith("make cp2, cp3 reachable")
    assert fix.endswith(f"run backup.yml -e kube_backup_from_member=cp1 {lost}, then {RESTORE} {lost}")


def test_reinstalled_and_corrupt_hosts_need_no_confirmation() -> None:
    world = without_api()
    world.facts["cp1"]["kubeadm"].update(state="none")
    world.facts["cp2"]["kubeadm"].update(state="partial", data_loss="has a corrupt database")
    assert world.look()[0].fix.endswith(f"kube_backup_from_member=cp3, then {RESTORE}")
    world.facts["cp3"]["kubeadm"].update(state="none")
    assert world.look()[0].fix.endswith(f"is lost, {RESTORE}")


def test_an_external_survivor_is_named() -> None:
    cluster, intact = without_api().cluster, HealthFacts(services={"etcd": Unit(False, True, 0.0, "")})
    members = {"e1": HealthFacts(services={}), "e2": replace(intact, etcd_data_problem="has no data"), "e3": intact}
    problems = diagnosis.diagnose(replace(cluster, etcd_hosts=tuple(members), facts={**cluster.facts, **members}))
    assert problems[0].fix.endswith(f"kube_backup_from_member=e3, then {RESTORE}")
