# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Storage systems whose pods are ready, and whose budgets open, before their volumes have all their replicas again."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from .._api.kubectl import Kubectl
from .._api.workloads import Owner
from .._core.errors import QuorumError
from .._core.module import Json


class System(NamedTuple):
    """The custom resources of a storage system. Its pods have a controller in the same API group and namespace."""

    group: str
    version: str
    kind: str
    volumes: str
    health: str  # the field in a volume's status
    degraded: tuple[str, ...]
    parts: tuple[tuple[str, str], ...]  # each resource that holds a volume's data, and the spec field with the volume
    part_node: str  # the spec field with the node


SYSTEMS = (
    System(
        group="longhorn.io",
        version="v1beta2",
        kind="Volume",
        volumes="volumes",
        health="robustness",
        degraded=("degraded", "faulted"),
        parts=(("replicas", "volumeName"), ("shards", "shardGroupName")),  # a shard group is named after its volume
        part_node="nodeID",
    ),
)


def is_volume(item: Owner) -> bool:
    return any((item.group, item.kind) == (one.group, one.kind) for one in SYSTEMS)


def on_node(kubectl: Kubectl, node: str, owners: Collection[Owner]) -> Iterator[Owner]:
    """The volumes with a replica or a shard on a node whose pods have these `owners`."""
    for system, namespace in _installations(owners):
        for resource, volume_field in system.parts:
            for part in _list(kubectl, system, namespace, resource):
                if part["spec"].get(system.part_node) == node:
                    yield Owner(system.group, system.kind, namespace, part["spec"][volume_field])


def degraded(kubectl: Kubectl, volumes: Collection[Owner]) -> dict[Owner, str]:
    """The health of each degraded volume in the namespaces of these."""
    return {
        Owner(system.group, system.kind, namespace, volume["metadata"]["name"]): health
        for system, namespace in _installations(volumes)
        for volume in _list(kubectl, system, namespace, system.volumes)
        if (health := (volume.get("status") or {}).get(system.health)) in system.degraded
    }


def _installations(items: Collection[Owner]) -> Iterable[tuple[System, str]]:
    return {(system, one.namespace) for one in items for system in SYSTEMS if one.group == system.group}


def _list(kubectl: Kubectl, system: System, namespace: str, resource: str) -> Iterator[Json]:
    try:
        yield from kubectl.each(f"/apis/{system.group}/{system.version}/namespaces/{namespace}/{resource}")
    except QuorumError as error:
        if "(NotFound)" not in error.problem:  # else the system was uninstalled, or its version lacks this resource
            raise
