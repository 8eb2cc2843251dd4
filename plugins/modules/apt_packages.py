#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: apt_packages
short_description: Install packages from pinned repositories and hold them, in one task
version_added: 0.1.0
description:
  - Configures signed apt repositories, installs the requested package versions, and holds the packages.
  - Downloads a repository's signing key if something must be installed, or if the key on the host expires within 60
    days. Only the key with the given OpenPGP fingerprint is kept, even if the file contains others.
  - First configures packages that an interrupted run left half installed. Waits for apt and dpkg locks.
  - Downloads no packages if all are installed. Never removes a package to install another one.
  - With O(absent) it purges packages and the dependencies that nothing else needs. If another package depends on one of
    them, the task fails (E2417) and changes nothing.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.proxy
options:
  repositories:
    description: Repositories that the packages come from.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Base name of the repository's files in C(/etc/apt).
        type: str
        required: true
      uris:
        description: URLs of the repository.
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
        description: URL of the signing key.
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
        description: Version, optionally ending with C(*). If empty, any version is accepted.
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
    description: Packages that apt must not upgrade automatically.
    type: list
    elements: str
    default: []
  absent:
    description:
      - Packages to remove, before anything else happens.
      - Packages that this collection did not install are kept. They are listed in the repository's sources file.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the package.
        type: str
        required: true
      proof:
        description: Marker file that this collection wrote with the package. If it is missing, the package is kept.
        type: path
        required: true
        aliases: [marker_file]
      proof_line:
        description: Line that the marker file must contain. Surrounding whitespace is ignored.
        type: str
        default: "# Ansible managed (quorum.kubernetes)"
        aliases: [marker_line]
      theirs:
        description: Regular expression for unmanaged configuration. If a marker file line matches, the package is kept.
        type: str
        default: ""
        aliases: [unmanaged_pattern]
      service:
        description: The package's systemd service, which is stopped and disabled first.
        type: str
        default: ""
      leaves:
        description: Leftover paths to remove with the package. A mount point is only emptied.
        type: list
        elements: path
        default: []
        aliases: [leftovers]
  absent_repositories:
    description: Names of repositories to remove after O(absent). Files that this module did not write are kept.
    type: list
    elements: str
    default: []
  lock_timeout:
    description: Seconds to wait while another process holds an apt or dpkg lock.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Reports what would change. Downloads only a signing key that expires soon.
  diff_mode:
    support: full
    description: Shows repository files and package versions.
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

- name: Remove kubeadm
  quorum.kubernetes.apt_packages:
    absent:
      - name: kubeadm
        marker_file: /etc/apt/sources.list.d/kubernetes.sources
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

import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.disk import Disk
from ..module_utils.core.errors import QuorumError
from ..module_utils.core.runner import SubprocessRunner
from ..module_utils.host import apt, options
from ..module_utils.host.apt_manager import Apt
from ..module_utils.host.apt_removal import PackageToRemove, Removal
from ..module_utils.host.package_manager import install


def main() -> None:
    absent = {
        "name": {"type": "str", "required": True},
        "proof": {"type": "path", "required": True, "aliases": ["marker_file"]},
        "proof_line": {"type": "str", "default": apt.HEADER, "aliases": ["marker_line"]},
        "theirs": {"type": "str", "default": "", "aliases": ["unmanaged_pattern"]},
        "service": {"type": "str", "default": ""},
        "leaves": {**options.PATHS, "aliases": ["leftovers"]},
    }
    module = AnsibleModule(
        argument_spec={
            **options.PACKAGES,
            "absent": {**options.DICT_LIST, "options": absent},
            "absent_repositories": options.STRING_LIST,
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
        },
        supports_check_mode=True,
    )
    params = module.params
    manager = Apt(SubprocessRunner(), module.check_mode, params["lock_timeout"], time.time())
    to_remove = [
        PackageToRemove(
            name=entry["name"],
            marker_file=entry["proof"],
            marker_line=entry["proof_line"],
            service=entry["service"],
            leftovers=entry["leaves"],
            unmanaged_pattern=entry["theirs"],
        )
        for entry in params["absent"]
    ]
    try:
        manager.remove(Removal(SubprocessRunner(), Disk()), to_remove, params["absent_repositories"])
        versions = install(manager, params, params["proxy"])
    except QuorumError as error:
        module.fail_json(msg=str(error), changes=manager.changes)
    for warning in manager.warnings:
        module.warn(warning)
    module.exit_json(changed=bool(manager.changes), changes=manager.changes, versions=versions, diff=manager.diff)


if __name__ == "__main__":
    main()
