#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Schedule etcd snapshots."""

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_snapshot_timer
short_description: Schedule snapshots of the local etcd member with a systemd timer
version_added: 0.1.0
description:
  - Installs a program that takes and verifies a snapshot like M(quorum.kubernetes.etcd_snapshot), and a systemd timer
    that runs it.
  - Each file contains a snapshot and a manifest, but no PKI. A restore takes the PKI from an earlier backup; see
    M(quorum.kubernetes.cluster_restore).
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  state:
    description:
      - With V(present) the timer is installed and started.
      - With V(absent) the timer and the program are removed. Snapshots are kept.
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
- name: Take a snapshot every four hours
  quorum.kubernetes.etcd_snapshot_timer:
    schedule: "*-*-* 00/4:00:00"
    service: "{{ lookup('ansible.builtin.template', 'quorum-etcd-snapshot.service.j2') }}"
    timer: "{{ lookup('ansible.builtin.template', 'quorum-etcd-snapshot.timer.j2') }}"

- name: Stop taking snapshots
  quorum.kubernetes.etcd_snapshot_timer:
    state: absent
"""

RETURN = r"""
changes:
  description: The changes that were made, or would be made in check mode.
  returned: success
  type: list
  elements: str
  sample: ["write /etc/systemd/system/quorum-etcd-snapshot.timer", "start quorum-etcd-snapshot.timer"]
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.module import Result, finish, require
from ..module_utils.core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils.etcd import snapshot_program
from ..module_utils.host.configuration import HostConfig
from ..module_utils.host.files import DesiredFile
from ..module_utils.host.kernel import KernelView
from ..module_utils.host.services import DesiredService


def install(module: AnsibleModule, paths: snapshot_program.Paths, host: HostConfig) -> None:
    """Create the directory, install the program and the units, and start the timer."""
    params, check_mode = module.params, module.check_mode
    if not os.path.isdir(params["directory"]):
        host.changes.append(f"create {params['directory']}")
        if not check_mode:
            os.makedirs(params["directory"], mode=0o700)
    # Let systemd check the schedule before anything is installed.
    validate = ("systemd-analyze", "calendar", params["schedule"])
    timer = DesiredFile(paths.timer, params["timer"], validate=validate)
    host.write_files([DesiredFile(paths.service, params["service"]), timer])
    program = snapshot_program.build()
    if snapshot_program.read(paths.program) != program:
        host.changes.append(f"write {paths.program}")
        if not check_mode:
            snapshot_program.put(paths.program, program)
    service_unit, timer_unit = os.path.basename(paths.service), os.path.basename(paths.timer)
    host.apply_services(
        [DesiredService(service_unit), DesiredService(timer_unit, "started", enabled=True, restart_on=(paths.timer,))]
    )


def remove(paths: snapshot_program.Paths, host: HostConfig, runner: Runner, check_mode: bool) -> None:
    """Stop the timer and a running snapshot, and remove what was installed.

    The timer unit is removed last, so that the next run can finish an interrupted removal.
    """
    existing = [path for path in paths if os.path.lexists(path)]
    if paths.timer in existing and not check_mode:
        timer_unit, service_unit = os.path.basename(paths.timer), os.path.basename(paths.service)
        run_checked(runner, ["systemctl", "disable", "--now", timer_unit], "E2356", timeout=60)
        run_checked(runner, ["systemctl", "stop", service_unit], "E2356", timeout=60)
    host.remove_files(existing)
    if existing and not check_mode:
        run_checked(runner, ["systemctl", "daemon-reload"], "E2356", timeout=60)


def run(module: AnsibleModule, runner: Runner, paths: snapshot_program.Paths = snapshot_program.PATHS) -> Result:
    """Install or remove the timer, and return the module's result."""
    host = HostConfig(runner, KernelView(), module.check_mode)
    if module.params["state"] == "present":
        require(module.params, "schedule", "service", "timer")
        install(module, paths, host)
    else:
        remove(paths, host, runner, module.check_mode)
    return {"changed": bool(host.changes), "changes": host.changes, "diff": host.diff}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "schedule": {"type": "str", "default": ""},
            "directory": {"type": "path", "default": "/var/backups/kubernetes"},
            "service": {"type": "str", "default": ""},
            "timer": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, SubprocessRunner()))


if __name__ == "__main__":
    main()
