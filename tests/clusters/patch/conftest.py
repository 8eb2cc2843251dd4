# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One cluster for all tests, which run in order. Its nodes can reboot."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from lab import reboots
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.patching import PatchSite


@pytest.fixture(scope="session", autouse=True)
def stay_off(inventory: Inventory, lab: Lab) -> Iterator[set[str]]:
    """The hosts that do not come back from a reboot."""
    with reboots.enabled(lab.name, list(inventory.hosts)) as hosts:
        yield hosts


@pytest.fixture(scope="session")
def site(inventory: Inventory, lab: Lab, scenario_directory: Path) -> PatchSite:
    return PatchSite(lab, inventory, scenario_directory)
