#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_runtime_classes
short_description: Create and delete the RuntimeClasses of additional container runtimes (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Each RuntimeClass is named after its handler, and selects the nodes with the label
    C(runtime.quorum.kubernetes/NAME=true). Set that label with M(quorum.kubernetes.kube_node).
  - RuntimeClasses that this module did not create are never changed. Runs on a control plane.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  names:
    description: All runtime handlers. Other RuntimeClasses that this module has created are deleted.
    type: list
    elements: str
    required: true
attributes:
  check_mode:
    support: full
    description: Reports what would change, also before the cluster exists.
  diff_mode:
    support: full
    description: Names the RuntimeClasses that are applied and deleted.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - applied: the RuntimeClasses that were created or corrected.
# - deleted: the RuntimeClasses that were deleted.

import os
from collections.abc import Sequence

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import runtime_classes
from ..module_utils._api import apply
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner


def converge(names: Sequence[str], check_mode: bool, kubectl: Kubectl, has_cluster: bool) -> Result:
    """Apply and delete the RuntimeClasses that differ."""
    current = runtime_classes.states(kubectl) if has_cluster or not check_mode else {}
    applied, deleted = runtime_classes.changes(current, names)
    if not check_mode:
        if applied:
            apply.apply(kubectl, apply.stream([runtime_classes.manifest(name) for name in applied], []))
        kubectl.delete(runtime_classes.RESOURCE, deleted)
    before, after = ("".join(f"RuntimeClass {name}\n" for name in side) for side in (deleted, applied))
    diff = {"before": before, "after": after}
    return {"changed": bool(applied or deleted), "applied": applied, "deleted": deleted, "diff": diff}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "required": True},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    kubeconfig = module.params["kubeconfig"]
    kubectl = Kubectl(SubprocessRunner(), kubeconfig)
    finish(module, lambda: converge(module.params["names"], module.check_mode, kubectl, os.path.exists(kubeconfig)))


if __name__ == "__main__":
    main()
