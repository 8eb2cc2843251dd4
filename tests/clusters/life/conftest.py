# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One cluster for all files. It starts with the previous minor version, on three of five control plane hosts.

upgrade.yml is killed twice and remove_node.yml once. The next run must finish the work, and the run after it must
change nothing.

Five idle control planes can use two thirds of two cores. So the clients send only two requests a second, and a failed
request counts five times. They, etcd and haproxy get CPU priority (tests/support/hosts/cpu_priority.py).
"""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.inspection import traces
from tests.support.sites.life import Life

FIRST = 3  # control planes in the initial inventory


@pytest.fixture(scope="session")
def bare(inventory: Inventory) -> dict[str, frozenset[str]]:
    """The state of the hosts before the installation."""
    return traces.take(list(inventory.hosts.values()))


@pytest.fixture(scope="session")
def life(bare: dict[str, frozenset[str]], inventory: Inventory, lab: Lab, scenario_directory: Path) -> Life:
    """The cluster, built by cluster.yml."""
    assert bare.keys() == inventory.hosts.keys()
    found = Life(lab, inventory, scenario_directory)
    found.set_control_planes(*found.every_control_plane[:FIRST])
    found.succeed("cluster.yml")
    return found
