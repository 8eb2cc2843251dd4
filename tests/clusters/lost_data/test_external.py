# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""External etcd members lose their data, and never vote without the writes that they have acknowledged."""

from __future__ import annotations

import time
from pathlib import Path

import pytest

from tests.support.failures.losing import STACKED as DATA
from tests.support.failures.losing import assert_clients_unaffected, notice
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.site import Site, wait_acknowledged

KILL = "systemctl kill --signal=KILL etcd; systemctl stop etcd\n"
START = "systemctl start --no-block etcd\n"
FREEZE, THAW = "systemctl kill --signal=STOP etcd", "systemctl kill --signal=CONT etcd"
ALONE = 20.0  # seconds to watch two members that must not form a quorum


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    """The cluster. Stacked etcd has separate tests."""
    if not inventory.group("etcd"):
        pytest.skip("etcd runs on the control planes")
    return Site("external", inventory, scenario_directory)


def test_data_wiped_during_a_network_partition(site: Site, figure: Figure) -> None:
    noticed = notice(site, site.inventory.etcd_hosts[0], f"{KILL}rm -rf {DATA}/*\n{START}", cut=True)
    figure(f"external member, data wiped, partitioned: {noticed}")
    assert_clients_unaffected(noticed)


def test_stale_data(site: Site, figure: Figure) -> None:
    host = site.inventory.etcd_hosts[1]
    remote.output(host, f"{KILL}rm -rf /var/yesterday; cp -a {DATA}/member /var/yesterday\n{START}")
    site.wait_healthy()
    with site.writer("quorum-since") as writer:
        wait_acknowledged(writer, 20)
    noticed = notice(site, host, f"{KILL}rm -rf {DATA}/member; mv /var/yesterday {DATA}/member\n{START}")
    figure(f"external member, data rolled back to an earlier copy: {noticed}")
    assert_clients_unaffected(noticed)


def test_an_empty_member_forms_no_quorum_with_one_that_missed_a_write(site: Site, figure: Figure) -> None:
    wiped, late, whole = site.inventory.etcd_hosts
    remote.output(late, FREEZE)
    with site.writer("quorum-majority") as writer:
        wait_acknowledged(writer, 20)
        remote.on_all([wiped, whole], KILL)
    remote.output(late, f"{THAW}; {KILL}")
    remote.on_all([wiped], f"rm -rf {DATA}/*")
    remote.on_all([wiped, late], START)
    time.sleep(ALONE)
    leaders = remote.output(
        late, "curl --silent http://127.0.0.1:2381/metrics | grep '^etcd_server_has_leader' || true"
    )
    remote.output(whole, START)
    outcome, errors = site.run("cluster.yml")
    assert errors == ""
    site.wait_healthy()
    lost = writer.lost()
    figure(
        f"two of three members, one without data: no leader; healthy {outcome.seconds:.0f} s later, {len(lost)} lost"
    )
    assert "etcd_server_has_leader 1" not in leaders
    assert lost == []


def test_control_planes_get_no_empty_etcd_in_place_of_a_lost_one(site: Site, figure: Figure) -> None:
    hosts = site.inventory.etcd_hosts
    remote.on_all(hosts, f"{KILL}mkdir -p /var/aside; mv {DATA}/member /var/aside/\n{START}")
    try:
        outcome, _errors = site.run("cluster.yml")
        assert (outcome.rc != 0, outcome.changed) == (True, {})
        # The preflight checks refuse the run, or else the etcd role if an API server still reports ready.
        assert "E1013" in site.last_log() or "E2338" in site.last_log()
        assert "run restore.yml" in site.last_log()
    finally:
        remote.on_all(hosts, f"mv /var/aside/member {DATA}/\n{START}")
    seconds = site.wait_healthy()
    figure(
        f"all members without data: refused after {outcome.seconds:.0f} s; healthy {seconds:.0f} s after they came back"
    )


def test_the_next_run_changes_nothing(site: Site) -> None:
    assert site.succeed("cluster.yml").changed == {}
