#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_manifests
short_description: Apply bootstrap manifests when their content changes (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Applies each manifest once with server-side apply, and again when its text changes. Runs on a control plane. The
    ConfigMap C(kube-system/quorum-manifests) has the fingerprints of the last list, so always pass all manifests.
  - Namespaces, CustomResourceDefinitions and ServiceAccounts are applied first, then the manifests in their order.
  - Skips objects that Helm, Argo CD or Flux manages. Deletes nothing, and does not wait for workloads.
seealso:
  - module: quorum.kubernetes.kube_apply
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  manifests:
    description: The manifests.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name in messages, such as the path of the file.
        type: str
        required: true
      content:
        description: One or more objects as YAML or JSON. It is never logged.
        type: str
        required: true
  overwrite:
    description: Whether to apply unchanged manifests too, and to take over fields that somebody else has changed.
    type: bool
    default: false
  timeout:
    description: Seconds to retry while a CustomResourceDefinition or an admission webhook is not available.
    type: int
    default: 180
attributes:
  check_mode:
    support: full
    description: Reports what would be applied.
  diff_mode:
    support: full
    description: Lists the objects without their content.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `steps`: what was done with each object of the new and changed manifests.

import os
from typing import TypedDict, cast

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import user_manifests
from ..module_utils._addons.user_manifests import ACCOUNT, DEFINITIONS, SECRET
from ..module_utils._api import objects, ownership
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._api.schema import Object
from ..module_utils._core.change import exclusive
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner

REQUEST_SECONDS = 60


class Manifest(TypedDict):
    name: str
    content: str


class Params(TypedDict):
    manifests: list[Manifest]
    overwrite: bool
    timeout: int
    kubeconfig: str


def select(kubectl: Kubectl, manifest: Manifest, steps: list[str], warnings: list[str]) -> list[Object]:
    """The objects of a manifest that no other tool manages. Appends to `steps` and `warnings`."""
    items = user_manifests.parse(kubectl, manifest["name"], manifest["content"])
    existing = cast("list[Object]", objects.existing(kubectl, [objects.reference(item) for item in items]))
    selected, owners = [], []
    for item in items:
        live = objects.find(item, existing)
        owner = ownership.owner(live) if live else ""
        steps.append(f"{'skip' if owner else 'apply' if live else 'create'} {objects.reference(item)}")
        if owner:
            owners.append(owner)
        else:
            selected.append(item)
    if owners:
        problem = f"skipped {len(owners)} of {len(items)} objects, which {owners[0]} manages"
        warnings.append(f"W2867 {manifest['name']}: {problem}. Fix: make the change with that tool.")
    return selected


def converge(params: Params, check_mode: bool, kubectl: Kubectl) -> Result:
    if check_mode and not os.path.exists(params["kubeconfig"]):
        names = [f"apply {one['name']}" for one in params["manifests"]]
        return {**changed(names), "steps": names}
    manifests = {user_manifests.fingerprint(one["content"]): one for one in params["manifests"]}
    done = manifests.keys() & user_manifests.applied(kubectl)
    steps: list[str] = []
    warnings: list[str] = []
    pending = {
        key: select(kubectl, one, steps, warnings)
        for key, one in manifests.items()
        if params["overwrite"] or key not in done
    }

    def apply(key: str, items: list[Object]) -> None:
        user_manifests.apply_objects(kubectl, manifests[key]["name"], items, params["overwrite"], params["timeout"])

    if pending and not check_mode:
        # Forget older versions first, so that reverting a partly applied file applies it again.
        user_manifests.save_record(kubectl, done)
        for kinds in (DEFINITIONS, (ACCOUNT,)):
            for key, items in pending.items():
                apply(key, [item for item in items if item["kind"] in kinds])
        for key, items in pending.items():
            # Secrets are applied separately, because their errors must be hidden.
            apply(key, [item for item in items if item["kind"] == SECRET])
            apply(key, [item for item in items if item["kind"] not in (*DEFINITIONS, ACCOUNT, SECRET)])
            done.add(key)
            user_manifests.save_record(kubectl, done)
    return {**changed(steps), "steps": steps, "warnings": warnings}


def main() -> None:
    manifest = {"name": {"type": "str", "required": True}, "content": {"type": "str", "required": True, "no_log": True}}
    module = AnsibleModule(
        argument_spec={
            "manifests": {"type": "list", "elements": "dict", "required": True, "options": manifest},
            "overwrite": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 180},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    params = cast("Params", module.params)
    kubectl = Kubectl(SubprocessRunner(), params["kubeconfig"], request_timeout=REQUEST_SECONDS)
    with exclusive(params["kubeconfig"]):
        finish(module, lambda: converge(params, module.check_mode, kubectl))


if __name__ == "__main__":
    main()
