#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: restore_keys
short_description: Return a control plane or etcd host to the keys of a backup from before a rotation (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Compares the host's CAs, service account key and encryption key with those of a backup, and warns if they differ.
  - V(restored) replaces the CAs and the service account key, reissues the host's certificates, and ends an unfinished
    rotation. Stop etcd, the static pods and the kubelet first. C(check.yml) then fails until they are rotated.
  - M(quorum.kubernetes.cluster_restore) restores the encryption key, and the files that a host lacks.
options:
  state:
    description: Whether to only compare the keys, or to replace them.
    type: str
    choices: [compared, restored]
    default: compared
  directory:
    description: Directory in which M(quorum.kubernetes.cluster_restore) has unpacked the backup.
    type: path
    default: ""
  content:
    description: The text of the backup's file C(secrets.sealed), if the backup is not on the host.
    type: str
    default: ""
  passphrase:
    description: Passphrase of the backup.
    type: str
    required: true
  ca_cert_hash:
    description: Hash of the cluster's current CA, as C(sha256:HEX). A backup of another cluster is refused.
    type: str
    default: ""
  related_ca_hashes:
    description: Hashes of the CAs that this cluster has used before. A backup with one of them is accepted.
    type: list
    elements: str
    default: []
  keep_etcd:
    description: Whether etcd keeps its data. That data needs the current keys, so a backup with others is refused.
    type: bool
    default: false
attributes:
  check_mode:
    support: full
    description: Compares the keys.
  diff_mode:
    support: full
    description: Lists the changes. Keys are never shown.
requirements:
  - openssl on the host
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - rotated: the keys that differed from the backup, such as `ca` and `encryption-key`.
# - ca: the backup's cluster CA certificate, as PEM.
# - token_key_ids: the IDs of the backup's service account keys.

from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backup_file, backups
from ..module_utils._backup.backup_keys import CA, BackupKeys
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner


class Params(TypedDict):
    state: str
    directory: str
    content: str
    passphrase: str
    ca_cert_hash: str
    related_ca_hashes: list[str]
    keep_etcd: bool


def run(params: Params, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    encrypted = params["content"] or backup_file.read_part(params["directory"], backups.SEALED)
    keys = BackupKeys(runner, encrypted, params["passphrase"])
    backups.require_same_cluster(keys.secrets, params["ca_cert_hash"], params["related_ca_hashes"])
    rotated = keys.rotated(disk, params["ca_cert_hash"])
    if rotated and params["keep_etcd"]:
        problem = f"the data in etcd needs keys that were rotated after the backup: {', '.join(rotated)}"
        raise QuorumError("E2901", problem, "use a backup from after the rotation, or unset kube_restore_keep_etcd")
    result: Result = {"rotated": rotated, "ca": keys.public(CA), "token_key_ids": keys.token_key_ids()}
    if params["state"] == "restored":
        if not check_mode:
            keys.record_revived(disk, rotated)
        return {**result, **changed([f"restore {name}" for name in rotated] if check_mode else keys.restore(disk))}
    warning = (
        f"W2900 the restore brings back the old keys in the backup: {', '.join(rotated)}. Credentials that they "
        "issued become valid again, and those of the current keys stop working. "
        f"Fix: run rotate.yml -e kube_rotate={','.join(rotated)} after the restore"
    )
    return {**result, "changed": False, "warnings": [warning] if rotated else []}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["compared", "restored"], "default": "compared"},
            "directory": {"type": "path", "default": ""},
            "content": {"type": "str", "default": "", "no_log": True},
            "passphrase": {"type": "str", "required": True, "no_log": True},
            "ca_cert_hash": {"type": "str", "default": ""},
            "related_ca_hashes": {"type": "list", "elements": "str", "default": []},
            "keep_etcd": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
