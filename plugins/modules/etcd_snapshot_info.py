#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_snapshot_info
short_description: List a cluster's etcd snapshots on this host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Internal to C(restore.yml), C(reset.yml) and C(remove_node.yml).
options:
  host:
    description: Name of this host in the inventory.
    type: str
    required: true
  cluster:
    description: Name of the cluster. It selects the snapshots only on a host without an etcd CA certificate.
    type: str
    required: true
  directory:
    description: The value of C(kube_backup_directory).
    type: path
    required: true
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - snapshots: the `name`, `path`, `location` and time (`created`) of each snapshot, and its `host`. Oldest first.
# - etcd_cas: hashes of the current and retired CAs that identify them.
# - keys_since: when the service account key was last written, as in `created`. Empty without that key or the CA.
# - has_etcd_ca_key: whether the host has the key of external etcd's CA.

import os
import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backups
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, finish
from ..module_utils._pki import authorities


def run(host: str, cluster: str, directory: str, disk: Disk) -> Result:
    own = authorities.state(disk)
    etcd_cas = [*own.etcd, *own.related] if own.etcd else []
    has_keys = disk.has_content(paths.CA_CERTIFICATE) and disk.has_content(f"{paths.PKI}/sa.key")
    written = time.gmtime(disk.modified(f"{paths.PKI}/sa.pub"))  # the last file that a rotation changes
    return {
        "changed": False,
        "snapshots": [
            {
                "name": os.path.basename(path),
                "path": path,
                "location": f"{host}:{path}",
                "created": created,
                "host": host,
            }
            for created, path in backups.own_snapshots(directory, cluster, etcd_cas)
        ],
        "etcd_cas": etcd_cas,
        "keys_since": time.strftime(backups.TIME_FORMAT, written) if has_keys else "",
        "has_etcd_ca_key": disk.has_content(f"{authorities.EXTERNAL_ETCD_BASE}.key"),
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "host": {"type": "str", "required": True},
            "cluster": {"type": "str", "required": True},
            "directory": {"type": "path", "required": True},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(**module.params, disk=Disk()))


if __name__ == "__main__":
    main()
