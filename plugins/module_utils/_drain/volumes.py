# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The volumes that a drained node has yet to release. If it goes down first, their pods wait for a forced detach."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .._api.kubectl import Kubectl
from .._api.schema import Pod


def claims(pod: Pod) -> Iterator[str]:
    for volume in (pod.get("spec") or {}).get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            yield volume["persistentVolumeClaim"]["claimName"]
        elif "ephemeral" in volume:
            yield f"{pod['metadata']['name']}-{volume['name']}"


def attached(kubectl: Kubectl, node: str) -> set[str]:
    status = (kubectl.get("node", node) or {}).get("status") or {}
    return {*(status.get("volumesInUse") or ()), *(one["name"] for one in status.get("volumesAttached") or ())}


def used_by(kubectl: Kubectl, pods: Iterable[Pod]) -> Iterator[str]:
    """The CSI volumes of these pods, named as in a Node's status."""
    for pod in pods:
        for name in claims(pod):
            claim = kubectl.get("pvc", name, pod["metadata"]["namespace"])
            bound = claim and claim["spec"].get("volumeName")
            volume = kubectl.get("pv", bound) if bound else None
            if volume and (csi := volume["spec"].get("csi")):
                yield f"kubernetes.io/csi/{csi['driver']}^{csi['volumeHandle']}"
