# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Scale from three control planes to five."""

from __future__ import annotations

from tests.support.clients.watch import MAY_FAIL
from tests.support.figures import Figure
from tests.support.inspection import snapshot
from tests.support.sites.life import Life


def test_new_control_planes_join_and_the_other_nodes_keep_running(life: Life, figure: Figure) -> None:
    others = life.inventory.kubernetes_hosts
    before = snapshot.take_of(others)
    life.set_control_planes(*life.every_control_plane)
    outcome, seen = life.watched("cluster.yml")
    figure(f"scaled from 3 to 5 control planes in {outcome.seconds:.0f} s: {seen}")
    assert [outcome.changed.get(host.name, 0) for host in others] == [1, 1, 1, 0, 0]
    life.assert_only_the_node_list_changed(before)
    life.wait_for_versions()
    assert seen.lost == ()
    assert seen.failed_of_4000 <= MAY_FAIL


def test_a_run_after_it_changes_nothing(life: Life) -> None:
    life.unchanged("cluster.yml")
