# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The command that check.yml prints replaces a member whose damage no rule recognizes."""

from __future__ import annotations

import re
from pathlib import Path

from tests.support.clients.etcd import views
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.site import Site, wait_acknowledged
from tests.support.waiting import wait_until

WRITES = 10
DAMAGE = """
set -e
cd /var/lib/etcd/member/snap
mv db db.moved
mkdir db
systemctl kill --signal=KILL etcd || crictl stop --timeout=0 $(crictl ps -q --name '^etcd$')
"""
CAUSE = "failed to open database"


def test_the_printed_command_replaces_an_unusable_member(inventory: Inventory, scenario_directory: Path) -> None:
    site, victim = Site("unusable", inventory, scenario_directory), inventory.etcd_hosts[-1]
    before = views(inventory)[victim.name].member

    def undiagnosed() -> str:
        site.run("check.yml")
        return "" if CAUSE in site.last_log() else site.last_log()

    with site.writer("unusable") as writer:
        wait_acknowledged(writer, WRITES)
        remote.output(victim, DAMAGE)
        wait_until(undiagnosed, timeout=180, what="the member's log in the diagnosis")
        printed = re.search(r"run\s+(cluster\.yml)\s+(-e)\s+(kube_confirm_rejoin=[\w,-]+)", site.last_log())
        assert printed, site.last_log()
        site.succeed(*printed.groups())
        wait_acknowledged(writer, WRITES)
    assert writer.lost() == []
    assert views(inventory)[victim.name].member != before
    remote.output(victim, "ls /var/lib/etcd/member.before-*/snap/db.moved")
    assert site.succeed(*printed.groups()).changed == {}
    assert site.run("check.yml")[1] == ""
