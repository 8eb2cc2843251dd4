# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which registries are verified before a change. tests/registries has the logins to real registries."""

from __future__ import annotations

import socket
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime import registry_login, registry_mirrors
from ansible_collections.quorum.kubernetes.plugins.module_utils._runtime.registry_access import Access


def contents(root: Path, *registries: Access) -> dict[str, str]:
    return {file["path"]: file["content"] for file in registry_mirrors.hosts_files({}, str(root), registries)}


def test_only_changed_registries_are_selected(tmp_path: Path) -> None:
    for path, text in contents(tmp_path, Access("a", "old"), Access("b", "old"), Access("c", ca="old")).items():
        Path(path).parent.mkdir(exist_ok=True)
        Path(path).write_text(text)
    desired = [Access("a", "old"), Access("b", "new"), Access("c", ca="new"), Access("d", "new")]
    assert registry_login.changing(desired, contents(tmp_path, *desired)) == desired[1:]


@pytest.mark.parametrize("directory", ["r.example:5000", "r.example_5000_"])
def test_manual_settings_are_refused(tmp_path: Path, directory: str) -> None:
    (tmp_path / directory).mkdir()
    (tmp_path / directory / "hosts.toml").write_text("skip_verify = true\n")
    access = Access("r.example:5000", "YTpi")
    with pytest.raises(QuorumError, match=f"E2426 .*{directory}"):
        registry_login.changing([access], contents(tmp_path, access))


def test_an_unreachable_registry_only_warns() -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        name = f"127.0.0.1:{closed.getsockname()[1]}"
        (warning,) = registry_login.verify([Access(name, "YTpi")], {}, strict=True)
    assert name in warning
