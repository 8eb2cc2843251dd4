# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""upgrade.yml's snapshot recovers a cluster after kubeadm has left its only etcd member down.

kubeadm cannot verify the new etcd through the API server, and rolls back to the old one, which rejects the new
version's data. The tests run in order.
"""

from __future__ import annotations

import base64
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from lab.sources import release_of
from tests.support.clients.etcd import views
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, node_ip
from tests.support.hosts.nodes import Lab
from tests.support.sites.restoring import CONFIRMED, RestoreSite
from tests.support.waiting import wait_until

# A release whose kubeadm cannot roll back etcd's data (W0516). That bug is fixed in 1.37.3.
TARGET = release_of("1.37.1")
MINUTE = 60.0
SAVED = "/var/backups/kubernetes/upgrades"
NEW_ETCD = f"grep -q etcd:{TARGET.etcd_image_tag} /etc/kubernetes/manifests/etcd.yaml && echo new || true"
IMPATIENT = """--extra-vars={"kube_timeouts": {"upgradeManifests": "1m"}}"""
REFUSED = "grep --no-filename 'is not supported' /var/log/pods/kube-system_etcd-*/etcd/*.log | tail -n 1"


@pytest.fixture(scope="module")
def old(restore_site: RestoreSite) -> Path:
    """Install the previous minor version, and return a backup of it."""
    restore_site.succeed("cluster.yml")
    return restore_site.back_up()


@contextmanager
def unreachable_api(host: Host) -> Iterator[None]:
    """Block the local connections to the API server, which kubeadm needs to verify the new etcd."""
    rule = f"OUTPUT --destination {node_ip(host)} --protocol tcp --dport 6443 --jump REJECT"
    remote.output(host, f"iptables --insert {rule}")
    yield
    remote.output(host, f"iptables --delete {rule}")


def test_a_failed_upgrade_leaves_etcd_down(restore_site: RestoreSite, old: Path, lab: Lab, figure: Figure) -> None:
    assert old.is_file()
    host = restore_site.inventory.control_planes[0]
    restore_site.write_more()
    lab.offer(TARGET.kubernetes)
    with restore_site.start("upgrade.yml", IMPATIENT) as run:
        wait_until(
            lambda: "" if remote.output(host, NEW_ETCD).strip() else "no new etcd yet",
            timeout=10 * MINUTE,
            what="the new manifest of etcd",
            interval=0.5,
        )
        with unreachable_api(host):
            outcome = run.wait(20 * MINUTE)
    assert outcome.rc != 0
    assert "W0516" in restore_site.last_log()
    assert remote.output(host, REFUSED).strip(), "the old etcd runs, so there is nothing to bring back"
    figure(f"kubeadm left etcd down; upgrade.yml ended after {outcome.seconds:.0f} s")


def test_the_pre_upgrade_snapshot_restores_the_cluster(restore_site: RestoreSite, old: Path, figure: Figure) -> None:
    host = restore_site.inventory.control_planes[0]
    name = min(remote.output(host, f"ls {SAVED}").split())
    snapshot = restore_site.folder / name
    snapshot.write_bytes(base64.b64decode(remote.output(host, f"base64 {SAVED}/{name}")))
    restored = restore_site.succeed(
        "restore.yml",
        f"--extra-vars=kube_restore_backup={old}",
        f"--extra-vars=kube_restore_snapshot={snapshot}",
        CONFIRMED,
    )
    assert "W1034" in restore_site.last_log()
    upgraded = restore_site.succeed("upgrade.yml")
    restore_site.assert_as_saved()
    assert {view.version for view in views(restore_site.inventory).values()} == {TARGET.etcd}
    figure(f"restored in {restored.seconds:.0f} s, then upgraded in {upgraded.seconds:.0f} s; nothing is lost")


@pytest.mark.parametrize("playbook", ["upgrade.yml", "cluster.yml"])
def test_the_next_run_changes_nothing(restore_site: RestoreSite, old: Path, playbook: str) -> None:
    assert old.is_file()
    assert restore_site.succeed(playbook).changed == {}
