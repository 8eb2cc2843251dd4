# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which objects belong to a GitOps controller."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._addons.user_manifests import gitops_owner


@pytest.mark.parametrize(
    ("metadata", "owner"),
    [
        ({"managedFields": [{"manager": "argocd-controller"}]}, "Argo CD"),
        ({"labels": {"kustomize.toolkit.fluxcd.io/name": "flux-system"}}, "Flux"),
        ({"labels": {"app.kubernetes.io/part-of": "flux"}, "managedFields": [{"manager": "kubectl-edit"}]}, ""),
    ],
)
def test_the_owner_is_recognized(metadata, owner):
    assert gitops_owner({"metadata": metadata}) == owner
