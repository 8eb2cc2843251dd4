# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The first control plane loses etcd's data, and restarts while it is partitioned from the other members."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.failures.losing import POWER_OFF, POWER_ON, STACKED, assert_clients_unaffected, notice
from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.sites.site import Site


def test_it_bootstraps_no_empty_cluster_and_recovers(
    inventory: Inventory, scenario_directory: Path, figure: Figure
) -> None:
    if inventory.group("etcd"):
        pytest.skip("etcd has hosts of its own")
    site = Site("worst-case", inventory, scenario_directory)
    loss = f"{POWER_OFF}rm -rf {STACKED}/*\n{POWER_ON}"
    noticed = notice(site, inventory.control_planes[0], loss, cut=True)
    figure(f"etcd's data wiped on the first control plane, partitioned: {noticed}")
    assert_clients_unaffected(noticed)
