# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What other tools and admission control leave on objects and in kubectl's output."""

import json

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result

MARKS = {
    "Argo CD": {"annotations": {"argocd.argoproj.io/tracking-id": "x"}},
    "Flux": {"labels": {"kustomize.toolkit.fluxcd.io/name": "x"}},
    "Helm": {"annotations": {"meta.helm.sh/release-name": "x"}},
}
DENIED = 'Error from server (Forbidden): admission webhook "policy.example.com" denied the request: no'


def owned(item, tool="Argo CD"):
    return {**item, "metadata": {**item.get("metadata", {}), **MARKS[tool]}}


def listing(*objects):
    return Result(0, json.dumps({"kind": "List", "items": objects}))
