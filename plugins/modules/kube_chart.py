#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_chart
short_description: Apply the objects of a Helm chart with server-side apply (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Renders a chart with C(helm template), and applies what differs as M(quorum.kubernetes.kube_apply) does. Helm keeps
    no release in the cluster.
  - Downloads helm and the chart, verifies their SHA-256 digests, and keeps both in C(/var/cache/quorum.kubernetes).
  - Skips the chart's hooks.
  - >-
    Helm is given the cluster's API versions. If the chart cannot be rendered offline, or if it generates Cilium's
    certificates, it is rendered with C(--dry-run=server), so that C(lookup) works.
  - >-
    Lists the objects in the ConfigMap C(quorum-chart-NAME), and deletes those that the chart no longer renders.
    CustomResourceDefinitions, namespaces, volumes and Secrets are never deleted.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
  - quorum.kubernetes.proxy
  - quorum.kubernetes.kube_api.rollout
options:
  name:
    description: Name of the release, which many charts use in names of objects.
    type: str
    required: true
  namespace:
    description: Namespace of the release.
    type: str
    required: true
  url:
    description: URL of the chart's archive.
    type: str
    required: true
  checksum:
    description: Checksum of this archive as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
  values:
    description: Values for the chart.
    type: dict
    default: {}
  kubernetes_version:
    description: Version of Kubernetes for which the chart is rendered.
    type: str
    required: true
  helm_url:
    description: URL of the Helm release archive. C({arch}) is replaced with the host's architecture.
    type: str
    required: true
  helm_checksum:
    description: Checksum of this archive as C(sha256:HEX). Optional for releases with a built-in checksum.
    type: str
    default: ""
  overwrite:
    description: >-
      Whether to change values in the ConfigMaps of a chart that another tool installed, such as
      C(helm install). If false, the module fails before any change and lists the keys that differ.
    type: bool
    default: true
  skip_owned:
    description:
      - Whether to skip objects that Argo CD or Flux manages, or that Helm has written since this module applied them.
      - If one of them is a workload, all objects are skipped.
    type: bool
    default: false
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - applied (when something was applied): the output of kubectl for each object.
# - removed (when there is a cluster): the objects that were deleted.

import os
import tempfile

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._addons import addons, charts
from ..module_utils._addons.transaction import Transaction
from ..module_utils._api import apply, objects, ownership
from ..module_utils._api.direct import DirectKubectl
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core.change import exclusive
from ..module_utils._core.module import Json, Result, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._host import proxy

REQUEST_SECONDS = 30


def converge(params: Json, check_mode: bool, runner: Runner, kubectl: Kubectl) -> Result:
    """Apply the objects that differ from the cluster. In check mode, downloads are not cached on the host."""
    if check_mode and not os.path.exists(params["kubeconfig"]):
        return {"changed": True, "diff": {"prepared": f"+ the objects of {params['url']}\n"}}
    with tempfile.TemporaryDirectory() as scratch:
        cache_dirs = [charts.CACHE_DIR, *([scratch] if check_mode else [])]
        helm = charts.obtain(charts.helm(params["helm_url"], params["helm_checksum"]), cache_dirs)
        chart = charts.obtain(charts.Archive(params["url"], params["checksum"]), cache_dirs)
        with charts.executable(helm) as program:
            text = charts.render(runner, kubectl, program, chart, params)
    name, namespace, record_name = params["name"], params["namespace"], f"quorum-chart-{params['name']}"
    desired = objects.parse(kubectl, text) if text.strip() else []
    recorded = addons.read(kubectl.config_map(record_name, namespace)).get(name, [])
    references = list(dict.fromkeys([*map(objects.reference, desired), *recorded])) if params.get("skip_owned") else []
    claim = ownership.claim(references, objects.existing(kubectl, references), ownership.owner_after_adoption)
    claim.report(name)
    if claim.is_complete:
        return {"changed": False, "removed": []}
    if claim.objects:
        desired = claim.remainder(desired)
        text = apply.stream(desired, [])
    if not (recorded or params["overwrite"]):
        charts.refuse_overwrite(kubectl, name, desired)
    rendered = [objects.reference(item) for item in desired]
    # Secrets are never pruned, because other clusters of a mesh may trust Cilium's CA.
    obsolete = [ref for ref in objects.obsolete(recorded, [*rendered, *claim.objects]) if ref.kind != "Secret"]
    # The old pods need the obsolete objects until the rollout ends, so keep them in the ConfigMap and delete them last.
    text = apply.stream([addons.record_of({name: rendered + obsolete}, record_name, namespace)], [text])
    transaction = Transaction(kubectl, f"chart-{name}", params["timeout"], verify_traffic=params["verify_traffic"])
    result = transaction.reconcile(text, check_mode)
    if obsolete and not check_mode:
        objects.delete(kubectl, obsolete)
        apply.apply(kubectl, apply.stream([addons.record_of({name: rendered}, record_name, namespace)], []))
    result["diff"]["prepared"] += "".join(f"- {ref}\n" for ref in obsolete)
    return {**result, "changed": result["changed"] or bool(obsolete), "removed": [str(ref) for ref in obsolete]}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "str", "required": True},
            "namespace": {"type": "str", "required": True},
            "url": {"type": "str", "required": True},
            "checksum": {"type": "str", "default": ""},
            "values": {"type": "dict", "default": {}},
            "kubernetes_version": {"type": "str", "required": True},
            "helm_url": {"type": "str", "required": True},
            "helm_checksum": {"type": "str", "default": ""},
            "timeout": {"type": "int", "default": 300},
            "verify_traffic": {"type": "bool", "default": True},
            "skip_owned": {"type": "bool", "default": False},
            "overwrite": {"type": "bool", "default": True},
            "proxy": {"type": "dict", "default": {}, "no_log": True},  # a proxy URL may contain a password
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    urls = [module.params["url"], module.params["helm_url"]]
    os.environ.update(proxy.environment(module.params["proxy"], urls))
    runner = SubprocessRunner()
    kubectl = DirectKubectl(runner, module.params["kubeconfig"], request_timeout=REQUEST_SECONDS)
    with exclusive(module.params["kubeconfig"]):
        finish(module, lambda: converge(module.params, module.check_mode, runner, kubectl))


if __name__ == "__main__":
    main()
