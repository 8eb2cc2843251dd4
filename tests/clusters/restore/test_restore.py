# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A backup is verified and fetched, and rolls a running cluster back.

The tests run in order on one cluster.
"""

from __future__ import annotations

import tarfile
from pathlib import Path

from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.sites.restoring import CONFIRMED, SAVE, SAVED, RestoreSite, passphrase


def test_a_fetched_backup_is_private_and_complete(backup: Path) -> None:
    assert backup.stat().st_mode & 0o777 == 0o600
    with tarfile.open(backup) as archive:
        assert sorted(archive.getnames()) == ["manifest.json", "secrets.sealed", "snapshot.encrypted"]
    assert b"/registry/" not in backup.read_bytes()
    assert b"PRIVATE KEY" not in backup.read_bytes()


def test_no_copy_that_others_could_read_stays_behind(restore_site: RestoreSite, backup: Path) -> None:
    assert backup.exists()
    for host in restore_site.inventory.control_planes:
        assert "quorum-backup." not in remote.output(host, "ls /var/tmp")


def test_a_restore_without_the_clusters_name_is_refused(
    restore_site: RestoreSite, backup: Path, figure: Figure
) -> None:
    outcome, _errors = restore_site.run("restore.yml", f"--extra-vars=kube_restore_backup={backup}")
    assert outcome.rc != 0
    assert "run again with -e kube_confirm_restore=kubernetes" in restore_site.last_log()
    assert outcome.changed == {}
    figure(f"restore.yml without the cluster's name: refused after {outcome.seconds:.0f} s")


def test_a_running_cluster_is_rolled_back(restore_site: RestoreSite, backup: Path, figure: Figure) -> None:
    later = restore_site.write_since()
    outcome = restore_site.restore(backup)
    writes = f"{len(restore_site.saved)} writes of the backup are there, {later} later ones are gone"
    figure(f"rolled back in {outcome.seconds:.0f} s: {writes}")


def test_a_snapshot_is_listed_and_restored_from_the_hosts(restore_site: RestoreSite, figure: Figure) -> None:
    restore_site.write_more()
    host = restore_site.inventory.etcd_hosts[-1]
    name = remote.output(host, SAVE, timeout=60).strip()
    restore_site.write_since()
    with passphrase(""):
        assert restore_site.run("restore.yml", "--tags=list")[1] == ""
        assert f"{host.name}:{SAVED}/{name}" in restore_site.last_log()
        outcome = restore_site.succeed("restore.yml", f"--extra-vars=kube_restore_snapshot={name}", CONFIRMED)
    restore_site.assert_as_saved()
    assert list(Path("/var/tmp").glob("quorum-snapshot.*")) == []
    assert "quorum-backup." not in remote.output(host, "ls /var/tmp")
    figure(f"rolled back to a snapshot on {host.name} in {outcome.seconds:.0f} s")


def test_no_log_has_a_secret(restore_site: RestoreSite, figure: Figure) -> None:
    assert restore_site.logs
    assert restore_site.leaks() == {}
    figure(f"{len(restore_site.logs)} logs with -vvvv searched for secrets")
