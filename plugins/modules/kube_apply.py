#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_apply
short_description: Apply objects to a cluster with server-side apply
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Applies objects with C(kubectl apply --server-side) as field manager C(quorum.kubernetes), and takes over
    conflicting fields from other managers.
  - First runs C(kubectl diff), and skips the apply if there is no difference.
  - >-
    A change that replaces working pods of a DaemonSet or Deployment starts with one canary pod, on a worker if
    possible, and the module waits for the rollout on all nodes that are up. If a pod fails, it restores the previous
    objects except CustomResourceDefinitions, and fails with the pod's reason. It does not wait for new workloads.
  - >-
    The previous objects stay in the Secret C(kube-system/quorum-rollback-NAME) until the rollout is verified, so the
    next run finishes or rolls back an interrupted change. If the kubeconfig may not write that Secret, or the
    compressed objects exceed 1 MiB, an interrupted change cannot be rolled back.
  - A downloaded manifest is verified by its SHA-256 digest and cached in C(/var/cache/quorum.kubernetes).
  - Runs on a host with C(kubectl) and a kubeconfig, usually a control plane. Needs no Python library.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.proxy
  - quorum.kubernetes.kube_api.rollout
options:
  name:
    description: Name of this set of objects, as a DNS label. An interrupted change is resumed under the same name.
    type: str
    default: objects
  objects:
    description: Kubernetes objects as dictionaries.
    type: list
    elements: dict
    default: []
  manifests:
    description: Manifests as YAML or JSON text, each with one or more objects. They are applied before O(objects).
    type: list
    elements: str
    default: []
  url:
    description: URL of a manifest to download. It is applied before O(manifests) and O(objects).
    type: str
    default: ""
  checksum:
    description: Checksum of this manifest as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
  patches:
    description: Strategic merge patches for objects in this manifest. Each is matched to its object by kind and name.
    type: list
    elements: dict
    default: []
  new:
    description: >-
      Whether the cluster is new, so that none of the objects can exist. The diff is then skipped, and a control plane
      uses its own API server.
    type: bool
    default: false
  skip_owned:
    description:
      - Whether to skip objects that Argo CD or Flux manages, or that Helm has written since this module applied them.
      - If one of them is a workload, all objects are skipped.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Create a namespace
  quorum.kubernetes.kube_apply:
    objects:
      - apiVersion: v1
        kind: Namespace
        metadata: {name: shop}

- name: Apply a network plugin's own manifest
  quorum.kubernetes.kube_apply:
    manifests: ["{{ lookup('ansible.builtin.file', 'calico.yaml') }}"]

- name: Apply a manifest from a URL, with a different MTU
  quorum.kubernetes.kube_apply:
    url: https://example.com/v1.0.0/network.yaml
    checksum: sha256:87428fc522803d31065e7bce3cf03fe475096631e5e07bbd7a0fde60c4cf25c7
    patches:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: network, namespace: kube-system}
        data: {mtu: "1400"}
"""

RETURN = r"""
applied:
  description: The output of kubectl for each object.
  returned: when something was applied
  type: list
  elements: str
  sample: [namespace/shop serverside-applied]
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import charts
from ..module_utils._addons.transaction import Transaction
from ..module_utils._api import apply, objects, ownership
from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core import paths
from ..module_utils._core.addresses import server_url
from ..module_utils._core.change import exclusive
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._host import proxy
from ..module_utils._kubeadm import pod_manifest

REQUEST_SECONDS = 30


def local_server_url(params: Json, disk: Disk) -> str | None:
    """The local API server's URL in a new cluster, whose virtual IP may not be up yet. None in an existing one."""
    api = pod_manifest.api_address(disk.read(paths.API_SERVER_MANIFEST)) if params["new"] else None
    return server_url(*api) if api and params["kubeconfig"] == paths.ADMIN_CONF else None


def converge(params: Json, check_mode: bool, kubectl: Kubectl) -> Result:
    """Apply the objects that differ from the cluster. In check mode, downloads are not cached on the host."""
    text = apply.stream(params["objects"], params["manifests"])
    if not (text or params["url"]):
        return {"changed": False}
    if check_mode and not os.path.exists(params["kubeconfig"]):
        return {"changed": True, "diff": {"before": "", "after": text}}
    if params["url"]:
        archive = charts.Archive(params["url"], params["checksum"])
        text = apply.stream([], [charts.manifest(kubectl, archive, params["patches"], check_mode)]) + text
    if params["new"] and not check_mode:
        return {"changed": True, "diff": {"before": "", "after": text}, "applied": apply.apply(kubectl, text)}
    if params.get("skip_owned"):
        items = objects.parse(kubectl, text) if params["url"] or params["manifests"] else params["objects"]
        items = [item for item in items if item.get("metadata", {}).get("name")]
        references = list(map(objects.reference, items))
        claim = ownership.claim(references, objects.existing(kubectl, references), ownership.owner_after_adoption)
        claim.report(params["name"])
        text = apply.stream(claim.remainder(items), []) if claim.objects else text
    transaction = Transaction(kubectl, params["name"], params["timeout"], verify_traffic=params["verify_traffic"])
    return dict(transaction.reconcile(text, check_mode)) if text else {"changed": False}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "str", "default": "objects"},
            "timeout": {"type": "int", "default": 300},
            "verify_traffic": {"type": "bool", "default": True},
            "skip_owned": {"type": "bool", "default": False},
            "objects": {"type": "list", "elements": "dict", "default": []},
            "manifests": {"type": "list", "elements": "str", "default": []},
            "url": {"type": "str", "default": ""},
            "checksum": {"type": "str", "default": ""},
            "patches": {"type": "list", "elements": "dict", "default": []},
            "new": {"type": "bool", "default": False},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    os.environ.update(proxy.environment(module.params["proxy"], [module.params["url"]]))
    kubectl = DirectKubectl(
        SubprocessRunner(), module.params["kubeconfig"], local_server_url(module.params, Disk()), REQUEST_SECONDS
    )
    with exclusive(module.params["kubeconfig"]):
        finish(module, lambda: converge(module.params, module.check_mode, kubectl))


if __name__ == "__main__":
    main()
