#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_drain_plan
short_description: Predict the effect of draining nodes on their workloads (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane and changes nothing. Names the workloads that have all their ready pods on these nodes, and
    the evictions that PodDisruptionBudgets currently block.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.kube_api.budgets
options:
  nodes:
    description: Names of the nodes that will be out of service together.
    type: list
    elements: str
    required: true
  restart_batch:
    description: Internal. The size of the batches in which these nodes' kubelets restart. Only C(apart) is computed.
    type: str
    default: ''
  recheck:
    description: Internal. Only checks that these nodes can still be a batch, and returns C(obstacle) and C(alone).
    type: bool
    default: false
seealso:
  - module: quorum.kubernetes.kube_drain
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - apart (with `restart_batch`): groups of nodes of which no two may be in one batch, because their pods belong
#   together and cannot move.
# - obstacle (with `recheck`): what forbids draining the nodes together. Empty if nothing does.
# - alone (with `recheck`): the nodes that have to leave the batch because of `obstacle`.
# - lines: the plan as lines of text. Empty if there is nothing to report.

from collections.abc import Sequence

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain import batch_plan, separation
from ..module_utils._drain.drain_preview import preview_drains
from ..module_utils._drain.eviction import Policy


def plan(
    nodes: Sequence[str], kubectl: Kubectl, ignored_budgets: Sequence[str] = (), restart_batch: str = ""
) -> Result:
    if restart_batch:
        return {
            "changed": False,
            "lines": [],
            "apart": separation.groups(kubectl, (), nodes, restart_batch, is_drained=False),
        }
    # The drain enforces the real policy.
    policy = Policy(unmanaged=True, allow_downtime=True, ignored_budgets=ignored_budgets)
    preview = preview_drains(kubectl, dict(zip(nodes, nodes)), policy, kubectl.nodes(), [nodes])
    lines = [f"{node}  drain is currently blocked by {one}" for node in nodes for one in preview.blocked[node]]
    return {"changed": False, "lines": lines + preview.lines, "warnings": preview.warnings}


def recheck(nodes: Sequence[str], kubectl: Kubectl) -> Result:
    together, obstacle = batch_plan.recheck(kubectl, nodes)
    return {"changed": False, "lines": [], "obstacle": obstacle, "alone": [one for one in nodes if one not in together]}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "nodes": {"type": "list", "elements": "str", "required": True},
            "restart_batch": {"type": "str", "default": ""},
            "recheck": {"type": "bool", "default": False},
            "ignore_budgets": {"type": "list", "elements": "str", "default": []},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    params = module.params
    kubectl = DirectKubectl(SubprocessRunner(), params["kubeconfig"])
    if params["recheck"]:
        finish(module, lambda: recheck(params["nodes"], kubectl))
    else:
        finish(module, lambda: plan(params["nodes"], kubectl, params["ignore_budgets"], params["restart_batch"]))


if __name__ == "__main__":
    main()
