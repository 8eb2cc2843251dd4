# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""All etcd members agree on the state of their cluster."""

from __future__ import annotations

from tests.support.clients.etcd import views
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory


def test_every_member_knows_the_same_voters_and_no_learner(inventory: Inventory, figure: Figure) -> None:
    seen = views(inventory)
    members = {host: view.members for host, view in seen.items()}
    figure(f"etcd {', '.join(sorted({view.version for view in seen.values()}))}: {len(members)} members queried")
    first = next(iter(members.values()))
    assert members == dict.fromkeys(members, first)
    assert len(first) == len(inventory.etcd_hosts)
    assert [member for member in first if member.learner] == []


def test_every_member_follows_the_same_leader_without_alarms(inventory: Inventory) -> None:
    seen = views(inventory)
    assert len({view.leader for view in seen.values()}) == 1
    assert next(iter(seen.values())).leader != "0"
    assert {host: view.troubles for host, view in seen.items() if view.troubles} == {}


def test_no_member_was_refused_while_the_cluster_was_built(inventory: Inventory) -> None:
    """After a restart, etcd 3.7 would keep trying to connect to each of them."""
    script = (
        "journalctl --unit etcd --output cat" if inventory.group("etcd") else "cat /var/log/pods/*_etcd-*/etcd/*.log"
    )
    log = remote.output(inventory.etcd_hosts[0], script)
    assert "starting an etcd server" in log
    assert log.count("Validation on configuration change failed") == 0
