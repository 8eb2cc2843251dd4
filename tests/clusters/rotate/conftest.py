# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One cluster for the tests of a file, which run in order."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.nodes import Lab
from tests.support.sites.restoring import passphrase
from tests.support.sites.rotation import RotationSite


@pytest.fixture(scope="module")
def site(inventory: Inventory, lab: Lab, scenario_directory: Path) -> Iterator[RotationSite]:
    with passphrase():
        yield RotationSite(lab, inventory, scenario_directory)
