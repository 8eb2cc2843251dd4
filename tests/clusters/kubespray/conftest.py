# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One kubespray cluster for all tests, which run in order: before/, then stacked/ or external/."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.kubespray.site import KubespraySite


@pytest.fixture(scope="session")
def cluster(lab: Lab, inventory: Inventory, scenario_directory: Path) -> Iterator[KubespraySite]:
    found = KubespraySite(lab, inventory, scenario_directory)
    with found.running():
        yield found


@pytest.fixture(scope="module")
def original(cluster: KubespraySite) -> KubespraySite:
    """The cluster with kubespray's inventory."""
    cluster.use_old_inventory()
    return cluster


@pytest.fixture(scope="module")
def site(cluster: KubespraySite) -> KubespraySite:
    """The cluster with the inventory that `adopt.yml --check` wrote."""
    cluster.use_new_inventory()
    return cluster
