# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The control plane that initialized the cluster is lost and replaced."""

from __future__ import annotations

import pytest

from tests.support.clients.watch import MAY_FAIL, Seen
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host
from tests.support.inspection import snapshot
from tests.support.sites.life import Life

FAILOVER = 20.0  # seconds; a loose limit for the loss of etcd's leader on a busy machine
REPLACED = 300.0  # seconds


@pytest.fixture(scope="module")
def victim(life: Life) -> Host:
    return life.inventory.control_planes[0]


@pytest.fixture(scope="module")
def loss(life: Life, victim: Host) -> Seen:
    """The clients' results during the power loss."""
    remote.forget(victim)
    with life.watch() as watch:
        life.lab.node("kill", victim.name)
        watch.wait_stable(timeout=90)
        return watch.seen()


def test_no_write_is_lost_with_a_control_plane(loss: Seen, victim: Host, figure: Figure) -> None:
    figure(f"{victim.name} killed: {loss}")
    assert loss.acknowledged
    assert loss.lost == ()
    assert loss.longest_gap < FAILOVER


@pytest.mark.usefixtures("loss")
def test_a_change_that_would_break_quorum_is_refused(life: Life, victim: Host, figure: Figure) -> None:
    """Each removal alone is safe, but together they would leave one healthy and one dead member."""
    hosts = ",".join(life.every_control_plane[1:-1])
    seconds = life.refused("E1003", "remove_node.yml", f"--extra-vars=kube_remove_hosts={hosts}")
    figure(f"removing {hosts} while {victim.name} is dead is refused after {seconds:.0f} s")


def test_it_is_replaced_within_five_minutes(life: Life, victim: Host, figure: Figure) -> None:
    others = [host for host in life.inventory.kubernetes_hosts if host != victim]
    life.lab.node("replace", victim.name)
    before = snapshot.take_of(others)
    outcome, seen = life.watched("cluster.yml")
    figure(f"{victim.name} replaced under its name and address in {outcome.seconds:.0f} s: {seen}")
    assert outcome.seconds < REPLACED
    assert snapshot.differences(before, snapshot.take_of(others)) == []
    life.wait_for_versions()
    assert seen.lost == ()
    assert seen.failed_of_4000 <= MAY_FAIL


def test_a_run_after_it_changes_nothing(life: Life) -> None:
    life.unchanged("cluster.yml")
