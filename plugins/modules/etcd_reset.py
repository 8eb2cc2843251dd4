#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_reset
short_description: Remove external etcd from a host, with its service, data, certificates and binaries (internal)
description:
  - Stops the service of an etcd member and removes everything that the C(etcd) role installed, including the data.
    Other files are kept, and so is an etcd that the role did not install.
  - Does not remove the member from its cluster. Do that first, with M(quorum.kubernetes.etcd_member) on another host.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  leave_cluster:
    description:
      - Whether the cluster keeps running without this host. If so, the module fails until the member has been removed.
      - Use V(false) to remove the whole cluster.
    type: bool
    default: true
  quorum_lost:
    description: Whether etcd has no quorum. With O(leave_cluster), the module then fails if the host has etcd data.
    type: bool
    default: false
  service:
    description: Name of the systemd service.
    type: str
    default: etcd
  data_directory:
    description:
      - Data directory of the member. Its data is removed, including copies that earlier restores left.
      - The directory itself is removed if it is empty, unless it is a mount point or a link.
      - Use V("") on a host without a member.
    type: path
    default: /var/lib/etcd
  configuration:
    description: Directory of the configuration and certificates.
    type: path
    default: /etc/etcd
  bin_directory:
    description: Directory of the binaries. If empty, the binaries are not removed.
    type: path
    default: /usr/local/bin
attributes:
  check_mode:
    support: full
    description: Lists what would be removed.
  diff_mode:
    support: none
    description: C(removed) lists what is removed.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

import os
from collections.abc import Sequence

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.paths import (
    ETCD_CHECKPOINT_NAME,
    ETCD_DATA,
    EXTERNAL_ETCD,
    KUBERNETES,
    PKI,
    RETIRED_AUTHORITIES,
    ROTATION,
)
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._etcd import client as etcd_client
from ..module_utils._etcd import data_directory, data_guard
from ..module_utils._etcd import release as etcd_release
from ..module_utils._etcd.client import Credentials, Gateway, HttpGateway
from ..module_utils._etcd.options import LOCAL_ENDPOINT
from ..module_utils._etcd.quorum import DATA_NEEDED, DATA_NEEDED_FIX

UNIT_DIRECTORY = "/etc/systemd/system"
SETTINGS_FILE = "etcd.env"
CONFIG_ENTRIES = ("pki", SETTINGS_FILE, "bootstrap.env", ETCD_CHECKPOINT_NAME)


def managed_paths(disk: Disk, config_dir: str, data_dir: str, bin_dir: str) -> list[str]:
    """The paths that the etcd role created in these directories. An empty `data_dir` or `bin_dir` is skipped."""
    candidates = [os.path.join(config_dir, name) for name in CONFIG_ENTRIES]
    candidates += [os.path.join(bin_dir, name) for name in etcd_release.PROGRAMS if bin_dir]
    candidates += [
        os.path.join(data_dir, name)
        for name in data_directory.managed_entries(disk.names(data_dir) if data_dir else [])
    ]
    candidates += [disk.path(path) for path in (ROTATION, RETIRED_AUTHORITIES) if data_dir]
    return [path for path in candidates if os.path.lexists(path)]


def emptied_directories(disk: Disk, candidates: Sequence[str], paths: Sequence[str]) -> list[str]:
    """The candidates that will be empty once these paths are removed, except mount points and links."""
    return [
        directory
        for directory in candidates
        if os.path.isdir(directory)
        and all(os.path.join(directory, name) in paths for name in os.listdir(directory))
        and not disk.is_mount_or_link(directory)
    ]


def refuse_active_member(gateway: Gateway) -> None:
    """Raise QuorumError if the local member responds and has peers, which may need it for quorum."""
    members = etcd_client.query_cluster(gateway, [LOCAL_ENDPOINT]).members
    if len(members) > 1:
        fix = "remove the member first (run etcd_member with state=absent on another host), or reset the whole cluster"
        raise QuorumError("E2337", f"etcd on this host is still one of {len(members)} members of its cluster", fix)


def run(module: AnsibleModule, runner: Runner, gateway: Gateway, disk: Disk | None = None) -> Result:
    """Stop the service, remove its files, and return the module's result."""
    params, disk = module.params, disk or Disk()
    config_dir, data_dir, bin_dir = params["configuration"], params["data_directory"], params["bin_directory"]
    unit = os.path.join(UNIT_DIRECTORY, f"{params['service']}.service")
    installed = os.path.lexists(unit)
    if installed and f"EnvironmentFile={config_dir}/{SETTINGS_FILE}" not in disk.read(unit):
        # This etcd is unmanaged, so the role can only have installed client certificates here.
        installed, data_dir, bin_dir = False, "", ""
    if installed and params["leave_cluster"]:
        if params["quorum_lost"] and data_dir and data_guard.has_wal(disk, os.path.join(data_dir, data_guard.WAL)):
            raise QuorumError("E2337", DATA_NEEDED, DATA_NEEDED_FIX)
        refuse_active_member(gateway)
    paths = managed_paths(disk, config_dir, data_dir, bin_dir)
    directories = emptied_directories(disk, (config_dir, data_dir), paths)
    for parent in (PKI, KUBERNETES) if data_dir else ():  # a key rotation creates them on etcd hosts
        directories += emptied_directories(disk, [disk.path(parent)], [*paths, *directories])
    removed = [*([f"the service {params['service']}", unit] if installed else []), *paths, *directories]
    if not module.check_mode:
        if installed:
            argv = ["systemctl", "disable", "--now", params["service"]]
            run_checked(runner, argv, "E2336", f"check systemctl status {params['service']}", timeout=120)
        if data_dir:
            data_directory.require_not_in_use(data_dir)
        for path in paths:
            disk.clear(path)
        for directory in directories:
            os.rmdir(directory)
        if installed:  # remove the unit last, so that the next run can finish an interrupted removal
            disk.remove(unit)
            run_checked(runner, ["systemctl", "daemon-reload"], "E2336", timeout=60)
    return {"changed": bool(removed), "removed": removed}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "leave_cluster": {"type": "bool", "default": True},
            "quorum_lost": {"type": "bool", "default": False},
            "service": {"type": "str", "default": "etcd"},
            "data_directory": {"type": "path", "default": ETCD_DATA},
            "configuration": {"type": "path", "default": EXTERNAL_ETCD},
            "bin_directory": {"type": "path", "default": "/usr/local/bin"},
        },
        supports_check_mode=True,
    )
    pki = os.path.join(module.params["configuration"], "pki")
    credentials = Credentials(*(os.path.join(pki, name) for name in ("ca.crt", "client.crt", "client.key")))
    gateway = HttpGateway(credentials, timeout=3.0)
    finish(module, lambda: run(module, SubprocessRunner(), gateway))


if __name__ == "__main__":
    main()
