# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Real registries on the loopback interface. These tests need root and the lab's binaries, but no cluster."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.registries.node import RELEASE
from tests.support.servers import registries


@pytest.fixture(scope="session")
def served() -> Iterator[registries.Registries]:
    images = (registries.IMAGE, *registries.kubeadm_images(RELEASE))
    with registries.serve("127.0.0.1", Path(__file__), images) as running:  # the images are never run
        yield running
