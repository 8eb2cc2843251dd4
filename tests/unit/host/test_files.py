# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Atomic file writes, their errors, and redacted diffs."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import files as host_files
from ansible_collections.quorum.kubernetes.plugins.module_utils._host.files import CurrentFile, DesiredFile

UNKNOWN = "nobody-of-this-name"


def test_new_directories_ignore_a_restrictive_umask(tmp_path: Path) -> None:
    """etcd runs as a separate user, and needs access."""
    umask = os.umask(0o077)
    try:
        host_files.make_directory(str(tmp_path / "etcd/pki"))
    finally:
        assert os.umask(umask) == 0o077
    assert [(tmp_path / directory).stat().st_mode & 0o777 for directory in ("etcd", "etcd/pki")] == [0o755, 0o755]


@pytest.mark.parametrize("given", [{"owner": UNKNOWN}, {"group": UNKNOWN}], ids=lambda given: next(iter(given)))
def test_an_unknown_owner_is_named(tmp_path: Path, given: dict[str, str]) -> None:
    path = str(tmp_path / "x")
    with pytest.raises(QuorumError, match=r"E2402 .* does not exist on this host: .*nobody-of-this-name"):
        host_files.put(DesiredFile(path, "a", **given), host_files.read(path))
    assert list(tmp_path.iterdir()) == []


def test_directory_at_the_file_path_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match=r"E2401 .* is not a regular file"):
        host_files.read(str(tmp_path))


def test_old_content_is_kept_if_the_replacement_fails(tmp_path: Path) -> None:
    (tmp_path / "x").write_text("old")

    def refuse(_new: str) -> None:
        raise PermissionError

    with pytest.raises(PermissionError):
        host_files.replace(str(tmp_path / "x"), b"new", refuse)
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {"x": "old"}


@pytest.mark.parametrize(
    ("content", "others"),
    [
        ("global\nbackend shop\n", True),
        ("global\n  # backend shop\n", False),
        ("backend kube_api\n", False),
        ("", False),
    ],
)
def test_unmanaged_config_is_matched_at_the_start_of_a_line(content: str, others: bool) -> None:
    assert host_files.has_unmanaged_config(content, "frontend|backend (?!kube_api)") is others


@pytest.mark.parametrize(
    "setting",
    [
        'password = "hunter2"',
        'identitytoken="hunter2"',
        'X-Api-Key = [\n "hunter2",\n]',
        'password = """\nhunter2\n"""',
        'client_secret = "hunter2"',
        'access_key = "hunter2"',
    ],
)
def test_credentials_of_a_registry_are_not_in_a_diff(setting):
    diff = host_files.diff_of(
        DesiredFile("/config.toml", "root = 1\n"), CurrentFile("/config.toml", f"{setting}\nroot = 2\n")
    )
    assert ("hunter2" in diff["before"], "root = 2" in diff["before"]) == (False, True)
