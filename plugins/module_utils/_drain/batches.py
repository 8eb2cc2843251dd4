# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Splits the hosts of a rollout into batches. Applications spread over zones to survive the loss of one, not of two."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from .._api.schema import Node

ZONE = "topology.kubernetes.io/zone"


def split(hosts: Sequence[str], zones: Mapping[str, str], size: str, one_by_one: int = 0) -> list[list[str]]:
    """`size` is a number or a percentage of `hosts`, as for Ansible's serial. The first `one_by_one` hosts go alone.

    Zones are sorted, so that a resumed run finishes the zone in which it stopped.
    """
    number = int(size.strip(" %"))
    limit = max(1, number * len(hosts) // 100) if "%" in size else number if number > 0 else len(hosts)
    by_zone: dict[str, list[str]] = {}
    for host in hosts[one_by_one:]:
        by_zone.setdefault(zones.get(host, "") if limit > 1 else "", []).append(host)
    return [[host] for host in hosts[:one_by_one]] + [
        members[start : start + limit]
        for _zone, members in sorted(by_zone.items())
        for start in range(0, len(members), limit)
    ]


def zones_of(nodes: Sequence[Node]) -> dict[str, str]:
    return {node["metadata"]["name"]: (node["metadata"].get("labels") or {}).get(ZONE, "") for node in nodes}
