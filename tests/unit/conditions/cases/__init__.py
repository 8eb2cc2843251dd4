"""What can happen to a cluster, and what a check then says first. Each subject has a file, as in the code."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases import (
    api,
    containers,
    control_plane,
    machines,
    network,
    nodes,
    settings,
    unknown,
)

CASES = tuple(
    case
    for file in (control_plane, api, machines, containers, network, nodes, settings, unknown)
    for case in file.CASES
)
