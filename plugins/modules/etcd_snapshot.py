#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Save a snapshot of etcd on this host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_snapshot
short_description: Save a snapshot of etcd on this host and verify it by a test restore
version_added: 0.1.0
description:
  - Takes a snapshot from a healthy member, restores it to a scratch directory, and compares revision, number of keys
    and the hash of all keys with the running member.
  - The file has a manifest, but no PKI, like those of M(quorum.kubernetes.etcd_snapshot_timer). To restore it you need
    an earlier backup too, see M(quorum.kubernetes.cluster_restore).
  - Its name contains the cluster, the time and the member, so it replaces no earlier file. It appears only after it is
    verified. A failure leaves nothing behind. Then older files are removed, see O(keep).
  - Fails if the disk has no room for the snapshot and the restored copy.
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
      - Do not use the directory of a timer, which may save at the same time.
    type: path
    required: true
  keep:
    description: Number of snapshots of this cluster to keep. 0 keeps all.
    type: int
    default: 0
  etcdutl:
    description: The program etcdutl of etcd 3.6 or later.
    type: path
    default: /usr/local/bin/etcdutl
  api_server_manifest:
    description:
      - Manifest of the API server. If it exists, endpoints and certificates come from it.
      - So the same task works with stacked and external etcd.
    type: path
    default: ""
attributes:
  check_mode:
    support: full
    description: Checks that there is a healthy member, and takes no snapshot.
  diff_mode:
    support: none
    description: A snapshot has no difference to show.
"""

EXAMPLES = r"""
- name: Save etcd before a risky change
  quorum.kubernetes.etcd_snapshot:
    cluster: kubernetes
    directory: /var/backups/kubernetes/by-hand
"""

RETURN = r"""
path:
  description: The file. Empty in check mode.
  returned: success
  type: str
  sample: /var/backups/kubernetes/by-hand/kubernetes-20261129T013000Z-cp2.snapshot.tar
snapshot:
  description: What the snapshot is. Empty in check mode.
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
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.disk import Disk
from ..module_utils.core.module import finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.etcd import options as etcd_options
from ..module_utils.etcd import snapshot_job, snapshots
from ..module_utils.host import writeback


def run(params: Mapping[str, Any], runner: Runner, check_mode: bool) -> dict[str, Any]:
    """Save the member that suits best and return the module's result."""
    endpoints, gateway = etcd_options.connection_of(params)
    member = snapshots.find_member(gateway, endpoints)
    if check_mode:
        return {"changed": True, "path": "", "snapshot": {}, "removed": []}
    job = snapshot_job.Job(
        cluster=params["cluster"],
        directory=params["directory"],
        keep=params["keep"],
        endpoint=member.client_urls[0],
        etcdutl=params["etcdutl"],
        credentials=gateway.credentials,
    )
    with writeback.in_portions(runner, Disk(), job.directory):
        path, snapshot = snapshot_job.save(job, gateway, runner)
    return {"changed": True, "path": path, "snapshot": snapshot, "removed": snapshot_job.prune(job)}


def main() -> None:
    """Run the module."""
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
    os.umask(0o077)  # only root can read new parent directories either
    finish(module, lambda: run(module.params, SubprocessRunner(), module.check_mode))


if __name__ == "__main__":
    main()
