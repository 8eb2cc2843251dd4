#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_baseline
short_description: Install a time daemon and raise the inotify limits where a host needs it (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - In a container, it leaves the clock and the limits alone.
  - A step that fails is reported as a warning, because a cluster also works without it.
options:
  steps:
    description:
      - V(time_sync) installs and starts chrony, unless a time daemon is installed or running.
      - V(dbus) installs and starts D-Bus, through which the kubelet delays a shutdown.
      - V(inotify) raises C(fs.inotify.max_user_instances) to 8192 and C(fs.inotify.max_user_watches) to 1048576. It
        leaves a limit alone that is higher, or that another sysctl file sets.
      - V(local_volumes) gives C(/opt/local-path-provisioner) mode 0700, if it exists.
    type: list
    elements: str
    choices: [dbus, inotify, local_volumes, time_sync]
    required: true
  proxy:
    description: HTTP proxy for packages, with the keys C(http_proxy), C(https_proxy) and C(no_proxy).
    type: dict
    default: {}
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows the package and the file.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

import os
from collections.abc import Collection

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._distro import os_family, package_backends
from ..module_utils._distro.package_manager import Package, PackageManager
from ..module_utils._host import baseline, inotify, proxy
from ..module_utils._host.configuration import HostConfig
from ..module_utils._host.kernel import KernelView
from ..module_utils._host.services import DesiredService

LOCK_SECONDS = 300
PROBLEMS = {
    baseline.INOTIFY: ("the inotify limits could not be raised", "set them in node_sysctls"),
    baseline.LOCAL_VOLUMES: (
        f"all users can write to the volumes in {baseline.VOLUME_DIRECTORY}",
        "set its mode to 0700",
    ),
    baseline.TIME_SYNC: (
        f"this host has no time daemon, and {baseline.TIME_PACKAGE} could not be set up",
        "add the package to your mirror, install another time daemon, or set kube_time_sync: false",
    ),
    baseline.DBUS: ("pods are killed at a shutdown, because D-Bus could not be set up", "install the package dbus"),
}


def converge(steps: Collection[str], check_mode: bool, runner: Runner, kernel: KernelView) -> Result:
    """Run those of the steps that this host needs."""
    host, warnings = HostConfig(runner, kernel, check_mode), []
    for step in (step for step in baseline.missing(kernel) if step in steps):
        try:
            if step == baseline.INOTIFY:
                inotify.raise_limits(host, kernel)
            elif step == baseline.LOCAL_VOLUMES:
                if not check_mode:
                    os.chmod(kernel.disk.path(baseline.VOLUME_DIRECTORY), 0o700)
                host.changes.append(f"set the mode of {baseline.VOLUME_DIRECTORY} to 0700")
            else:
                packages = package_backends.of_host(runner, kernel, check_mode, LOCK_SECONDS)
                time_daemon = (baseline.TIME_PACKAGE, os_family.of_host(kernel.disk).time_service)
                install_daemon(host, packages, *(time_daemon if step == baseline.TIME_SYNC else ("dbus", "dbus")))
        except (QuorumError, OSError) as error:
            problem, fix = PROBLEMS[step]
            reason = error.problem if isinstance(error, QuorumError) else error
            warnings.append(f"W2881 {problem}: {reason}. Fix: {fix}")
    return {"changed": bool(host.changes), "changes": host.changes, "diff": host.diff, "warnings": warnings}


def install_daemon(host: HostConfig, packages: PackageManager, package: str, service: str) -> None:
    packages.reconcile([], [Package(package)], [])
    host.changes += packages.changes
    host.diff += packages.diff
    host.apply_services([DesiredService(service, "started", enabled=True)])


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "steps": {"type": "list", "elements": "str", "choices": list(PROBLEMS), "required": True},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
        },
        supports_check_mode=True,
    )
    os.environ.update(proxy.environment(module.params["proxy"], []))
    finish(module, lambda: converge(module.params["steps"], module.check_mode, SubprocessRunner(), KernelView()))


if __name__ == "__main__":
    main()
