#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Save an etcd snapshot on this host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_snapshot
short_description: Save an etcd snapshot on this host and verify it with a test restore
description:
  - Takes a snapshot from a healthy member, restores it to a scratch directory, and compares revision, number of keys
    and the hash of all keys with the running member.
  - As with M(quorum.kubernetes.etcd_snapshot_timer), the file contains the snapshot and a manifest, but no PKI. A
    restore takes the PKI from the hosts or from a backup; see M(quorum.kubernetes.cluster_restore).
  - The file name contains the cluster, the time and the member, so no earlier file is overwritten.
  - The snapshot is saved under that name only if it passes verification. Older files are then removed; see O(keep).
  - Fails if there is not enough disk space for the snapshot and the restored copy.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.etcd
  - quorum.kubernetes.etcd.endpoints
options:
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  directory:
    description:
      - Where snapshots are kept on this host. If it is missing, it is created and only root can read it.
      - Do not use the directory of the scheduled snapshots, because the timer may run at the same time.
    type: path
    required: true
  keep:
    description: Number of snapshots of this cluster to keep. With V(0), none are deleted.
    type: int
    default: 0
  etcdutl:
    description: Path of etcdutl. With version 3.5, only the revision is compared. If it is empty, there is no test
      restore, and the number of keys in the snapshot is compared with the member's.
    type: path
    default: /usr/local/bin/etcdutl
  api_server_manifest:
    description:
      - Manifest of the API server. If it exists, the etcd endpoints and certificates are read from it.
      - This lets the same task work with both stacked and external etcd.
    type: path
    default: ""
attributes:
  check_mode:
    support: full
    description: Checks that there is a healthy member, and takes no snapshot.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
- name: Take a snapshot before a risky change
  quorum.kubernetes.etcd_snapshot:
    cluster: kubernetes
    directory: /var/backups/kubernetes/manual
"""

RETURN = r"""
path:
  description: Path of the snapshot file. Empty in check mode.
  returned: success
  type: str
  sample: /var/backups/kubernetes/manual/kubernetes-20261129T013000Z-cp2.snapshot.tar
snapshot:
  description: Metadata of the snapshot. Empty in check mode.
  returned: success
  type: dict
  sample:
    sha256: 3fdba35f04dc8c462986c992bcf875546257113072a909c162f7e470e581e278
    size: 8261664
    revision: 5421
    keys: 812
    hash: 3768002405
    compact_revision: 4310
    etcd_version: 3.7.0
    storage_version: 3.7.0
    member: cp2
    cluster_id: d3b6a57298a573cd
removed:
  description: Names of older files that were removed.
  returned: success
  type: list
  elements: str
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import snapshot_job
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._etcd import options as etcd_options
from ..module_utils._etcd import snapshots
from ..module_utils._host import writeback


def run(module: AnsibleModule, runner: Runner) -> Result:
    """Take a snapshot of the most suitable member and return the module's result."""
    params = module.params
    endpoints, gateway = etcd_options.connection_of(params)
    member = snapshots.find_member(gateway, endpoints)
    if module.check_mode:
        return {"changed": True, "path": "", "snapshot": {}, "removed": []}
    job = snapshot_job.Job(
        cluster=params["cluster"],
        directory=params["directory"],
        keep=params["keep"],
        endpoint=member.client_urls[0],
        etcdutl=params["etcdutl"],
        credentials=gateway.credentials,
    )
    with writeback.batched_sync(runner, Disk(), job.directory):
        path, snapshot = snapshot_job.save(job, gateway, runner)
    return {"changed": True, "path": path, "snapshot": snapshot, "removed": snapshot_job.prune(job, path)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            **etcd_options.ENDPOINTS,
            "cluster": {"type": "str", "required": True},
            "directory": {"type": "path", "required": True},
            "keep": {"type": "int", "default": 0},
            "etcdutl": {"type": "path", "default": "/usr/local/bin/etcdutl"},
            "api_server_manifest": {"type": "path", "default": ""},
        },
        supports_check_mode=True,
    )
    os.umask(0o077)  # make new files and their new parent directories readable only by root
    finish(module, lambda: run(module, SubprocessRunner()))


if __name__ == "__main__":
    main()
