#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_packages
short_description: Install packages from pinned repositories and hold them, in one task
version_added: 1.0.0
description:
  - Configures signed apt or dnf repositories, installs the requested package versions, and holds the packages.
  - Downloads a repository's signing key if something must be installed, or if the key on the host expires within 60
    days. Only keys with a given OpenPGP fingerprint are kept, even if the file contains others.
  - First configures packages that an interrupted run left half installed. Waits for the package manager's locks.
  - Downloads no packages if all are installed. Never removes a package to install another one, unless
    an rpm declares it obsolete.
  - dnf holds packages by excluding them in the repositories that this module configured.
  - With O(absent) it purges packages and the dependencies that nothing else needs. If another package depends on one of
    them, the task fails (E2417) and changes nothing.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.packages
  - quorum.kubernetes.proxy
"""

EXAMPLES = r"""
- name: Install kubeadm and hold it
  quorum.kubernetes.host_packages:
    repositories:
      - name: kubernetes
        uris: ["https://pkgs.k8s.io/core:/stable:/v1.37/deb/"]
        key_url: https://pkgs.k8s.io/core:/stable:/v1.37/deb/Release.key
        key_fingerprint: DE15B14486CD377B9E876E1A234654DA9A296436
    packages:
      - name: kubeadm
        version: "1.37.1-*"
    hold: [kubeadm]

- name: Remove kubeadm
  quorum.kubernetes.host_packages:
    absent:
      - name: kubeadm
        repository: kubernetes
    absent_repositories: [kubernetes]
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
