# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: adoption_plan
short_description: Describe a kubeadm or kubespray cluster, and plan its adoption (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Fails if the cluster cannot be adopted, with one line for each reason.
  - In check mode and without O(described), writes an inventory that describes the cluster.
  - Reads the result of M(quorum.kubernetes.adoption_info), which each host must have registered as C(__adopt_survey).
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  directory:
    description: Directory on the controller for the new inventory. No file in it is overwritten.
    type: path
    required: true
  described:
    description: Whether the current inventory is one that this module wrote.
    type: bool
    default: false
  allow_changes:
    description: Variables that may differ from what the cluster runs with.
    type: list
    elements: str
    default: []
  preflight:
    description:
      - Only run the preflight checks, with the new inventory, or with the current one if O(described).
      - Each host must have registered the result of M(quorum.kubernetes.kubeadm_info) as C(__preflight_info).
    type: bool
    default: false
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - lines (unless `preflight`): what will change on which hosts.
# - probes (in check mode, unless the cluster is adopted already): for each host, the settings with which to gather the
#   facts for `preflight`.
# - plan (with `described`, unless the cluster is adopted already): the remaining work.
# - plan.steps: the hosts of each step, in rollout order.
# - plan.documents: kubeadm's new configuration, without the endpoint.
# - plan.containerd: the package version that matches each node's containerd.
# - plan.etcd: the version of kubespray's etcd on each host, or an empty string.
# - plan.localhost_port: the port that haproxy takes over from nginx-proxy, or 0.
# - plan.notes: what is left to the administrator.
