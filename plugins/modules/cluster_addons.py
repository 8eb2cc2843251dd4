#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_addons
short_description: Install the selected add-ons and remove all others (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Applies the objects of all add-ons as M(quorum.kubernetes.kube_apply) does, and waits until they are ready.
  - With O(wait), a change that breaks a running add-on is rolled back.
  - Records the objects in the ConfigMap C(kube-system/quorum-addons), and deletes those no longer in O(addons).
  - Never deletes CustomResourceDefinitions, namespaces or volumes, because they hold users' objects and data.
  - Skips an add-on that another tool installed, with a warning.
  - Neither changes nor deletes what Helm, Argo CD or Flux has taken over, and removes it from the record.
  - Runs on a host with C(kubectl) and a kubeconfig, usually a control plane. Needs no Python library.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.proxy
options:
  addons:
    description:
      - The add-ons by name. Each has C(objects).
      - >-
        C(manifest) is the URL of a manifest without C(https://). It is verified against C(checksum) (C(sha256:HEX)),
        patched with the strategic merge C(patches), and applied first.
      - C(images) lists the add-on's images. Each replaces the other tags of its repository in the objects.
      - C(shared) marks a manifest that other tools may also install. Objects that another tool manages are skipped.
      - C(signs) lists marker objects, as kind/name, that detect an existing installation of the add-on by any tool.
      - C(measures) is a metrics API path that lists every Ready node once the add-on works.
      - C(webhook) is an object that is created in a server-side dry run to test the add-on's admission webhook.
    type: dict
    default: {}
  images:
    description: The images to use instead of those in C(images) of an add-on, by their repository.
    type: dict
    default: {}
  mirror:
    description: URL prefix for manifest downloads.
    type: str
    default: "https:/"
  metrics_nodes:
    description: The nodes that an add-on's metrics API (C(measures)) must list. By default, all Ready nodes.
    type: list
    elements: str
    default: []
  wait:
    description: Whether to wait until the add-ons are ready.
    type: bool
    default: true
  timeout:
    description: Seconds to wait for each add-on to become ready.
    type: int
    default: 600
attributes:
  check_mode:
    support: full
    description: Uses a server-side dry run. Without a cluster, every add-on is reported as changed.
  diff_mode:
    support: full
    description: Shows the server-side diff and the objects to delete.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - removed: the objects that were deleted.
# - others: add-ons that another tool installed, each with the object by which it was detected.
# - shared: objects of a shared manifest that were skipped because another tool manages them.

import os
from collections.abc import Sequence
from functools import partial
from itertools import chain

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import addons, charts
from ..module_utils._addons.addons import Addon
from ..module_utils._addons.transaction import Transaction
from ..module_utils._api import apply
from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._api.objects import Reference, delete, obsolete, reference
from ..module_utils._core.change import exclusive
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._core.waiter import wait_until
from ..module_utils._host import proxy

REQUEST_SECONDS = 30
INTERVAL_SECONDS = 2.0
NOT_READY_FIX = "check the add-on's pods (kubectl get pods -A), then run again"


def converge(module: AnsibleModule, kubectl: Kubectl) -> Result:
    """Apply the objects that differ, and delete those that are no longer desired."""
    params, check_mode = module.params, module.check_mode
    selected: dict[str, Addon] = params["addons"]
    if check_mode and not os.path.exists(params["kubeconfig"]):
        lines = "".join(f"+ {name}\n" for name in selected)
        return {"changed": bool(lines), "diff": {"prepared": lines}, "removed": [], "others": {}, "shared": []}
    installed = addons.read(kubectl.config_map(addons.RECORD, addons.NAMESPACE))
    markers = {name: addons.unmanaged_marker(kubectl, spec) for name, spec in selected.items() if name not in installed}
    unmanaged = {name: marker for name, marker in markers.items() if marker}
    loaded = {name: _load_objects(module, kubectl, spec) for name, spec in selected.items() if name not in unmanaged}
    shared = [name for _objects, skipped in loaded.values() for name in skipped]
    claims = addons.claims(kubectl, installed, {name: objects for name, (objects, _skipped) in loaded.items()})
    managed = {
        name: claims[name].remainder(objects)
        for name, (objects, _skipped) in loaded.items()
        if not claims[name].is_complete
    }
    desired = {name: list(map(reference, objects)) for name, objects in managed.items()}
    in_use = chain(*desired.values(), *(claim.objects for claim in claims.values()))
    removed = [ref for ref in obsolete(chain(*installed.values()), in_use) if ref.name not in shared]
    manifests = [addons.with_one_default(kubectl, item) for item in chain(*managed.values())]
    # Record objects before creating them, so that the next run can prune them if this one is killed.
    recorded = installed | {name: list(dict.fromkeys(installed.get(name, []) + new)) for name, new in desired.items()}
    # Obsolete objects of an updated add-on are deleted only after its rollout, because the old pods still use them.
    superseded = [ref for ref in removed if any(ref in installed.get(name, ()) for name in desired)]
    if not check_mode:
        # Delete removed add-ons first, because a broken aggregated API can prevent kubectl from applying anything.
        delete(kubectl, [ref for ref in removed if ref not in superseded])
    manifest_text = apply.stream([addons.record_of(recorded), *manifests], [])

    def verify(workloads: Sequence[Reference]) -> None:
        _wait_ready(module, kubectl, {name: objects for name, objects in desired.items() if {*workloads} & {*objects}})

    timeout, api_timeout = (params["timeout"], params["timeout"]) if params["wait"] else (0, apply.SERVED_TIMEOUT)
    transaction = Transaction(kubectl, "addons", timeout, api_timeout, verify, verify_traffic=False)
    result = transaction.reconcile(manifest_text, check_mode) if recorded else {}
    if not check_mode:
        delete(kubectl, superseded)
        if recorded != desired:
            _update_record(kubectl, desired)
        if params["wait"]:
            _wait_ready(module, kubectl, desired)
    for name, claim in claims.items():
        claim.report(f"the add-on {name}")
    for name, marker in unmanaged.items():
        module.warn(f"skipped the add-on {name}: {marker} exists and is not managed by this collection")
    if shared:
        module.warn(f"skipped objects that exist and are not managed by this collection: {', '.join(shared)}")
    diff = (result.get("diff") or {}).get("prepared", "") + "".join(f"- {ref}\n" for ref in removed)
    return {
        "changed": bool(result.get("changed") or recorded != desired),
        "diff": {"prepared": diff},
        "removed": list(map(str, removed)),
        "others": unmanaged,
        "shared": shared,
    }


def _load_objects(module: AnsibleModule, kubectl: Kubectl, addon: Addon) -> tuple[list[Json], list[str]]:
    """An add-on's objects to apply, and the names of shared objects that another tool manages."""
    if "manifest" not in addon:
        return addons.with_images(addon["objects"], addon, module.params["images"]), []
    archive = charts.Archive(f"{module.params['mirror']}/{addon['manifest']}", addon["checksum"])
    manifest_text = charts.manifest(kubectl, archive, addon.get("patches", ()), module.check_mode)
    objects = kubectl.yaml_to_json(manifest_text.split("\n---\n"))
    managed, skipped = addons.skip_unmanaged(kubectl, objects) if addon.get("shared") else (objects, [])
    return addons.with_images([*managed, *addon["objects"]], addon, module.params["images"]), skipped


def _update_record(kubectl: Kubectl, desired: dict[str, list[Reference]]) -> None:
    if desired:
        apply.apply(kubectl, apply.stream([addons.record_of(desired)], []))
    else:
        kubectl.delete("configmap", [addons.RECORD], addons.NAMESPACE)


def _wait_ready(module: AnsibleModule, kubectl: Kubectl, objects: dict[str, list[Reference]]) -> None:
    def unmet_conditions(name: str) -> list[str]:
        unmet = addons.missing(kubectl, objects[name], module.params["addons"][name], module.params["metrics_nodes"])
        return [f"{name}: {reason}" for reason in unmet]

    for name in objects:
        wait_until(
            partial(unmet_conditions, name), list, module.params["timeout"], "E2211", NOT_READY_FIX, INTERVAL_SECONDS
        )


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "addons": {"type": "dict", "default": {}},
            "images": {"type": "dict", "default": {}},
            "mirror": {"type": "str", "default": "https:/"},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
            "metrics_nodes": {"type": "list", "elements": "str", "default": []},
            "wait": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 600},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    os.environ.update(proxy.environment(module.params["proxy"], [module.params["mirror"]]))
    kubectl = DirectKubectl(SubprocessRunner(), module.params["kubeconfig"], request_timeout=REQUEST_SECONDS)
    with exclusive(module.params["kubeconfig"]):
        finish(module, lambda: converge(module, kubectl))


if __name__ == "__main__":
    main()
