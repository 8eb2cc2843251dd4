#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module quorum.kubernetes.adoption_info."""

from __future__ import annotations

DOCUMENTATION = r"""
module: adoption_info
short_description: Read the settings of a host that kubespray set up (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Reads kubespray's files, and on a control plane the cluster. It first waits for a step of an interrupted run.
  - The result contains the encryption key of Secrets, so the module refuses to run without C(no_log).
attributes:
  check_mode:
    support: full
    description: Changes nothing.
  diff_mode:
    support: none
    description: Changes nothing.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `survey`: the input of adoption_plan.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._adoption import survey
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.long_command import LongCommand
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._facts import records

PREVIOUS_RUN_TIMEOUT = 900


def run(no_log: bool) -> Result:
    if not no_log:
        raise QuorumError("E2014", "the result would show secrets", "add no_log: true to the task")
    runner = SubprocessRunner()
    LongCommand(runner).wait_for_running(PREVIOUS_RUN_TIMEOUT)
    return {"changed": False, "survey": records.to_json(survey.read(runner, Disk()))}


def main() -> None:
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    finish(module, lambda: run(module.no_log))


if __name__ == "__main__":
    main()
