# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Helpers for backup and restore tests: exactly the data from before the backup must come back."""

from __future__ import annotations

import base64
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.hosts import remote
from tests.support.inspection import leaks
from tests.support.runs.killing import kill_at
from tests.support.runs.playbook import Outcome
from tests.support.runs.resume import Moment
from tests.support.sites.site import MINUTE, Site, wait_acknowledged
from tests.support.waiting import wait_until

PASSPHRASE = "a passphrase of this check alone"
CONFIRMED = "--extra-vars=kube_confirm_restore=kubernetes"
BEFORE, SINCE = "written-before", "written-since"
WRITES = 20
NAMESPACES = "/api/v1/namespaces"

# On a host that has lost its data.
DATA_RESTORE = "[ -e /var/lib/etcd/member ] || ls -d /var/lib/etcd/.restore-*"
SAVED = "/var/backups/kubernetes"
SAVE = f"systemctl start quorum-etcd-snapshot.service && ls {SAVED} | grep 'snapshot.tar$' | tail -n 1"

_VARIABLE = "KUBE_BACKUP_PASSPHRASE"


@contextmanager
def passphrase(text: str = PASSPHRASE) -> Iterator[None]:
    """Export the backup passphrase to the playbooks that run during the block."""
    old = os.environ.get(_VARIABLE)
    os.environ[_VARIABLE] = text
    yield
    if old is None:
        del os.environ[_VARIABLE]
    else:
        os.environ[_VARIABLE] = old


class RestoreSite(Site):
    """A cluster that is written to, backed up, and written to again."""

    saved: frozenset[str] = frozenset()

    @property
    def cluster_name(self) -> str:
        return str(self.inventory.variable("kube_cluster_name", "kubernetes"))

    def back_up(self) -> Path:
        """Write some objects, run backup.yml, and return the fetched file."""
        self.saved |= self._write(BEFORE)
        outcome, errors = self.run("backup.yml")
        assert errors == ""
        found = sorted((self.inventory.path.parent / "backups").glob(f"{self.cluster_name}-*.tar"))
        assert found, "no backup was fetched"
        print(f"figure: backup.yml took {outcome.seconds:.0f} s, {found[-1].stat().st_size >> 20} MiB")
        return found[-1]

    def write_more(self) -> None:
        """Write more objects that a restore must keep."""
        self.saved |= self._write(BEFORE)

    def snapshot_member(self) -> Path:
        """Take a snapshot on an etcd host, and fetch it."""
        host = self.inventory.etcd_hosts[-1]
        name = remote.output(host, SAVE, timeout=MINUTE).strip()
        path = self.folder / name
        path.write_bytes(base64.b64decode(remote.output(host, f"base64 {SAVED}/{name}")))
        return path

    def write_since(self) -> int:
        """Write objects that a restore must remove, and return the number of acknowledged writes."""
        return len(self._write(SINCE))

    def restore(self, backup: Path, *arguments: str) -> Outcome:
        """Run restore.yml, wait for a healthy cluster, and assert that it matches the backup."""
        outcome = self.succeed("restore.yml", f"--extra-vars=kube_restore_backup={backup}", CONFIRMED, *arguments)
        self.assert_as_saved()
        return outcome

    def delete_namespace(self, name: str) -> None:
        def remaining() -> str:
            return " ".join(
                one["status"]["phase"] for one in self.api.items(f"{NAMESPACES}?fieldSelector=metadata.name={name}")
            )

        self.api.delete(f"{NAMESPACES}/{name}")
        wait_until(remaining, timeout=300, what=f"the deletion of {name}", interval=1)

    def restore_namespace(self, *arguments: str) -> Outcome:
        """Delete the namespace of the saved objects, and restore it while a client writes to another one."""
        self.delete_namespace(BEFORE)
        with self.writer("bystander") as writer:
            outcome = self.succeed("restore.yml", f"--extra-vars=kube_restore_namespaces={BEFORE}", *arguments)
        assert (bool(writer.acknowledged), writer.failed, writer.lost()) == (True, 0, [])
        assert self.saved
        assert self.saved - self.written(BEFORE) == set()
        assert self.open_backups() == ""
        return outcome

    def open_backups(self) -> str:
        """The files and processes of private API servers, and the copies of snapshots."""
        folders = f"{SAVED} /usr/local/lib /run/quorum /var/tmp"
        script = f"find {folders} -maxdepth 1 -name '*quorum-backup*'; find /home/*/.ansible -name '*.tar' 2>/dev/null"
        hosts = [*self.inventory.control_planes, *self.inventory.etcd_hosts]
        return "".join(remote.on_all(hosts, f"{script}; pgrep -af '[.]quorum-backup-ope[n]' || true").values()).strip()

    def assert_as_saved(self) -> None:
        """Assert that the cluster has the saved objects and no later ones."""
        assert self.saved
        assert self.saved - self.written(BEFORE) == set()
        assert self.written(SINCE) == set()

    def interrupt_restore(self, backup: Path, *arguments: str) -> None:
        """Run restore.yml, and kill it while it restores a member's data."""
        moment = Moment(self.inventory.etcd_hosts[0], DATA_RESTORE)
        kill_at(moment, self, "restore.yml", f"--extra-vars=kube_restore_backup={backup}", CONFIRMED, *arguments)

    def leaks(self) -> dict[str, list[str]]:
        """The secrets, including the passphrase, in each log so far."""
        texts = self.log_texts()
        found = {name: sorted({*leaks.in_text(text)}) for name, text in texts.items()}
        for name, text in texts.items():
            found[name] += ["the passphrase"] if PASSPHRASE in text else []
        return {name: secrets for name, secrets in found.items() if secrets}

    def _write(self, namespace: str) -> frozenset[str]:
        with self.writer(namespace) as writer:
            wait_acknowledged(writer, WRITES)
        return frozenset(writer.acknowledged)
