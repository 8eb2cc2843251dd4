# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The current playbooks take over the clusters, backups and bundles of recent releases, without restarting anything.

The tests run in order, on one cluster for each release.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from lab import system
from lab.debian import architecture
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.released import ReleasedSite
from tests.support.sites.restoring import RestoreSite, passphrase

#: Whether the commit builds a bundle, from which all later runs install.
HAS_BUNDLE = {"6b798027": True, "8a4800f6": True, "73046c7b": False}
#: These features install the collection's own code on the hosts.
FEATURES = {"kube_hardening": "cis", "kube_etcd_snapshot_schedule": "daily", "kube_renew_schedule": "weekly"}
INSTANCES = """
if command -v crictl >/dev/null; then crictl ps --quiet | sort; fi
systemctl show --value --property=InvocationID kubelet containerd haproxy keepalived
"""


def instances(inventory: Inventory) -> dict[str, list[str]]:
    """The IDs of each host's running containers and services. A restart changes them."""
    return {name: text.split() for name, text in remote.on_all(list(inventory.hosts.values()), INSTANCES).items()}


@pytest.fixture(scope="module", params=HAS_BUNDLE)
def released(
    request: pytest.FixtureRequest, lab: Lab, inventory: Inventory, scenario_directory: Path
) -> Iterator[ReleasedSite]:
    for host in inventory.hosts.values():
        remote.forget(host)
    lab.renew()
    site = ReleasedSite(request.param, read_inventory(lab.inventory()), scenario_directory)
    settings = site.inventory.path.parent / "group_vars/all/features.json"
    settings.write_text(json.dumps(FEATURES), encoding="utf-8")
    if HAS_BUNDLE[request.param]:
        system.ensure({"skopeo": "skopeo"})
        bundle = {
            "kube_bundle": str(site.inventory.path.parent / "bundle.tar"),
            "kube_bundle_systems": [f"debian-{number}-{architecture()}" for number in (12, 13)],
        }
        settings.write_text(json.dumps(FEATURES | bundle), encoding="utf-8")
        assert site.run("bundle.yml")[1] == ""
    with passphrase():
        site.succeed("cluster.yml")
        yield site


@pytest.fixture(scope="module")
def old_backup(released: ReleasedSite) -> Path:
    return released.back_up()


@pytest.fixture(scope="module")
def site(released: ReleasedSite, old_backup: Path, scenario_directory: Path) -> RestoreSite:
    """The same cluster, on which today's playbooks run after the backup."""
    found = RestoreSite(f"after-{released.name}", released.inventory, scenario_directory)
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
    figure(f"{site.name}: none of {count} containers and services restarted; changed tasks: {first.changed}")


def test_the_reinstalled_timers_work(site: RestoreSite) -> None:
    assert site.snapshot_member().stat().st_size > 0
    remote.output(site.inventory.control_planes[0], "systemctl start quorum-renew-certs.service")


def test_its_backup_is_restored(site: RestoreSite, old_backup: Path, figure: Figure) -> None:
    later = site.write_since()
    outcome = site.restore(old_backup)
    figure(f"{site.name}: backup restored in {outcome.seconds:.0f} s, {later} later writes are gone")


def test_a_blank_worker_joins_from_the_same_source(site: RestoreSite, released: ReleasedSite, lab: Lab) -> None:
    worker = site.inventory.group("kube_node")[-1]
    remote.forget(worker)
    lab.node("replace", worker.name)
    site.api.delete(f"/api/v1/nodes/{worker.name}")
    site.succeed("cluster.yml")
    assert ("quorum-bundle" in remote.output(worker, "ls /var/lib").split()) == HAS_BUNDLE[released.name]
