# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: reset_plan
short_description: Decide which hosts a reset wipes (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Internal to C(reset.yml).
  - Reads each host's result of M(quorum.kubernetes.kubeadm_info), registered as C(__reset_info). Fails if the cluster
    has another name than in the inventory, or if a host belongs to another cluster.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  confirmation:
    description: The cluster's name, followed by the hosts of other clusters that may be wiped, separated by commas.
    type: str
    default: ''
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - hosts: the reachable hosts of the play.
# - related_ca_hashes: hashes of the cluster's current and retired CAs.
# - summary: lines that describe the cluster and these hosts.
