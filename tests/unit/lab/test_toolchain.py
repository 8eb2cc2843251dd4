# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab installs the pinned Go only when it has to, and only if the checksum matches."""

from __future__ import annotations

import os
import zipfile
from pathlib import Path

import pytest

from lab import build, cache, sources, toolchain
from lab.cache import write_file
from lab.errors import LabError
from lab.process import run

VERSION = "v0.0.1-go1.99.0.linux-amd64"
SUM = "h1:DFmx+oRzhN1FkNV2tcBn4wxY/z8gXnPY47G7vKjepIE="  # computed with sha256sum


def go(version: str) -> str:
    return f"#!/bin/sh\necho go version go{version}\n"


@pytest.fixture(autouse=True)
def archive(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    path = tmp_path / f"proxy/golang.org/toolchain/@v/{VERSION}.zip"
    path.parent.mkdir(parents=True)
    with zipfile.ZipFile(path, "w") as packed:
        packed.writestr(f"golang.org/toolchain@{VERSION}/src/_go.mod", "")
        packed.writestr(f"golang.org/toolchain@{VERSION}/bin/go", go("1.99.0"))
    monkeypatch.setattr(cache, "LOCKS", tmp_path)
    monkeypatch.setattr(toolchain, "TOOLCHAINS", tmp_path / "go")
    monkeypatch.setattr(toolchain, "VERSION", "1.99.0")
    monkeypatch.setattr(toolchain, "SUMS", {"amd64": SUM})
    monkeypatch.setattr(toolchain, "architecture", lambda: "amd64")
    monkeypatch.setattr(toolchain, "_ORIGIN", (tmp_path / "proxy").as_uri())
    monkeypatch.setenv("GOPROXY", f"{(tmp_path / 'empty').as_uri()},direct")
    monkeypatch.setenv("PATH", str(tmp_path / "path"))
    monkeypatch.setenv("GOROOT", "/old")
    return path


@pytest.mark.parametrize(("installed", "used"), [("", "1.99.0"), ("1.26.8", "1.99.0"), ("1.27.0", "1.27.0")])
def test_only_a_missing_or_old_go_is_replaced(tmp_path: Path, installed: str, used: str) -> None:
    if installed:
        write_file(tmp_path / "path/go", go(installed), 0o755)
    build.ensure_go()
    assert run(["go", "version"]).split()[-1] == f"go{used}"
    assert toolchain.TOOLCHAINS.exists() == ("GOROOT" not in os.environ) == (installed != used)


def test_it_is_downloaded_once(archive: Path) -> None:
    toolchain.ensure()
    archive.unlink()
    assert (toolchain.ensure().parent / "src/go.mod").is_file()


@pytest.mark.parametrize("fault", ["modified", "truncated", "missing"])
def test_a_bad_download_installs_nothing(archive: Path, fault: str) -> None:
    if fault == "modified":
        with zipfile.ZipFile(archive, "a") as packed:
            packed.writestr("extra", "")
    elif fault == "truncated":
        os.truncate(archive, 100)
    else:
        archive.unlink()
    with pytest.raises(LabError):
        toolchain.ensure()
    assert not toolchain.TOOLCHAINS.exists()


@pytest.mark.parametrize("proxy", ["off", "off,direct", "file://user:secret@/proxy"])
def test_an_unusable_proxy_is_refused_without_its_password(monkeypatch: pytest.MonkeyPatch, proxy: str) -> None:
    monkeypatch.setenv("GOPROXY", proxy)
    with pytest.raises(LabError) as raised:
        toolchain.ensure()
    assert "secret" not in raised.value.seen


def test_cached_binaries_need_no_go(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(build, "BINARIES", tmp_path)
    built = tmp_path / f"crictl-{sources.CRICTL}-{build.recipe(sources.crictl())}"
    built.mkdir()
    assert build.programs(sources.crictl()) == built
    assert not toolchain.TOOLCHAINS.exists()
