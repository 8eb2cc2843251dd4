#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_dns
short_description: Configure kubeadm's CoreDNS (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Sets the Corefile, the replicas and the resources of CoreDNS, and its PodDisruptionBudget. Runs on a control plane.
  - A change whose rollout fails or is interrupted is rolled back.
  - The ConfigMap C(kube-system/quorum-dns) records what was applied. A value that is neither recorded nor kubeadm's
    default is a manual change, and is kept. A recorded setting returns to the default when its option is left empty.
  - What Helm, Argo CD or Flux manages is not changed, nor is a Deployment with C(app.kubernetes.io/managed-by).
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  corefile:
    description: The complete Corefile.
    type: str
    default: ""
  replicas:
    description: Number of pods. V(0) leaves it unmanaged.
    type: int
    default: 0
  resources:
    description: All C(requests) and C(limits) of the container.
    type: dict
    default: {}
  budget:
    description: Whether CoreDNS gets a PodDisruptionBudget. It gets none if another one selects its pods.
    type: bool
    default: true
  domain:
    description: DNS domain of Services.
    type: str
    default: cluster.local
  overwrite:
    description: Whether the given settings replace manual changes.
    type: bool
    default: false
  canary:
    description: Whether to test a new Corefile or new resources first, in a pod that gets no traffic.
    type: bool
    default: true
  timeout:
    description: Seconds to wait for the canary pod, and for progress of the rollout.
    type: int
    default: 300
attributes:
  check_mode:
    support: full
    description: Compares the settings, and starts no canary pod.
  diff_mode:
    support: full
    description: Shows the settings that change.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `manual`: the settings that were not applied, because they had been changed manually.

import os
from typing import cast

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import new_pods
from ..module_utils._api import apply, pods, rollout
from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.health import COREDNS
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.change import Change, Failure, exclusive
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._dns import coredns, dns_canary
from ..module_utils._dns.coredns import Options, Settings, Snapshot
from ..module_utils._drain import dns_budget
from ..module_utils._drain.dns_budget import NAMESPACE


class Params(Options):
    budget: bool
    domain: str
    overwrite: bool
    canary: bool
    timeout: int
    kubeconfig: str


def describe(settings: Settings, budget: bool) -> str:
    lines = [f"{name}:\n{value.rstrip()}\n" for name, value in settings.items()]
    return "".join(lines) + (f"PodDisruptionBudget {NAMESPACE}/{dns_budget.NAME}\n" if budget else "")


def has_ready_pod(kubectl: Kubectl) -> bool:
    return any(map(pods.is_ready, kubectl.pods(NAMESPACE, dns_budget.POD_SELECTOR)))


def roll_out(kubectl: Kubectl, current: Snapshot, new: Settings, timeout: int) -> None:
    """Write the settings. If CoreDNS is serving, wait for its new pods, and roll back if they fail."""
    previous = {name: current.settings[name] for name in new}
    is_serving = has_ready_pod(kubectl)

    def switch_to(settings: Settings) -> None:
        coredns.write(kubectl, settings)
        if is_serving:
            rollout.await_rollout(kubectl, rollout.DEPLOYMENT, NAMESPACE, COREDNS, timeout)

    def restore() -> None:
        switch_to(previous)
        coredns.save_record(kubectl, current.state.applied, {})

    fix = "correct the kube_dns_* variables, then run again"
    coredns.save_record(kubectl, current.state.applied, previous)
    with Change(restore, Failure("E2862", fix), rolled_back=lambda _cause: Failure("E2861", fix)):
        switch_to(new)


def converge(params: Params, check_mode: bool, kubectl: Kubectl) -> Result:
    desired = coredns.settings_of(params)
    if check_mode and not os.path.exists(params["kubeconfig"]):
        text = describe(desired, params["budget"])
        return {"changed": bool(text), "manual": [], "diff": {"before": "", "after": text}}
    current = coredns.read(kubectl)
    state = current.state
    planned = coredns.changes(state, desired, params["budget"], params["overwrite"])
    new = {name: desired.get(name) or coredns.defaults(params["domain"])[name] for name in planned.write}
    after = {**current.previous, **new}
    before = {name: current.settings[name] for name in after}
    diff = {"before": describe(before, state.has_budget), "after": describe(after, planned.budget)}
    result: Result = {"changed": coredns.differs(state, planned), "manual": planned.manual, "diff": diff}
    if check_mode:
        return result
    if state.interrupted:
        coredns.write(kubectl, current.previous)
        coredns.save_record(kubectl, state.applied, {})
        current = coredns.read(kubectl)
    if new.keys() - {coredns.REPLICAS} and has_ready_pod(kubectl):
        resources = {**current.settings, **new}[coredns.RESOURCES]
        new_pods.require_admission(kubectl, [coredns.deployment_with(current.template, resources)])
    if params["canary"] and new.keys() - {coredns.REPLICAS}:
        dns_canary.verify(kubectl, current, new, params["domain"], params["timeout"])
    if new:
        roll_out(kubectl, current, new, params["timeout"])
    if new or planned.applied != state.applied:
        coredns.save_record(kubectl, planned.applied, {})
    if planned.budget and not state.has_budget:
        apply.apply(kubectl, apply.stream([dns_budget.MANIFEST], []))
    elif state.has_budget and not planned.budget:
        kubectl.delete(dns_budget.RESOURCE, [dns_budget.NAME], NAMESPACE)
    return result


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "corefile": {"type": "str", "default": ""},
            "replicas": {"type": "int", "default": 0},
            "resources": {"type": "dict", "default": {}},
            "budget": {"type": "bool", "default": True},
            "domain": {"type": "str", "default": "cluster.local"},
            "overwrite": {"type": "bool", "default": False},
            "canary": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 300},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    params = cast("Params", module.params)
    kubectl = DirectKubectl(SubprocessRunner(), params["kubeconfig"])
    with exclusive(params["kubeconfig"]):
        finish(module, lambda: converge(params, module.check_mode, kubectl))


if __name__ == "__main__":
    main()
