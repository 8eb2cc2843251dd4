# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""apt's temporary files. tests/dnf/test_signing_keys.py uses them with the real apt."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt_sandbox


def test_with_any_umask_only_the_keys_are_public_and_nothing_is_left(request):
    previous = os.umask(0o077)
    request.addfinalizer(lambda: os.umask(previous))
    with apt_sandbox.sources({"/etc/a.sources": "Signed-By: /etc/a.asc"}, {"/etc/a.asc": "new"}) as options:
        (source,) = Path(options[-1].rpartition("=")[2]).glob("*.sources")
        key = Path(source.read_text().removeprefix("Signed-By: "))
        assert key.read_text() == "new"
        assert [path.stat().st_mode & 0o777 for path in (key.parent, key, source.parent)] == [0o755, 0o644, 0o700]
    assert not key.parent.exists()


@pytest.mark.skipif(not shutil.which("apt-get"), reason="needs apt")
@pytest.mark.parametrize("hook", ["Pre-Invoke", "Post-Invoke", "Post-Invoke-Success"])
def test_the_hosts_update_hooks_do_not_run(tmp_path, hook):
    (tmp_path / "apt.conf").write_text(f'Dir::Etc "{tmp_path}"; APT::Update::{hook} {{"touch {tmp_path}/ran";}};\n')
    with apt_sandbox.sources({}, {}) as sources, apt_sandbox.indexes("") as indexes:
        subprocess.run(["env", f"APT_CONFIG={tmp_path}/apt.conf", "apt-get", "update", *sources, *indexes], check=True)
    assert not (tmp_path / "ran").exists()
