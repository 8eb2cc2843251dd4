# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One cluster on the stand-in for Ubuntu, for all tests, which run in order. KEEP=1 keeps it.

Logs are in build/ubuntu.
"""

import os
import shutil

import pytest

from lab import reboots
from lab.sources import DEFAULT_KUBERNETES, KUBERNETES_BEFORE
from tests.clusters.cluster.test_survival import FAILOVER
from tests.support.clients.shared_address import holders
from tests.support.hosts import remote
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.life import Life
from tests.support.sites.ordinary import OrdinarySite
from tests.support.sites.patching import BOOT_ID
from tests.support.timing import require_within

SYSTEM = "debian13"
PROCESSES = "systemctl show --property=Id,MainPID haproxy keepalived containerd kubelet"
#: Like an update, this replaces the library's files, and runs needrestart.
UPDATE_LIBSSL = "DEBIAN_FRONTEND=noninteractive apt-get install --quiet --yes --reinstall libssl3t64 2>&1"


class UbuntuSite(OrdinarySite):
    watch = Life.watch

    def on_all(self, script):
        return remote.on_all(list(self.inventory.hosts.values()), script, timeout=300)

    def vip_holders(self):
        return holders(self.inventory.load_balancers, self.inventory.variable("kube_api_vip"))


@pytest.fixture(scope="module")
def site():
    logs, lab = ROOT / "build" / "ubuntu", Lab("balanced", "ubuntu", traits="ubuntu")
    shutil.rmtree(logs, ignore_errors=True)  # absent on the first run
    logs.mkdir(parents=True)
    lab.down()
    lab.offer(KUBERNETES_BEFORE, SYSTEM)
    site = UbuntuSite(lab, logs)
    with reboots.enabled(lab.name, list(site.inventory.hosts)):
        yield site
    if not os.environ.get("KEEP"):
        lab.down()


def test_the_hosts_have_the_traits(site):
    script = "sudo --version 2>&1; readlink -f $(which ls); networkctl --no-legend list eth0; cloud-init status"
    for output in site.on_all(script).values():
        assert all(text in output for text in ("sudo-rs", "/coreutils", "configured", "status: done")), output


def test_a_cluster_is_installed(site):
    site.succeed("cluster.yml")
    site.assert_node_ips()
    site.assert_unchanged()


def test_a_restart_of_networkd_costs_at_most_a_failover(site):
    (holder,) = site.vip_holders()
    with site.watch() as watch:
        for host in sorted(site.inventory.hosts.values(), key=lambda host: host.name != holder):
            remote.output(host, "systemctl restart systemd-networkd")
            watch.wait_stable(timeout=60)
        seen = watch.seen()
    print(f"networkd restarted on each host: {seen}")
    assert (len(site.vip_holders()), seen.lost) == (1, ())
    require_within(FAILOVER, seen.longest_gap)
    site.assert_pods_communicate()


def test_an_update_of_libssl_restarts_none_of_the_clusters_services(site):
    before = site.on_all(PROCESSES)
    with site.watch() as watch:
        outputs = site.on_all(UPDATE_LIBSSL)
        watch.wait_stable(timeout=60)
        seen = watch.seen()
    print(f"libssl updated on all hosts at once: {seen}")
    assert all("systemctl restart" in output for output in outputs.values()), outputs
    assert site.on_all(PROCESSES) == before
    assert (len(site.vip_holders()), seen.lost) == (1, ())
    require_within(FAILOVER, seen.longest_gap)


def test_it_is_upgraded(site):
    site.lab.offer(DEFAULT_KUBERNETES, SYSTEM)
    site.succeed("upgrade.yml")
    versions = {node["status"]["nodeInfo"]["kubeletVersion"] for node in site.api.items("/api/v1/nodes")}
    assert versions == {f"v{DEFAULT_KUBERNETES}"}


def test_it_is_patched_with_reboots(site):
    boots = site.on_all(BOOT_ID)
    site.succeed("patch.yml", "--extra-vars=kube_reboot=always")
    assert not set(site.on_all(BOOT_ID).values()) & set(boots.values())
    site.assert_pods_communicate()
    site.assert_no_problems()
