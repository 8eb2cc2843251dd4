#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_drain
short_description: Cordon, drain or uncordon a node, or delete its Node object
version_added: 1.0.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane. Pods are evicted through the Eviction API, which respects PodDisruptionBudgets. A refused
    eviction is retried until O(timeout). The error then names the pods, the budget and its allowed disruptions.
  - DaemonSet pods and static pods are not evicted. The drain succeeds when all other pods have terminated.
  - Before the first eviction, a drain waits up to 60 s for an active controller manager, and warns if there is none.
  - A drain fails if admission would reject the replacement of a ready pod, or if the workloads of an earlier drain have
    not recovered. After the evictions, it waits for volumes to detach. None of this applies to a NotReady node.
  - If a drain fails, the node is uncordoned, unless it was cordoned for another purpose.
  - The annotation C(quorum.kubernetes/cordoned) lets later runs distinguish this module's cordon from a manual one.
    A drain is aborted if another drain takes over or the node is uncordoned.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.kube_api.eviction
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
      - V(recovered) waits until the workloads of this node, and of all others that were drained and uncordoned, have as
        many ready pods as before. Added in version 1.1.0.
      - V(absent) deletes its Node object. The control plane then deletes the node's pods.
    type: str
    choices: [cordoned, drained, schedulable, recovered, absent]
    required: true
  purpose:
    description:
      - Why the node is cordoned.
      - With V(run) the cordon is temporary. This playbook run removes it, or the next run if this one is interrupted.
      - With V(maintenance) it stays cordoned until an administrator has finished the work on the host.
    type: str
    choices: [run, maintenance]
    default: run
  own_only:
    description: With O(state=schedulable), only remove a cordon that this module has set for this O(purpose).
    type: bool
    default: false
    aliases: [own_cordon_only]
  wait_for_workloads:
    description: With O(state=drained), also wait until its workloads are ready on other nodes, if they can move.
    type: bool
    default: false
    version_added: 1.1.0
  timeout:
    description: Seconds without progress after which the drain fails. Workloads get at least 120 to recover.
    type: int
    default: 300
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

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain.drainer import Drainer
from ..module_utils._drain.eviction import Policy


def run(drainer: Drainer, state: str, own_only: bool, wait_for_workloads: bool = False) -> Result:
    pods: list[str] = []
    blockers: list[str] = []
    if state == "schedulable":
        drainer.uncordon(own_only)
    elif state == "cordoned":
        drainer.cordon(ahead_of_drain=True)
    elif state == "recovered":
        drainer.wait_for_workloads()
    elif state == "absent":
        drainer.delete_node()
    else:
        pods = drainer.drain(wait_for_workloads)
        if drainer.check_mode:
            blockers = [str(blocker) for blocker in drainer.preview()[2]]
    result = {"steps": drainer.steps, "pods": pods, "blockers": blockers, "warnings": drainer.warnings}
    return {**changed(drainer.steps), **result}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "node": {"type": "str", "required": True},
            "state": {
                "type": "str",
                "choices": ["cordoned", "drained", "schedulable", "recovered", "absent"],
                "required": True,
            },
            "purpose": {"type": "str", "choices": ["run", "maintenance"], "default": "run"},
            "own_only": {"type": "bool", "default": False, "aliases": ["own_cordon_only"]},
            "empty_dir": {"type": "bool", "default": True},
            "unmanaged": {"type": "bool", "default": False},
            "wait_for_workloads": {"type": "bool", "default": False},
            "allow_downtime": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    params = module.params
    drainer = Drainer(
        kubectl=Kubectl(SubprocessRunner(), params["kubeconfig"]),
        node=params["node"],
        policy=Policy(params["empty_dir"], params["unmanaged"], params["allow_downtime"]),
        timeout=params["timeout"],
        check_mode=module.check_mode,
        purpose=params["purpose"],
        lock_path=params["kubeconfig"],
    )
    finish(module, lambda: run(drainer, params["state"], params["own_only"], params["wait_for_workloads"]))


if __name__ == "__main__":
    main()
