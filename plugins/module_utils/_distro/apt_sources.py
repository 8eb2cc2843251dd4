# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Disables other sources entries for the repositories of this collection (sources.list(5)).

apt fails if a repository has two entries with different keys. So the other entry is commented out, and restored when
the collection's entry is removed.
"""

from __future__ import annotations

import itertools
import re

from .._core.disk import Disk
from .._core.errors import QuorumError
from .apt import key_path, sources_path
from .package_manager import KUBERNETES, Repository

DIRECTORY = "/etc/apt/sources.list.d"

DISABLED = "#quorum.kubernetes has its own entry# "
"""The prefix of each line that was commented out."""

_LINE = re.compile(r"\s*(?P<types>deb|deb-src)\s+(?:\[[^]]*\]\s*)?(?P<uris>\S+)\s+(?P<suites>\S+)(?P<components>[^#]*)")
_KUBERNETES = re.compile(r"core:?/stable:?/v1\.\d+/deb |addons:?/cri-o:?/| kubernetes-xenial$")
_FIELD = re.compile(r"^(Types|URIs|Suites|Components|Enabled):((?:.*\n?)(?:[ \t].*\n?)*)", re.IGNORECASE | re.MULTILINE)

Target = tuple[str, str, str, str]


def files(disk: Disk) -> list[str]:
    """The sources files that apt reads."""
    names = [name for name in disk.names(DIRECTORY) if name.endswith((".list", ".sources"))]
    return ["/etc/apt/sources.list", *(f"{DIRECTORY}/{name}" for name in names)]


def disable_entries(path: str, text: str, repository: Repository) -> str:
    """Comment out this repository's entries in the text of a sources file. The managed file is returned unchanged.

    Raises QuorumError if such an entry also lists other URIs, suites, types or components.
    """
    if path == sources_path(repository.name):
        return text
    managed = _targets("deb", " ".join(repository.uris), " ".join(repository.suites), " ".join(repository.components))
    result = []
    for entry in _entries(path, text):
        targets = _entry_targets(path, entry)
        if {target[1:3] for target in targets} & {target[1:3] for target in managed}:
            if targets - managed:
                extra = " ".join(part for part in sorted(targets - managed)[0] if part)
                fix = f"move '{extra}' to a separate entry with Signed-By {key_path(repository.name)}, or remove it"
                raise QuorumError(
                    "E2424",
                    f"the apt entry for {repository.uris[0]} in {path} cannot be replaced because it also lists "
                    "other sources",
                    fix,
                )
            entry = "".join(f"{DISABLED}{line}" for line in entry.splitlines(keepends=True))
        result.append(entry)
    return "".join(result)


def without_old_kubernetes(path: str, text: str) -> str:
    """A sources file without unmanaged entries of Kubernetes' repositories, which had CRI-O too until 2025.

    Old ones have expired keys, or their server is shut down.
    """

    def is_old(entry: str) -> bool:
        targets = _entry_targets(path, entry)
        return bool(targets) and all(_KUBERNETES.search(f"{uri} {suite}") for _type, uri, suite, _part in targets)

    return text if path == sources_path(KUBERNETES) else "".join(itertools.filterfalse(is_old, _entries(path, text)))


def restore_entries(text: str) -> str:
    """Undo `disable_entries`."""
    return re.sub(f"^{re.escape(DISABLED)}", "", text, flags=re.MULTILINE)


def _entries(path: str, text: str) -> list[str]:
    """Split a file into lines (.list), or into stanzas and the blank lines between them (.sources)."""
    lines = text.splitlines(keepends=True)
    if path.endswith(".list"):
        return lines
    return ["".join(part) for _blank, part in itertools.groupby(lines, lambda line: not line.strip())]


def _entry_targets(path: str, entry: str) -> set[Target]:
    if path.endswith(".list"):
        line = _LINE.match(entry)
        return _targets(**line.groupdict()) if line else set()
    uncommented = "".join(line for line in entry.splitlines(keepends=True) if not line.startswith("#"))
    fields = {name.lower(): value for name, value in _FIELD.findall(uncommented)}
    if fields.pop("enabled", "").strip().lower() in ("no", "false", "without", "off", "disable"):
        return set()
    return _targets(*(fields.get(name, "") for name in ("types", "uris", "suites", "components")))


def _targets(types: str, uris: str, suites: str, components: str) -> set[Target]:
    """Every combination of type, URI, suite and component in an entry. A flat repository has no components."""
    urls = [uri.rstrip("/") for uri in uris.split()]
    return set(itertools.product(types.split(), urls, suites.split(), components.split() or [""]))
