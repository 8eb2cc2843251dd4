# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Machines with names, 127.0.1.1 and two interfaces keep their node IPs. The tests run in order."""

import re

import pytest

from lab import cluster
from lab.topology import address
from tests.support.hosts import remote
from tests.support.sites.ordinary import OrdinarySite
from tests.support.sites.restoring import passphrase


@pytest.fixture(scope="module")
def site(lab, scenario_directory):
    return OrdinarySite(lab, scenario_directory)


def test_the_installation_uses_the_network_of_the_vip(site):
    for host in site.inventory.kubernetes_hosts:
        assert remote.output(host, f"getent hosts {host.variables['ansible_host']}").split()[0] == "127.0.1.1"
    site.succeed("cluster.yml")
    site.assert_node_ips()


def test_a_second_run_changes_nothing(site):
    site.assert_unchanged()


def test_the_cluster_survives_a_reboot_of_every_node(site):
    site.reboot(site.lab)
    site.assert_pods_communicate()


def test_a_backup_is_restored(site):
    with passphrase():
        backup = site.back_up()
        assert site.write_since()
        site.restore(backup)
    site.assert_node_ips()


def test_ansible_host_moves_to_the_second_network_and_nothing_changes(site):
    machines, text = cluster.load(site.lab.name), site.inventory.path.read_text()
    second = {node.name: address(machines.second_network, node.host_number) for node in machines.topology.nodes}
    site.inventory.path.write_text(
        re.sub(r"ansible_host=(\w+)\S*", lambda found: f"ansible_host={second[found[1]]}", text)
    )
    try:
        site.assert_unchanged("W1039")  # the restore has kept the old data
    finally:
        site.inventory.path.write_text(text)
    assert all(f"<{ip}> SSH: EXEC" in site.last_log() for ip in second.values())
