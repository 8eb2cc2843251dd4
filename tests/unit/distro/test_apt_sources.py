# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Unmanaged entries for the collection's repositories are disabled. Other entries are not touched."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro import apt
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.apt_sources import (
    DISABLED,
    disable_entries,
    restore_entries,
)
from ansible_collections.quorum.kubernetes.plugins.module_utils._distro.package_manager import Repository

FLAT = Repository("kubernetes", ("https://pkgs.example.com/v1.37/deb/",), ("/",), (), "", "")
SUITE = Repository("containerd", ("https://docker.example.com/linux/debian",), ("bookworm",), ("stable",), "", "")
KUBERNETES_LIST = "deb [signed-by=/etc/apt/keyrings/a.gpg] https://pkgs.example.com/v1.37/deb/ /\n"
DOCKER = """\
Types: deb
URIs: https://docker.example.com/linux/debian
Suites: bookworm
Components: stable
Signed-By:
 -----BEGIN PGP PUBLIC KEY BLOCK-----
 .
 -----END PGP PUBLIC KEY BLOCK-----
"""
DEBIAN = "Types: deb deb-src\nURIs: http://deb.debian.org/debian\nSuites: bookworm bookworm-updates\nComponents: main\n"


@pytest.mark.parametrize(
    ("path", "entry", "repository"),
    [
        ("kubernetes.list", KUBERNETES_LIST, FLAT),
        ("a.list", "deb https://pkgs.example.com/v1.37/deb / # by hand\n", FLAT),
        ("a.list", "deb [arch=amd64] https://docker.example.com/linux/debian bookworm stable\n", SUITE),
        ("docker.sources", DOCKER, SUITE),
    ],
)
def test_duplicate_entry_is_commented_out_and_restored(path: str, entry: str, repository: Repository) -> None:
    other = f"\n{DEBIAN}" if path.endswith(".sources") else "deb http://deb.debian.org/debian bookworm main\n"
    off = disable_entries(path, entry + other, repository)
    assert off == "".join(f"{DISABLED}{line}" for line in entry.splitlines(keepends=True)) + other
    assert disable_entries(path, off, repository) == off
    assert restore_entries(off) == entry + other


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("a.list", f"# {KUBERNETES_LIST}"),
        ("a.list", KUBERNETES_LIST.replace("1.37", "1.36")),
        ("a.list", ""),
        ("docker.sources", f"Enabled: no\n{DOCKER}"),
        ("docker.sources", DOCKER.replace("bookworm", "trixie")),
        ("docker.sources", "# nothing here\n"),
        (apt.sources_path("containerd"), DOCKER),
    ],
)
def test_entries_that_are_not_duplicates_are_kept(path: str, text: str) -> None:
    assert [disable_entries(path, text, repository) for repository in (FLAT, SUITE)] == [text, text]


@pytest.mark.parametrize(
    ("path", "text", "more"),
    [
        (
            "docker.sources",
            DOCKER.replace("stable", "stable test"),
            "'deb https://docker.example.com/linux/debian bookworm test'",
        ),
        ("docker.sources", DOCKER.replace("deb\n", "deb deb-src\n", 1), "'deb-src https"),
        ("a.list", "deb https://docker.example.com/linux/debian bookworm stable nightly\n", "bookworm nightly'"),
    ],
)
def test_entry_with_additional_sources_is_an_error(path: str, text: str, more: str) -> None:
    with pytest.raises(QuorumError, match=f"E2424 .* https://docker.example.com/linux/debian in {path}") as error:
        disable_entries(path, text, SUITE)
    assert more in str(error.value)


def test_entries_that_an_earlier_release_disabled_are_restored() -> None:
    assert restore_entries("#quorum.kubernetes has its own entry# deb https://a /\n") == "deb https://a /\n"
