# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: worker_batches
short_description: Split hosts into batches that each stay within one zone (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - A batch has at most C(kube_upgrade_batch) hosts, whose Nodes have the same label C(topology.kubernetes.io/zone).
  - With V(auto), each host is a batch.
  - Nodes without that label count as one zone.
positional: plan, one_by_one
options:
  _input:
    description: Inventory names.
    type: list
    elements: str
    required: true
  plan:
    description: The plan from M(quorum.kubernetes.cluster_plan). If it is empty, each host is a batch.
    type: dict
    required: true
  one_by_one:
    description: How many of the first hosts go alone.
    type: int
    default: 0
  apart:
    description: Groups of hosts of which no two may be in one batch.
    type: list
    elements: list
    default: []
"""

# Returns the batches in order. Flatten them for a play's `hosts`, and use their lengths as its `serial`.

from collections.abc import Callable, Sequence

from ..module_utils._core.module import Json
from ..module_utils._drain import batches


def worker_batches(
    hosts: Sequence[str], plan: Json, one_by_one: int = 0, apart: Sequence[Sequence[str]] = ()
) -> list[list[str]]:
    if not hosts:  # an invalid size must not stop a playbook that has no use for it
        return []
    return batches.split(list(hosts), plan.get("zones", {}), str(plan.get("upgrade_batch") or 1), one_by_one, apart)


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"worker_batches": worker_batches}
