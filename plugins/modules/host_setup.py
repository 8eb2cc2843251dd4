#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Give a host its packages, settings and images in one task."""

from __future__ import annotations

DOCUMENTATION = r"""
module: host_setup
short_description: Install packages, configure a host and pull images in one call
version_added: 0.1.0
description:
  - Does the work of M(quorum.kubernetes.apt_packages), M(quorum.kubernetes.host_config) and
    M(quorum.kubernetes.container_images), in this order. So no host waits for another one between these steps.
  - All options are checked before the first change. The first step that fails is the last.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  packages:
    description: >-
      C(repositories), C(packages), C(fetch), C(hold) and C(lock_timeout) as for M(quorum.kubernetes.apt_packages).
    type: dict
    default: {}
  configurations:
    description: >-
      Each entry has options of M(quorum.kubernetes.host_config), but not C(hidden). They are done one after the other.
    type: list
    elements: dict
    default: []
  images:
    description: Options of M(quorum.kubernetes.container_images).
    type: dict
    default: {}
  proxy:
    description: >-
      The HTTP proxy for packages and signing keys. Its URLs are never shown, not in the differences of files either.
    type: dict
    default: {}
    suboptions:
      http_proxy:
        description: URL of the proxy for C(http) addresses.
        type: str
        default: ''
      https_proxy:
        description: URL of the proxy for C(https) addresses.
        type: str
        default: ''
      no_proxy:
        description: Names, addresses and ranges that are reached directly, with commas between them.
        type: str
        default: ''
attributes:
  check_mode:
    support: full
    description: Says what would change.
  diff_mode:
    support: full
    description: Shows the packages and the files that change.
"""

EXAMPLES = r"""
- name: Keep the clock right
  quorum.kubernetes.host_setup:
    packages:
      packages: [{name: chrony}]
    configurations:
      - files:
          - path: /etc/chrony/sources.d/site.sources
            content: |
              server ntp.example.com iburst
        services:
          - name: chrony
            state: started
            restart_on: [/etc/chrony/sources.d/site.sources]
"""

RETURN = r"""
changes:
  description: What was done, or would be.
  returned: always
  type: list
  elements: str
  sample: ["install chrony", "write /etc/chrony/sources.d/site.sources", "restart chrony"]
"""

import contextlib
import time

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ..module_utils.core.errors import QuorumError
from ..module_utils.core.long_command import LongCommand
from ..module_utils.core.module import Json
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.host import files, options
from ..module_utils.host.configuration import HostConfig, configure
from ..module_utils.host.kernel import KernelView
from ..module_utils.host.packages import Apt, install
from ..module_utils.host.pulls import pull_missing

EARLIER_RUN_SECONDS = 900
STEPS = {
    "packages": {"type": "dict", "options": options.PACKAGES},
    "configurations": {**options.ENTRIES, "options": options.CONFIGURATION},
    "images": {"type": "dict", "options": {**options.IMAGES, "images": options.WORDS}},
}
"""Checked here and not by AnsibleModule, which would need the documentation of three modules once more."""


class Module(AnsibleModule):  # type: ignore[misc]  # Ansible ships no types
    """Ansible guesses passwords before it hides `no_log` values in syslog, and then misses a URL with a token."""

    def log(self, msg: str, log_args: Json | None = None) -> None:
        """Log the line, without the fields that repeat it."""
        super().log(files.without_logins(msg))


def set_up(params: Json, check_mode: bool, runner: Runner, kernel: KernelView, command: LongCommand) -> Json:
    """Do all steps. The result has `failed` and `msg` if one fails, and `warnings`."""
    checked = ArgumentSpecValidator(STEPS).validate({name: params[name] for name in STEPS})
    if checked.error_messages:
        return {"failed": True, "msg": checked.errors.msg, "changes": [], "warnings": []}
    steps = checked.validated_parameters
    apt = Apt(runner, check_mode, steps["packages"]["lock_timeout"], time.time())
    host = HostConfig(runner, kernel, check_mode)
    pulled: list[str] = []
    result: Json = {}
    # A module outlives a run that is killed. The next run must not pull images while this one restarts containerd.
    pulls = steps["images"]["images"] and not check_mode
    try:
        with command.sequence(EARLIER_RUN_SECONDS) if pulls else contextlib.nullcontext():
            install(apt, steps["packages"], params["proxy"] if any(params["proxy"].values()) else {})
            for configuration in steps["configurations"]:
                configure(host, configuration)
            if steps["images"]["images"]:
                pulled = pull_missing(runner, steps["images"], check_mode)
    except QuorumError as error:
        # Ansible neither counts nor shows the changes of a task that failed.
        begun = "" if check_mode else "; ".join([*apt.changes, *host.changes])
        result.update(failed=True, code=error.code, msg=f"{error} Steps up to here: {begun}." if begun else str(error))
    changes = [*apt.changes, *host.changes, *(f"pull {image}" for image in pulled)]
    return dict(result, changed=bool(changes), changes=changes, diff=apt.diff + host.diff, warnings=apt.warnings)


def main() -> None:
    """Run the module."""
    url = {"type": "str", "default": "", "no_log": True}  # it may have a password
    proxy = {"http_proxy": url, "https_proxy": url, "no_proxy": {"type": "str", "default": ""}}
    module = Module(
        argument_spec={
            "packages": {"type": "dict", "default": {}},
            "configurations": options.ENTRIES,
            "images": {"type": "dict", "default": {}},
            "proxy": {"type": "dict", "default": {}, "options": proxy},
        },
        supports_check_mode=True,
    )
    runner = SubprocessRunner()
    result = set_up(module.params, module.check_mode, runner, KernelView(), LongCommand(runner))
    for warning in result.pop("warnings"):
        module.warn(warning)
    module.exit_json(**result)


if __name__ == "__main__":
    main()
