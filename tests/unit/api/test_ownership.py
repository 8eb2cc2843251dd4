# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Which objects belong to another tool."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import ownership


@pytest.mark.parametrize(
    ("metadata", "owner"),
    [
        ({"managedFields": [{"manager": "argocd-controller"}]}, "Argo CD"),
        ({"labels": {"kustomize.toolkit.fluxcd.io/name": "flux-system"}}, "Flux"),
        ({"labels": {"app.kubernetes.io/part-of": "flux"}, "managedFields": [{"manager": "kubectl-edit"}]}, ""),
        ({"annotations": {"meta.helm.sh/release-name": "x"}}, "Helm"),
        ({"labels": {"app.kubernetes.io/managed-by": "Helm"}}, ""),
    ],
)
def test_the_owner_is_recognized(metadata, owner):
    assert ownership.owner({"metadata": metadata}) == owner


@pytest.mark.parametrize(
    ("ours", "owner"), [([], ""), ([{}], ""), ([{"time": "2027"}], ""), ([{"time": "2025"}], "Helm")]
)
def test_an_adopted_release_returns_to_helm_when_helm_writes_it_again(ours, owner):
    fields = {"f:metadata": {"f:annotations": {"f:meta.helm.sh/release-name": {}}}}
    entries = [{"manager": "terraform", "time": "2026", "fieldsV1": fields}]
    entries += [{"manager": "quorum.kubernetes", **one} for one in ours]
    metadata = {"annotations": {"meta.helm.sh/release-name": "x"}, "managedFields": entries}
    assert ownership.owner_after_adoption({"metadata": metadata}) == owner
