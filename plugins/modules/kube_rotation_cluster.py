#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

DOCUMENTATION = r"""
module: kube_rotation_cluster
short_description: Prepare the cluster's objects and pods for the next stage of a key rotation (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on one control plane, after M(quorum.kubernetes.kube_rotation) has finished a stage on all hosts.
options:
  before:
    description:
      - V(switch) publishes both CAs in C(cluster-info), and waits until pods and aggregated API servers can get them.
      - V(pause) lists the pods and token Secrets that may depend on the keys that will be dropped.
      - V(serve) reissues these tokens, and restarts these pods in the namespaces of the CNI plugin and the add-ons.
      - V(distrust) marks all Secrets for rewriting by M(quorum.kubernetes.kube_encryption).
      - V(verify) removes the retired CAs from the cluster's ConfigMaps.
    type: str
    choices: [switch, pause, serve, distrust, verify]
    required: true
  restart_workloads:
    description:
      - Whether V(pause) and V(serve) restart the dependent pods in all other namespaces, by eviction.
      - Pods without a controller, and those whose C(restartPolicy) is not C(Always), are never restarted.
      - Pods whose eviction a PodDisruptionBudget blocks are skipped with a warning.
    type: bool
    default: false
  empty_dir:
    description: Whether O(restart_workloads) includes pods with emptyDir volumes, whose data is lost.
    type: bool
    default: true
  allow_downtime:
    description:
      - Whether to skip, with a warning, a workload that would fail the task because its new pods are rejected or not
        ready, or because it is a system workload and cannot be evicted.
    type: bool
    default: false
  nodes:
    description: The only nodes that may renew their client certificate until V(verify), if the cluster CA is rotated.
      An empty list restricts nothing.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for the ConfigMaps, or for progress in restarting pods.
    type: int
    default: 300
attributes:
  check_mode:
    support: partial
    details: Only lists the dependents.
    description: Changes nothing.
  diff_mode:
    support: full
    description: Lists the changed objects and the restarted workloads.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - dependents: a line for each workload and each token Secret that may still depend on the keys that will be dropped.
# - summary: the first lines of `dependents`. If there are more, the last line names a file on the host with all.

import time
from collections.abc import Collection
from dataclasses import replace
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._api.workloads import Owner
from ..module_utils._core import progress
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish, warn
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain.eviction import Policy
from ..module_utils._encryption import secret_encryption
from ..module_utils._rotation import layout, published, renewals, stages, tokens
from ..module_utils._rotation.dependents import Dependents
from ..module_utils._rotation.planner import PAUSE
from ..module_utils._rotation.restarts import Restart, Restarter
from ..module_utils._rotation.store import Store

REQUEST_SECONDS = 30
MAX_LINES = 30


class Params(TypedDict):
    before: str
    restart_workloads: bool
    empty_dir: bool
    allow_downtime: bool
    nodes: list[str]
    timeout: int


def run(params: Params, check_mode: bool, kubectl: Kubectl, store: Store) -> Result:
    steps = [] if check_mode else limit_renewals(params, kubectl, store.journal)
    lines: list[str] = []
    if params["before"] in (PAUSE, stages.SERVE):
        moved, lines = move_dependents(params, check_mode, kubectl, store)
        steps += moved
    elif not check_mode:
        steps += update_objects(params, kubectl, store)
    return {
        **changed(progress.summarize(steps, "rotation-changes", MAX_LINES)),
        "dependents": lines,
        "summary": progress.summarize(lines, "rotation-dependents", MAX_LINES),
    }


def limit_renewals(params: Params, kubectl: Kubectl, journal: stages.Journal) -> list[str]:
    if stages.CA not in journal.names:
        return []
    if params["before"] == stages.VERIFY:
        return renewals.release(kubectl)
    try:
        return renewals.restrict(kubectl, params["nodes"]) if params["nodes"] and not journal.abandoned else []
    except QuorumError as error:
        if error.code != "E2015":
            raise
        fix = "block the access of removed nodes to the API until the rotation ends"
        warn(f"W2923 a removed node could renew its certificate under the new CA: {error.problem}. Fix: {fix}")
        return []


def update_objects(params: Params, kubectl: Kubectl, store: Store) -> list[str]:
    names, is_final = store.journal.names, params["before"] == stages.VERIFY
    if stages.ENCRYPTION in names and not is_final:
        secret_encryption.record_provider(kubectl, "")
    if params["before"] == stages.DISTRUST:
        return []
    bundles = {name: pair.public for name, pair in layout.read(store.disk, names).items()}
    retired = {name: pair.public for name, pair in store.dropped.items() if is_final}
    return published.publish(kubectl, bundles, retired, params["timeout"])


def move_dependents(params: Params, check_mode: bool, kubectl: Kubectl, store: Store) -> tuple[list[str], list[str]]:
    """Returns the changes, and a line for each remaining dependent."""
    # Whole seconds, like the creationTimestamp of a pod. The last API server switched several seconds ago.
    journal = replace(store.journal, switched_at=store.journal.switched_at or int(time.time()))
    key = store.kept[stages.SERVICE_ACCOUNT].public if stages.SERVICE_ACCOUNT in journal.names else ""
    pods = Dependents(
        kubectl, journal.names, journal.switched_at, Policy(params["empty_dir"]), tokens.read(kubectl, key)
    )
    if check_mode:
        return [], pods.lines({})
    store.record(journal)
    # Tokens go last, so that a restart that fails has not changed them.
    restarts = restart(params, pods)
    steps = tokens.reissue(kubectl, key, params["timeout"]) if key and params["before"] == stages.SERVE else []
    if steps:
        pods = replace(pods, tokens=tokens.read(kubectl, key))
        restarts += restart(params, pods, {one.owner for one in restarts if one.why})
    if skipped := {one.owner: one.why for one in restarts if one.why}:
        reasons = progress.summarize([f"{owner}: {why}" for owner, why in skipped.items()], "rotation-skipped", 5)
        warn(f"W2924 workloads were not fully restarted: {'; '.join(reasons)}. Fix: restart them manually")
    return [*steps, *(f"restart {one.owner}" for one in restarts if one.evicted)], pods.lines(skipped)


def restart(params: Params, pods: Dependents, skipped: Collection[Owner] = ()) -> list[Restart]:
    """System pods go first, and a budget that blocks them stops the run: all other pods depend on them."""
    restarter = Restarter(pods.kubectl, pods.is_due, params["timeout"], params["allow_downtime"])
    restarts = []
    for system, is_selected in ((True, params["before"] == stages.SERVE), (False, params["restart_workloads"])):
        if is_selected:
            owners = [owner for owner in pods.due_workloads(system) if owner not in skipped]
            restarts += restarter.run(owners, must_finish=system)
    return restarts


def main() -> None:
    moments = [stages.SWITCH, PAUSE, stages.SERVE, stages.DISTRUST, stages.VERIFY]
    module = AnsibleModule(
        argument_spec={
            "before": {"type": "str", "choices": moments, "required": True},
            "restart_workloads": {"type": "bool", "default": False},
            "empty_dir": {"type": "bool", "default": True},
            "allow_downtime": {"type": "bool", "default": False},
            "nodes": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    kubectl = DirectKubectl(SubprocessRunner(), request_timeout=REQUEST_SECONDS)
    finish(module, lambda: run(module.params, module.check_mode, kubectl, Store(Disk())))


if __name__ == "__main__":
    main()
