#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module quorum.kubernetes.containerd_swap."""

from __future__ import annotations

DOCUMENTATION = r"""
module: containerd_swap
short_description: Replace an unmanaged containerd with containerd.io (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Internal to C(patch.yml) and C(upgrade.yml).
extends_documentation_fragment:
  - quorum.kubernetes.proxy
options:
  step:
    description:
      - V(prepare) rolls back an interrupted swap, and downloads the packages.
      - V(apply) removes all pods of the drained node, swaps containerd and verifies the node, or else rolls back.
    type: str
    choices: [prepare, apply]
    required: true
  version:
    description: Version pattern of containerd.io.
    type: str
    required: true
  setup:
    description: C(packages), C(configurations), C(rollout) and C(runtimes) of M(quorum.kubernetes.host_setup).
    type: dict
    required: true
  hidden:
    description: Strings in files, such as passwords, to mask in the output.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    support: partial
    description: Can run in check mode without changing the host.
    details: It only returns the route.
  diff_mode:
    support: none
    description: Shows no differences.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `route` (for the step `prepare`): the versions that the swap passes through.

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ..module_utils._adoption.containerd import Swap
from ..module_utils._adoption.machine import Machine
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._distro.package_manager import TRANSACTION_TIMEOUT
from ..module_utils._host import options
from ..module_utils._host_setup.setup import RedactingModule


def run(swap: Swap, step: str, command: LongCommand, check_mode: bool) -> Result:
    if check_mode:
        return {"changed": True, "route": swap.prepare()}
    # A module keeps running if ansible-playbook is killed. The lock makes the next run wait until it is done.
    with command.sequence(TRANSACTION_TIMEOUT):
        has_recovered = swap.recover()
        if step == "prepare":
            return {"route": swap.prepare(), "changed": has_recovered or bool(swap.packages.changes)}
        swap.apply()
    return {"changed": True}


def main() -> None:
    module = RedactingModule(
        argument_spec={
            "step": {"type": "str", "choices": ["prepare", "apply"], "required": True},
            "version": {"type": "str", "required": True},
            "setup": {"type": "dict", "required": True},
            "hidden": {**options.STRING_LIST, "no_log": True},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
        },
        supports_check_mode=True,
    )
    params, runner = module.params, SubprocessRunner()
    validation = ArgumentSpecValidator(options.STEPS).validate({"packages": {}, "rollout": {}, **params["setup"]})
    if validation.error_messages:
        module.fail_json(msg=validation.errors.msg)
    steps, command = validation.validated_parameters, LongCommand(runner)
    machine = Machine(runner, Disk(), command, steps["rollout"]["timeout"])
    swap = Swap(machine, steps, params["version"], params["proxy"], module.check_mode)

    def with_warnings() -> Result:
        try:
            result = run(swap, params["step"], command, module.check_mode)
        except QuorumError as error:
            result = {"failed": True, "msg": str(error), "code": error.code}
        return {**result, "warnings": swap.packages.warnings}

    finish(module, with_warnings)


if __name__ == "__main__":
    main()
