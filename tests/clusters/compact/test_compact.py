# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""On three machines, clients of the virtual IP hardly notice what happens to its holder. The tests run in order."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from lab import reboots
from tests.support.clients import balancers, etcd
from tests.support.clients.probe import ApiProbe
from tests.support.clients.shared_address import holders
from tests.support.clients.watch import STEADY, Watch
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, node_ip
from tests.support.hosts.nodes import Lab
from tests.support.sites.patching import BOOT_ID, PatchSite
from tests.support.waiting import wait_until

FAILOVER_SECONDS = 5.0


@pytest.fixture(scope="module")
def site(inventory: Inventory, lab: Lab, scenario_directory: Path) -> PatchSite:
    site = PatchSite(lab, inventory, scenario_directory)
    site.succeed("cluster.yml")
    return site


def vip_holder(site: PatchSite) -> Host:
    (name,) = holders(site.inventory.load_balancers, site.inventory.variable("kube_api_vip"))
    return site.host(name)


def etcd_leader(site: PatchSite) -> Host:
    (name,) = (name for name, view in etcd.views(site.inventory).items() if view.member == view.leader)
    return site.host(name)


@pytest.fixture
def holder(site: PatchSite) -> Host:
    """The holder of the virtual IP. It is made etcd's leader too, which is the worst case."""
    host = vip_holder(site)
    request = {"targetID": etcd.views(site.inventory)[host.name].member}
    remote.output(etcd_leader(site), etcd.script(f"ask('maintenance/transfer-leadership', {request})"))
    assert etcd_leader(site) == host
    return host


@contextlib.contextmanager
def available(site: PatchSite, figure: Figure, operation: str) -> Iterator[Watch]:
    """At most 1 request in 1,000 may fail during the block, and no write may be lost."""
    with site.watch() as watch:
        yield watch
        seen = watch.seen()
    figure(f"{operation}: {seen.failed} of {seen.sent} requests failed. {seen}")
    assert seen.lost == ()
    assert seen.failed * 1000 <= seen.sent


@contextlib.contextmanager
def powered_off(site: PatchSite, host: Host) -> Iterator[None]:
    remote.forget(host)
    site.lab.node("kill", host.name)
    try:
        yield
    finally:
        site.lab.node("start", host.name)
        site.wait_healthy()


def test_flannel_does_not_take_the_virtual_ip_for_the_node_ip(site: PatchSite, holder: Host) -> None:
    key = "flannel.alpha.coreos.com/public-ip"
    site.kubectl(f"annotate node {holder.name} {key}-")
    site.kubectl(f"--namespace=kube-flannel delete pods --field-selector=spec.nodeName={holder.name}")

    def address() -> str:
        return str(site.node(holder)["metadata"]["annotations"].get(key, ""))

    wait_until(lambda: "" if address() else "no annotation", timeout=120, what="the restart of flannel")
    assert address() == node_ip(holder)


def test_the_holder_can_be_powered_off_during_maintenance(site: PatchSite, holder: Host, figure: Figure) -> None:
    maintenance = ("maintenance.yml", f"--extra-vars=kube_maintenance_hosts={holder.name}")
    site.succeed(*maintenance, "--check")
    assert (vip_holder(site), etcd_leader(site), balancers.drained(site.inventory)) == (holder, holder, {})
    # An earlier maintenance was ended with kubectl, which leaves that API server drained.
    earlier = next(name for name in site.inventory.hosts if name != holder.name)
    site.succeed("maintenance.yml", f"--extra-vars=kube_maintenance_hosts={earlier}")
    site.kubectl(f"uncordon {earlier}")
    with available(site, figure, "maintenance of the holder") as watch:
        site.succeed(*maintenance)
        assert holder not in (vip_holder(site), etcd_leader(site))
        assert balancers.drained(site.inventory) == {name: [holder.name] for name in site.inventory.hosts}
        with powered_off(site, holder):
            watch.wait_stable(timeout=60)
            site.unchanged(*maintenance)
        site.succeed(*maintenance, "--tags=end")
    assert (site.cordoned(), balancers.drained(site.inventory)) == (set(), {})


def test_all_hosts_are_patched_and_rebooted(site: PatchSite, figure: Figure) -> None:
    with reboots.enabled(site.lab.name, list(site.inventory.hosts)), available(site, figure, "patching with reboots"):
        boots = site.on_all(BOOT_ID)
        site.succeed("patch.yml", "--extra-vars=kube_reboot=always")
    assert site.rebooted_since(boots) == set(site.inventory.hosts)


def test_a_killed_holder_is_replaced_within_five_seconds(site: PatchSite, holder: Host, figure: Figure) -> None:
    with ApiProbe(site.config.endpoint, site.config.trust()) as probe:
        probe.wait_stable(STEADY, timeout=60)
        begin = time.monotonic()
        with powered_off(site, holder):
            probe.wait_stable(STEADY, timeout=60)
            report = probe.report(begin)
    figure(f"holder and etcd leader killed: {report}")
    assert report.longest_gap < FAILOVER_SECONDS


def test_the_holder_stays_in_service_if_no_other_load_balancer_works(site: PatchSite, holder: Host) -> None:
    first, second = others = [host for host in site.inventory.load_balancers if host.name != holder.name]
    remote.output(first, "systemctl stop haproxy")
    remote.output(second, "systemctl stop keepalived")
    keepalived = remote.output(holder, "systemctl show -P MainPID keepalived")
    try:
        site.refused("E2805", "maintenance.yml", f"--extra-vars=kube_maintenance_hosts={holder.name}")
        site.refused("E2805", "remove_node.yml", f"--extra-vars=kube_remove_hosts={holder.name}")
    finally:
        remote.on_all(others, "systemctl start haproxy keepalived")
    assert (vip_holder(site), remote.output(holder, "systemctl show -P MainPID keepalived")) == (holder, keepalived)


def test_check_reports_an_unreachable_virtual_ip_without_any_worker(site: PatchSite) -> None:
    rule = f"OUTPUT --destination {site.inventory.variable('kube_api_vip')} --protocol tcp --syn --jump REJECT"
    site.on_all(f"iptables --insert {rule}")
    try:
        assert site.warnings()["EndpointAnswers"] == set(site.inventory.hosts)
    finally:
        site.on_all(f"iptables --delete {rule}")


def test_the_holder_is_removed_and_a_new_machine_joins(site: PatchSite, holder: Host, figure: Figure) -> None:
    with available(site, figure, "replacement of the holder"):
        assert site.run("remove_node.yml", f"--extra-vars=kube_remove_hosts={holder.name}")[1] == ""
        site.set_control_planes(*(name for name in site.every_control_plane if name != holder.name))
        site.succeed("cluster.yml")
        successor = vip_holder(site)
        remote.forget(holder)
        site.lab.node("replace", holder.name)
        site.set_control_planes(*site.every_control_plane)
        site.succeed("cluster.yml")
    assert vip_holder(site) == successor
    site.unchanged("cluster.yml")
