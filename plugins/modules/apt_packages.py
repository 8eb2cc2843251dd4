#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Install packages from signed repositories."""

from __future__ import annotations

DOCUMENTATION = r"""
module: apt_packages
short_description: Install packages from pinned repositories and hold them, in one task
version_added: 0.1.0
description:
  - Writes signed apt repositories, installs packages that are missing in the wanted version, and holds them.
  - Downloads a repository's signing key if something must be installed, or if the key on the host expires within 60
    days. Only the key with the wanted OpenPGP fingerprint is kept, even if the file has others.
  - First configures packages that an interrupted run left half installed. Waits while other programs hold locks.
  - Downloads nothing else if everything is installed. Never removes a package to install another one.
  - With O(absent) it purges packages and the dependencies that nothing else needs. If another package needs one of
    them, the task fails (E2417) and changes nothing.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  repositories:
    description: Repositories that the packages come from.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Base name of its files in C(/etc/apt).
        type: str
        required: true
      uris:
        description: Addresses of the repository.
        type: list
        elements: str
        required: true
      suites:
        description: Suites, or C(/) for a flat repository.
        type: list
        elements: str
        default: ["/"]
      components:
        description: Components. A flat repository has none.
        type: list
        elements: str
        default: []
      key_url:
        description: Address of the signing key.
        type: str
        required: true
      key_fingerprint:
        description: OpenPGP fingerprint that the signing key must have.
        type: str
        required: true
  packages:
    description: Packages that must be installed, in one transaction.
    type: list
    elements: dict
    default: []
    suboptions: &package
      name:
        description: Name of the package.
        type: str
        required: true
      version:
        description: Version. It may end with C(*). Without it any version will do.
        type: str
        default: ""
      allow_downgrade:
        description: Whether a newer installed version is replaced. Otherwise the task fails (E2416).
        type: bool
        default: false
  fetch:
    description: Packages that are downloaded now and installed later.
    type: list
    elements: dict
    default: []
    suboptions: *package
  hold:
    description: Packages that apt must not upgrade by itself.
    type: list
    elements: str
    default: []
  absent:
    description:
      - Packages to remove, before anything else happens.
      - Packages that this collection did not install stay. The file of the repository names those that the host had
        before.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the package.
        type: str
        required: true
      proof:
        description: File that shows that this collection installed the package. Without the file the package stays.
        type: path
        required: true
      proof_line:
        description: Line that must be in this file. Blanks around it do not matter.
        type: str
        default: "# Ansible managed (quorum.kubernetes)"
      theirs:
        description: Regular expression. If a line of the file begins with it, the program serves others too, and stays.
        type: str
        default: ""
      service:
        description: Its systemd service, which is stopped and disabled first.
        type: str
        default: ""
      leaves:
        description: Paths to remove too, which its programs created. If one is a mount point, it is only emptied.
        type: list
        elements: path
        default: []
  absent_repositories:
    description: Names of repositories to remove after O(absent). Files that this module did not write stay.
    type: list
    elements: str
    default: []
  proxy:
    description: Proxy for downloads, with C(http_proxy), C(https_proxy) and C(no_proxy). Empty means none.
    type: dict
    default: {}
  lock_timeout:
    description: Seconds to wait while another program holds a lock of apt or dpkg.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Says what would change. Downloads nothing but a key that expires soon.
  diff_mode:
    support: full
    description: Shows the files of repositories and the versions of packages.
"""

EXAMPLES = r"""
- name: Install kubeadm and hold it
  quorum.kubernetes.apt_packages:
    repositories:
      - name: kubernetes
        uris: ["https://pkgs.k8s.io/core:/stable:/v1.37/deb/"]
        key_url: https://pkgs.k8s.io/core:/stable:/v1.37/deb/Release.key
        key_fingerprint: DE15B14486CD377B9E876E1A234654DA9A296436
    packages:
      - name: kubeadm
        version: "1.37.1-*"
    hold: [kubeadm]

- name: Remove kubeadm again
  quorum.kubernetes.apt_packages:
    absent:
      - name: kubeadm
        proof: /etc/apt/sources.list.d/kubernetes.sources
    absent_repositories: [kubernetes]
"""

RETURN = r"""
changes:
  description: What was changed, or would be, a sentence each.
  returned: always
  type: list
  elements: str
  sample: ["write /etc/apt/sources.list.d/kubernetes.sources", "install kubeadm=1.37.1-*", "hold kubeadm"]
versions:
  description: Version of each wanted package after the task.
  returned: always
  type: dict
  sample: {"kubeadm": "1.37.1-1.1"}
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.runner import SubprocessRunner
from ..module_utils.host import apt, options
from ..module_utils.host.apt_removal import Removal, Unwanted
from ..module_utils.host.packages import Apt, install


def main() -> None:
    """Run the module."""
    absent = {
        "name": {"type": "str", "required": True},
        "proof": {"type": "path", "required": True},
        "proof_line": {"type": "str", "default": apt.HEADER},
        "theirs": {"type": "str", "default": ""},
        "service": {"type": "str", "default": ""},
        "leaves": options.PATHS,
    }
    module = AnsibleModule(
        argument_spec={
            **options.PACKAGES,
            "absent": {**options.ENTRIES, "options": absent},
            "absent_repositories": options.WORDS,
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # its URL may have a password
        },
        supports_check_mode=True,
    )
    params = module.params
    host = Apt(SubprocessRunner(), module.check_mode, params["lock_timeout"], time.time())
    unwanted = [Unwanted(**entry) for entry in params["absent"]]
    try:
        host.remove(Removal(SubprocessRunner(), Disk()), unwanted, params["absent_repositories"])
        seen = install(host, params, params["proxy"])
    except QuorumError as error:
        module.fail_json(msg=str(error), changes=host.changes)
    for warning in host.warnings:
        module.warn(warning)
    versions = {name: package.version for name, package in seen.items()}
    module.exit_json(changed=bool(host.changes), changes=host.changes, versions=versions, diff=host.diff)


if __name__ == "__main__":
    main()
