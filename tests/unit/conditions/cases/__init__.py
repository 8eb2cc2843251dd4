"""Injected faults and their expected diagnoses, with one file per module in conditions/."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.tests.unit.conditions.cases import (
    api,
    containers,
    control_plane,
    kubespray,
    machines,
    network,
    nodes,
    settings,
    unknown,
    updates,
)

CASES = tuple(
    case
    for file in (control_plane, api, machines, containers, network, nodes, settings, unknown, updates, kubespray)
    for case in file.CASES
)
