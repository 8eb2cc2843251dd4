# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A file is put in place whole, and whatever is in its way is named."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.host import files as host_files
from ansible_collections.quorum.kubernetes.plugins.module_utils.host.files import CurrentFile, DesiredFile

UNKNOWN = "nobody-of-this-name"


def test_others_may_enter_new_folders_on_a_hardened_host_too(tmp_path: Path) -> None:
    """As etcd must, which runs as a user of its own."""
    umask = os.umask(0o077)
    try:
        host_files.make_directory(str(tmp_path / "etcd/pki"))
    finally:
        assert os.umask(umask) == 0o077
    assert [(tmp_path / folder).stat().st_mode & 0o777 for folder in ("etcd", "etcd/pki")] == [0o755, 0o755]


@pytest.mark.parametrize("given", [{"owner": UNKNOWN}, {"group": UNKNOWN}], ids=lambda given: next(iter(given)))
def test_an_unknown_owner_is_named(tmp_path: Path, given: dict[str, str]) -> None:
    path = str(tmp_path / "x")
    with pytest.raises(QuorumError, match=r"E2402 .* does not exist on this host: .*nobody-of-this-name"):
        host_files.put(DesiredFile(path, "a", **given), host_files.read(path))
    assert list(tmp_path.iterdir()) == []


def test_a_folder_in_the_place_of_a_file_is_refused(tmp_path: Path) -> None:
    with pytest.raises(QuorumError, match=r"E2401 .* is not a regular file"):
        host_files.read(str(tmp_path))


def test_the_old_content_stays_where_the_new_one_cannot_be_settled(tmp_path: Path) -> None:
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
def test_what_serves_others_is_known_by_how_a_line_begins(content: str, others: bool) -> None:
    assert host_files.has_unmanaged_config(content, "frontend|backend (?!kube_api)") is others


@pytest.mark.parametrize(
    "setting",
    [
        'password = "hunter2"',
        'identitytoken="hunter2"',
        'X-Api-Key = [\n "hunter2",\n]',
        'password = """\nhunter2\n"""',
    ],
)
def test_credentials_of_a_registry_are_not_in_a_diff(setting):
    diff = host_files.diff_of(
        DesiredFile("/config.toml", "root = 1\n"), CurrentFile("/config.toml", f"{setting}\nroot = 2\n")
    )
    assert ("hunter2" in diff["before"], "root = 2" in diff["before"]) == (False, True)
