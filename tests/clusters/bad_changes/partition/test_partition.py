# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The last etcd member is cut off from its peers, but not from the controller."""

from __future__ import annotations

import re
from pathlib import Path

from tests.support.failures.bad_changes import arguments
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, node_ip
from tests.support.runs.playbook import parse_codes
from tests.support.sites.site import Site


def test_a_partition_names_the_member_that_is_cut_off(
    inventory: Inventory, scenario_directory: Path, tmp_path: Path
) -> None:
    site, external = Site("partition", inventory, scenario_directory), inventory.group("etcd")
    *others, member = external or inventory.control_planes
    peers = ",".join(map(node_ip, others))
    rules = f"iptables --{{0}} INPUT -s {peers} -j DROP; iptables --{{0}} OUTPUT -d {peers} -j DROP"

    def run(playbook: str, **variables: object) -> tuple[int, str]:
        outcome, _errors = site.run(playbook, *arguments(site, variables))
        assert re.search(rf"{member.name}\b.* cut off from the quorum", " ".join(site.last_log().split()))
        assert "run restore.yml" not in site.last_log()
        return outcome.rc, site.last_log()

    remote.output(member, rules.format("insert"))
    try:
        backup = {"kube_backup_passphrase": "correct horse battery", "kube_backup_fetch_directory": str(tmp_path)}
        assert run("backup.yml", **backup)[0] == 0
        rc, log = run("check.yml")
        assert (rc, "gathering facts timed out" in log) == (2, False)
        if not external:  # there, cluster.yml first tries to repair the member
            rc, log = run("cluster.yml", kube_scheduler_extra_args=[{"name": "v", "value": "5"}])
            assert (rc, "E1348" in parse_codes(log)) == (2, True)
    finally:
        remote.output(member, rules.format("delete"))
    site.wait_healthy()
