#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Schedule etcd snapshots."""

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_snapshot_timer
short_description: Schedule snapshots of the local etcd member with a systemd timer (internal)
description:
  - Installs a program that takes and verifies a snapshot like M(quorum.kubernetes.etcd_snapshot), and a systemd timer
    that runs it. It does a test restore only if the host has etcdutl of the member's minor version.
  - Each file contains a snapshot and a manifest, but no PKI. A restore takes the PKI from the hosts or a backup;
    see M(quorum.kubernetes.cluster_restore).
  - If O(repository) is set (control planes only), each snapshot is also uploaded with the PKI as a complete backup.
    The repository settings are stored in a file that only root can read.
extends_documentation_fragment:
  - quorum.kubernetes.restic
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  state:
    description:
      - With V(present) the timer is installed and started.
      - With V(absent) the timer, the program and the stored credentials are removed. See O(delete).
    type: str
    choices: [present, absent]
    default: present
  schedule:
    description: The schedule, in the C(OnCalendar) syntax of systemd.timer(5). Required for V(present).
    type: str
    default: ""
  directory:
    description: Where snapshots are kept. If it is missing, it is created and only root can read it.
    type: path
    default: /var/backups/kubernetes
  cluster:
    description: Name of the cluster, used to generate the units. Required unless O(service) and O(timer) are set.
    type: str
    default: ""
  keep:
    description: Number of snapshots to keep on this host.
    type: int
    default: 24
  etcd_version:
    description: Version of etcd, for a comment in the service unit.
    type: str
    default: ""
  external_etcd:
    description: Whether the cluster uses external etcd.
    type: bool
    default: false
  etcd_ca:
    description: The external etcd CA, encrypted by M(quorum.kubernetes.sealed_files) with the repository password.
    type: str
    default: ""
  initialize:
    description:
      - Whether to test access to O(repository) before storing new settings, and to create it if it is missing.
      - If enabled, run the task on one host at a time, so that two hosts do not both create the repository.
      - Also takes a snapshot at once if the host has none. If that fails, the module only warns.
    type: bool
    default: true
  delete:
    description: Internal. If it is set, V(absent) deletes the snapshots of the CAs in C(etcd_cas), except C(shared).
    type: dict
    default: {}
  service:
    description: Content of the systemd service unit, which runs the program C(/usr/local/lib/quorum-etcd-snapshot.pyz).
    type: str
    default: ""
  timer:
    description: Content of the systemd timer unit.
    type: str
    default: ""
attributes:
  check_mode:
    support: full
    description: Reports what would be written, started or removed.
  diff_mode:
    support: full
    description: Shows the changes to the unit files.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

import os
from dataclasses import replace

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backups, restic, sealed, snapshot_job, snapshot_timer
from ..module_utils._backup.snapshot_timer import ETCD_CA, PATHS
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish, require, warn
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._host import services, timers
from ..module_utils._host.configuration import HostConfig
from ..module_utils._host.kernel import KernelView
from ..module_utils._pki import authorities

FIRST_SNAPSHOT_SECONDS = 600


def install(module: AnsibleModule, host: HostConfig, runner: Runner, disk: Disk) -> None:
    """Create the repository and the directory, and install the timer."""
    params, check_mode = module.params, module.check_mode
    repository = restic.Repository.from_json(params["repository"]) if params["repository"] else None
    common = {
        name: params[name] for name in ("schedule", "cluster", "directory", "keep", "etcd_version", "external_etcd")
    }
    common["etcd_ca_hash"] = authorities.state(disk).hashes.get("etcd-ca", "")
    has_etcd_ca = bool(repository and params["etcd_ca"])
    timer = snapshot_timer.desired(snapshot_timer.Options(**common, repository=repository, has_etcd_ca=has_etcd_ca))
    timer = replace(timer, service=params["service"] or timer.service, timer=params["timer"] or timer.timer)
    if repository and params["initialize"] and timer.settings != disk.read(PATHS.settings):
        can_open = not check_mode or os.path.exists(restic.BINARY)  # check mode has not installed restic
        if can_open and restic.Restic(runner, repository).initialize(check_mode):
            host.changes.append(f"create the repository {repository.url}")
    if not os.path.isdir(params["directory"]):
        host.changes.append(f"create {params['directory']}")
        if not check_mode:
            os.makedirs(params["directory"], mode=0o700)
    # Remove an outdated CA file first. After an interruption, the next run sees that it is missing and writes it.
    is_current = repository and has_same_files(runner, disk.read(ETCD_CA), params["etcd_ca"], repository.password)
    host.remove_files([] if is_current else [disk.path(ETCD_CA)])
    timers.install(timer, host, disk, check_mode)
    if has_etcd_ca and not is_current:
        timers.write(disk.path(ETCD_CA), params["etcd_ca"].encode(), timers.PRIVATE, host, check_mode)


def take_first_snapshot(module: AnsibleModule, host: HostConfig, runner: Runner, disk: Disk) -> None:
    """A failure must not stop a repair or an upgrade. check.yml reports it until the timer succeeds."""
    own = backups.own_files(module.params["directory"], authorities.state(disk))
    if backups.oldest_first(own, module.params["cluster"], backups.SNAPSHOT_NAME):
        return
    host.changes.append("take the first snapshot")
    argv = ["systemctl", "start", os.path.basename(PATHS.service)]
    if not module.check_mode and not (result := runner.run(argv, timeout=FIRST_SNAPSHOT_SECONDS)).ok:
        reason = services.log_tail(runner, snapshot_timer.NAME) or result.reason()
        warn(f"W2374 the first etcd snapshot has not succeeded: {reason}. Fix: see journalctl -u {snapshot_timer.NAME}")


def delete_snapshots(module: AnsibleModule, host: HostConfig) -> None:
    directory, delete = module.params["directory"], module.params["delete"]
    own = backups.own_snapshots(directory, module.params["cluster"], delete["etcd_cas"])
    host.remove_files([path for _created, path in own if path not in delete["shared"]])
    if not module.check_mode:  # a job that was stopped leaves its copy of the database
        Disk().empty(directory, snapshot_job.SCRATCH)


def has_same_files(runner: Runner, stored: str, desired: str, password: str) -> bool:
    """Compare two encrypted archives. They must be decrypted, because each has a random salt."""
    try:
        first, second = (sealed.files(sealed.unseal(runner, text, password)) for text in (stored, desired))
    except QuorumError:
        return False
    return first == second


def run(module: AnsibleModule, runner: Runner, disk: Disk) -> Result:
    """Install or remove the timer, and return the module's result."""
    host = HostConfig(runner, KernelView(), module.check_mode)
    if module.params["state"] == "present":
        require(module.params, "schedule", *(() if module.params["cluster"] else ("service", "timer")))
        install(module, host, runner, disk)
        if host.changes and module.params["initialize"]:
            take_first_snapshot(module, host, runner, disk)
    else:
        host.remove_files([disk.path(ETCD_CA)])
        timers.remove(snapshot_timer.NAME, host, runner, disk, module.check_mode)
        if module.params["delete"]:
            delete_snapshots(module, host)
    return {"changed": bool(host.changes), "changes": host.changes, "diff": host.diff}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "schedule": {"type": "str", "default": ""},
            "directory": {"type": "path", "default": "/var/backups/kubernetes"},
            **restic.OPTION,
            "cluster": {"type": "str", "default": ""},
            "keep": {"type": "int", "default": 24},
            "etcd_version": {"type": "str", "default": ""},
            "external_etcd": {"type": "bool", "default": False},
            "etcd_ca": {"type": "str", "default": "", "no_log": True},
            "initialize": {"type": "bool", "default": True},
            "delete": {"type": "dict", "default": {}},
            "service": {"type": "str", "default": ""},
            "timer": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
