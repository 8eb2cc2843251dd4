# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""One control plane from the lab's binaries for all tests."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.control_plane.processes import ControlPlane


@pytest.fixture(scope="session")
def binaries(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    cache = Path(os.environ.get("QUORUM_LAB_CACHE") or Path.home() / ".cache" / "quorum-lab")
    with pytest.MonkeyPatch.context() as patch:
        for binary in ("etcd", "kube-apiserver"):
            built = sorted(path.parent for path in cache.glob(f"bin/*/{binary}") if path.parent.suffix != ".tmp")
            assert built, f"no {binary} to test with: run `python -m lab mirror`"
            patch.setenv("PATH", str(built[-1]), prepend=os.pathsep)
        patch.setenv("KUBECACHEDIR", str(tmp_path_factory.mktemp("cache")))
        yield


@pytest.fixture(scope="session")
def plane(tmp_path_factory: pytest.TempPathFactory, binaries: None) -> Iterator[ControlPlane]:
    control_plane = ControlPlane(tmp_path_factory.mktemp("root"))
    try:
        control_plane.create()
        yield control_plane
    finally:
        control_plane.stop()
