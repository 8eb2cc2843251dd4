#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: apt_packages
short_description: The earlier name of host_packages
version_added: 1.0.0
description:
  - Does the same as M(quorum.kubernetes.host_packages).
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.packages
  - quorum.kubernetes.proxy
"""

EXAMPLES = r"""
- name: Install open-iscsi
  quorum.kubernetes.apt_packages:
    packages: [{name: open-iscsi}]
"""

RETURN = r"""
changes:
  description: The changes that were made, or would be in check mode.
  returned: always
  type: list
  elements: str
  sample: ["write /etc/apt/sources.list.d/kubernetes.sources", "install kubeadm=1.37.1-*", "hold kubeadm"]
versions:
  description: Version of each requested package after the task.
  returned: always
  type: dict
  sample: {"kubeadm": "1.37.1-1.1"}
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.module import finish
from ..module_utils._distro import package_task


def main() -> None:
    module = AnsibleModule(argument_spec=package_task.ARGUMENTS, supports_check_mode=True)
    finish(module, lambda: package_task.run(module.params, module.check_mode))


if __name__ == "__main__":
    main()
