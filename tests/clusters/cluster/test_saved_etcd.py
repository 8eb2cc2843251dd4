# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The snapshot timer's service saves the local etcd member."""

from __future__ import annotations

import testinfra.host

from tests.support.figures import Figure
from tests.support.hosts.inventory import Host

UNIT = "quorum-etcd-snapshot"
SAVED = "find /var/backups/kubernetes -name '*.snapshot.tar' -printf '%f %m %s\\n'"


def test_an_etcd_host_takes_a_snapshot_of_its_member(
    etcd_host: Host, system: testinfra.host.Host, figure: Figure
) -> None:
    assert system.check_output(f"systemctl is-active {UNIT}.timer") == "active"
    assert system.check_output(f"systemctl is-enabled {UNIT}.timer") == "enabled"
    before = set(system.check_output(SAVED).splitlines())
    assert before, "cluster.yml has taken no snapshot"
    done = system.run(f"systemctl start {UNIT}.service || journalctl --unit {UNIT}.service --lines 5")
    new = set(system.check_output(SAVED).splitlines()) - before
    assert len(new) == 1, done.stdout
    name, mode, size = new.pop().split()
    assert mode == "600"
    assert name.endswith(f"-{etcd_host.name}.snapshot.tar")
    figure(f"{etcd_host.name} saved an etcd snapshot: {int(size) >> 20} MiB")
