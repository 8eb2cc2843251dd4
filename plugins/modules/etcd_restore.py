#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Restore a snapshot of etcd on this host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_restore
short_description: Verify a snapshot of etcd and restore a member from it
version_added: 0.1.0
description:
  - Refuses a snapshot that is truncated or damaged, that does not fit its manifest, or that the installed etcd cannot
    restore. Then nothing on the host has changed yet.
  - Creates the data of one member of a new cluster. Stop etcd on the hosts of all members and run this module on each,
    with the same snapshot and members.
  - Increases revisions and marks the old ones as compacted, so that controllers do not mistake old data for new.
  - Replaces existing data only with O(replace), and keeps it under another name. Refuses data that an etcd still uses.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  snapshot:
    description: The snapshot on this host.
    type: path
    required: true
  expected:
    description: The snapshot's C(sha256), C(revision), C(keys) and C(etcd_version) in the manifest of the backup.
    type: dict
    default: {}
  verify_only:
    description: Only verify the snapshot.
    type: bool
    default: false
  name:
    description: Name of this host's member.
    type: str
    default: ""
  members:
    description: All members of the new cluster, each with C(name), and C(peer_url) or C(address).
    type: list
    elements: dict
    default: []
  token:
    description: Token of the new cluster. With a new token, old members cannot join.
    type: str
    default: kubernetes
  data_directory:
    description: Data directory of the member.
    type: path
    default: /var/lib/etcd
  owner:
    description: User that etcd runs as.
    type: str
    default: root
  replace:
    description: Whether existing data may be replaced.
    type: bool
    default: false
  bump_revision:
    description: By how much revisions increase. 0 leaves them unchanged.
    type: int
    default: 1000000000
  etcdutl:
    description: The program etcdutl.
    type: path
    default: /usr/local/bin/etcdutl
attributes:
  check_mode:
    support: full
    description: Verifies the snapshot and says what would be done.
  diff_mode:
    support: none
    description: Data is not shown.
"""

EXAMPLES = r"""
- name: Restore this member
  quorum.kubernetes.etcd_restore:
    snapshot: /var/backups/kubernetes/snapshot.db
    name: etcd1
    members:
      - {name: etcd1, peer_url: "https://10.0.0.41:2380"}
    owner: etcd
    replace: true
"""

RETURN = r"""
snapshot:
  description: What the snapshot is, as etcdutl reads it.
  returned: success
  type: dict
  sample: {"revision": 5421, "keys": 812, "size": 8261632, "version": "3.7.0"}
kept:
  description: Where the old data is kept. Empty if there was none.
  returned: success
  type: str
"""

import os
import pwd
import shutil
import tempfile
from collections.abc import Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.errors import QuorumError
from ..module_utils.core.module import finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.etcd import bootstrap as etcd_bootstrap
from ..module_utils.etcd import data_directory, snapshots
from ..module_utils.etcd import release as etcd_release
from ..module_utils.etcd.snapshots import EtcdUtl


def own_everything(directory: str, owner: str) -> None:
    """Give a tree to one user alone."""
    user = pwd.getpwnam(owner)
    for folder, _folders, files in os.walk(directory):
        os.chown(folder, user.pw_uid, user.pw_gid)
        os.chmod(folder, 0o700)
        for name in files:
            os.chown(os.path.join(folder, name), user.pw_uid, user.pw_gid)


def put_in_place(params: Mapping[str, Any], utl: EtcdUtl) -> str:
    """Restore beside the old data, then swap them with two renames. Return where the old data is kept, or ""."""
    own = etcd_bootstrap.peer_url(etcd_bootstrap.own_member(params["members"], params["name"]))
    cluster = etcd_bootstrap.initial_cluster(params["members"])
    data, kept = params["data_directory"], ""
    member = os.path.join(data, data_directory.MEMBER)
    if not os.path.isdir(member):  # otherwise the directory is etcd's already
        data_directory.give(data, params["owner"])
    snapshots.remove_leftovers(data, data_directory.SCRATCH)
    # Inside the data directory, which may be a mount point: a rename must not cross file systems.
    scratch = tempfile.mkdtemp(prefix=data_directory.SCRATCH, dir=data)
    try:
        options = snapshots.restore_options(params["name"], cluster, own, params["token"], params["bump_revision"])
        utl.restore(params["snapshot"], os.path.join(scratch, "data"), *options)
        own_everything(os.path.join(scratch, "data"), params["owner"])
        if os.path.isdir(member):
            kept = data_directory.new_copy(data)
            os.rename(member, kept)
        os.rename(os.path.join(scratch, "data", "member"), member)
    finally:
        shutil.rmtree(scratch, ignore_errors=True)
    return kept


def run(params: Mapping[str, Any], runner: Runner, check_mode: bool) -> dict[str, Any]:
    """Verify, restore, and return the module's result."""
    utl = EtcdUtl(runner, params["etcdutl"])
    program = etcd_release.installed_version(runner, params["etcdutl"])
    status = snapshots.verify(utl, params["snapshot"], snapshots.expected_of(params["expected"]), program)
    result: dict[str, Any] = {"changed": not params["verify_only"], "snapshot": vars(status), "kept": ""}
    if params["verify_only"]:
        return result
    etcd_bootstrap.own_member(params["members"], params["name"])
    if os.path.isdir(os.path.join(params["data_directory"], "member")) and not params["replace"]:
        fix = "Set replace to true. The old data is kept under another name."
        raise QuorumError("E2349", f"{params['data_directory']} holds data of a member", fix)
    data_directory.refuse_in_use(params["data_directory"])
    if not check_mode:
        result["kept"] = put_in_place(params, utl)
    return result


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "snapshot": {"type": "path", "required": True},
            "expected": {"type": "dict", "default": {}},
            "verify_only": {"type": "bool", "default": False},
            "name": {"type": "str", "default": ""},
            "members": {"type": "list", "elements": "dict", "default": []},
            "token": {"type": "str", "default": "kubernetes", "no_log": False},
            "data_directory": {"type": "path", "default": "/var/lib/etcd"},
            "owner": {"type": "str", "default": "root"},
            "replace": {"type": "bool", "default": False},
            "bump_revision": {"type": "int", "default": snapshots.BUMP_REVISION},
            "etcdutl": {"type": "path", "default": "/usr/local/bin/etcdutl"},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, SubprocessRunner(), module.check_mode))


if __name__ == "__main__":
    main()
