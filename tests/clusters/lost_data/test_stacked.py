# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Control planes lose etcd's data through various disk failures, whichever tool wrote the etcd manifest."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.failures.losing import END_CONTAINER, POWER_OFF, POWER_ON, STACKED, assert_clients_unaffected, notice
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.site import Site
from tests.support.waiting import wait_until

# The manifest after a manual kubeadm upgrade, without this collection's patches.
BY_HAND = """
kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system get configmap kubeadm-config \
  --output 'jsonpath={{.data.ClusterConfiguration}}' >/tmp/kubeadm.yaml
{}
kubeadm init phase etcd local --config /tmp/kubeadm.yaml
"""
# Removes the guard that stops such a member from bootstrapping a new cluster.
UNPROTECTED = "sed -i '/initial-cluster-state/,+1d' /tmp/kubeadm.yaml"
IS_READY = "curl --silent --insecure https://127.0.0.1:6443/readyz || true"
CONFIRMED = "--extra-vars=kube_confirm_reset=kubernetes"
FSTAB = f"/dev/disk/by-label/etcd {STACKED} ext4 defaults 0 2"


@pytest.fixture(scope="module")
def site(inventory: Inventory, scenario_directory: Path) -> Site:
    """The cluster. External etcd has separate tests."""
    if inventory.group("etcd"):
        pytest.skip("etcd has hosts of its own")
    return Site("stacked", inventory, scenario_directory)


def test_data_wiped_while_etcd_runs_and_its_container_exits(site: Site, figure: Figure) -> None:
    noticed = notice(site, site.inventory.control_planes[1], f"rm -rf {STACKED}/*\n{END_CONTAINER}")
    figure(f"joined member, data wiped while it ran: {noticed}")
    assert_clients_unaffected(noticed)


def test_a_new_disk_after_a_manual_upgrade(site: Site, figure: Figure) -> None:
    host = site.inventory.control_planes[2]
    remote.output(host, BY_HAND.format(""), timeout=300)
    site.wait_healthy()
    noticed = notice(site, host, f"{POWER_OFF}rm -rf {STACKED}/*; mkdir {STACKED}/lost+found\n{POWER_ON}", cut=True)
    figure(f"manifest written by hand, new disk, partitioned: {noticed}")
    assert_clients_unaffected(noticed)


def test_an_unmounted_disk_is_reported_and_nothing_is_changed(site: Site, figure: Figure) -> None:
    host = site.inventory.control_planes[1]
    # Its mount point is moved aside, because a lab node could not remount it.
    unmount = f"mkdir -p /mnt/etcd; mount --bind {STACKED} /mnt/etcd; umount {STACKED}; echo '{FSTAB}' >>/etc/fstab\n"
    mount = f"mount --bind /mnt/etcd {STACKED}; sed -i '\\,{STACKED},d' /etc/fstab\n"
    remote.output(host, f"{POWER_OFF}{unmount}{POWER_ON}")
    try:
        outcome, _errors = site.run("cluster.yml")
    finally:
        remote.output(host, mount)
    assert (outcome.rc != 0, outcome.changed) == (True, {})
    assert f"is unavailable: {STACKED}" in site.last_log()
    seconds = site.wait_healthy()
    figure(
        f"disk not mounted: refused after {outcome.seconds:.0f} s, nothing changed; healthy {seconds:.0f} s after mount"
    )


def test_stale_data(site: Site, figure: Figure) -> None:
    host = site.inventory.control_planes[2]
    with site.writer("quorum-since"):
        remote.output(host, f"{POWER_OFF}rm -rf /mnt/yesterday; cp -a {STACKED}/member /mnt/yesterday\n{POWER_ON}")
        site.wait_healthy()
    loss = f"{POWER_OFF}rm -rf {STACKED}/member; mv /mnt/yesterday {STACKED}/member\n{POWER_ON}"
    noticed = notice(site, host, loss)
    figure(f"data rolled back to an earlier copy: {noticed}")
    assert_clients_unaffected(noticed)


def test_a_second_empty_cluster_is_reported_and_removed(site: Site, figure: Figure) -> None:
    host = site.inventory.control_planes[1]
    remote.output(host, BY_HAND.format(UNPROTECTED), timeout=300)
    site.wait_healthy()
    remote.output(host, f"{POWER_OFF}rm -rf {STACKED}/*\n{POWER_ON}")
    wait_until(
        lambda: "" if remote.output(host, IS_READY) == "ok" else "not ready", timeout=300, what="the empty cluster"
    )
    outcome, _errors = site.run("cluster.yml")
    assert (outcome.rc != 0, outcome.changed) == (True, {})
    assert f"run reset.yml --limit {host.name}, then run cluster.yml" in site.last_log()
    _outcome, errors = site.run("reset.yml", "--limit", host.name, CONFIRMED)
    assert errors == ""
    repair = site.succeed("cluster.yml")
    took = f"refused after {outcome.seconds:.0f} s, joined in {repair.seconds:.0f} s"
    figure(f"an empty cluster beside the running one: {took}")


def test_the_next_run_changes_nothing(site: Site) -> None:
    assert site.succeed("cluster.yml").changed == {}
