# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the volume that has the data of a restored claim."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from .._core.module import Json
from .resources import VOLUMES, Saved

#: The controllers' records of the old binding.
_BINDING_ANNOTATIONS = ("pv.kubernetes.io/", "volume.kubernetes.io/", "volume.beta.kubernetes.io/storage-provisioner")


class Data(NamedTuple):
    """The live PersistentVolume with a claim's data, or why there is none. A claim that never had one has neither."""

    volume: Json | None = None
    loss: str = ""


def locate(claims: Sequence[Saved], volumes: Iterable[Json]) -> dict[str, Data]:
    """The data of each claim, by NAMESPACE/NAME. `volumes` are those of the running cluster."""
    wanted, uids = {one.body["spec"].get("volumeName") for one in claims}, {one.metadata["uid"] for one in claims}
    found = {}
    for volume in volumes:
        name, uid = volume["metadata"]["name"], volume["spec"].get("claimRef", {}).get("uid")
        if name in wanted or uid in uids:
            found[name] = found[uid] = volume
    # A claim may have been bound after the snapshot.
    return {
        one.name: _data(one, found.get(one.body["spec"].get("volumeName") or one.metadata["uid"])) for one in claims
    }


def _data(claim: Saved, volume: Json | None) -> Data:
    if volume is None:
        name = claim.body["spec"].get("volumeName")
        return Data(loss=f"its PersistentVolume {name} was deleted" if name else "")
    subject, spec = f"its PersistentVolume {volume['metadata']['name']}", volume["spec"]
    holder, policy = spec.get("claimRef", {}), spec["persistentVolumeReclaimPolicy"]
    if holder and f"{holder['namespace']}/{holder['name']}" != claim.name:
        return Data(loss=f"{subject} now belongs to {holder['namespace']}/{holder['name']}")
    if volume["metadata"].get("deletionTimestamp"):
        return Data(loss=f"{subject} is being deleted")
    # A static provisioner erases the disk, and creates the volume again. Only a reservation of ours shows otherwise.
    if policy == "Recycle" or (policy == "Delete" and (not holder or holder.get("uid"))):
        return Data(loss=f"{subject} was released with the reclaim policy {policy}")
    return Data(volume)


def reservation(claim: Saved, volume: Json) -> tuple[str, Json]:
    """The path and the patch that make a released volume available again, but only to this claim."""
    holder = {
        "namespace": claim.metadata["namespace"],
        "name": claim.metadata["name"],
        "uid": None,
        "resourceVersion": None,
    }
    name, uid = volume["metadata"]["name"], volume["metadata"]["uid"]
    return VOLUMES.path(name=name), {"metadata": {"uid": uid}, "spec": {"claimRef": holder}}


def bound_to(claim: Json, volume: Json | None) -> Json:
    """A claim that gets exactly this volume, or else a new one."""
    annotations = claim["metadata"].get("annotations", {})
    kept = {key: value for key, value in annotations.items() if not key.startswith(_BINDING_ANNOTATIONS)}
    spec = {**claim["spec"], "volumeName": volume["metadata"]["name"] if volume else ""}
    if volume:  # otherwise a claim without a class would get the default one, and never bind
        spec["storageClassName"] = volume["spec"].get("storageClassName", "")
    return {**claim, "metadata": {**claim["metadata"], "annotations": kept}, "spec": spec}
