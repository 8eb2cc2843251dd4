#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_trust
short_description: Add CA certificates to the trust store of a host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Installs the certificates with C(update-ca-certificates) or C(update-ca-trust), and removes those that it
    installed earlier. Other certificates stay.
  - Restarts nothing. The role C(container_runtime) restarts a runtime that is older than the change.
options:
  certificates:
    description: Any number of certificates, as PEM text.
    type: str
    required: true
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows the names of the files.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._pki import trust_store


def converge(certificates: str, check_mode: bool) -> Result:
    changes = trust_store.converge(SubprocessRunner(), Disk(), certificates, check_mode)
    return {"changed": bool(changes), "changes": changes, "diff": {"prepared": "\n".join(changes)}}


def main() -> None:
    module = AnsibleModule(argument_spec={"certificates": {"type": "str", "required": True}}, supports_check_mode=True)
    finish(module, lambda: converge(module.params["certificates"], module.check_mode))


if __name__ == "__main__":
    main()
