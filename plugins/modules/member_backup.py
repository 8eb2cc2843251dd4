#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Back up a cluster that has lost etcd quorum."""

from __future__ import annotations

DOCUMENTATION = r"""
module: member_backup
short_description: Back up a cluster from the files of a surviving etcd member (internal)
description:
  - Writes the same file as M(quorum.kubernetes.cluster_backup), but needs neither etcd quorum nor the API.
  - A temporary etcd without network access replays a copy of the member's data. The member is not stopped or modified.
  - The member may lack writes that the lost members acknowledged, so no earlier backup is removed.
  - The module does not check that quorum is lost. The preflight checks of C(backup.yml) do.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  step:
    description:
      - V(inspect) returns the revisions of the data on this host.
      - V(keys), on a control plane, returns its PKI and EncryptionConfiguration, encrypted.
      - V(write), on the member's host, writes the backup.
    type: str
    choices: [inspect, keys, write]
    required: true
  name:
    description: Name of this host in messages and in the manifest.
    type: str
    required: true
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  directory:
    description: Where backups and scheduled snapshots are kept on this host.
    type: path
    default: /var/backups/kubernetes
  passphrase:
    description: Passphrase that encrypts the backup, for V(keys) and V(write). At least twelve characters.
    type: str
    default: ""
  host_archives:
    description: For V(keys), the results of M(quorum.kubernetes.sealed_files) on external etcd hosts, by host name.
    type: dict
    default: {}
  control_plane:
    description: For V(write), the value of C(control_plane).
    type: dict
    default: {}
  revisions:
    description: For V(write), the C(revisions) of all hosts. The module warns if one is newer than the backup.
    type: dict
    default: {}
  binaries:
    description: Directory with etcd and etcdutl of the member's minor version.
    type: path
    default: /usr/local/bin
attributes:
  check_mode:
    support: full
    description: Checks that the member has data and that there is enough disk space, and writes nothing.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - revisions (for `step=inspect`): the etcd revisions of the member's database and of each snapshot and backup.
# - control_plane (for `step=keys`): the control plane's part of the backup.
# - path (for `step=write`): path of the backup.
# - manifest (for `step=write`, except in check mode): the backup's manifest.
# - newest_renewal (for `step=write`, except in check mode): when a Lease in the backup was last renewed, in UTC. Empty
#   if that is unknown.

import os
import tempfile

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backup_file, backup_secrets, backups, member_data, sealed
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish, require
from ..module_utils._core.paths import API_SERVER_MANIFEST
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._etcd import release, snapshots, survivor
from ..module_utils._kubeadm import derived_config
from ..module_utils._unmanaged import transfer


def keys(module: AnsibleModule, runner: Runner, disk: Disk) -> Result:
    encryption_path = backup_secrets.encryption_config_path(runner, API_SERVER_MANIFEST)
    exports = [transfer.export(runner, disk)]
    secrets, warnings = backup_secrets.pack(encryption_path, module.params["host_archives"], exports)
    if backups.was_rotating(secrets):
        warnings.append("a key rotation is unfinished, and restore.yml will end it. Run rotate.yml again afterwards")
    control_plane = {
        "sealed": sealed.seal(runner, secrets, module.params["passphrase"]),
        "encryption_config": encryption_path,
        "version": derived_config.read(disk).get("kubernetesVersion", ""),
    }
    return {"changed": False, "control_plane": control_plane, "warnings": warnings}


def write(module: AnsibleModule, runner: Runner, disk: Disk) -> Result:
    params = module.params
    require(params, "control_plane")
    control_plane, directory, timestamp = params["control_plane"], params["directory"], backups.now()
    secrets = sealed.unseal(runner, control_plane["sealed"], params["passphrase"])
    source = member_data.locate(disk, params["name"])
    path = os.path.join(directory, f"{params['cluster']}-{timestamp}.tar")
    if module.check_mode:
        source.require_space(directory)
        return {"changed": True, "path": path}
    etcd, etcdutl = (os.path.join(params["binaries"], name) for name in ("etcd", "etcdutl"))
    member_data.require_same_minor(disk, release.installed_version(runner, etcd))
    os.makedirs(directory, mode=0o700, exist_ok=True)
    snapshots.remove_leftovers(directory, backup_file.SCRATCH)  # of a killed run: this one holds the cluster lock
    source.require_space(directory)
    warnings: list[str] = []
    with tempfile.TemporaryDirectory(prefix=backup_file.SCRATCH, dir=directory) as scratch:
        database = os.path.join(scratch, backups.SNAPSHOT)
        snapshot, alarms = survivor.take(source, database, etcd, snapshots.EtcdUtl(runner, etcdutl), warnings.append)
        renewal = member_data.newest_renewal(database)
        manifest = backups.Manifest(
            cluster=params["cluster"],
            created=timestamp,
            snapshot=snapshot,
            encryption_config=control_plane["encryption_config"],
            versions={"kubernetes": control_plane["version"], "etcd": snapshot["etcd_version"]},
        )
        backup = backup_file.Backup(manifest, database, secrets, member_data.kubeadm_configuration(database))
        manifest = backup_file.write(runner, backup, path, params["passphrase"])
    size = snapshot["size"] // snapshots.MIB
    warnings += [f"etcd had a {one} alarm. The backup has none, and was defragmented to {size} MiB" for one in alarms]
    warnings += member_data.newer_data(snapshot["revision"], params["revisions"])
    return {"changed": True, "path": path, "manifest": manifest, "newest_renewal": renewal, "warnings": warnings}


def run(module: AnsibleModule, runner: Runner, disk: Disk) -> Result:
    params = module.params
    if params["step"] == "inspect":
        revisions = member_data.revisions(disk, params["name"], params["cluster"], params["directory"])
        return {"changed": False, "revisions": revisions}
    try:
        return (keys if params["step"] == "keys" else write)(module, runner, disk)
    except OSError as error:
        raise QuorumError("E2984", f"the backup failed: {error}", "check this host's disks, then run again") from error


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "step": {"type": "str", "choices": ["inspect", "keys", "write"], "required": True},
            "name": {"type": "str", "required": True},
            "cluster": {"type": "str", "required": True},
            "directory": {"type": "path", "default": "/var/backups/kubernetes"},
            "passphrase": {"type": "str", "default": "", "no_log": True},
            "host_archives": {"type": "dict", "default": {}},
            "control_plane": {"type": "dict", "default": {}},
            "revisions": {"type": "dict", "default": {}},
            "binaries": {"type": "path", "default": "/usr/local/bin"},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
