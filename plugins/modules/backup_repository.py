#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Upload, list and download backups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_repository
short_description: Upload, list and download the backups in a restic repository (internal)
description:
  - Lists the backups of a cluster in a restic repository, and optionally uploads or downloads one.
  - M(quorum.kubernetes.cluster_restore) opens a downloaded backup with the repository's password as its passphrase.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.restic
options:
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  upload:
    description:
      - A file from M(quorum.kubernetes.cluster_backup) to upload. A missing repository is created.
      - The retention policy is applied afterwards. If that fails, the module warns.
    type: path
    default: ""
  passphrase:
    description: Passphrase that decrypts the file in O(upload).
    type: str
    default: ""
  id:
    description: The backup to select, either V(latest) or a unique prefix of its ID.
    type: str
    default: ""
  related_ca_hashes:
    description: Hashes of the cluster's current and retired CAs. V(latest) needs them if clusters share a name.
    type: list
    elements: str
    default: []
  dest:
    description: File to which the selected backup is downloaded. Its directory must exist.
    type: path
    default: ""
attributes:
  check_mode:
    support: partial
    description: Can run in check mode.
    details: Lists and selects, but transfers nothing. With O(upload), only validates the settings.
  diff_mode:
    support: none
    description: Returns no diff.
requirements:
  - restic 0.14 or later as /usr/bin/restic, and openssl
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - backups (without `upload`): a line with ID, time, age and origin for each backup, oldest first. With `id`, only the
#   selected one.
# - id (with `id`): full ID of the selected backup.

import os
import tempfile
import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backup_file, backups, remote_backups, restic
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish, require
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._etcd import snapshots


def upload(client: restic.Restic, path: str, cluster: str, passphrase: str) -> list[str]:
    """Upload a backup file and apply the retention policy. Return warnings."""
    if not os.path.isfile(path):
        raise QuorumError(
            "E2355", f"{path} is not a file", "set the upload option to the path of a backup on this host"
        )
    directory = os.path.dirname(os.path.abspath(path))
    try:
        client.initialize()
        snapshots.require_free_space("the upload", directory, snapshots.space_needed(os.path.getsize(path)))
        with tempfile.TemporaryDirectory(prefix=backup_file.SCRATCH, dir=directory) as scratch:
            backup = backup_file.read(client.runner, path, scratch, cluster, passphrase)
            backup = backup_file.change_passphrase(client.runner, backup, passphrase, client.repository.password)
            remote_backups.upload(client, backup, remote_backups.MANUAL)
    except QuorumError as error:
        raise QuorumError(
            error.code, f"{path} was saved locally, but was not uploaded: {error.problem}", error.fix
        ) from error
    try:
        remote_backups.apply_retention(client, cluster, backups.related_hashes(backup.secrets))
    except QuorumError as error:
        return [str(error)]
    return []


def run(module: AnsibleModule, runner: Runner) -> Result:
    params, cluster = module.params, module.params["cluster"]
    client = restic.Restic(runner, restic.Repository.from_json(params["repository"]))
    if params["upload"]:
        warnings = [] if module.check_mode else upload(client, params["upload"], cluster, params["passphrase"])
        return {"changed": True, "warnings": warnings}
    if params["dest"]:
        require(params, "id")
    available = remote_backups.entries(client, cluster)
    if not params["id"]:
        return {"changed": False, "backups": [entry.describe(time.time()) for entry in available]}
    selected = remote_backups.select(available, params["id"], params.get("related_ca_hashes", ()))
    if params["dest"] and not module.check_mode:
        if not os.path.isdir(os.path.dirname(os.path.abspath(params["dest"]))):
            raise QuorumError(
                "E2367", f"the directory of {params['dest']} does not exist", "create the directory, then run again"
            )
        remote_backups.download(client, selected, os.path.abspath(params["dest"]))
    return {"changed": bool(params["dest"]), "backups": [selected.describe(time.time())], "id": selected.id}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **restic.OPTION,
            "cluster": {"type": "str", "required": True},
            "upload": {"type": "path", "default": ""},
            "passphrase": {"type": "str", "default": "", "no_log": True},
            "id": {"type": "str", "default": ""},
            "related_ca_hashes": {"type": "list", "elements": "str", "default": []},
            "dest": {"type": "path", "default": ""},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, SubprocessRunner()))


if __name__ == "__main__":
    main()
