#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_patch_plan
short_description: Plan the order in which hosts are patched (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane and changes nothing. Hosts that an interrupted run left out of service come first, then
    load balancers, etcd hosts, control planes and workers. Hosts with nothing to do are left out.
  - Fails if a node is NotReady, another control plane is in maintenance, or the drain settings forbid an eviction.
  - Names the workloads that will have downtime. Fails if admission would reject a sample of the replacement pods.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.kube_api.eviction
  - quorum.kubernetes.kube_api.budgets
options:
  hosts:
    description:
      - The hosts of the run. Hosts of the same kind are patched in this order.
      - Each has its C(name), its C(node) name or an empty string, its C(roles) from M(quorum.kubernetes.cluster_plan),
        and C(pending) from M(quorum.kubernetes.host_patch).
    type: list
    elements: dict
    required: true
  batch:
    description: How many workers are patched at once, as a number, a percentage or V(auto).
    type: str
    default: '1'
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
# - steps: the hosts with work left, in order. Each has the keys `host`, `resumed`, `drain` and `in_batch`.
# - batches: the workers that have work left, in batches.
# - lines: the plan as lines of text.

from collections.abc import Sequence

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain import batch_plan
from ..module_utils._drain.drain_preview import preview_drains
from ..module_utils._drain.eviction import Policy
from ..module_utils._lifecycle import patch_plan


def plan(hosts: Sequence[patch_plan.Host], policy: Policy, kubectl: Kubectl, batch: str = "1") -> Result:
    nodes = kubectl.nodes()
    steps = patch_plan.steps(hosts, nodes)
    stopping = [step for step in steps if step.drain or (step.host.node and step.host.reboots)]
    together = [[step.host.node] for step in stopping if not step.in_batch]
    workers, stopped = (
        {step.host.node: step.host.name for step in steps if step.in_batch},
        {step.host.node for step in stopping},
    )
    batches = batch_plan.make(kubectl, nodes, list(workers), batch)
    together += [one for one in batches.batches if stopped.issuperset(one)]
    drained = {step.host.name: step.host.node for step in steps if step.drain}
    preview = preview_drains(
        kubectl, drained, policy, nodes, together, {step.host.node for step in steps if step.host.reboots}
    )
    batches = batches.of_hosts(workers)
    turns = [[step.host.name] for step in steps if not step.in_batch] + batches.batches
    rebooted = {step.host.name for step in steps if step.host.reboots}
    reboots = sum(not rebooted.isdisjoint(turn) for turn in turns)
    seconds = batch_plan.seconds(turns, preview.pods, patch_plan.UPDATE_SECONDS) + reboots * patch_plan.REBOOT_SECONDS
    condition = f", if each of {reboots} successive reboots takes {patch_plan.REBOOT_SECONDS} s" * bool(reboots)
    schedule = batch_plan.lines(batches, batch, seconds, condition) if steps else []
    return {
        "changed": False,
        "steps": [{**step._asdict(), "host": step.host.name, "in_batch": step.in_batch} for step in steps],
        "batches": batches.batches,
        "lines": [*patch_plan.lines(hosts, steps, preview.blocked), *schedule, *preview.lines],
        "warnings": preview.warnings,
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "hosts": {"type": "list", "elements": "dict", "required": True},
            "batch": {"type": "str", "default": "1"},
            "empty_dir": {"type": "bool", "default": True},
            "unmanaged": {"type": "bool", "default": False},
            "allow_downtime": {"type": "bool", "default": False},
            "ignore_budgets": {"type": "list", "elements": "str", "default": []},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    params = module.params
    hosts = [patch_plan.Host(**host) for host in params["hosts"]]
    kubectl = DirectKubectl(SubprocessRunner(), params["kubeconfig"])
    policy = Policy(params["empty_dir"], params["unmanaged"], params["allow_downtime"], params["ignore_budgets"])
    finish(module, lambda: plan(hosts, policy, kubectl, params["batch"]))


if __name__ == "__main__":
    main()
