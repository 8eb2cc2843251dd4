# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_plan
short_description: Run preflight checks and plan the changes for each host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Reads the inventory and each host's result of M(quorum.kubernetes.kubeadm_info), registered as
    C(__preflight_info).
  - Checks the hosts (operating system, memory, clocks, ports, addresses). If a cluster exists, checks that the
    inventory changes no immutable setting. Prints every error and warning as one line, as
    M(quorum.kubernetes.validate_inventory) does.
  - Returns the plan for the rest of the playbook. Does not connect to any host.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  purpose:
    description:
      - The playbook's operation, which selects the checks. V(build) adds hosts to the cluster, V(upgrade) changes
        its version, V(restore) restores a backup, V(maintain) does none of these.
    type: str
    choices: [build, upgrade, maintain, restore]
    default: build
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - findings: the warnings, one line each. An error fails the task.
# - allowed: errors that a `kube_allow_*` variable allows, one line each.
# - bundle (if `kube_bundle` is set): what each host needs from the air-gap bundle, as input for host_bundle.
# - restore (if `purpose=restore`): the hosts of each phase of `restore.yml`. Only that playbook may rely on its keys.
# - plan: a `Plan`, which plugin_utils/_plan/model.py describes. Roles read it as `quorum_plan`.
