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
  rollout:
    description:
      - For a host of a running cluster. Check mode ignores it.
      - C(step) is V(none) (the default), V(stage) or V(apply). V(stage) validates the change and returns RV(rollout).
        It only writes repositories and pulls images, and only if nothing else has to change.
      - V(apply) saves a checkpoint on the host and makes the change. Every probe that passed before has to pass again
        within C(timeout) seconds (15). Otherwise files, sysctls and package versions are rolled back and the task
        fails. The checkpoint of an interrupted run is rolled back first.
      - These keys choose the probes. With C(cri_socket) the runtime responds and starts a pod sandbox, and pulls
        C(image) if its files change. The Lease of C(node_name) is renewed. A pod reaches the C(services), each a
        C(address:port). The C(api_server) at C(address:port) is ready. With C(load_balancer), haproxy leads to a ready
        API server and keepalived runs.
      - A healthy API server is not changed unless one of the C(api_server_peers) is ready, if any are given. The same
        holds for haproxy and C(load_balancer_peers).
    type: dict
    default: {}
  hidden:
    description: Texts that may be in files, but not in the output or in logs, such as passwords.
    type: list
    elements: str
    default: []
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
rollout:
  description: >-
    After the step V(stage), V(healthy) or V(broken) if the host needs the step V(apply). Otherwise it is empty.
  returned: success
  type: str
  sample: healthy
"""

import contextlib

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ..module_utils.core.errors import QuorumError
from ..module_utils.core.long_command import LongCommand
from ..module_utils.core.module import Json
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.host import files, options
from ..module_utils.host.kernel import KernelView
from ..module_utils.host.setup import Setup

EARLIER_RUN_SECONDS = 900
STEPS = {
    "packages": {"type": "dict", "options": options.PACKAGES},
    "configurations": {**options.ENTRIES, "options": options.CONFIGURATION},
    "images": {"type": "dict", "options": {**options.IMAGES, "images": options.WORDS}},
    "rollout": {"type": "dict", "options": options.ROLLOUT},
}
"""Checked here and not by AnsibleModule, which would need the documentation of three modules once more."""


class Module(AnsibleModule):  # type: ignore[misc]  # Ansible ships no types
    """Ansible guesses passwords before it hides `no_log` values in syslog, and then misses a URL with a token."""

    def log(self, msg: str, log_args: Json | None = None) -> None:
        """Log the line, without the fields that repeat it."""
        super().log(files.without_logins(msg))


def set_up(params: Json, check_mode: bool, runner: Runner, kernel: KernelView, command: LongCommand) -> Json:
    """Do all steps. The result has `failed` and `msg` if one fails, and `warnings`."""
    checked = ArgumentSpecValidator(STEPS).validate({name: params.get(name, {}) for name in STEPS})
    if checked.error_messages:
        return {"failed": True, "msg": checked.errors.msg, "changes": [], "warnings": []}
    steps = checked.validated_parameters
    step = "none" if check_mode else steps["rollout"]["step"]
    setup = Setup(runner, kernel, steps, params["proxy"] if any(params["proxy"].values()) else {}, check_mode)
    result: Json = {"rollout": ""}
    # A module outlives a run that is killed. The next run must not begin while this one restarts containerd.
    exclusive = step == "apply" or (steps["images"]["images"] and not check_mode)
    try:
        with command.sequence(EARLIER_RUN_SECONDS) if exclusive else contextlib.nullcontext():
            if step == "stage":
                result["rollout"] = setup.stage()
            elif step == "apply":
                setup.apply()
            else:
                setup.at_once()
    except QuorumError as error:
        # Ansible neither counts nor shows the changes of a task that failed.
        begun = "" if check_mode else "; ".join(setup.changes)
        steps_taken = f". {'Attempted' if step == 'apply' else 'Steps up to here'}: {begun}."
        result.update(failed=True, code=error.code, msg=str(error).rstrip(".") + steps_taken if begun else str(error))
    return dict(result, changed=bool(setup.changes), changes=setup.changes, diff=setup.diff, warnings=setup.warnings)


def main() -> None:
    """Run the module."""
    url = {"type": "str", "default": "", "no_log": True}  # it may have a password
    proxy = {"http_proxy": url, "https_proxy": url, "no_proxy": {"type": "str", "default": ""}}
    module = Module(
        argument_spec={
            "packages": {"type": "dict", "default": {}},
            "configurations": options.ENTRIES,
            "images": {"type": "dict", "default": {}},
            "rollout": {"type": "dict", "default": {}},
            "hidden": {**options.WORDS, "no_log": True},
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
