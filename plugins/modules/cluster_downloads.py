#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_downloads
short_description: List everything that the hosts of an inventory download (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Prints every package, image, archive and manifest that a cluster of this inventory needs.
  - Queries the registries, or the mirrors in the inventory, for image digests. A digest is C(unknown) if no
    registry returns it within a few seconds.
  - Does not connect to any host.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  directory:
    description:
      - Directory on the controller for the lists. If empty, no files are written.
      - C(images.yml) is for C(skopeo sync --src yaml). C(images.txt), C(packages.txt) and C(files.txt) have one item
        per line. Lines of C(files.txt) start with the SHA-256, or with C(unknown).
    type: path
    default: ''
notes:
  - Run it once, in a play of all hosts that gathers no facts.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""
