# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The current playbooks take over a cluster and a backup of the latest release, without restarting anything.

The tests run in order on one cluster.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.released import ReleasedSite
from tests.support.sites.restoring import RestoreSite, passphrase

COMMIT = "73046c7b"
#: These features install the collection's own code on the hosts.
FEATURES = {"kube_hardening": "cis", "kube_etcd_snapshot_schedule": "daily", "kube_renew_schedule": "weekly"}
INSTANCES = """
if command -v crictl >/dev/null; then crictl ps --quiet | sort; fi
systemctl show --value --property=InvocationID kubelet containerd haproxy keepalived
"""


def instances(inventory: Inventory) -> dict[str, list[str]]:
    """The IDs of each host's running containers and services. A restart changes them."""
    return {name: text.split() for name, text in remote.on_all(list(inventory.hosts.values()), INSTANCES).items()}


@pytest.fixture(scope="module")
def released(inventory: Inventory, scenario_directory: Path) -> Iterator[ReleasedSite]:
    (inventory.path.parent / "group_vars/all/features.json").write_text(json.dumps(FEATURES), encoding="utf-8")
    with passphrase():
        site = ReleasedSite(COMMIT, inventory, scenario_directory)
        site.succeed("cluster.yml")
        yield site


@pytest.fixture(scope="module")
def old_backup(released: ReleasedSite) -> Path:
    return released.back_up()


@pytest.fixture(scope="module")
def site(released: ReleasedSite, old_backup: Path, inventory: Inventory, scenario_directory: Path) -> RestoreSite:
    """The same cluster, on which today's playbooks run after the backup."""
    found = RestoreSite("unchanged", inventory, scenario_directory)
    found.saved = released.saved
    return found


def test_no_container_and_no_service_restarts(site: RestoreSite, released: ReleasedSite, figure: Figure) -> None:
    before = instances(site.inventory)
    assert all(before.values())
    first = site.succeed("cluster.yml")
    assert site.succeed("cluster.yml").changed == {}
    assert site.succeed(released.playbook("cluster.yml")).changed == {}
    assert instances(site.inventory) == before
    count = sum(map(len, before.values()))
    figure(f"cluster of {COMMIT}: none of {count} containers and services restarted; changed tasks: {first.changed}")


def test_the_reinstalled_timers_work(site: RestoreSite) -> None:
    assert site.snapshot_member().stat().st_size > 0
    remote.output(site.inventory.control_planes[0], "systemctl start quorum-renew-certs.service")


def test_its_backup_is_restored(site: RestoreSite, old_backup: Path, figure: Figure) -> None:
    later = site.write_since()
    outcome = site.restore(old_backup)
    figure(f"backup of {COMMIT} restored in {outcome.seconds:.0f} s, {later} later writes are gone")
