# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Splits the hosts of a rollout into batches. Applications spread over zones to survive the loss of one, not of two."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence

from .._api.schema import Node

ZONE = "topology.kubernetes.io/zone"
AUTO = "auto"


def split(
    hosts: Sequence[str],
    zones: Mapping[str, str],
    size: str,
    one_by_one: int = 0,
    apart: Iterable[Collection[str]] = (),
) -> list[list[str]]:
    """`size` is a number or a percentage of `hosts`, as for Ansible's serial. The first `one_by_one` hosts go alone.

    No batch has two hosts of a group in `apart`. Zones are sorted, so that a resumed run finishes the zone in which it
    stopped.
    """
    most, conflicts = limit(size, len(hosts)), {host: set[str]() for host in hosts}
    for group in apart:
        for host in conflicts.keys() & group:
            conflicts[host].update(group)
    by_zone: dict[str, list[list[str]]] = {}
    for host in hosts[one_by_one:]:
        found = by_zone.setdefault(zones.get(host, "") if most > 1 else "", [])
        fitting = (batch for batch in found if len(batch) < most and conflicts[host].isdisjoint(batch))
        if batch := next(fitting, None) if most > 1 else None:
            batch.append(host)
        else:
            found.append([host])
    return [[host] for host in hosts[:one_by_one]] + [one for _zone, found in sorted(by_zone.items()) for one in found]


def limit(size: str, hosts: int) -> int:
    """Only the playbooks that drain choose batches for AUTO. All others go one host at a time."""
    number = 1 if size == AUTO else int(size.strip(" %"))
    return max(1, number * hosts // 100) if "%" in size else number if number > 0 else hosts


def zones_of(nodes: Sequence[Node]) -> dict[str, str]:
    return {node["metadata"]["name"]: (node["metadata"].get("labels") or {}).get(ZONE, "") for node in nodes}
