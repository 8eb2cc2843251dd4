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
  versions:
    description: Whether to read the Kubernetes version of each snapshot.
    type: bool
    default: false
  namespaces:
    description: Report which of these each snapshot has, back to the newest one that has them all complete.
    type: list
    elements: str
    default: []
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
#   `namespaces` is as in `snapshot_content.summary`.
# - etcd_cas: hashes of the current and retired CAs that identify them.
# - keys_since: when the service account key was last written, as in `created`. Empty without that key or the CA.
# - has_etcd_ca_key: whether the host has the key of external etcd's CA.

import os
import tarfile
from collections.abc import Iterator, Sequence

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backup_keys, backups, snapshot_content
from ..module_utils._core import progress
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._pki import authorities


def describe(host: str, found: Sequence[tuple[str, str]], versions: bool, wanted: Sequence[str]) -> Iterator[Json]:
    """Newest first."""
    for created, path in reversed(found):
        version, namespaces = summary(path) if versions or wanted else ("", {})
        location = f"{host}:{path}" + (f"  Kubernetes {version or 'unknown'}" if versions else "")
        own = {name: namespaces[name] for name in wanted if name in namespaces}
        name = os.path.basename(path)
        yield {"name": name, "path": path, "location": location, "created": created, "host": host, "namespaces": own}
        if all(own.get(name) == "" for name in wanted):
            wanted = ()


def summary(path: str) -> tuple[str, dict[str, str]]:
    progress.report(f"Reading {path}")
    try:
        with tarfile.open(path, mode="r:") as archive:
            return snapshot_content.summary(path, archive.getmember(backups.SNAPSHOT).offset_data)
    except (tarfile.TarError, EOFError, *snapshot_content.READ_ERRORS):
        return "", {}


def run(
    host: str, cluster: str, directory: str, disk: Disk, versions: bool = False, namespaces: Sequence[str] = ()
) -> Result:
    own = authorities.state(disk)
    etcd_cas = [*own.etcd, *own.related] if own.etcd else []
    found = backups.own_snapshots(directory, cluster, etcd_cas)
    return {
        "changed": False,
        "snapshots": list(describe(host, found, versions, namespaces))[::-1],
        "etcd_cas": etcd_cas,
        "keys_since": backup_keys.keys_since(disk),
        "has_etcd_ca_key": disk.has_content(f"{authorities.EXTERNAL_ETCD_BASE}.key"),
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "host": {"type": "str", "required": True},
            "cluster": {"type": "str", "required": True},
            "directory": {"type": "path", "required": True},
            "versions": {"type": "bool", "default": False},
            "namespaces": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(**module.params, disk=Disk()))


if __name__ == "__main__":
    main()
