#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_bundle
short_description: Build an air-gap bundle for an inventory (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Downloads and verifies the packages, images and files that a cluster of this inventory needs, and writes them to one
    tar archive, together with this collection and the wheels of ansible-core and pip.
  - Does not connect to any host, and needs no root privileges.
  - Always reports a change. Check mode validates the settings and downloads nothing.
requirements:
  - skopeo 1.6 or later, and pip
  - apt, for Debian and Ubuntu hosts
  - rpm, for hosts of the Red Hat family
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  path:
    description: The file to write. An existing bundle is replaced atomically; any other file is refused.
    type: path
    required: true
  repositories:
    description: apt repositories to use instead of a distribution's public ones.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The distribution. Several entries may have the same one.
        type: str
        required: true
        choices: [debian, ubuntu]
      uris:
        description: Base URLs of the repository.
        type: list
        elements: str
        required: true
      suites:
        description: Suites, in which C({codename}) is substituted.
        type: list
        elements: str
        required: true
      components:
        description: Components. Leave it empty for a flat repository.
        type: list
        elements: str
        default: []
      architectures:
        description:
          - The architectures that the repository has, by default all.
          - An architecture for which the distribution has no entry uses its public repositories.
        type: list
        elements: str
        default: []
        choices: [amd64, arm64]
      key_url:
        description: URL of the signing key.
        type: str
        required: true
      key_fingerprint:
        description: Expected OpenPGP fingerprints, separated by commas.
        type: str
        required: true
notes:
  - Run it once, in a play of all hosts that gathers no facts.
seealso:
  - module: quorum.kubernetes.cluster_downloads
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - checksum (unless in check mode): the SHA-256 of the whole file as `sha256:HEX`, which is the value for
#   `kube_bundle_checksum`.
# - sha256 (unless in check mode): the SHA-256 of the bundle's manifest, which has the digests of all other members.
