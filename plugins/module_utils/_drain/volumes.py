# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The persistent volumes of pods and nodes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from .._api.kubectl import Kubectl
from .._api.schema import NodeSelector, Pod


class BoundVolume(NamedTuple):
    """A PersistentVolume, its claim, and the nodes that can mount it."""

    name: str
    namespace: str
    claim: str
    affinity: NodeSelector


def with_node_affinity(kubectl: Kubectl) -> Iterator[BoundVolume]:
    for volume in kubectl.each("/api/v1/persistentvolumes"):
        if "nodeAffinity" in (spec := volume["spec"]) and volume["status"].get("phase") == "Bound":
            claim = spec["claimRef"]
            yield BoundVolume(
                volume["metadata"]["name"], claim["namespace"], claim["name"], spec["nodeAffinity"]["required"]
            )


def claims(pod: Pod) -> Iterator[str]:
    for volume in (pod.get("spec") or {}).get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            yield volume["persistentVolumeClaim"]["claimName"]
    yield from ephemeral_claims(pod)


def ephemeral_claims(pod: Pod) -> Iterator[str]:
    for volume in (pod.get("spec") or {}).get("volumes") or ():
        if "ephemeral" in volume:
            yield f"{pod['metadata']['name']}-{volume['name']}"


def attached(kubectl: Kubectl, node: str) -> set[str]:
    """What a drained node has yet to release. If it goes down first, their pods wait for a forced detach."""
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
