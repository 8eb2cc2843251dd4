# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Limit the renewal of kubelet client certificates to the inventory's nodes while the cluster CA is rotated.

From `switch` to `distrust`, the old CA is trusted and the new one signs. Kubernetes approves a renewal without looking
for a Node object, so the certificate of a removed node could be exchanged for one that outlives the rotation.
Joining nodes are not affected, because another binding approves their first certificate.
"""

from __future__ import annotations

from collections.abc import Collection

from .._api.kubectl import Kubectl
from .._core.module import Json

BINDING = "kubeadm:node-autoapprove-certificate-rotation"
#: Tells this restriction from one that an administrator has made.
RESTRICTED = "quorum.kubernetes/restricted"
_REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
_NODE = "system:node:"
_ALL_NODES = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": "system:nodes"}


def restrict(kubectl: Kubectl, nodes: Collection[str]) -> list[str]:
    """Replace the group of all nodes with these nodes. Returns the changes."""
    subjects, is_restricted = _read(kubectl)
    desired = [*_others(subjects), *({**_ALL_NODES, "kind": "User", "name": _NODE + name} for name in sorted(nodes))]
    if desired == subjects or not (is_restricted or _ALL_NODES in subjects):
        return []
    _write(kubectl, desired, "rotation")
    return [f"restrict {BINDING} to the nodes in the inventory"]


def release(kubectl: Kubectl) -> list[str]:
    """Undo `restrict`. The requests that it has held back are deleted first, or they would now be approved."""
    subjects, is_restricted = _read(kubectl)
    if not is_restricted:
        return []
    allowed, steps = {subject["name"] for subject in subjects}, []
    for request in kubectl.each(_REQUESTS, fields="spec.signerName=kubernetes.io/kube-apiserver-client-kubelet"):
        name, user = request["metadata"]["name"], request["spec"].get("username", "")
        if user.startswith(_NODE) and user not in allowed and not request.get("status"):
            kubectl.checked(["delete", "--ignore-not-found", "--wait=false", "certificatesigningrequest", "--", name])
            steps.append(f"delete the pending CertificateSigningRequest {name} of {user}")
    _write(kubectl, [*_others(subjects), _ALL_NODES], None)
    return [*steps, f"bind {BINDING} to all nodes again"]


def _others(subjects: list[Json]) -> list[Json]:
    return [subject for subject in subjects if subject != _ALL_NODES and not subject["name"].startswith(_NODE)]


def _read(kubectl: Kubectl) -> tuple[list[Json], bool]:
    binding = kubectl.get("clusterrolebinding", BINDING) or {}
    return binding.get("subjects") or [], RESTRICTED in binding.get("metadata", {}).get("annotations", {})


def _write(kubectl: Kubectl, subjects: list[Json], mark: str | None) -> None:
    patch = {"metadata": {"annotations": {RESTRICTED: mark}}, "subjects": subjects}
    kubectl.patch("clusterrolebinding", BINDING, patch, kind="merge")
