# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Administrators find helm on every control plane, and bash completes its commands and kubectl's."""

from __future__ import annotations

import pytest

from lab.sources import HELM
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory
from tests.support.sites.addons import NAMESPACE

INSTALL = f"""
export KUBECONFIG=/etc/kubernetes/admin.conf
cd "$(mktemp -d)" && mkdir templates
echo '{{apiVersion: v2, name: small, version: 1.0.0}}' > Chart.yaml
echo '{{apiVersion: v1, kind: ConfigMap, metadata: {{name: installed}}}}' > templates/map.yaml
helm -n {NAMESPACE} install small . >&2
helm -n {NAMESPACE} list --short
kubectl -n {NAMESPACE} get configmap installed -o name
"""


@pytest.mark.usefixtures("folder")
def test_helm_installs_a_chart(inventory: Inventory) -> None:
    assert remote.output(inventory.control_planes[0], INSTALL).split() == ["small", "configmap/installed"]


def test_helm_is_compatible_and_has_shell_completion(inventory: Inventory) -> None:
    for host in inventory.control_planes:
        assert HELM in remote.output(host, "helm version --short")
        for name in ("helm", "kubectl"):
            read = f"source /usr/local/share/bash-completion/completions/{name}; complete -p {name}"
            assert f"__start_{name} {name}" in remote.output(host, f"bash -c '{read}'")
