#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Unpack and verify a cluster backup, and restore its private keys."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_restore
short_description: Unpack and verify a cluster backup, and restore its private keys
description:
  - Unpacks a backup from M(quorum.kubernetes.cluster_backup). Fails before any change if the backup is truncated or
    modified, belongs to another cluster, was encrypted with another passphrase, or cannot be restored by the installed
    etcd version.
  - Then writes the files in O(paths). M(quorum.kubernetes.etcd_restore) restores the snapshot.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  backup:
    description: The backup on this host. If it is empty, only O(snapshot) is unpacked, and no files are restored.
    type: path
    default: ""
  snapshot:
    description:
      - A file on this host that M(quorum.kubernetes.etcd_snapshot) or M(quorum.kubernetes.etcd_snapshot_timer) saved.
        It replaces the snapshot in O(backup) and must come from the same etcd cluster. It is not encrypted, so its
        manifest cannot be authenticated.
    type: path
    default: ""
  control_plane:
    description: Whether this host will run an API server, which needs the encryption key of O(snapshot).
    type: bool
    default: false
  keys_since:
    description:
      - Without O(backup), the UTC time at which the cluster got its service account key, as C(20261129T013000Z).
      - If it is set, an older O(snapshot) is refused, as is one that needs other keys than this control plane has.
    type: str
    default: ""
  cluster:
    description: Name of the cluster. It must match the name in the backup.
    type: str
    required: true
  ca_cert_hash:
    description:
      - Hash of the CA of the cluster that runs on these hosts, as C(sha256:HEX). A backup with another CA is refused.
      - Leave it empty if no cluster is running.
    type: str
    default: ""
  related_ca_hashes:
    description: Hashes of the CAs that this cluster has used before. A backup with one of them is accepted.
    type: list
    elements: str
    default: []
  etcd_ca:
    description:
      - CA certificate of an external etcd whose data is not restored. A backup with another CA is refused.
      - The check is skipped if the file does not exist.
    type: path
    default: ""
  passphrase:
    description: Passphrase of the backup.
    type: str
    default: ""
  directory:
    description: Directory for the unpacked backup. Only root can read it.
    type: path
    required: true
  paths:
    description: Directories and files to restore from the backup. Existing files are replaced.
    type: list
    elements: path
    default: []
  from_host_archive:
    description:
      - Whether to restore O(paths) from the archive of another host, such as an external etcd member, as created by
        M(quorum.kubernetes.sealed_files).
      - The first archive that contains all of the paths is used.
    type: bool
    default: false
  encryption_config:
    description:
      - Restores the API server's EncryptionConfiguration to its original path, if the backup has one.
      - If the file on the host differs, V(replace) overwrites it and V(if_missing) keeps it. Use V(if_missing) when the
        etcd data is newer than the backup. In both cases the unused version is saved next to the file.
      - If this is empty, the file is restored only if O(paths) or O(managed_files) includes it.
    type: str
    choices: ["", replace, if_missing]
    default: ""
  managed_files:
    description: Whether to restore missing control plane files that this collection manages, such as the audit policy
      and C(kube_control_plane_files). Existing files are kept.
    type: bool
    default: false
  data_directory:
    description: Where the snapshot will be restored. The backup is refused if there is not enough free space.
    type: path
    default: ""
  kubernetes_version:
    description: The version that will serve the restored data. Data of a newer minor version is refused.
    type: str
    default: ""
  etcdutl:
    description: Path of etcdutl.
    type: path
    default: /usr/local/bin/etcdutl
attributes:
  check_mode:
    support: full
    description: Verifies the backup and reports what would be written.
  diff_mode:
    support: none
    description: Secrets are not shown.
requirements:
  - openssl on the host
"""

EXAMPLES = r"""
- name: Verify a backup and restore the PKI
  quorum.kubernetes.cluster_restore:
    backup: /var/backups/kubernetes/kubernetes-20261129T013000Z.tar
    cluster: kubernetes
    passphrase: "{{ kube_backup_passphrase }}"
    directory: /var/backups/kubernetes/restore
    paths: [/etc/kubernetes/pki]
  no_log: true
"""

RETURN = r"""
manifest:
  description: The backup's manifest.
  returned: success
  type: dict
snapshot:
  description: Path of the snapshot.
  returned: success
  type: str
bump_revision:
  description:
    - Amount by which M(quorum.kubernetes.etcd_restore) must bump the revision, so that it exceeds all earlier ones.
    - The value depends on the current time, so take it from one host and pass it to all members.
  returned: success
  type: int
encryption_config:
  description: Paths of the API server's EncryptionConfiguration in the backup. Empty if it has none.
  returned: success
  type: list
  elements: str
managed_files:
  description: Paths of the managed control plane files in the backup.
  returned: success
  type: list
  elements: str
written:
  description: Paths of the files that were written.
  returned: success
  type: list
  elements: str
"""

import os
import tempfile
import time
from collections.abc import Sequence

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backup_file, backup_secrets, backups, encryption, sealed, verification
from ..module_utils._core import versions
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.paths import RETIRED_AUTHORITIES
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._etcd import snapshots


def upgrade_warnings(of_data: str, of_hosts: str) -> list[str]:
    """A warning if the restore upgrades the data, as on new hosts with the kube_version of an upgrade trial."""
    saved, serving = versions.parse(of_data), versions.parse(of_hosts)
    if not (saved and serving and saved[:2] < serving[:2]):
        return []
    return [
        f"the data is from Kubernetes {saved}, and will be served by {serving}, with no rollback. "
        f"To stay at {saved}, restore onto new control planes with that kube_version"
    ]


def secrets_of_other_host(paths: Sequence[str], passphrase: str, archive: bytes, runner: Runner) -> bytes:
    """Decrypt the per-host archives in the backup, and return the first one that contains all these paths."""
    required = {path.lstrip("/") for path in paths}
    for name in sealed.names(archive):
        if name.startswith(backups.OTHER_HOSTS):
            secrets = sealed.unseal(runner, sealed.read_text(archive, name), passphrase)
            if required <= set(sealed.names(secrets)):
                return secrets
    fix = "use a backup that was taken while an etcd host with the CA key was reachable"
    raise QuorumError("E2357", f"the backup does not contain {' and '.join(paths)}", fix)


def encryption_config_warnings(directory: str, encryption_paths: Sequence[str]) -> list[str]:
    """Warn if the backup lacks the EncryptionConfiguration, as one without `encryption_config` may."""
    if encryption_paths or encryption.FLAG not in backup_file.read_part(directory, backups.CONFIGURATION):
        return []
    return [
        f"the API server used --{encryption.FLAG}, but the backup does not contain that file. "
        "Copy it to every control plane; otherwise Secrets cannot be decrypted"
    ]


def restore_files(
    paths: Sequence[str], mode: str, archive: bytes, encryption_paths: Sequence[str], managed: Sequence[str]
) -> tuple[list[str], list[str]]:
    """Restore the requested files. Return their paths, and warnings. `mode` is the option encryption_config."""
    restored_separately = encryption_paths if mode else ()
    skipped = [*restored_separately, *managed, RETIRED_AUTHORITIES]  # restore_keys merges the retired CAs
    written = [file for path in paths for file in sealed.unpack(archive, path, without=skipped)]
    if managed:
        written += backup_secrets.restore_missing(
            archive, [path for path in managed if path not in restored_separately]
        )
    warnings = []
    for path in restored_separately:
        files, more_warnings = encryption.restore(archive, path, replace=mode == "replace")
        written += files
        warnings += more_warnings
    return written, warnings


def run(module: AnsibleModule, runner: Runner) -> Result:
    """Unpack and verify the backup, restore files, and return the module's result."""
    params, check_mode = module.params, module.check_mode
    target = params["directory"]
    # Unpack on the target's file system, so that files can be moved atomically. Check mode uses the temp directory.
    parent = None if check_mode else os.path.dirname(target)
    if parent:
        os.makedirs(parent, mode=0o700, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".open-", dir=parent) as directory:
        manifest, archive, snapshot = verification.unpack(params, directory, runner)
        data_version = manifest.get("versions", {}).get("kubernetes", "")
        encryption_paths = encryption.in_backup(manifest, archive)
        warnings = encryption_config_warnings(directory, encryption_paths)
        warnings += upgrade_warnings(data_version, params["kubernetes_version"])
        if params["from_host_archive"]:
            archive, encryption_paths = (
                secrets_of_other_host(params["paths"], params["passphrase"], archive, runner),
                [],
            )
        revision = snapshots.expected_values(manifest["snapshot"]).revision
        managed = backup_secrets.managed_files(archive)
        result: Result = {
            "changed": True,
            "manifest": manifest,
            "snapshot": os.path.join(target, snapshot),
            "bump_revision": snapshots.revision_bump(revision, time.time()),
            "encryption_config": encryption_paths,
            "managed_files": managed,
            "written": [],
        }
        if not check_mode:
            result["written"], more_warnings = restore_files(
                params["paths"],
                params["encryption_config"],
                archive,
                encryption_paths,
                managed if params["managed_files"] else (),
            )
            warnings += more_warnings
            os.makedirs(target, mode=0o700, exist_ok=True)
            for name in os.listdir(directory):
                os.replace(os.path.join(directory, name), os.path.join(target, name))
    return {**result, "warnings": warnings} if warnings else result


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "backup": {"type": "path", "default": ""},
            "snapshot": {"type": "path", "default": ""},
            "control_plane": {"type": "bool", "default": False},
            "keys_since": {"type": "str", "default": "", "no_log": False},
            "cluster": {"type": "str", "required": True},
            "ca_cert_hash": {"type": "str", "default": ""},
            "related_ca_hashes": {"type": "list", "elements": "str", "default": []},
            "etcd_ca": {"type": "path", "default": ""},
            "passphrase": {"type": "str", "default": "", "no_log": True},
            "directory": {"type": "path", "required": True},
            "paths": {"type": "list", "elements": "path", "default": []},
            "from_host_archive": {"type": "bool", "default": False},
            "encryption_config": {"type": "str", "choices": ["", "replace", "if_missing"], "default": ""},
            "managed_files": {"type": "bool", "default": False},
            "data_directory": {"type": "path", "default": ""},
            "kubernetes_version": {"type": "str", "default": ""},
            "etcdutl": {"type": "path", "default": "/usr/local/bin/etcdutl"},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, SubprocessRunner()))


if __name__ == "__main__":
    main()
