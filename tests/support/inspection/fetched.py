# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find what hosts downloaded, from the mirror's access log, containerd and apt."""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from datetime import datetime

_REQUEST = re.compile(r'^(\S+) - - \[([^]]+)\] "GET (\S+) \S+" 200 ', re.MULTILINE)
_INDEX = re.compile(r"/(InRelease|Release(\.gpg)?|(Packages|Translation-\w+)(\.\w+)?|by-hash/.+)$")
_INSTALLED = re.compile(r"^Install: (.*)$", re.MULTILINE)
_PACKAGE = re.compile(r"([^\s:]+):\S+ \(([^)]*)\)")


def paths(log: str, hosts: Collection[str], since: float) -> set[str]:
    """The paths that these addresses downloaded since that time, except apt's package indexes."""
    found = {
        path
        for host, time, path in _REQUEST.findall(log)
        if host in hosts and datetime.strptime(time, "%d/%b/%Y %H:%M:%S").timestamp() >= since
    }
    return {path for path in found if not _INDEX.search(path)}


def package(path: str) -> str:
    """The name of the package in this file, "" if it is none."""
    return path.rpartition("/")[2].partition("_")[0] if path.endswith(".deb") else ""


def asked_for(history: str) -> set[str]:
    """The explicitly installed packages in apt's history.log."""
    lines = _INSTALLED.findall(history)
    return {name for line in lines for name, version in _PACKAGE.findall(line) if "automatic" not in version}


def images(answer: str) -> set[str]:
    """The names of the images that a host has, from `crictl images -o json`."""
    return {name for one in json.loads(answer)["images"] for name in one["repoTags"] or one["repoDigests"]}
