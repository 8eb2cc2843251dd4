# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""stored_trial/ stands for /etc/kubernetes of a control plane in an upgrade trial: never regenerate it."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.disk import Disk
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import trial

MANIFEST = """spec:
  containers:
  - command:
    - {name}
    - --emulated-version=1.36
    image: registry.k8s.io/{name}:v1.37.3
"""


@pytest.fixture
def disk(tmp_path: Path) -> Disk:
    kubernetes = shutil.copytree(Path(__file__).with_name("stored_trial"), tmp_path / "etc/kubernetes")
    (kubernetes / "manifests").mkdir()
    for name in paths.COMPONENTS:
        (kubernetes / "manifests" / f"{name}.yaml").write_text(MANIFEST.format(name=name))
    return Disk(str(tmp_path))


def test_the_record_is_read(disk: Disk) -> None:
    assert trial.read(disk) == trial.Trial("1.37.3", "1.36", "1.36.3", 1799409600.0, committed=True, applied=True)


@pytest.mark.parametrize("component", paths.COMPONENTS)
def test_each_patch_reveals_the_trial(disk: Disk, component: str) -> None:
    patch = trial.PATCHES[component]
    for path in {trial.RECORD, *trial.PATCHES.values()} - {patch}:
        disk.remove(path)
    assert trial.read(disk) == trial.Trial("1.37.3", "1.36", started=disk.modified(patch))
