# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ConfigMaps through which a cluster publishes its CAs to joining nodes, pods and aggregated API servers."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import islice

from .._api.kubectl import Kubectl
from .._core.waiter import wait_until
from .._pki import kubeconfigs, x509
from . import stages

ROOT_CA = "kube-root-ca.crt"
_AGGREGATION = "extension-apiserver-authentication"
_AGGREGATION_FIELDS = {stages.CA: "client-ca-file", stages.FRONT_PROXY_CA: "requestheader-client-ca-file"}
PUBLISH_FIX = (
    "check that the controller manager has a leader (check.yml), and that no admission policy blocks it; run again"
)


def publish(kubectl: Kubectl, bundles: Mapping[str, str], retired: Mapping[str, str], timeout: float) -> list[str]:
    """Wait until the cluster publishes these CA bundles, and no `retired` CA. Returns the changes."""
    steps = _update_cluster_info(kubectl, bundles[stages.CA]) if stages.CA in bundles else []

    def pending() -> list[str]:
        problems = _outdated_namespaces(kubectl, bundles[stages.CA]) if stages.CA in bundles else []
        data = (kubectl.config_map(_AGGREGATION, "kube-system") or {}).get("data") or {}
        for name in (name for name in _AGGREGATION_FIELDS if name in bundles):
            field = _AGGREGATION_FIELDS[name]
            present = _certificates(data.get(field, ""))
            # API servers only ever add CAs here. Others, such as the scheduler, would keep accepting a retired one.
            if name in retired and present.pop(x509.certificate_der(retired[name]), None) is not None:
                kubectl.patch("configmap", _AGGREGATION, {"data": {field: "".join(present.values())}}, "kube-system")
                steps.append(f"remove the retired {name} from {_AGGREGATION}")
                problems.append(f"{_AGGREGATION} still has the retired {name}")
            elif not _certificates(bundles[name]).keys() <= present.keys():
                problems.append(f"{_AGGREGATION} lacks a certificate of {name}")
        return problems

    wait_until(pending, list, timeout, "E2920", PUBLISH_FIX, 2.0, summary="the cluster did not publish its CAs")
    return steps


def _update_cluster_info(kubectl: Kubectl, bundle: str) -> list[str]:
    current = ((kubectl.config_map(kubeconfigs.CLUSTER_INFO, "kube-public") or {}).get("data") or {}).get(
        "kubeconfig", ""
    )
    desired = kubeconfigs.with_data(current, {"certificate-authority-data": bundle})
    if desired == current:
        return []
    kubectl.patch("configmap", kubeconfigs.CLUSTER_INFO, {"data": {"kubeconfig": desired}}, "kube-public")
    return [f"update the CA in {kubeconfigs.CLUSTER_INFO}"]


def _outdated_namespaces(kubectl: Kubectl, bundle: str) -> list[str]:
    desired = _certificates(bundle).keys()
    outdated = (
        f"{ROOT_CA} in the namespace {copy['metadata']['namespace']} is outdated"
        for copy in kubectl.each("/api/v1/configmaps", fields=f"metadata.name={ROOT_CA}")
        if _certificates(copy.get("data", {}).get("ca.crt", "")).keys() != desired
    )
    return list(islice(outdated, 3))


def _certificates(bundle: str) -> dict[bytes, str]:
    return {x509.certificate_der(block): block for block in x509.certificates(bundle)}
