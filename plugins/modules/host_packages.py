#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: host_packages
short_description: Install packages from pinned repositories and hold them, in one task (internal)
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
  - quorum.kubernetes.proxy
options:
  repositories:
    description: Repositories that the packages come from.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Base name of the repository's files.
        type: str
        required: true
      uris:
        description: URLs of the repository. For dnf, a trailing C(/deb/) becomes C(/rpm/).
        type: list
        elements: str
        required: true
      suites:
        description: Suites, or C(/) for a flat repository.
        type: list
        elements: str
        default: ["/"]
      components:
        description: Components. A flat repository has none. dnf uses the first, as C(URI/SUITE/$basearch/COMPONENT).
        type: list
        elements: str
        default: []
      key_url:
        description: >-
          URL of the signing key. If the key expires soon and the URL's path has a Kubernetes minor version, the copies
          of newer minors are merged into it.
        type: str
        required: true
      key_fingerprint:
        description: OpenPGP fingerprint that the signing key must have, or several separated by commas.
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
    description: Packages that must not be upgraded automatically.
    type: list
    elements: str
    default: []
  absent:
    description:
      - Packages to remove, before anything else happens.
      - Packages that this collection did not install are kept. They are listed in the repository's file.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the package.
        type: str
        required: true
      marker_file:
        description: Marker file that this collection wrote with the package. If it is missing, the package is kept.
        type: path
      repository:
        description: Name of the repository whose file is the marker file. Required without O(absent[].marker_file).
        type: str
      marker_line:
        description: Line that the marker file must contain. Surrounding whitespace is ignored.
        type: str
        default: "# Ansible managed (quorum.kubernetes)"
      unmanaged_pattern:
        description: Regular expression for unmanaged configuration. If a marker file line matches, the package is kept.
        type: str
        default: ""
      service:
        description: The package's systemd service, which is stopped and disabled first.
        type: str
        default: ""
      leftovers:
        description: Leftover paths to remove with the package. A mount point is only emptied.
        type: list
        elements: path
        default: []
  absent_repositories:
    description: Names of repositories to remove after O(absent). Files that this module did not write are kept.
    type: list
    elements: str
    default: []
  lock_timeout:
    description: Seconds to wait while another process holds the package manager's lock.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Reports what would change. Downloads signing keys, and with apt the indexes of new repositories.
  diff_mode:
    support: full
    description: Shows repository files and package versions.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `versions`: version of each requested package after the task.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._distro import package_backends
from ..module_utils._distro.package_manager import HEADER, PackageToRemove, install
from ..module_utils._host import options
from ..module_utils._host.kernel import KernelView

_ABSENT = {
    "name": {"type": "str", "required": True},
    "marker_file": {"type": "path"},
    "repository": {"type": "str"},
    "marker_line": {"type": "str", "default": HEADER},
    "unmanaged_pattern": {"type": "str", "default": ""},
    "service": {"type": "str", "default": ""},
    "leftovers": options.PATHS,
}
ARGUMENTS = {
    **options.PACKAGES,
    "absent": {**options.DICT_LIST, "options": _ABSENT, "required_one_of": [["marker_file", "repository"]]},
    "absent_repositories": options.STRING_LIST,
    "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
}


class Params(options.PackageOptions):
    absent: list[Json]
    absent_repositories: list[str]
    proxy: dict[str, str]


def run(params: Params, check_mode: bool) -> Result:
    manager = package_backends.of_host(SubprocessRunner(), KernelView(), check_mode, params["lock_timeout"])
    unwanted = [
        PackageToRemove(
            name=entry["name"],
            marker_file=entry["marker_file"] or "",
            marker_line=entry["marker_line"],
            service=entry["service"],
            leftovers=entry["leftovers"],
            unmanaged_pattern=entry["unmanaged_pattern"],
            repository=entry["repository"] or "",
        )
        for entry in params["absent"]
    ]
    try:
        manager.purge(unwanted, params["absent_repositories"])
        versions = install(manager, params, params["proxy"])
    except QuorumError as error:
        return {"failed": True, "code": error.code, "msg": str(error), "changes": manager.changes}
    result = {"changes": manager.changes, "versions": versions, "diff": manager.diff, "warnings": manager.warnings}
    return {"changed": bool(manager.changes), **result}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    finish(module, lambda: run(module.params, module.check_mode))


if __name__ == "__main__":
    main()
