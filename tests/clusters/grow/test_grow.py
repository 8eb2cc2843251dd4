# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A running cluster's endpoint moves from its only control plane to load balancers, then to another VIP.

The tests run in order on one cluster, while clients read and write.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from tests.support.clients.kube_api import KubeConfig
from tests.support.clients.shared_address import holders
from tests.support.clients.watch import MAY_FAIL, Watch
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory, endpoint, part, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.inspection import snapshot
from tests.support.runs.killing import kill_before
from tests.support.sites.life import Life
from tests.support.sites.restoring import RestoreSite, passphrase

CONFIRM = "--extra-vars=kube_confirm_endpoint="
ALONE = ("cp1", "w1")
RESTARTS = ("process kube-apiserver", "process etcd")


class Growing(Life, RestoreSite):
    """A cluster whose inventory gets more hosts and a new VIP."""

    def ask(self, *hosts: str, **variables: str) -> None:
        """Limit the inventory to these hosts, if given, and add these variables to the lab's."""
        own = self._whole.path.parent / "group_vars" / "all" / "own.yml"
        own.write_text(yaml.safe_dump(variables), encoding="utf-8")
        self.inventory = part(self._whole, hosts) if hosts else read_inventory(self._whole.path)

    @property
    def clients(self) -> KubeConfig:
        """A kubeconfig for the inventory's current endpoint."""
        return replace(self.config, server=f"https://{endpoint(self.inventory)}")


@pytest.fixture(scope="module")
def site(lab: Lab, inventory: Inventory, scenario_directory: Path) -> Iterator[Growing]:
    """The cluster, built with one control plane and a worker."""
    with passphrase():
        found = Growing(lab, inventory, scenario_directory)
        found.ask(*ALONE, kube_api_vip="")
        found.succeed("cluster.yml")
        yield found


@pytest.fixture(scope="module")
def addresses(inventory: Inventory) -> tuple[str, str]:
    """The lab's VIP, and a second one."""
    first = str(inventory.variable("kube_api_vip"))
    return first, f"{first.rpartition('.')[0]}.9"


def test_nothing_moves_without_a_confirmation(site: Growing, figure: Figure) -> None:
    site.ask()
    figure(f"refused in {site.refused('E0412', 'cluster.yml'):.0f} s")
    site.refused("E0412", "cluster.yml", f"{CONFIRM}192.0.2.1:6443")


def test_one_control_plane_is_scaled_to_three_behind_load_balancers(site: Growing, figure: Figure) -> None:
    old = [site.host("cp1")]
    before = snapshot.take_of(old)
    # cp1 serves alone while five new machines are prepared.
    with site.lab.prioritized("cp1"), Watch(site.config) as watch:
        outcome = site.succeed("cluster.yml", CONFIRM + endpoint(site.inventory))
        seen = watch.seen()
    lines = snapshot.differences(before, snapshot.take_of(old))
    restarts = [line for line in lines if any(name in line for name in RESTARTS)]
    figure(f"scaled from 1 to 3 in {outcome.seconds:.0f} s, {len(restarts)} restarts of API server and etcd: {seen}")
    assert restarts == []
    assert seen.lost == ()
    assert seen.failed_of_4000 <= MAY_FAIL
    assert site.versions() == site.expected_versions()


def test_a_run_after_it_changes_nothing(site: Growing) -> None:
    site.unchanged("cluster.yml")


@pytest.fixture(scope="module")
def old_backup(site: Growing) -> Path:
    """A backup from before the VIP changes."""
    return site.back_up()


@pytest.mark.usefixtures("old_backup")
def test_both_addresses_work_during_a_migration_in_two_runs(
    site: Growing, addresses: tuple[str, str], figure: Figure
) -> None:
    old = site.clients
    site.ask(kube_api_vip=addresses[1])
    with Watch(old) as watch:
        kill_before(
            "Reconfigure existing workers",
            "quorum.kubernetes.worker : Change | Apply the kubelet settings",
            site,
            "cluster.yml",
            CONFIRM + endpoint(site.inventory),
        )
        first = watch.seen()
    assert [len(holders(site.inventory.load_balancers, address)) for address in addresses] == [1, 1]
    with Watch(site.clients) as watch:
        outcome = site.succeed("cluster.yml")  # resuming needs no confirmation
        second = watch.seen()
    figure(f"clients of the old address in a run that was killed: {first}")
    figure(f"clients of the new one in the next run, {outcome.seconds:.0f} s: {second}")
    assert (first.lost, second.lost) == ((), ())
    assert max(first.failed_of_4000, second.failed_of_4000) <= MAY_FAIL
    assert [len(holders(site.inventory.load_balancers, address)) for address in addresses] == [0, 1]
    site.unchanged("cluster.yml")


def test_a_backup_from_before_the_move_is_restored_and_the_cluster_keeps_its_new_address(
    site: Growing, old_backup: Path, figure: Figure
) -> None:
    outcome = site.restore(old_backup)
    figure(f"a backup from before the move restored in {outcome.seconds:.0f} s")
    found = site.api.get("/api/v1/namespaces/kube-public/configmaps/cluster-info")["data"]["kubeconfig"]
    assert f"server: https://{endpoint(site.inventory)}" in found
    site.unchanged("cluster.yml")
