#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_node
short_description: Label, taint and cordon nodes (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Changes many nodes in one call. Runs on a control plane.
  - Labels and taints that are not listed stay unchanged, except the collection's own C(pending-drain) taint.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  nodes:
    description: The desired settings of each node.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the Node object.
        type: str
        required: true
      labels:
        description: Labels to set. A null value removes the label.
        type: dict
        default: {}
      taints:
        description: Taints to set, each with C(key), C(effect) and optionally C(value).
        type: list
        elements: dict
        default: []
      schedulable:
        description: V(false) cordons the node, V(true) uncordons it. By default nothing changes.
        type: bool
      control_plane_taint:
        description:
          - For control planes. V(true) sets the C(node-role.kubernetes.io/control-plane) taint, and V(false)
            removes it. Both also set the labels that kubeadm puts on control planes.
        type: bool
attributes:
  check_mode:
    support: full
    description: Nodes that do not exist yet are reported as changed.
  diff_mode:
    support: full
    description: Shows the labels, taints and cordons that change.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `changed_nodes`: nodes that were changed.

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import node_changes
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._api.node_changes import NodeSettings
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner


def converge(module: AnsibleModule, kubectl: Kubectl) -> Result:
    """Patch every node that differs from its desired settings."""
    desired: dict[str, NodeSettings] = {node["name"]: node for node in module.params["nodes"]}
    if module.check_mode and not os.path.exists(module.params["kubeconfig"]):
        return {"changed": bool(desired), "changed_nodes": list(desired)}
    existing = {node["metadata"]["name"]: node for node in kubectl.nodes()}
    absent = [name for name in desired if name not in existing]
    if absent and not module.check_mode:
        raise QuorumError(
            "E2222", f"node not found in the cluster: {', '.join(absent)}", "join the host to the cluster first"
        )
    changed, diff = list(absent), {"before": "", "after": ""}
    for name, settings in desired.items():
        if name in existing and (change := node_changes.patch(existing[name], settings)):
            changed.append(name)
            for side, lines in zip(diff, node_changes.describe(existing[name], change)):
                diff[side] += "".join(f"{line}\n" for line in lines)
            if not module.check_mode:
                node_changes.apply(kubectl, settings, change)
    return {"changed": bool(changed), "changed_nodes": changed, "diff": diff}


def main() -> None:
    node = {
        "name": {"type": "str", "required": True},
        "labels": {"type": "dict", "default": {}},
        "taints": {"type": "list", "elements": "dict", "default": []},
        "schedulable": {"type": "bool"},
        "control_plane_taint": {"type": "bool"},
    }
    module = AnsibleModule(
        argument_spec={
            "nodes": {"type": "list", "elements": "dict", "required": True, "options": node},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    kubectl = Kubectl(SubprocessRunner(), module.params["kubeconfig"])
    finish(module, lambda: converge(module, kubectl))


if __name__ == "__main__":
    main()
