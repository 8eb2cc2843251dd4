#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_tools
short_description: Install command-line tools for cluster administrators
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Downloads Helm, verifies its SHA-256 digest, and links C(/usr/local/bin/helm) to it.
  - Sets up bash completion for helm and kubectl, which requires the package C(bash-completion).
  - Removes Helm and the completions if O(tools) is empty.
  - Changes nothing if C(/usr/local/bin/helm) exists and was not installed by this module.
extends_documentation_fragment:
  - quorum.kubernetes.proxy
options:
  tools:
    description: The tools to install.
    type: list
    elements: str
    choices: [helm]
    default: []
  helm_url:
    description: URL of the Helm release archive. C({arch}) is replaced with the host's architecture.
    type: str
    default: ""
  helm_checksum:
    description: Checksum of this archive as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
attributes:
  check_mode:
    support: full
    description: Reports what would change.
  diff_mode:
    support: full
    description: Shows a line for each change.
"""

EXAMPLES = r"""
- name: Install helm
  quorum.kubernetes.host_tools:
    tools: [helm]
    helm_url: https://get.helm.sh/helm-v4.3.0-linux-{arch}.tar.gz
"""

RETURN = r"""
theirs:
  description: Whether an unmanaged Helm installation was found and left unchanged.
  returned: success
  type: bool
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api import charts, tools
from ..module_utils.core.disk import Disk
from ..module_utils.core.module import Result, changed, finish, require
from ..module_utils.host import proxy


def converge(module: AnsibleModule, disk: Disk) -> Result:
    if tools.is_unmanaged(disk):
        return {"changed": False, "theirs": True}  # `theirs` reports an unmanaged Helm installation
    if module.params["tools"]:
        require(module.params, "helm_url")
        archive = charts.helm(module.params["helm_url"], module.params["helm_checksum"])
        steps = tools.install(disk, archive, module.check_mode)
    else:
        steps = tools.remove(disk, module.check_mode)
    return {**changed(steps), "theirs": False}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "tools": {"type": "list", "elements": "str", "choices": ["helm"], "default": []},
            "helm_url": {"type": "str", "default": ""},
            "helm_checksum": {"type": "str", "default": ""},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
        },
        supports_check_mode=True,
    )
    os.environ.update(proxy.environment(module.params["proxy"], [module.params["helm_url"]]))
    finish(module, lambda: converge(module, Disk()))


if __name__ == "__main__":
    main()
