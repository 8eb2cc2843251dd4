# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The snapshot program is self-contained and reproducible."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import scheduled_snapshot, snapshot_timer
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import zipapp

PACKAGE = "ansible_collections.quorum.kubernetes.plugins.module_utils"
LIST_MODULES = (
    "import sys; sys.path.insert(0, sys.argv[1]); import {package}._backup.scheduled_snapshot; print(*sys.modules)"
)


def test_program_is_self_contained_and_reproducible(tmp_path: Path) -> None:
    path = tmp_path / "program.pyz"
    path.write_bytes(snapshot_timer.program())
    assert path.read_bytes() == zipapp.build(scheduled_snapshot)
    code = LIST_MODULES.format(package=PACKAGE)
    done = subprocess.run(
        [sys.executable, "-I", "-c", code, str(path)], capture_output=True, text=True, check=True, cwd=tmp_path
    )
    prefix = f"{PACKAGE}."
    loaded = {name[len(prefix) :] for name in done.stdout.split() if name.startswith(prefix)}
    loaded = [*loaded, "_core.full_disk"]  # imported only after a failure
    assert {prefix + name for name in loaded if "." in name} == set(zipapp.sources(scheduled_snapshot))
