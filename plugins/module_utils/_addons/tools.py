# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Installs command-line tools and their bash completion, for administrators who log in to a host."""

from __future__ import annotations

import os
from collections.abc import Mapping
from functools import partial

from .._core.disk import Disk
from .._core.paths import TOOLS
from .._host import files
from . import charts, etcdctl

# In root's PATH, sbin comes first. So the wrapper is found before the plain etcdctl of an etcd host.
LINKS = {
    **{name: f"/usr/local/bin/{name}" for name in ("helm", "kompose", "kustomize")},
    "etcdctl": "/usr/local/sbin/etcdctl",
}
WRAPPER = f"{TOOLS}/etcdctl.sh"
# bash-completion loads these files on first use.
COMPLETIONS = "/usr/local/share/bash-completion/completions"
_COMPLETION = "source <({} completion bash)\n"


def unmanaged(disk: Disk) -> list[str]:
    """The tools that were installed by something other than this collection."""
    return [name for name, link in LINKS.items() if disk.exists(link) and not _is_managed(disk, link)]


def has_member_wrapper(disk: Disk) -> bool:
    """Whether the host has exactly what an external etcd host gets."""
    return disk.exists(TOOLS) and not install(disk, {"etcdctl": None}, check_mode=True)


def install(disk: Disk, tools: Mapping[str, charts.Archive | None], check_mode: bool) -> list[str]:
    """Install these releases, and remove other tools and releases. Return the steps.

    Without an archive, etcdctl is only the wrapper for the binary of an etcd member.
    """
    tools = {name: archive for name, archive in tools.items() if name not in unmanaged(disk)}
    binaries = {name: f"{TOOLS}/{charts.stored_name(archive)}" for name, archive in tools.items() if archive}
    texts = {f"{COMPLETIONS}/{name}": _COMPLETION.format(name) for name in (*tools, *(["kubectl"] if binaries else []))}
    if "etcdctl" in tools:
        texts[WRAPPER] = etcdctl.wrapper(binaries.get("etcdctl", etcdctl.MEMBER_BINARY))
    links = {LINKS[name]: WRAPPER if name == "etcdctl" else binaries[name] for name in tools}

    downloads = {name: one for name, one in tools.items() if one and not os.access(disk.path(binaries[name]), os.X_OK)}
    writes = [path for path, text in texts.items() if disk.read(path) != text]
    relinks = [LINKS[name] for name in tools if name in downloads or _target(disk, LINKS[name]) != links[LINKS[name]]]
    obsolete = [path for path in _managed_paths(disk) if path not in {*binaries.values(), *texts, *links}]
    if not check_mode:
        for archive in downloads.values():
            files.make_directory(disk.path(TOOLS))
            os.chmod(charts.obtain(archive, [disk.path(TOOLS)]), 0o755)  # noqa: S103 - a program for all users
        for path in writes:
            mode = 0o755 if path == WRAPPER else 0o644
            files.replace(disk.path(path), texts[path].encode(), partial(os.chmod, mode=mode))
        for link in relinks:
            files.make_directory(os.path.dirname(disk.path(link)))
            disk.remove(link)
            os.symlink(links[link], disk.path(link))
        for path in obsolete:
            disk.clear(path)
        disk.remove_if_empty(TOOLS)
    steps = {"write": writes, "install": relinks, "remove": obsolete}
    return [f"{verb} {path}" for verb, paths in steps.items() for path in paths]


def remove(disk: Disk, check_mode: bool) -> list[str]:
    """Undo `install`. Return the steps."""
    return install(disk, {}, check_mode)


def _managed_paths(disk: Disk) -> list[str]:
    """Binaries come last, so that the next run can finish an interrupted removal."""
    if not disk.exists(TOOLS):
        return []
    completions = {f"{COMPLETIONS}/{name}": _COMPLETION.format(name) for name in (*LINKS, "kubectl")}
    return [
        *(link for link in LINKS.values() if _is_managed(disk, link)),
        *(path for path, text in completions.items() if disk.read(path) == text),
        *(f"{TOOLS}/{name}" for name in disk.names(TOOLS)),
    ]


def _is_managed(disk: Disk, link: str) -> bool:
    return _target(disk, link).startswith(f"{TOOLS}/")


def _target(disk: Disk, link: str) -> str:
    try:
        return os.readlink(disk.path(link))
    except OSError:
        return ""
