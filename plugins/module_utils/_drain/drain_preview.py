# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Previews all drains of a rollout, so that a forbidden eviction stops it before the first change."""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor

from .._api.kubectl import Kubectl
from .._core.errors import QuorumError
from .drainer import Drainer
from .eviction import Blocker, Policy

PARALLEL_PREVIEWS = 4


def preview_drains(
    kubectl: Kubectl, nodes: Mapping[str, str], policy: Policy
) -> tuple[dict[str, list[str]], dict[str, list[Blocker]]]:
    """The pods to evict and the evictions that budgets block now, by host. `nodes` has the node name of each host.

    Raises QuorumError if the policy forbids evicting any pod.
    """
    with ThreadPoolExecutor(PARALLEL_PREVIEWS) as threads:
        previews = dict(zip(nodes, threads.map(lambda node: Drainer(kubectl, node, policy).preview(), nodes.values())))
    refused = "; ".join(
        f"{host}: {one}" for host, (_pods, forbidden, _blocked) in previews.items() for one in forbidden
    )
    if refused:
        fix = "move or delete these pods, or set the variable shown with each pod, then run again"
        raise QuorumError("E2551", f"the drain settings do not allow evicting these pods: {refused}", fix)
    return (
        {host: pods for host, (pods, _forbidden, _blocked) in previews.items()},
        {host: blocked for host, (_pods, _forbidden, blocked) in previews.items()},
    )
