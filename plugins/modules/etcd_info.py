#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_info
short_description: Query the status of every etcd member, and wait until a change is safe (internal)
description:
  - Queries every member for its health, leader, Raft term, revision, Raft index, alarms and member list, and reports
    whether the members agree.
  - Can wait until all members are healthy and consistent, until all expected members exist, and until O(step) cannot
    cause a loss of quorum. On timeout, it fails with the reasons.
  - Changes nothing. The host does not need etcdctl.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.etcd
  - quorum.kubernetes.etcd.endpoints
options:
  healthy:
    description: Fail unless all members are healthy and report the same leader, term and member list.
    type: bool
    default: false
  members:
    description: Fail unless members with these names exist.
    type: list
    elements: str
    default: []
  only_nodes:
    description:
      - Fail if etcd stores Kubernetes nodes other than these. If the list is empty, nodes are not checked.
      - This prevents creating a new cluster over an existing one, even if its control planes were reinstalled.
    type: list
    elements: str
    default: []
  list_nodes:
    description: Whether to return C(nodes).
    type: bool
    default: false
  step:
    description: A planned membership change or restart. The task fails if it would endanger etcd's quorum.
    type: dict
    suboptions:
      action:
        description: The planned operation on the member.
        type: str
        choices: [add, promote, remove, restart]
        required: true
      member:
        description: Name, ID or peer URL of the member. For C(add) the name of the new member.
        type: str
        required: true
      peer_urls:
        description: Peer URLs of a member to add.
        type: list
        elements: str
        default: []
  timeout:
    description: Seconds to wait. With 0 the members are queried only once.
    type: float
    default: 0
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
  diff_mode:
    support: none
    description: Changes nothing.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - members: a `MemberStatus` for each member, as module_utils/_etcd/members.py describes it.
# - agreement: whether all members are healthy and report the same leader, term, cluster and member list.
# - reasons: why `agreement` is false, one sentence for each problem.
# - leader: name of the leader.
# - cluster_id: ID of the cluster in hexadecimal.
# - versions: the etcd versions that the members run.
# - nodes (when `list_nodes` is set): names of the Kubernetes nodes that etcd stores. Empty if no member is healthy.
# - decision (when `step` is given): why the step is safe.

from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.advice import routes_of
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.waiter import wait_until
from ..module_utils._etcd import client as etcd_client
from ..module_utils._etcd import options as etcd_options
from ..module_utils._etcd.members import ClusterView, disagreements, missing_members
from ..module_utils._etcd.quorum import ACTIONS, ALREADY_IN_USE_FIX, Decision, Step, decide


def step_decision(module: AnsibleModule, view: ClusterView) -> Decision | None:
    """Decide whether the requested step is safe for quorum. None if no step was requested."""
    step = module.params["step"]
    if not step:
        return None
    requested = Step(step["action"], step["member"], tuple(step["peer_urls"]))
    return decide(view.for_quorum(), requested, etcd_options.control_planes_of(module.params))


def unmet_conditions(module: AnsibleModule, view: ClusterView) -> list[str]:
    """Describe the requested conditions that are not met yet."""
    reasons = disagreements(view) if module.params["healthy"] else []
    reasons += missing_members(view, module.params["members"])
    decision = step_decision(module, view)
    return reasons if decision is None or decision.allowed else [*reasons, decision.reason]


def stored_nodes(view: ClusterView, gateway: etcd_client.Gateway) -> list[str]:
    healthy = next((member for member in view.members if member.healthy), None)
    return etcd_client.kubernetes_nodes(gateway, healthy.client_urls[0]) if healthy else []


def require_only_nodes(only_nodes: list[str], view: ClusterView, gateway: etcd_client.Gateway) -> None:
    """Raise QuorumError if etcd holds Kubernetes nodes other than these."""
    unexpected = [name for name in stored_nodes(view, gateway) if name not in only_nodes] if only_nodes else []
    if unexpected:
        raise QuorumError(
            "E2335",
            f"etcd already stores a Kubernetes cluster, with the nodes {', '.join(unexpected)}",
            ALREADY_IN_USE_FIX,
        )


def run(module: AnsibleModule, gateway: etcd_client.Gateway) -> Result:
    """Wait for the requested conditions, and return the status of the cluster."""
    params = module.params
    query = partial(etcd_client.query_cluster, gateway, params["endpoints"])
    fix = "check the etcd log on the affected members; to replace a member, see docs/etcd.md"
    try:
        view = wait_until(query, partial(unmet_conditions, module), params["timeout"], "E2305", fix)
    except QuorumError as error:
        decision = step_decision(module, query()) if params["step"] else None
        if decision and routes_of(decision.fix):
            raise QuorumError(error.code, error.problem, decision.fix) from error
        raise
    decision = step_decision(module, view)
    require_only_nodes(params["only_nodes"], view, gateway)
    nodes = {"nodes": stored_nodes(view, gateway)} if params["list_nodes"] else {}
    return {"changed": False, **view.as_dict(), **nodes, **({"decision": decision.reason} if decision else {})}


def main() -> None:
    step = {
        "action": {"type": "str", "choices": list(ACTIONS), "required": True},
        "member": {"type": "str", "required": True},
        "peer_urls": {"type": "list", "elements": "str", "default": []},
    }
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            **etcd_options.ENDPOINTS,
            "healthy": {"type": "bool", "default": False},
            "members": {"type": "list", "elements": "str", "default": []},
            "only_nodes": {"type": "list", "elements": "str", "default": []},
            "list_nodes": {"type": "bool", "default": False},
            "step": {"type": "dict", "options": step},
            "timeout": {"type": "float", "default": 0},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module, etcd_options.gateway_of(module.params)))


if __name__ == "__main__":
    main()
