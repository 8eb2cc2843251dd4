#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

DOCUMENTATION = r"""
module: pod_security_info
short_description: List the pods that a default Pod Security level would reject (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Checks the existing pods against O(level) in every namespace that does not have the label
    C(pod-security.kubernetes.io/enforce). To do so, it applies that label in a server-side dry run.
  - Workloads that have no pod at the moment, such as CronJobs, are not evaluated.
extends_documentation_fragment: [quorum.kubernetes.kube_api]
options:
  level:
    description: The Pod Security Standard.
    type: str
    choices: [baseline, restricted]
    required: true
  exempt:
    description: Namespaces that are not evaluated.
    type: list
    elements: str
    default: []
  fail:
    description: Whether the task fails if a pod violates the level. Otherwise it only warns.
    type: bool
    default: false
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode. Check mode warns instead of failing, so that the dry run continues.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `violations`: the pods and the controls that they violate, by namespace.

import re
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.kubectl import ADMIN_KUBECONFIG, Kubectl
from ..module_utils._core import log_lines
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner

LABEL = "pod-security.kubernetes.io/enforce"
# The warnings of EvaluatePodsInNamespace in k8s.io/pod-security-admission: a heading, then a line per group of pods.
HEADING = re.compile(r"existing pods in namespace .* PodSecurity ")
PODS = re.compile(r"[a-z0-9.-]+( \(and \d+ other pods?\))?: ")
INCOMPLETE = "new PodSecurity enforce level"  # it could not list the pods, or checked only some


class Params(TypedDict):
    level: str
    exempt: list[str]
    fail: bool


def violations_in(kubectl: Kubectl, namespace: str, level: str) -> list[str]:
    """Pod Security's warnings, without their heading. One call per namespace, as kubectl drops repeated warnings."""
    lines = kubectl.checked(["label", "namespace", namespace, f"{LABEL}={level}", "--dry-run=server"]).stderr
    warnings = (line.removeprefix("Warning: ") for line in lines.splitlines() if line.startswith("Warning: "))
    found, in_list = [], False
    for warning in warnings:
        is_heading = bool(HEADING.match(warning))
        in_list = is_heading or (in_list and bool(PODS.match(warning)))
        if not is_heading and (in_list or INCOMPLETE in warning):
            found.append(log_lines.printable(warning))
    return found


def run(params: Params, check_mode: bool, kubectl: Kubectl) -> Result:
    level = params["level"]
    unlabelled = {namespace["metadata"]["name"] for namespace in kubectl.list("namespaces", selector=f"!{LABEL}")}
    names = sorted(unlabelled.difference(params["exempt"]))
    violations = {name: found for name in names if (found := violations_in(kubectl, name, level))}
    warnings = [f"Pod Security {level} rejects {name}/{pod}" for name, found in violations.items() for pod in found]
    if violations and params["fail"]:
        error = QuorumError(
            "E2594",
            f"pods in these namespaces violate the Pod Security level {level} and would be rejected if recreated:"
            f" {', '.join(violations)}",
            f"fix the pod specs (--check lists them); or run kubectl label namespace NAME {LABEL}=baseline (or"
            " privileged); or set kube_allow_pod_security_violations: true",
        )
        if not check_mode:
            raise error
        warnings.append(f"The real run would stop here: {error}")
    return {"changed": False, "violations": violations, "warnings": warnings}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "kubeconfig": {"type": "path", "default": ADMIN_KUBECONFIG},
            "level": {"type": "str", "choices": ["baseline", "restricted"], "required": True},
            "exempt": {"type": "list", "elements": "str", "default": []},
            "fail": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    kubectl = Kubectl(SubprocessRunner(), module.params["kubeconfig"])
    finish(module, lambda: run(module.params, module.check_mode, kubectl))


if __name__ == "__main__":
    main()
