#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

DOCUMENTATION = r"""
module: kube_rotation_cluster
short_description: Prepare the cluster's objects and pods for the next stage of a key rotation
version_added: 1.0.0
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
      - Pods of Jobs and pods without a controller are never restarted.
    type: bool
    default: false
  empty_dir:
    description: Whether O(restart_workloads) includes pods with emptyDir volumes, whose data is lost.
    type: bool
    default: true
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
- name: List what still depends on the old keys
  quorum.kubernetes.kube_rotation_cluster:
    before: pause
"""

RETURN = r"""
dependents:
  description: A line for each workload and each token Secret that may still depend on the keys that will be dropped.
  returned: success
  type: list
  elements: str
"""

import time
from dataclasses import replace
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain.eviction import Policy
from ..module_utils._encryption import secret_encryption
from ..module_utils._rotation import dependents, layout, published, stages
from ..module_utils._rotation.planner import PAUSE
from ..module_utils._rotation.store import Store

REQUEST_SECONDS = 30


class Params(TypedDict):
    before: str
    restart_workloads: bool
    empty_dir: bool
    timeout: int


def run(params: Params, check_mode: bool, kubectl: Kubectl, store: Store) -> Result:
    if params["before"] in (PAUSE, stages.SERVE):
        return move_dependents(params, check_mode, kubectl, store)
    return {**changed([] if check_mode else update_objects(params, kubectl, store)), "dependents": []}


def update_objects(params: Params, kubectl: Kubectl, store: Store) -> list[str]:
    names, is_final = store.journal.names, params["before"] == stages.VERIFY
    if stages.ENCRYPTION in names and not is_final:
        secret_encryption.record_provider(kubectl, "")
    if params["before"] == stages.DISTRUST:
        return []
    bundles = {name: pair.public for name, pair in layout.read(store.disk, names).items()}
    retired = {name: pair.public for name, pair in store.dropped.items() if is_final}
    return published.publish(kubectl, bundles, retired, params["timeout"])


def move_dependents(params: Params, check_mode: bool, kubectl: Kubectl, store: Store) -> Result:
    # Whole seconds, like the creationTimestamp of a pod. The last API server switched several seconds ago.
    journal = replace(store.journal, switched_at=store.journal.switched_at or int(time.time()))
    pods = dependents.Dependents(kubectl, journal.names, journal.switched_at, Policy(params["empty_dir"]))
    key = store.kept.get(stages.SERVICE_ACCOUNT)
    reissue = params["before"] == stages.SERVE and not check_mode
    steps, lines = dependents.move_tokens(kubectl, key.public, reissue) if key else ([], [])
    if not check_mode:
        store.record(journal)
        if params["before"] == stages.SERVE:
            steps += pods.restart(dependents.is_system, params["timeout"])
        if params["restart_workloads"]:
            steps += pods.restart(lambda pod: not dependents.is_system(pod), params["timeout"])
    return {**changed(steps), "dependents": [*lines, *pods.lines()]}


def main() -> None:
    moments = [stages.SWITCH, PAUSE, stages.SERVE, stages.DISTRUST, stages.VERIFY]
    module = AnsibleModule(
        argument_spec={
            "before": {"type": "str", "choices": moments, "required": True},
            "restart_workloads": {"type": "bool", "default": False},
            "empty_dir": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    kubectl = Kubectl(SubprocessRunner(), request_timeout=REQUEST_SECONDS)
    finish(module, lambda: run(module.params, module.check_mode, kubectl, Store(Disk())))


if __name__ == "__main__":
    main()
