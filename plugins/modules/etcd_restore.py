#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_restore
short_description: Verify an etcd snapshot and restore a member from it (internal)
description:
  - Fails before any change if the snapshot is truncated or corrupt, does not match its manifest, or cannot be restored
    by the installed etcd version.
  - Creates the data of one member of a new cluster. Stop etcd on the hosts of all members and run this module on each,
    with the same snapshot and members.
  - Bumps the revision and marks older revisions as compacted, so that controllers do not mistake old data for new.
  - Replaces existing data only with O(replace), and renames the old data. Fails if etcd is still using the data.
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
    description: The C(--initial-cluster-token). A new token keeps members of the old cluster from joining.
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
    description: Amount by which the revision is increased. With V(0), the revision is not changed.
    type: int
    default: 1000000000
  etcdutl:
    description: Path of etcdutl.
    type: path
    default: /usr/local/bin/etcdutl
attributes:
  check_mode:
    support: full
    description: Verifies the snapshot and reports what would be done.
  diff_mode:
    support: none
    description: Data is not shown.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - snapshot: the `revision`, `keys`, `size` and `version` of the snapshot, as etcdutl reports them.
# - kept: the path to which the old data was moved. Empty if there was none.

import os
import pwd
import shutil
import tempfile
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.paths import ETCD_DATA
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._etcd import bootstrap as etcd_bootstrap
from ..module_utils._etcd import data_directory, snapshots
from ..module_utils._etcd import release as etcd_release
from ..module_utils._etcd.snapshots import EtcdUtl


class Params(TypedDict):
    snapshot: str
    expected: snapshots.SnapshotInfo
    verify_only: bool
    name: str
    members: list[etcd_bootstrap.MemberSpec]
    token: str
    data_directory: str
    owner: str
    replace: bool
    bump_revision: int
    etcdutl: str


def chown_tree(directory: str, owner: str) -> None:
    """Set the owner of a directory tree, and mode 0700 on its directories."""
    user = pwd.getpwnam(owner)
    for parent, _subdirectories, files in os.walk(directory):
        os.chown(parent, user.pw_uid, user.pw_gid)
        os.chmod(parent, 0o700)
        for name in files:
            os.chown(os.path.join(parent, name), user.pw_uid, user.pw_gid)


def restore_member(params: Params, etcdutl: EtcdUtl) -> str:
    """Restore next to the old data, then swap them with two renames. Return where the old data is kept, or ""."""
    peer_url = etcd_bootstrap.peer_url(etcd_bootstrap.member_named(params["members"], params["name"]))
    cluster = etcd_bootstrap.initial_cluster(params["members"])
    data_dir, old_data_path = params["data_directory"], ""
    member_dir = os.path.join(data_dir, data_directory.MEMBER)
    if not os.path.isdir(member_dir):  # a directory with member data already has the right owner
        data_directory.create_for(data_dir, params["owner"])
    snapshots.remove_leftovers(data_dir, data_directory.SCRATCH)
    # Restore inside the data directory, because it may be a mount point and a rename cannot cross file systems.
    scratch = tempfile.mkdtemp(prefix=data_directory.SCRATCH, dir=data_dir)
    try:
        options = snapshots.restore_options(params["name"], cluster, peer_url, params["token"], params["bump_revision"])
        etcdutl.restore(params["snapshot"], os.path.join(scratch, "data"), *options)
        chown_tree(os.path.join(scratch, "data"), params["owner"])
        if os.path.isdir(member_dir):
            old_data_path = data_directory.new_backup_directory(data_dir)
            os.rename(member_dir, old_data_path)
        os.rename(os.path.join(scratch, "data", "member"), member_dir)
    finally:
        shutil.rmtree(scratch, ignore_errors=True)
    return old_data_path


def run(params: Params, runner: Runner, check_mode: bool) -> Result:
    etcdutl = EtcdUtl(runner, params["etcdutl"])
    etcdutl_version = etcd_release.installed_version(runner, params["etcdutl"])
    status = snapshots.verify(
        etcdutl, params["snapshot"], snapshots.expected_values(params["expected"]), etcdutl_version
    )
    result: Result = {"changed": not params["verify_only"], "snapshot": vars(status), "kept": ""}
    if params["verify_only"]:
        return result
    etcd_bootstrap.member_named(params["members"], params["name"])
    if os.path.isdir(os.path.join(params["data_directory"], "member")) and not params["replace"]:
        fix = "set replace to true; the old data is then renamed, not deleted"
        raise QuorumError("E2349", f"{params['data_directory']} already contains the data of an etcd member", fix)
    data_directory.require_not_in_use(params["data_directory"])
    if not check_mode:
        result["kept"] = restore_member(params, etcdutl)
    return result


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "snapshot": {"type": "path", "required": True},
            "expected": {"type": "dict", "default": {}},
            "verify_only": {"type": "bool", "default": False},
            "name": {"type": "str", "default": ""},
            "members": {"type": "list", "elements": "dict", "default": []},
            "token": {"type": "str", "default": "kubernetes", "no_log": False},
            "data_directory": {"type": "path", "default": ETCD_DATA},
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
