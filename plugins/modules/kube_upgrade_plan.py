#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_upgrade_plan
short_description: Plan the upgrade of a running cluster (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane. Reports the order in which the hosts are upgraded, the remaining changes on each, the pods
    that a drain would evict, and what would block the drain. Changes nothing.
  - After an interrupted upgrade, the plan contains only the remaining work.
  - Warns of APIs that the new version removes, if a client has requested them from any API server since its start.
  - Names the workloads that will have downtime. Fails if admission would reject a sample of the replacement pods.
  - Fails if admission control would reject a pod that C(kubeadm upgrade) needs, unless O(allow_downtime) is set.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.kube_api.eviction
  - quorum.kubernetes.kube_api.budgets
options:
  version:
    description: The Kubernetes version to upgrade to.
    type: str
    required: true
  images:
    description: The control plane images of that version, from M(quorum.kubernetes.cluster_plan).
    type: list
    elements: str
    default: []
  hosts:
    description: The node name of each host, in inventory order.
    type: dict
    required: true
  control_planes:
    description: The control planes among O(hosts). By default, these are the nodes with the control plane label.
    type: list
    elements: str
    default: []
  batch:
    description: How many workers are upgraded at once, as a number, a percentage or V(auto).
    type: str
    default: '1'
  disabled_addons:
    description: Add-ons that the upgrade skips.
    type: list
    elements: str
    choices: [dns, proxy]
    default: []
  ignore_preflight_errors:
    description: The preflight errors that kubeadm will ignore. With V(CreateJob), its Job is not tested.
    type: list
    elements: str
    default: []
  trial:
    description: Only report removed APIs. A trial neither drains nodes nor runs C(kubeadm upgrade).
    type: bool
    default: false
  refuse_removed_apis:
    description: Fail instead of warning if clients have requested an API that the new version removes.
    type: bool
    default: false
  emulated:
    description: The minor version that a trial emulates, if this upgrade commits it.
    type: str
    default: ""
  downgrade:
    description: Whether O(version) is an earlier patch release. A newer CoreDNS is then kept.
    type: bool
    default: false
  route:
    description: Internal to C(upgrade.yml). Describes a step of an upgrade across several minor versions.
    type: dict
    default: {}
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
# - hosts: the remaining work by host. `kind` is `control_plane`, `worker` or `done`. `drain` says whether its pods can
#   move to another node. `changes` lists components with their old and new versions. `resumed` marks a worker that an
#   interrupted run left cordoned.
# - disabled_addons (unless `trial=true`): the add-ons that kubeadm_upgrade has to skip.
# - control_planes (unless `trial=true`): the control planes that have work left, in order.
# - batches (unless `trial=true`): the workers that have work left, in batches.
# - lines: the plan as lines of text.

from collections.abc import Callable, Sequence
from dataclasses import asdict
from functools import partial
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import removed_apis
from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core import versions
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain import batch_plan
from ..module_utils._drain.drain_preview import preview_drains
from ..module_utils._drain.eviction import Policy
from ..module_utils._kubeadm import cluster_facts
from ..module_utils._kubeadm.host_state import CONTROL_PLANE, WORKER
from ..module_utils._lifecycle import trial_commit, upgrade_admission, upgrade_plan
from ..module_utils._lifecycle.upgrade import proxy_version

NAMESPACE = "kube-system"


class RouteStep(TypedDict, total=False):
    last: str  # the version at which the route ends
    keep_kubelets: list[str]
    unfinished: list[str]  # hosts on which an interrupted run has begun this step


class Params(TypedDict):
    version: str
    images: list[str]
    hosts: dict[str, str]
    control_planes: list[str]
    batch: str
    disabled_addons: list[str]
    ignore_preflight_errors: list[str]
    trial: bool
    refuse_removed_apis: bool
    emulated: str
    downgrade: bool
    route: RouteStep
    empty_dir: bool
    unmanaged: bool
    allow_downtime: bool
    ignore_budgets: list[str]


def configured_version(kubectl: Kubectl) -> str:
    """The version in the stored ClusterConfiguration. Raises QuorumError E2550 if it is missing."""
    version = cluster_facts.configured_version(kubectl)
    if not version:
        fix = "check that the cluster was created with kubeadm"
        raise QuorumError("E2550", "the ConfigMap kube-system/kubeadm-config has no ClusterConfiguration", fix)
    return version


def plan(params: Params, kubectl: Kubectl, disk: Disk, more_lines: Sequence[str] = ()) -> Result:
    """The plan as the module's result. Raises QuorumError E2551 if the policy forbids a drain."""
    target = upgrade_plan.Target.of(params["version"], params["images"])
    workloads = kubectl.workloads("deployments.apps,daemonsets.apps", NAMESPACE)
    keeps_dns = params["downgrade"] and upgrade_plan.has_newer_coredns(workloads, target)
    disabled = params["disabled_addons"] + (["dns"] if keeps_dns else [])
    nodes = kubectl.nodes()
    pods, configured = kubectl.pods(NAMESPACE, "component"), configured_version(kubectl)
    components, emulating = upgrade_plan.running_tags(pods), trial_commit.emulating_nodes(pods, params["emulated"])
    proxy = proxy_version(kubectl, params["disabled_addons"])
    steps_to = partial(
        upgrade_plan.steps, params["hosts"], nodes, components, configured, control_planes=params["control_planes"]
    )
    planned = overall = steps_to(target, proxy, emulating)
    if route := params.get("route"):
        overall = steps_to(upgrade_plan.Target(route["last"]))
        kept = set(route["keep_kubelets"])
        planned = [
            upgrade_plan.keep_kubelet(one, one.host in route["unfinished"]) if one.host in kept else one
            for one in planned
        ]
    policy = Policy(
        params["empty_dir"], params["unmanaged"], params["allow_downtime"], params.get("ignore_budgets", ())
    )
    drained = {step.host: step.node for step in overall if step.drain}
    # A step of a route that drains no worker shows the batches of the later ones.
    workers = [step for step in planned if step.kind == WORKER] or [step for step in overall if step.kind == WORKER]
    resumed = sum(step.resumed for step in workers)
    batches = batch_plan.make(kubectl, nodes, [step.node for step in workers], params["batch"], resumed)
    shared = [batch for batch in batches.batches if len(batch) > 1]
    alone = set(drained.values()).difference(*shared)
    together = [[node] for node in drained.values() if node in alone] + shared
    preview = preview_drains(kubectl, drained, policy, nodes, together)
    batches = batches.of_hosts({step.node: step.host for step in workers})
    seconds = upgrade_plan.seconds(overall) + batch_plan.seconds(
        batches.batches, preview.pods, upgrade_plan.BATCH_SECONDS
    )
    schedule = batch_plan.lines(batches, params["batch"], seconds, " for each step that drains the nodes" * bool(route))
    skipped: dict[str, str] = {}
    if control_planes := [step.host for step in planned if step.kind == CONTROL_PLANE]:
        ignored = params["ignore_preflight_errors"]
        skipped = upgrade_admission.check(kubectl, disk, params["images"], disabled, ignored, params["allow_downtime"])
    if keeps_dns:
        skipped["coredns"] = f"it is newer than {target.coredns}"
    workloads = [one for one in workloads if one["metadata"]["name"] not in skipped]
    notes = [f"{name} is not upgraded, because {reason}" for name, reason in skipped.items()]
    if route:
        lines = [*upgrade_plan.blocker_lines(preview.blocked), *notes, *upgrade_plan.readiness_downtime(planned, nodes)]
        lines += schedule
    else:
        notes += [*upgrade_plan.api_downtime(planned, nodes), *upgrade_plan.addon_changes(workloads, target)]
        lines = upgrade_plan.lines(planned, preview.pods, preview.blocked, [*notes, *schedule])
    return {
        "changed": False,
        "hosts": {step.host: {**asdict(step), "changes": list(step.changes)} for step in planned},
        "disabled_addons": disabled,
        "control_planes": control_planes,
        "batches": batches.batches if any(step.kind == WORKER for step in planned) else [],
        "lines": [*lines, *preview.lines, *more_lines],
        "warnings": preview.warnings,
    }


def run(params: Params, connect: Callable[[str], Kubectl], disk: Disk) -> Result:
    """The plan and the removed APIs. `connect` takes an API server's URL, or "" for the kubeconfig's."""
    kubectl, desired = connect(""), versions.parse(params.get("route", {}).get("last", params["version"]))
    pods = kubectl.pods(NAMESPACE, "component")
    removed = removed_apis.report(pods, desired, connect, params["refuse_removed_apis"]) if desired else []
    if params["trial"]:
        return {"changed": False, "hosts": {}, "lines": removed}
    return plan(params, kubectl, disk, removed)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "version": {"type": "str", "required": True},
            "images": {"type": "list", "elements": "str", "default": []},
            "hosts": {"type": "dict", "required": True},
            "control_planes": {"type": "list", "elements": "str", "default": []},
            "batch": {"type": "str", "default": "1"},
            "disabled_addons": {"type": "list", "elements": "str", "choices": ["dns", "proxy"], "default": []},
            "ignore_preflight_errors": {"type": "list", "elements": "str", "default": []},
            "trial": {"type": "bool", "default": False},
            "refuse_removed_apis": {"type": "bool", "default": False},
            "emulated": {"type": "str", "default": ""},
            "downgrade": {"type": "bool", "default": False},
            "route": {"type": "dict", "default": {}},
            "empty_dir": {"type": "bool", "default": True},
            "unmanaged": {"type": "bool", "default": False},
            "allow_downtime": {"type": "bool", "default": False},
            "ignore_budgets": {"type": "list", "elements": "str", "default": []},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    connect = partial(DirectKubectl, SubprocessRunner(), module.params["kubeconfig"])
    finish(module, lambda: run(module.params, connect, Disk()))


if __name__ == "__main__":
    main()
