# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The import hook in a zip archive, as Ansible sends it to a host."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

from ansible_collections.quorum.kubernetes.plugins.module_utils._core import payload_importer


def test_the_hook_is_installed_without_the_loader_attribute_that_python_is_dropping(tmp_path: Path) -> None:
    source, archive = Path(payload_importer.__file__), tmp_path / "payload.zip"
    with ZipFile(archive, "w") as payload:
        payload.write(source.with_name("__init__.py"), "core/__init__.py")
        payload.writestr("core/payload_importer.py", source.read_text() + "globals().pop('__loader__', None)\n")
        payload.writestr("core/later.py", "")
    script = "import sys; sys.path.append(sys.argv[1]); from core import later; print(type(later.__spec__.loader))"
    done = subprocess.run([sys.executable, "-c", script, str(archive)], capture_output=True, text=True, check=False)
    assert "SourceImporter" in done.stdout, done.stderr
