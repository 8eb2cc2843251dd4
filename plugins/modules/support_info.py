#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: support_info
short_description: Gather versions, logs and events for a support bundle (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - M(quorum.kubernetes.check_info) runs this module if a support bundle is requested.
  - Removes only the credentials that it finds in the host's files, so a task that calls it needs C(no_log).
    M(quorum.kubernetes.check_report) removes all others.
options:
  max_bytes:
    description: The size limit of all items together. The longest items lose their first lines.
    type: int
    required: true
  timeout:
    description: Seconds after which an unfinished item is reported as timed out.
    type: int
    required: true
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `files`: the text of each item by file name.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.module import finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._facts import support


def main() -> None:
    module = AnsibleModule(
        argument_spec={"max_bytes": {"type": "int", "required": True}, "timeout": {"type": "int", "required": True}},
        supports_check_mode=True,
    )
    finish(module, lambda: {"files": support.collect(SubprocessRunner(), Disk(), **module.params)})


if __name__ == "__main__":
    main()
