#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_release
short_description: Install the etcd binaries from a release archive and verify its checksum (internal)
description:
  - Downloads an etcd release archive, verifies its SHA-256 digest and installs the binaries.
  - Does nothing if the binaries have the requested version. Does not restart a running etcd.
  - Refuses a version to which etcd cannot be upgraded directly.
  - With O(data_directory), also creates the system user C(etcd) and this directory, which only that user can read.
    Fails before any change if the directory contains other files or is a system directory, or if the host has an
    unmanaged service named C(etcd).
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.proxy
options:
  version:
    description: The etcd version, as C(MAJOR.MINOR.PATCH).
    type: str
    required: true
  url:
    description: URL of the archive. C({version}) and C({arch}) are replaced with the etcd version and architecture.
    type: str
    default: https://github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{arch}.tar.gz
  checksum:
    description: Checksum of the archive as C(sha256:HEX). Optional for the default etcd versions.
    type: str
    default: ""
  programs:
    description: Binaries to install.
    type: list
    elements: str
    choices: [etcd, etcdctl, etcdutl]
    default: [etcd, etcdctl, etcdutl]
  directory:
    description: Directory of the binaries.
    type: path
    default: /usr/local/bin
  data_directory:
    description: Data directory, if a member will run on this host.
    type: path
    default: ""
attributes:
  check_mode:
    support: full
    description: Reports what would be installed, without downloading it.
  diff_mode:
    support: full
    description: Shows the versions.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - has_data: whether `data_directory` contains etcd data.
# - installed: version of each binary before the task. Empty if it was missing.

import os
import platform
import pwd

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._etcd import data_directory, data_guard, release_download
from ..module_utils._etcd import release as etcd_release
from ..module_utils._host import files as host_files
from ..module_utils._host import proxy
from ..module_utils._kubeadm import disk_facts

USER = "etcd"
# Lines that occur in other etcd units, but never in the unit that the etcd role writes.
_UNMANAGED_UNIT_LINE = r"ExecStart=(?!/usr/local/bin/etcd$)|EnvironmentFile=(?!-?/etc/etcd/)"


def etcd_uid() -> int | None:
    """The UID of the etcd user, or None if the user does not exist."""
    try:
        return pwd.getpwnam(USER).pw_uid
    except KeyError:
        return None


def refuse_unmanaged_service(disk: Disk) -> None:
    """Raise QuorumError if the etcd unit that systemd uses (the first one found) was not written by the etcd role."""
    unit = next(filter(disk.has_content, disk_facts.ETCD_UNITS), "")
    if unit and host_files.has_unmanaged_config(disk.read(unit), _UNMANAGED_UNIT_LINE):
        fix = "use another host, or uninstall the existing etcd if it is not needed"
        raise QuorumError(
            "E2420", f"refusing to overwrite {unit}, which runs an etcd that this collection does not manage", fix
        )


def install(module: AnsibleModule) -> list[str]:
    """Download the archive and extract the binaries. Return the changes."""
    params = module.params
    version, directory = params["version"], params["directory"]
    # So that check mode also refuses a version without a checksum.
    etcd_release.expected_digest(params["checksum"], version, etcd_release.architecture(platform.machine()))
    if not module.check_mode:
        release_download.install(version, params["url"], params["checksum"], params["programs"], directory)
    return [f"install etcd {version} in {directory}"]


def create_user_and_directory(runner: Runner, directory: str, check_mode: bool) -> list[str]:
    """Create the system user and its data directory, which nobody else can read. Return the changes."""
    changes = []
    if etcd_uid() is None:
        changes.append(f"create the user {USER}")
        if not check_mode:
            argv = [
                "useradd",
                "--system",
                "--user-group",
                "--home-dir",
                directory,
                "--shell",
                "/usr/sbin/nologin",
                USER,
            ]
            run_checked(runner, argv, "E2316")
    if not data_directory.is_owned_by(directory, etcd_uid()):
        changes.append(f"create {directory} with owner {USER} and mode 0700")
        if not check_mode:
            data_directory.create_for(directory, USER)
    return changes


def run(module: AnsibleModule, runner: Runner) -> Result:
    params, changes = module.params, []
    data_dir, directory = params["data_directory"], params["directory"]
    if data_dir:
        refuse_unmanaged_service(Disk())
    if data_dir and not data_directory.is_owned_by(data_dir, etcd_uid()):
        data_directory.require_dedicated(data_dir)
    installed = {
        name: etcd_release.installed_version(runner, os.path.join(directory, name)) for name in params["programs"]
    }
    if any(version != params["version"] for version in installed.values()):
        if installed.get("etcd"):
            etcd_release.require_upgradable(installed["etcd"], params["version"])
        changes += install(module)
    if data_dir:
        changes += create_user_and_directory(runner, data_dir, module.check_mode)
    return {
        **changed(changes),
        "changes": changes,
        "installed": installed,
        "has_data": bool(data_dir) and data_guard.has_wal(Disk(), os.path.join(data_dir, data_guard.WAL)),
    }


def main() -> None:
    url = "https://github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{arch}.tar.gz"
    programs = list(etcd_release.PROGRAMS)
    module = AnsibleModule(
        argument_spec={
            "version": {"type": "str", "required": True},
            "url": {"type": "str", "default": url},
            "checksum": {"type": "str", "default": ""},
            "programs": {"type": "list", "elements": "str", "choices": programs, "default": programs},
            "directory": {"type": "path", "default": "/usr/local/bin"},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
            "data_directory": {"type": "path", "default": ""},
        },
        supports_check_mode=True,
    )
    os.environ.update(proxy.environment(module.params["proxy"], [module.params["url"]]))
    finish(module, lambda: run(module, SubprocessRunner()))


if __name__ == "__main__":
    main()
