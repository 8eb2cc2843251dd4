#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_drain
short_description: Cordon, drain or uncordon a node, or delete its Node object
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane. Pods are evicted through the Eviction API, which respects PodDisruptionBudgets. A refused
    eviction is retried until O(timeout). The error then names the pods, the budget and its allowed disruptions.
  - DaemonSet pods and static pods are not evicted. The drain succeeds when all other pods that the node had at the
    cordon have terminated. Each gets its whole grace period.
  - Before the first eviction, a drain waits up to 60 s for an active controller manager, and warns if there is none.
  - A drain fails before its first eviction if a budget cannot open, if the replacement of a ready pod would be rejected
    or not start, or if the workloads of an earlier drain have not recovered. After the evictions, it waits for volumes
    to detach. None of this applies to a NotReady node.
  - If a drain fails, the node is uncordoned, unless it was cordoned for another purpose.
  - The annotation C(quorum.kubernetes/cordoned) lets later runs distinguish this module's cordon from a manual one.
    A drain is aborted if another drain takes over or the node is uncordoned.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.kube_api.eviction
  - quorum.kubernetes.kube_api.budgets
options:
  node:
    description: Name of the node.
    type: str
    required: true
  state:
    description:
      - V(cordoned) marks the node as unschedulable.
      - V(drained) cordons it and evicts its pods.
      - V(schedulable) uncordons it.
      - V(recovered) waits until this node, and all others that are back in service, provide what they did before, such
        as ready pods, DaemonSets and budgets that allow a disruption.
      - V(admitted) and V(recorded) are internal. They precede a step that disturbs the node, and the latter replaces
        the drain of a node that keeps its pods.
      - V(powered_off) is internal. It lets Kubernetes release the pods and volumes of a node that does not respond.
      - V(steered) is internal. It only applies O(pending).
      - V(absent) deletes its Node object. The control plane then deletes the node's pods.
    type: str
    choices: [cordoned, drained, schedulable, recovered, admitted, recorded, powered_off, steered, absent]
    required: true
  batch:
    description: Internal. Other nodes that the same step disturbs.
    type: list
    elements: str
    default: []
  pending:
    description: Internal. The nodes that later steps drain. Only they get a taint, which makes new pods prefer others.
    type: list
    elements: str
  purpose:
    description:
      - Why the node is cordoned.
      - With V(run) the cordon is temporary. This playbook run removes it, or the next run if this one is interrupted.
      - With V(maintenance) it stays cordoned until an administrator has finished the work on the host.
    type: str
    choices: [run, maintenance]
    default: run
  own_cordon_only:
    description: With O(state=schedulable), only remove a cordon that this module has set for this O(purpose).
    type: bool
    default: false
  wait_for_workloads:
    description: With O(state=drained), also wait until its workloads are ready on other nodes, if they can move.
    type: bool
    default: false
  timeout:
    description: Seconds without progress after which the drain fails. Workloads get at least 120 to move.
    type: int
    default: 300
  recovery_timeout:
    description:
      - Seconds without progress after which O(state=recovered) fails, unless O(timeout) is longer.
      - With O(allow_downtime=true), only O(timeout) applies.
    type: int
    default: 3600
attributes:
  check_mode:
    support: full
    description: Lists the pods that would be evicted, and fails if O(empty_dir) or O(unmanaged) forbids an eviction.
  diff_mode:
    support: full
    description: Shows the steps.
"""

EXAMPLES = r"""
- name: Drain a worker before a reboot
  quorum.kubernetes.kube_drain:
    node: w1
    state: drained
    timeout: 600
  delegate_to: cp1

- name: Uncordon the worker
  quorum.kubernetes.kube_drain:
    node: w1
    state: schedulable
  delegate_to: cp1
"""

RETURN = r"""
steps:
  description: The steps that were taken, or would be in check mode.
  returned: success
  type: list
  elements: str
  sample: [cordon w1, evict default/web-7c9-abcde]
pods:
  description: The pods that were evicted, or would be, as namespace/name.
  returned: success
  type: list
  elements: str
blockers:
  description: In check mode, the evictions that PodDisruptionBudgets currently block.
  returned: success
  type: list
  elements: str
"""

import contextlib
from collections.abc import Sequence
from dataclasses import replace

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import ADMIN_KUBECONFIG, Kubectl
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain import pending_taint
from ..module_utils._drain.drainer import Drainer
from ..module_utils._drain.eviction import MAINTENANCE, RUN, Policy
from ..module_utils._drain.workload_gate import RECOVERY_SECONDS
from ..module_utils._kubeadm import cluster_facts

GATE_STATES = ("admitted", "recorded", "recovered")


def run(
    drainer: Drainer,
    state: str,
    own_cordon_only: bool,
    wait_for_workloads: bool = False,
    batch: Sequence[str] = (),
    pending: Sequence[str] | None = None,
) -> Result:
    pods: list[str] = []
    blockers: list[str] = []
    batch = list(dict.fromkeys([drainer.node, *batch]))
    if state == "schedulable":
        drainer.uncordon(own_cordon_only)
    elif state == "cordoned":
        drainer.cordon(ahead_of_drain=True, record=drainer.purpose == MAINTENANCE)
    elif state == "recovered":
        drainer.wait_for_workloads(batch)
    elif state in ("admitted", "recorded"):
        # A maintenance cordons all its nodes ahead of their drains, and a cordon starts switchovers.
        for node in batch if drainer.purpose == MAINTENANCE and not drainer.check_mode else ():
            replace(drainer, node=node).require_budgets_can_open()
        if state == "admitted" or wait_for_workloads:
            drainer.gate.admit(batch, wait=not drainer.check_mode)
        if state == "recorded" and not drainer.check_mode:
            drainer.gate.record(batch)
        for node in batch if state == "admitted" and drainer.purpose == RUN and len(batch) > 1 else ():
            replace(drainer, node=node).cordon_with_batch()
    elif state == "powered_off":
        drainer.declare_powered_off()
    elif state == "absent":
        drainer.delete_node()
    elif state == "drained":
        pods = drainer.drain(wait_for_workloads)
        if drainer.check_mode:
            blockers = [str(blocker) for blocker in drainer.preview()[2]]
    if pending is not None and not drainer.check_mode:
        pending_taint.set_only(drainer.kubectl, pending)
    result = {"steps": drainer.steps, "pods": pods, "blockers": blockers, "warnings": drainer.warnings}
    return {**changed(drainer.steps), **result}


def connect(kubeconfig: str, is_gate: bool) -> Kubectl:
    """The gate also precedes the kubelet restarts that move a cluster away from a broken endpoint."""
    kubectl = DirectKubectl(SubprocessRunner(), kubeconfig)
    if is_gate and kubeconfig == ADMIN_KUBECONFIG and not kubectl.raw("/readyz").ok:
        with contextlib.suppress(QuorumError):
            own = cluster_facts.own_api_server(SubprocessRunner(), Disk(), 10)
            return own if own.raw("/readyz").ok else kubectl
    return kubectl


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "node": {"type": "str", "required": True},
            "state": {
                "type": "str",
                "choices": [
                    "cordoned",
                    "drained",
                    "schedulable",
                    "recovered",
                    "admitted",
                    "recorded",
                    "powered_off",
                    "steered",
                    "absent",
                ],
                "required": True,
            },
            "batch": {"type": "list", "elements": "str", "default": []},
            "pending": {"type": "list", "elements": "str"},
            "purpose": {"type": "str", "choices": ["run", "maintenance"], "default": "run"},
            "own_cordon_only": {"type": "bool", "default": False},
            "empty_dir": {"type": "bool", "default": True},
            "unmanaged": {"type": "bool", "default": False},
            "wait_for_workloads": {"type": "bool", "default": False},
            "allow_downtime": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
            "recovery_timeout": {"type": "int", "default": RECOVERY_SECONDS},
            "ignore_budgets": {"type": "list", "elements": "str", "default": []},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    params = module.params
    is_gate = params["state"] in GATE_STATES
    drainer = Drainer(
        kubectl=connect(params["kubeconfig"], is_gate),
        node=params["node"],
        policy=Policy(params["empty_dir"], params["unmanaged"], params["allow_downtime"], params["ignore_budgets"]),
        timeout=max(params["timeout"], params["recovery_timeout"] if is_gate and not params["allow_downtime"] else 0),
        check_mode=module.check_mode,
        purpose=params["purpose"],
        lock_path=params["kubeconfig"],
    )
    options = (params[name] for name in ("state", "own_cordon_only", "wait_for_workloads", "batch", "pending"))
    finish(module, lambda: run(drainer, *options))


if __name__ == "__main__":
    main()
