# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""check.yml names a corrupt etcd member, stacked or external, and cluster.yml replaces it."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.clients import etcd
from tests.support.failures.losing import END_CONTAINER
from tests.support.failures.losing import STACKED as DATA
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory
from tests.support.sites.site import Site, wait_acknowledged
from tests.support.waiting import wait_until

OVERWRITE = f"dd if=/dev/urandom of={DATA}/member/snap/db bs=4096 seek=2 count=500 conv=notrunc status=none\n"
SIGNAL_KUBELET = "systemctl kill kubelet --signal="
RAISE_ALARM = etcd.script("""
member = ask("maintenance/status", {})["header"]["member_id"]
ask("maintenance/alarm", {"action": "ACTIVATE", "memberID": member, "alarm": "CORRUPT"})
""")
COPIES = f"find {DATA} -path '*/member.before-*/snap/db' | wc -l"
PANIC = "{ journalctl -u etcd -n 200; cat /var/log/pods/kube-system_etcd-*/etcd/*.log; } | grep bbolt/internal || true"


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("corruption", inventory, scenario_directory)


def corrupt(site: Site, host: Host, kind: str) -> None:
    if kind == "alarm":
        remote.output(host, RAISE_ALARM)
        return
    if site.inventory.group("etcd"):
        remote.output(host, f"systemctl stop etcd\n{OVERWRITE}systemctl start --no-block etcd")
    else:  # a restarted kubelet may wait two minutes for its API server before it starts etcd
        remote.output(host, f"{SIGNAL_KUBELET}STOP\n{END_CONTAINER}{OVERWRITE}{SIGNAL_KUBELET}CONT")
    wait_until(lambda: "" if remote.output(host, PANIC) else "no panic", timeout=120, what="etcd's crash", interval=2)


@pytest.mark.parametrize(("kind", "index"), [("database", -1), ("alarm", 0)])
def test_a_corrupt_member_is_named_and_replaced(site: Site, kind: str, index: int, figure: Figure) -> None:
    host, report = site.inventory.etcd_hosts[index], site.folder / f"corrupt-{kind}.json"
    copies = int(remote.output(host, COPIES))
    with site.writer(f"corrupt-{kind}") as writer:
        wait_acknowledged(writer, 10)
        corrupt(site, host, kind)
        site.run("check.yml", f"--extra-vars=kube_check_json={report} kube_check_timeout=60")
        outcome = site.succeed("cluster.yml")
        wait_acknowledged(writer, 10)
    figure(f"corrupt member ({kind}): replaced in {outcome.seconds:.0f} s")
    cause = json.loads(report.read_text())["troubles"][0]
    assert (cause["condition"], cause["hosts"], cause["fix"]) == ("EtcdDataIsIntact", [host.name], "run cluster.yml")
    assert f"W1033 {host.name} etcd member: has a corrupt database" in site.last_log()
    assert int(remote.output(host, COPIES)) == copies + 1
    assert writer.lost() == []
