# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write and read backups.

A backup is a tar file. The file secrets.sealed in it is encrypted and authenticated. It has the keys and a copy of the
manifest. The manifest has the digests of the other files, so any tampering is detected.

Format 2 encrypts all but the manifest. Format 1 leaves the snapshot and the kubeadm configuration unencrypted. It is
written only to restic repositories: restic encrypts them itself, and cannot compress or deduplicate encrypted input.
"""

from __future__ import annotations

import json
import os
from dataclasses import dataclass, field, replace

from .._core.disk import sha256_of
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._etcd import snapshots
from .._host import files as host_files
from . import backups, sealed
from .backups import CONFIGURATION, ENCRYPTED_SNAPSHOT, FORMAT_2, MANIFEST, SEALED, SNAPSHOT

# The prefix of a playbook's temporary directories. It is distinctive, because other tools may share the directory.
SCRATCH = ".quorum-backup-"


@dataclass(frozen=True)
class Backup:
    """A decrypted backup: the snapshot's path, a tar archive of the secrets, and the kubeadm configuration."""

    manifest: backups.Manifest
    snapshot: str
    secrets: bytes = field(repr=False)
    configuration: str = ""


def write(runner: Runner, backup: Backup, path: str, passphrase: str, file_format: str = FORMAT_2) -> backups.Manifest:
    """Write the backup atomically and return its manifest. Deletes the input snapshot to limit peak disk usage."""
    with backups.assemble(path, backups.PARTS[file_format], SCRATCH) as parts:
        if file_format == FORMAT_2:
            sealed.encrypt_file(runner, backup.snapshot, parts[ENCRYPTED_SNAPSHOT], passphrase)
            os.unlink(backup.snapshot)
        else:
            os.replace(backup.snapshot, parts[SNAPSHOT])
            snapshots.save(iter([backup.configuration.encode()]), parts[CONFIGURATION])
        digests = {name: sha256_of(parts[name]) for name in (ENCRYPTED_SNAPSHOT, CONFIGURATION) if name in parts}
        manifest: backups.Manifest = {**backup.manifest, "format": file_format, "files": digests}
        manifest["cas"] = backups.related_hashes(backup.secrets)
        if nodes := [name for name in sealed.names(backup.secrets) if name.startswith(backups.UNMANAGED)]:
            manifest["unmanaged"] = [name.removeprefix(backups.UNMANAGED) for name in nodes]
        text = json.dumps(manifest, indent=2, sort_keys=True) + "\n"
        secrets = sealed.with_texts(backup.secrets, {MANIFEST: text, CONFIGURATION: backup.configuration})
        for name, content in ((MANIFEST, text), (SEALED, sealed.seal(runner, secrets, passphrase))):
            snapshots.save(iter([content.encode()]), parts[name])
    return manifest


def read(runner: Runner, path: str, directory: str, cluster: str, passphrase: str) -> Backup:
    """Unpack, authenticate and decrypt a backup in an empty directory. `snapshots.verify` checks its snapshot."""
    backups.unbundle(path, directory)
    text = read_part(directory, MANIFEST)
    # Report a wrong cluster before a wrong passphrase. The manifest is authenticated below.
    manifest = backups.parse_manifest(text, cluster, backups.format_of(os.listdir(directory)))
    secrets = sealed.unseal(runner, read_part(directory, SEALED), passphrase)
    if sealed.read_text(secrets, MANIFEST) != text:
        problem = "the backup's manifest was modified: it differs from the encrypted copy"
        raise QuorumError("E2353", problem, backups.USE_ANOTHER_BACKUP)
    snapshot, encrypted, configuration = (
        os.path.join(directory, name) for name in (SNAPSHOT, ENCRYPTED_SNAPSHOT, CONFIGURATION)
    )
    if manifest["format"] == FORMAT_2:
        if sha256_of(encrypted) != manifest["files"][ENCRYPTED_SNAPSHOT]:
            raise QuorumError("E2342", f"the snapshot in {path} is corrupt or was modified", "use another backup")
        snapshots.require_free_space("decrypting the backup", directory, os.path.getsize(encrypted))
        sealed.decrypt_file(runner, encrypted, snapshot, passphrase)
        os.unlink(encrypted)
        snapshots.save(iter([sealed.files(secrets)[CONFIGURATION]]), configuration)
    elif sha256_of(configuration) != manifest["files"][CONFIGURATION]:
        raise QuorumError("E2353", "the kubeadm configuration in the backup was modified", backups.USE_ANOTHER_BACKUP)
    return Backup(manifest, snapshot, secrets, read_part(directory, CONFIGURATION))


def change_passphrase(runner: Runner, backup: Backup, old: str, new: str) -> Backup:
    """Return a copy of the backup in which the archives from other hosts are re-encrypted with a new passphrase."""
    archives = {
        name: sealed.seal(runner, sealed.unseal(runner, content.decode(), old), new)
        for name, content in sealed.files(backup.secrets).items()
        if name.startswith(backups.OTHER_HOSTS)
    }
    return replace(backup, secrets=sealed.with_texts(backup.secrets, archives))


def read_part(directory: str, name: str) -> str:
    """The text of an unpacked file."""
    return host_files.read(os.path.join(directory, name)).content or ""
