# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The current playbooks work with a cluster and a backup of the commit in QUORUM_RELEASED_COMMIT.

The tests run in order on one cluster.
"""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest

from lab.sources import CONTAINERD, CONTAINERD_BEFORE
from tests.support.clients.kube_api import is_ready
from tests.support.clients.watch import Watch
from tests.support.failures.losing import POWER_OFF, POWER_ON, STACKED, assert_clients_unaffected, notice
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.cpu_priority import prioritize_servers
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.released import ReleasedSite
from tests.support.sites.restoring import RestoreSite, passphrase

MAY_FAIL = 1  # request of each kind while cluster.yml protects three control planes
ETCD_STARTED = """
crictl inspect "$(crictl ps --name '^etcd$' --quiet)" | sed -n 's/^ *"startedAt": "\\(.*\\)",$/\\1/p'
"""


def containerd_versions(site: RestoreSite) -> set[str]:
    """The versions of the containerd daemons that run on the nodes."""
    printed = remote.on_all(site.inventory.kubernetes_hosts, "crictl version | sed -n 's/^RuntimeVersion: *v//p'")
    return {text.strip() for text in printed.values()}


@pytest.fixture(scope="module")
def released(inventory: Inventory, scenario_directory: Path) -> Iterator[ReleasedSite]:
    """The cluster, built by the earlier release."""
    # These commits install containerd 2.3 by default.
    subprocess.run([sys.executable, "-m", "lab", "mirror", "--containerd", CONTAINERD_BEFORE], cwd=ROOT, check=True)
    with passphrase():
        site = ReleasedSite(os.environ["QUORUM_RELEASED_COMMIT"], inventory, scenario_directory)
        site.succeed("cluster.yml")
        yield site


@pytest.fixture(scope="module")
def old_backup(released: ReleasedSite) -> Path:
    """A backup that the earlier release wrote."""
    return released.back_up()


@pytest.fixture(scope="module")
def site(released: ReleasedSite, inventory: Inventory, scenario_directory: Path) -> RestoreSite:
    """The same cluster, on which today's playbooks run."""
    found = RestoreSite("today", inventory, scenario_directory)
    found.saved = released.saved
    return found


@pytest.mark.usefixtures("old_backup")
def test_one_run_protects_every_control_plane_in_turn(site: RestoreSite, lab: Lab, figure: Figure) -> None:
    # Without priority, the API servers can time out while Ansible's forks work on all hosts at once.
    with prioritize_servers(lab.containers(), partial(is_ready, site.config)), Watch(site.config) as watch:
        outcome = site.succeed("cluster.yml", minutes=25)
        seen = watch.seen()
    figure(f"cluster of the earlier release, today's cluster.yml: {outcome.seconds:.0f} s, {seen}")
    assert seen.lost == ()
    assert max(report.failed for report in seen.reports.values()) <= MAY_FAIL
    started = remote.on_all(site.inventory.control_planes, ETCD_STARTED)
    assert len(set(started.values())) == len(site.inventory.control_planes)
    assert site.succeed("cluster.yml").changed == {}


def test_the_new_default_does_not_replace_its_containerd(site: RestoreSite) -> None:
    assert containerd_versions(site) == {CONTAINERD_BEFORE}


def test_a_playbook_of_that_release_runs_with_todays_roles(site: RestoreSite, released: ReleasedSite) -> None:
    assert site.succeed(released.playbook("cluster.yml")).changed == {}


def test_a_control_plane_that_then_loses_its_data_does_not_affect_the_others(site: RestoreSite, figure: Figure) -> None:
    loss = f"{POWER_OFF}rm -rf {STACKED}/*\n{POWER_ON}"
    noticed = notice(site, site.inventory.control_planes[0], loss, cut=True)
    figure(f"cluster of the earlier release, data wiped, partitioned: {noticed}")
    assert_clients_unaffected(noticed)


def test_its_backup_is_restored(site: RestoreSite, old_backup: Path, figure: Figure) -> None:
    later = site.write_since()
    outcome = site.restore(old_backup)
    figure(f"backup of the earlier release restored in {outcome.seconds:.0f} s, {later} later writes are gone")


def test_containerd_is_upgraded_on_request_and_never_downgraded(site: RestoreSite, figure: Figure) -> None:
    outcome = site.succeed("cluster.yml", f"--extra-vars=kube_containerd_version={CONTAINERD}*")
    figure(f"containerd {CONTAINERD_BEFORE} upgraded to {CONTAINERD} in {outcome.seconds:.0f} s")
    assert containerd_versions(site) == {CONTAINERD}
    refused, _errors = site.run("cluster.yml", f"--extra-vars=kube_containerd_version={CONTAINERD_BEFORE}*")
    assert (refused.rc != 0, refused.changed, "E0517 " in site.last_log()) == (True, {}, True)
