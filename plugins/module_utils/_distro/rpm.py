# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Queries rpm's database and compares rpm versions."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner

_TOKEN = re.compile(r"\d+|[A-Za-z]+|[~^]")
_TILDE, _END, _CARET, _LETTERS, _NUMBER = range(5)
# Running processes keep the old versions of these until the next boot.
_NEED_REBOOT = ("dbus", "dbus-broker", "glibc", "linux-firmware", "microcode_ctl", "systemd")


def sort_key(version: str) -> list[tuple[int, int, str]]:
    """A key that orders ``[EPOCH:]VERSION-RELEASE`` as rpm does."""
    epoch, _colon, rest = version.rpartition(":")
    key = []
    for part in (epoch or "0", *rest.split("-")):
        for token in _TOKEN.findall(part):
            kind = {"~": _TILDE, "^": _CARET}.get(token, _LETTERS)
            key.append((_NUMBER, int(token), "") if token.isdigit() else (kind, 0, token))
        key.append((_END, 0, ""))
    return key


def parse_versions(text: str) -> dict[str, list[str]]:
    """The values of each name in lines of the form ``NAME<tab>VALUE``, highest first."""
    found: dict[str, set[str]] = {}
    for name, version in re.findall(r"^(\S+)\t(\S+)$", text, re.MULTILINE):
        found.setdefault(name, set()).add(version.removeprefix("0:"))
    return {name: sorted(values, key=sort_key, reverse=True) for name, values in found.items()}


def query(runner: Runner, names: Sequence[str], tag: str = "EVR") -> dict[str, list[str]]:
    """The versions, or another tag, of those packages that are installed."""
    if not names:
        return {}
    result = runner.run(["rpm", "--query", f"--queryformat=%{{NAME}}\\t%{{{tag}}}\\n", *names], timeout=60)
    # The exit status counts the missing packages. With an unreadable database, all are reported as missing.
    if not result.stdout or "error: cannot open" in result.stderr:
        raise QuorumError("E2416", f"rpm --query failed: {result.reason()}", "check the database with rpm --verifydb")
    return parse_versions(result.stdout)


def is_kernel(name: str) -> bool:
    """Whether the package is part of a kernel. Several versions of it are installed side by side."""
    return bool(re.fullmatch(r"kernel(-64k|-rt|-debug)*(-core|-devel|-modules.*|-uki-virt)?", name))


def parse_kernel(release: str) -> tuple[str, str]:
    """The package name and version of a kernel release such as ``6.12.0-55.el10_0.aarch64+64k``."""
    build, _plus, flavor = release.partition("+")
    return f"kernel-{flavor}" if flavor else "kernel", build.rpartition(".")[0]


def reboot_reason(runner: Runner, disk: Disk, running_kernel: str) -> str:
    """Does not use ``dnf needs-restarting``, which is a plugin that a host may lack."""
    kernel, running = parse_kernel(running_kernel)
    newest = query(runner, [f"{kernel}-core"]).get(f"{kernel}-core", [running])[0]
    if sort_key(newest) > sort_key(running):
        return f"kernel {newest} is installed, but {running} is running"
    times = query(runner, _NEED_REBOOT, "INSTALLTIME")
    updated = [name for name, values in times.items() if int(values[0]) > _init_started(disk)]
    return f"requested by {', '.join(updated)}" if updated else ""


def _init_started(disk: Disk) -> float:
    booted = int(disk.read("/proc/stat").partition("btime ")[2].split()[0])
    return booted + int(disk.read("/proc/1/stat").rpartition(")")[2].split()[19]) / os.sysconf("SC_CLK_TCK")
