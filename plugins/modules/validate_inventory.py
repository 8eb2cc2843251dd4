# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# This is the documentation of the action plugin of the same name, which does the work on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: validate_inventory
short_description: Check the whole inventory before anything is touched
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Checks the variables of all hosts of the inventory together, also with C(--limit).
  - Prints every error and warning as one line with a stable code, the variable, its file, what is wrong and how to fix
    it. C(docs/errors.md) lists all codes.
  - Connects to no host. Fails if there is an error, after it has printed all of them.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  confirmations:
    description:
      - Variables that confirm what must not happen by mistake. They must come from the command line, because a value in
        a file would confirm every run.
      - By default these are C(kube_confirm_endpoint), C(kube_confirm_rejoin), C(kube_confirm_reset),
        C(kube_confirm_restore), C(kube_overwrite_manual_changes), C(reset_confirm) and C(restore_confirm).
    type: list
    elements: str
  operation:
    description:
      - What the playbook goes on to do. An error that does not concern the operation is printed as a warning. For
        example, a wrong kubelet setting does not stop V(backup).
      - Some findings are errors only before the first build. With V(build) they are warnings here, and
        M(quorum.kubernetes.cluster_plan) fails if no cluster exists. With V(first_build) they are errors. With
        V(inventory) those are errors that are very likely mistakes.
      - V(after_restore) is the last part of C(restore.yml).
    type: str
    choices:
      [inventory, first_build, build, upgrade, check, backup, restore, after_restore, reset, maintenance, remove_node,
       renew_certs]
    default: inventory
  warnings:
    description: Whether to print warnings too.
    type: bool
    default: true
notes:
  - Run it once, in a play of all hosts that gathers no facts.
  - With another O(operation) than the default, register the result as C(__preflight_inventory), where
    M(quorum.kubernetes.cluster_plan) reads it.
"""

EXAMPLES = r"""
- name: Check the inventory
  hosts: all
  gather_facts: false
  tasks:
    - name: Name everything that is wrong with the inventory
      quorum.kubernetes.validate_inventory:
      run_once: true
"""

RETURN = r"""
findings:
  description: The warnings, one line each. A run with errors fails instead.
  returned: success
  type: list
  elements: str
  sample: ["W0102 kube_control_plane: 2 hosts tolerate the loss of 0, as 1 would. Fix: use 1 or 3."]
allowed:
  description: What is wrong but allowed by a C(kube_allow_*) variable, one line each.
  returned: success
  type: list
  elements: str
  sample: ["0407 kube_api_endpoint (group_vars/all/cluster.yml) is allowed by kube_allow_single_endpoint"]
deferred:
  description: The errors that did not stop the operation, for M(quorum.kubernetes.cluster_plan). Its form is private.
  returned: success
  type: dict
"""
