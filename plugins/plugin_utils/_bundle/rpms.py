# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Adds the Kubernetes and runtime rpms. Their dependencies come from the site, so no resolver is needed."""

import bz2
import gzip
import lzma
import zlib
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree
lazy from compression import zstd  # a Python that was built without libzstd can still add debs

from ...module_utils._core.architectures import ARCHITECTURES
from ...module_utils._distro import rpm
from ...module_utils._distro.package_manager import Repository
from . import systems
from .manifest import File, System
from .workspace import Workspace, public_url, run, unavailable

PROGRAMS = ("rpm", "rpmkeys")
_DECOMPRESS: dict[str, Callable[[bytes], bytes]] = {"gz": gzip.decompress, "xz": lzma.decompress, "bz2": bz2.decompress}


class _Rpm(NamedTuple):
    name: str
    version: str  # [EPOCH:]VERSION-RELEASE
    machine: str
    url: str
    key: Path


def add(workspace: Workspace, target: systems.Target) -> System:
    machine = next(name for name, goarch in ARCHITECTURES.items() if goarch == target.system.architecture)
    available = [one for repository in target.repositories for one in _available(workspace, repository, machine)]
    selected = set()
    for package in target.packages:
        versions = [one for one in available if one.name == package.name]
        if matching := [one for one in versions if package.accepts(one.name, one.version)]:
            selected.add(max(matching, key=lambda one: rpm.sort_key(one.version)))
        elif versions or package.name in target.node_packages:
            fix = "check its version and repository in the inventory, and kube_bundle_systems"
            raise unavailable(f"{package} for {target.system.name}", "no repository has it", fix)
    return replace(target.system, packages=tuple(_download(workspace, one) for one in sorted(selected)))


def _available(workspace: Workspace, repository: Repository, machine: str) -> Iterator[_Rpm]:
    base = repository.uris[0].replace("$basearch", machine).rstrip("/")
    key, _warnings = systems.signing_key(workspace, repository)
    try:
        repomd = _read_xml(workspace, f"{base}/repodata/repomd.xml")
        primary = _attributes(repomd, "data[@type='primary']/{*}location")["href"]
        for entry in _read_xml(workspace, f"{base}/{primary}"):
            if (built_for := entry.findtext("{*}arch", "")) in (machine, "noarch"):
                version = "{epoch}:{ver}-{rel}".format_map(_attributes(entry, "version")).removeprefix("0:")
                url = f"{base}/{_attributes(entry, 'location')['href']}"
                yield _Rpm(entry.findtext("{*}name", ""), version, built_for, url, key)
    except (ElementTree.ParseError, KeyError, EOFError, OSError, lzma.LZMAError, zlib.error) as error:
        raise unavailable(f"the packages of {public_url(base)}", f"its metadata is invalid: {error}") from error


def _attributes(parent: ElementTree.Element, path: str) -> dict[str, str]:
    element = parent.find("{*}" + path)
    return {} if element is None else element.attrib


def _read_xml(workspace: Workspace, url: str) -> ElementTree.Element:
    path, suffix = workspace.download(url), url.rpartition(".")[2]
    content = _DECOMPRESS.get(suffix, bytes)(path.read_bytes())
    if suffix == "zst":
        try:
            content = zstd.decompress(content)
        except zstd.ZstdError as error:
            raise unavailable(public_url(url), f"it is invalid: {error}") from error
    return ElementTree.fromstring(content)  # noqa: S314  # expat 2.4 and later limit entity expansion


def _download(workspace: Workspace, package: _Rpm) -> File:
    """The metadata is not signed, so the package's signed header must confirm it."""
    path, source = workspace.download(package.url), public_url(package.url)
    database = f"--dbpath={workspace.directory()}"
    for action in (["--import", str(package.key)], ["--define=_pkgverify_level all", "--checksig", str(path)]):
        if not (result := run(["rpmkeys", database, *action])).ok:
            reason = f"rpmkeys: {result.reason().removeprefix(f'{path}: ')}"
            raise unavailable(source, reason, "check the repository's URL and signing key in the inventory")
    expected = f"{package.name}-{package.version}.{package.machine}"
    actual = run(["rpm", database, "--query", "--queryformat=%{NEVRA}", "--package", path]).stdout.replace("-0:", "-")
    if actual != expected:
        raise unavailable(source, f"it contains {actual} instead of {expected}")
    return File(package.name, package.version, source, workspace.add_package(path, f"{expected}.rpm"))
