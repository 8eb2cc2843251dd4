# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: plan_steps
short_description: Decide the hosts and batches of the next plays (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Adds the hosts of each step to its C(quorum_*) group, in the order in which they are changed.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  phase:
    description: The part of the playbook to plan.
    type: str
    choices: [build, maintain, upgrade, restore, bundle, host_changes, changes, upgrade_nodes, adoption, patch, renewal,
              rotation]
    required: true
  apart:
    description: Groups of nodes of which no two may be in one batch.
    type: list
    elements: list
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `nodes`. If there are any, nothing was planned: find out which of them belong together, and pass `apart`.
