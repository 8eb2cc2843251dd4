#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.cluster_addons."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_addons
short_description: Install the chosen add-ons, and remove those that are no longer chosen
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Applies the objects of all add-ons as M(quorum.kubernetes.kube_apply) does, and waits until they work.
  - With O(wait), a change after which a running add-on no longer works is rolled back.
  - Notes their objects in the ConfigMap C(kube-system/quorum-addons). So it deletes those that an add-on no longer has,
    and all of an add-on that is not in O(addons) any more.
  - Custom resource definitions, namespaces and volumes stay, because objects and data of users would go with them.
  - Leaves an add-on alone that somebody else has installed, and says so.
  - Runs on a host with C(kubectl) and a kubeconfig, usually a control plane. Needs no Python library.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  addons:
    description:
      - The add-ons by name. Each has C(objects).
      - >-
        C(manifest) is the address of a manifest without C(https://). It has this C(checksum), as C(sha256:HEX), and is
        applied first. C(patches) are parts of its objects that are merged into them.
      - C(shared) says that other programs use the objects of the manifest too. Those that somebody else has made stay.
      - C(signs) are objects, as kind and name, that a cluster has only once and only with this add-on.
      - C(measures) is a path of the API that lists every Ready node when the add-on works.
      - C(webhook) is an object that the API takes only when the add-on's webhook answers. It is tried, and not made.
    type: dict
    default: {}
  mirror:
    description: What stands before the address of a manifest.
    type: str
    default: "https:/"
  proxy:
    description: Proxy for the download, with C(http_proxy), C(https_proxy) and C(no_proxy). Empty means none.
    type: dict
    default: {}
  measured:
    description: The nodes that C(measures) must list, if the add-on cannot measure every Ready one.
    type: list
    elements: str
    default: []
  wait:
    description: Whether to wait until the add-ons work.
    type: bool
    default: true
  timeout:
    description: Seconds after which an add-on that does not work is an error.
    type: int
    default: 600
attributes:
  check_mode:
    support: full
    description: Asks the API server what would change. Without a cluster, everything would.
  diff_mode:
    support: full
    description: Shows the API server's answer, and a line for each object that goes.
"""

EXAMPLES = r"""
- name: Install an add-on, and remove all others
  quorum.kubernetes.cluster_addons:
    addons:
      quotas:
        objects:
          - apiVersion: v1
            kind: ResourceQuota
            metadata: {name: pods, namespace: default}
            spec: {hard: {pods: "50"}}
"""

RETURN = r"""
removed:
  description: The objects that were deleted, or would be.
  returned: success
  type: list
  elements: str
  sample: [apps/v1 Deployment kube-system/metrics-server]
others:
  description: Add-ons that somebody else has installed, and the object that shows it.
  returned: success
  type: dict
  sample: {"metrics-server": "apiservices/v1beta1.metrics.k8s.io"}
shared:
  description: Objects that an add-on shares with other programs, and that somebody else has made.
  returned: success
  type: list
  elements: str
  sample: [gateways.gateway.networking.k8s.io]
"""

import os
from collections.abc import Sequence
from itertools import chain

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.api import addons, apply, charts
from ..module_utils.api.direct import DirectKubectl
from ..module_utils.api.kubectl import Kubectl
from ..module_utils.api.objects import Reference, delete, obsolete, reference
from ..module_utils.api.transaction import Transaction, exclusive
from ..module_utils.core.module import Json, finish
from ..module_utils.core.runner import SubprocessRunner
from ..module_utils.core.waiter import wait_until
from ..module_utils.host import proxy

REQUEST_SECONDS = 30
INTERVAL_SECONDS = 2.0
FIX = "look at its pods (kubectl get pods -A), and run again"


def converge(params: Json, check_mode: bool, kubectl: Kubectl) -> Json:
    """Apply what differs and delete what is no longer wanted. In check mode nothing changes."""
    if check_mode and not os.path.exists(params["kubeconfig"]):
        lines = "".join(f"+ {name}\n" for name in params["addons"])
        return {"changed": bool(lines), "diff": {"prepared": lines}, "removed": [], "others": {}, "shared": []}
    there = addons.read(kubectl.get("configmap", addons.RECORD, addons.NAMESPACE))
    found = {
        name: addons.owner(kubectl, one.get("signs", ())) for name, one in params["addons"].items() if name not in there
    }
    others = {name: sign for name, sign in found.items() if sign}
    ours = {name: one for name, one in params["addons"].items() if name not in others}
    read = {name: _objects(one, params["mirror"], check_mode, kubectl) for name, one in ours.items()}
    objects = {name: own for name, (own, _theirs) in read.items()}
    shared = [one for _own, theirs in read.values() for one in theirs]
    wanted = {name: list(map(reference, own)) for name, own in objects.items()}
    gone = obsolete(chain(*there.values()), chain(*wanted.values()))
    applied = addons.with_one_default(kubectl, [item for own in objects.values() for item in own])
    # Noted before they are made, so that the next run knows them if this one is killed.
    noted = {**there, **{name: list(dict.fromkeys([*there.get(name, []), *new])) for name, new in wanted.items()}}
    # The previous pods of an add-on that stays need their objects until its rollout is verified.
    superseded = [one for one in gone if any(one in there.get(name, ()) for name in wanted)]
    if not check_mode:
        # First, because an API that no longer works can keep kubectl from applying anything.
        delete(kubectl, [one for one in gone if one not in superseded])
    text = apply.stream([addons.record_of(noted), *applied], [])

    def verify(workloads: Sequence[Reference]) -> None:
        _await(kubectl, params, {name: one for name, one in ours.items() if {*workloads} & {*wanted[name]}}, wanted)

    timeout, patience = (params["timeout"], params["timeout"]) if params["wait"] else (0, apply.SERVE_SECONDS)
    result = Transaction(kubectl, "addons", timeout, patience, verify).settle(text, check_mode) if noted else {}
    if not check_mode:
        delete(kubectl, superseded)
        if noted != wanted:
            _note(kubectl, wanted)
        if params["wait"]:
            _await(kubectl, params, ours, wanted)
    removed = [str(one) for one in gone]
    shown = (result.get("diff") or {}).get("prepared", "") + "".join(f"- {one}\n" for one in removed)
    changed = bool(result.get("changed") or noted != wanted)
    diff = {"prepared": shown}
    return {"changed": changed, "diff": diff, "removed": removed, "others": others, "shared": shared}


def _objects(addon: Json, mirror: str, check_mode: bool, kubectl: Kubectl) -> tuple[list[Json], list[str]]:
    """The objects of an add-on, and the names of those that stay as somebody else has made them."""
    if "manifest" not in addon:
        return list(addon["objects"]), []
    archive = charts.Archive(f"{mirror}/{addon['manifest']}", addon["checksum"])
    text = charts.manifest(kubectl, archive, addon.get("patches", ()), check_mode)
    objects = kubectl.yaml_to_json(text.split("\n---\n"))
    own, theirs = addons.without_theirs(kubectl, objects) if addon.get("shared") else (objects, [])
    return [*own, *addon["objects"]], theirs


def _note(kubectl: Kubectl, wanted: dict[str, list[Reference]]) -> None:
    if wanted:
        apply.apply(kubectl, apply.stream([addons.record_of(wanted)], []))
    else:
        kubectl.delete("configmap", [addons.RECORD], addons.NAMESPACE)


def _await(kubectl: Kubectl, params: Json, ours: Json, wanted: dict[str, list[Reference]]) -> None:
    for name, one in ours.items():

        def look(name: str = name, one: Json = one) -> list[str]:
            return [f"{name}: {reason}" for reason in addons.missing(kubectl, wanted[name], one, params["measured"])]

        wait_until(look, list, params["timeout"], "E2211", FIX, INTERVAL_SECONDS)


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "addons": {"type": "dict", "default": {}},
            "mirror": {"type": "str", "default": "https:/"},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # its URL may have a password
            "measured": {"type": "list", "elements": "str", "default": []},
            "wait": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 600},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    os.environ.update(proxy.environment(module.params["proxy"], [module.params["mirror"]]))
    kubectl = DirectKubectl(SubprocessRunner(), module.params["kubeconfig"], request_timeout=REQUEST_SECONDS)

    def work() -> Json:
        result = converge(module.params, module.check_mode, kubectl)
        for name, sign in result["others"].items():
            module.warn(f"{name} stays as it is, because somebody else has installed it: {sign} is theirs")
        if result["shared"]:
            module.warn(f"these stay as they are, because somebody else has made them: {', '.join(result['shared'])}")
        return result

    with exclusive(module.params["kubeconfig"]):
        finish(module, work)


if __name__ == "__main__":
    main()
