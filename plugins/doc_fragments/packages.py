# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The options of host_packages and apt_packages."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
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
      proof:
        description: Marker file that this collection wrote with the package. If it is missing, the package is kept.
        type: path
        aliases: [marker_file]
      repository:
        description: Name of the repository whose file is the marker file. Required without O(absent[].proof).
        type: str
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
