#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_config
short_description: Configure a host and its services in one task (internal)
description:
  - Loads kernel modules, writes and removes files, sets sysctls, turns swap off, and starts, stops, restarts or reloads
    services.
  - Validates all changed files before it replaces the first one.
  - Restarts or reloads a service if one of its files has changed or is newer than its process. If a run is
    interrupted after writing the file, the next run restarts the service.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  files:
    description: Text files that must exist.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: Absolute path. Missing directories are created with mode 0755.
        type: path
        required: true
      content:
        description: Content of the file.
        type: str
        required: true
      mode:
        description: Permissions as an octal string.
        type: str
        default: "0644"
      owner:
        description: Owner of the file.
        type: str
        default: root
      group:
        description: Group of the file.
        type: str
        default: root
      validate:
        description: Command that must accept the new file before it is installed, as a list. C(%s) is the file's path.
        type: list
        elements: str
        default: []
  hidden:
    description: Strings in O(files), such as passwords, to mask in the output and in logs.
    type: list
    elements: str
    default: []
  absent:
    description: Files that must not exist.
    type: list
    elements: path
    default: []
  purge:
    description: >-
      Removes files that earlier runs wrote and that are no longer in O(files). A file must start with C(first_line).
    type: list
    elements: dict
    default: []
    suboptions:
      pattern:
        description: Glob that matches the paths of these files.
        type: str
        required: true
      first_line:
        description: First line of the files that this task writes.
        type: str
        required: true
  unmanaged_patterns:
    description: >-
      Patterns that detect unmanaged configuration on this host. If one matches, the task changes nothing, and fails if
      O(files) is not empty.
    type: list
    elements: dict
    default: []
    suboptions:
      path:
        description: File to search. It does not have to exist.
        type: path
        required: true
      pattern:
        description: Regular expression that is matched at the start of each line.
        type: str
        required: true
  kernel_modules:
    description: Kernel modules to load now. Built-in modules count as loaded.
    type: list
    elements: str
    default: []
  selinux_booleans:
    description: SELinux booleans to turn on permanently. Those that the host does not have are skipped.
    type: list
    elements: str
    default: []
  sysctls:
    description: Sysctls to apply now, by name.
    type: dict
    default: {}
  swap_off:
    description:
      - With V(true), turn swap off now and before each start of the kubelet, and comment out its lines in
        C(/etc/fstab).
      - With V(false), swap is no longer turned off when the kubelet starts. If omitted, swap is not changed.
    type: bool
  services:
    description: Services and their desired state.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the unit.
        type: str
        required: true
      state:
        description: Whether the service runs. If omitted, a running service is only restarted or reloaded.
        type: str
        choices: [started, stopped]
      enabled:
        description: Whether the service starts at boot.
        type: bool
      restart_on:
        description: Restart the service when one of these files changes.
        type: list
        elements: path
        default: []
      reload_on:
        description: Reload the service when one of these files changes.
        type: list
        elements: path
        default: []
attributes:
  check_mode:
    support: full
    description: Reports what would change. Skips the validation of a file if the command is not installed yet.
  diff_mode:
    support: full
    description: Shows the diff of every file.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `services`: the systemctl actions for each service that changed, or would change in check mode.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._host import options
from ..module_utils._host.configuration import HostConfig, configure
from ..module_utils._host.kernel import KernelView
from ..module_utils._network import haproxy


def main() -> None:
    module = AnsibleModule(
        argument_spec={**options.CONFIGURATION, "hidden": {**options.STRING_LIST, "no_log": True}},
        supports_check_mode=True,
    )
    host = HostConfig(SubprocessRunner(), KernelView(), module.check_mode, around_reload=haproxy.around_reload)

    def apply() -> Result:
        try:
            configure(host, module.params)
        except QuorumError as error:
            return {"failed": True, "code": error.code, "msg": str(error), "changes": host.changes}
        return {"changed": bool(host.changes), "changes": host.changes, "services": host.services, "diff": host.diff}

    finish(module, apply)


if __name__ == "__main__":
    main()
