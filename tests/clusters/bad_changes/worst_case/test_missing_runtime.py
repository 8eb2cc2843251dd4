# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A setting that containerd accepts, and with which it serves no CRI: applied everywhere, it takes every node down."""

from __future__ import annotations

from pathlib import Path

from tests.support.clients.workload import Workload
from tests.support.failures.bad_changes import MISSING_RUNTIME, apply
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.site import Site


def test_one_worker_is_tried_and_rolled_back(
    inventory: Inventory, lab: Lab, scenario_directory: Path, figure: Figure
) -> None:
    site = Site("missing-runtime", inventory, scenario_directory)
    damage = apply(site, lab, MISSING_RUNTIME)
    Workload(site.api).remove()
    figure(f"{MISSING_RUNTIME.name}: {damage}")
    damage.assert_contained(MISSING_RUNTIME.code)
    damage.assert_clients_unaffected()
    assert damage.hosts == (inventory.group("kube_node")[0].name,)
    assert "nvidia" in damage.errors, "containerd's own reason"
