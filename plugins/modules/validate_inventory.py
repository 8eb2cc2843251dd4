# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: validate_inventory
short_description: Validate the whole inventory before any host is changed (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Checks the variables of all hosts together, regardless of C(--limit).
  - Prints every error and warning as one line with a stable code, the variable, its file, what is wrong and how to fix
    it. C(docs/errors.md) lists all codes.
  - Does not connect to any host. If there are errors, it prints all of them and then fails.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  confirmations:
    description:
      - Variables that confirm a destructive operation. They must be passed as extra variables, because a value in the
        inventory would confirm every run.
      - By default, all of them.
    type: list
    elements: str
  operation:
    description:
      - The operation that the playbook is about to run. An error that does not affect it is printed as a warning.
        For example, a wrong kubelet setting does not stop V(backup).
      - Some findings are errors only before the first build. With V(build) they are warnings here, and
        M(quorum.kubernetes.cluster_plan) fails if no cluster exists. With V(first_build) they are errors. With
        V(inventory) they are errors only if they are very likely mistakes.
      - For a kubespray inventory, the advice depends on whether its cluster exists. If the operation gathers facts,
        M(quorum.kubernetes.cluster_plan) or M(quorum.kubernetes.check_report) reports the findings instead.
      - V(after_restore) is the last part of C(restore.yml).
    type: str
    choices:
      [inventory, first_build, build, upgrade, check, backup, restore, after_restore, reset, maintenance, remove_node,
       defrag, patch, rotate, renew_certs, kubeconfig, adopt, downloads]
    default: inventory
  warnings:
    description: Whether to print warnings too.
    type: bool
    default: true
notes:
  - Run it once, in a play that targets all hosts and does not gather facts.
  - With an O(operation) other than the default, register the result as C(__preflight_inventory), where
    M(quorum.kubernetes.cluster_plan) reads it.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - findings: the warnings, one line each. A run with errors fails instead.
# - allowed: the findings that a `kube_allow_*` variable allows, one line each.
# - control_plane_files: the files that kubeadm_info should inspect on control planes.
# - vip: the virtual IP that kubeadm_info should probe on load balancers.
# - deferred: the errors that did not stop the operation, for cluster_plan.
