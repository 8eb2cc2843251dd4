# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Settings that somebody added to containerd's config.toml, such as the NVIDIA Container Toolkit's runtime; pure.

The file has the checksum of what the role wrote. If that no longer matches, the settings that workloads depend on count
as manual: runtimes, storage, registries and imports. Tools also write hundreds of defaults, which are ignored. Hosts
have no TOML parser, so this reads what tools and manuals write: tables, and ``key = value``.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from typing import Any

from ..core.module import Json

Path = tuple[str, ...]

DROP_INS = "/etc/containerd/conf.d/*.toml"
HIDDEN = "(hidden)"
_RUNTIME = ("plugins", "io.containerd.cri.v1.runtime", "containerd")
_IMAGES = ("plugins", "io.containerd.cri.v1.images")
_VERSION_2 = ("plugins", "io.containerd.grpc.v1.cri")
# Where a setting is, and its values that need no line in the inventory. The first match counts; * is any name.
_WATCHED: Mapping[Path, tuple[object, ...] | None] = {
    ("root",): ("/var/lib/containerd",),
    ("state",): ("/run/containerd",),
    (*_IMAGES, "snapshotter"): ("overlayfs",),
    (*_IMAGES, "registry", "configs", "*"): (),
    (*_RUNTIME, "default_runtime_name"): ("runc",),
    (*_RUNTIME, "runtimes", "runc", "options", "BinaryName"): ("", "runc"),
    (*_RUNTIME, "runtimes", "runc"): None,
    (*_RUNTIME, "runtimes", "*"): (),
}
_CHECKSUM = re.compile(r"^# Checksum of the settings as they were written: (\w{16})\n", re.MULTILINE)
_CREDENTIAL = re.compile(r"^(password|auth|identitytoken) = .*", re.MULTILINE)
_KEY_PART = re.compile(r"\"([^\"]*)\"|'([^']*)'|([\w-]+)")
_STRING = re.compile(r"\"(?:[^\"\\]|\\.)*\"|'[^']*'")
_INSIDE = rf"(?:{_STRING.pattern}|[^\]}}\"'])*"
_PAIR = rf"(?P<key>[\w\"'. -]+?)[ \t]*=[ \t]*(?P<value>\[{_INSIDE}\]|\{{{_INSIDE}\}}|{_STRING.pattern}|[\w.+-]+)"
_STATEMENT = re.compile(rf"^[ \t]*(?:\[(?P<table>[^\[\]\n]+)\]|{_PAIR})", re.MULTILINE)


def manual(text: str) -> Json:
    """The manual settings of the file, in the form of `kube_containerd_config`. Credentials are left out."""
    checksum = _CHECKSUM.search(text)
    covered = _CREDENTIAL.sub("", text[checksum.end() :]).strip() if checksum else ""
    if checksum and hashlib.sha256(covered.encode()).hexdigest().startswith(checksum[1]):
        return {}
    found: Json = {}
    for path, value in _settings(text):
        if path == ("imports",) and isinstance(value, list):
            others = [pattern for pattern in value if pattern not in (DROP_INS, "/etc/containerd/config.toml")]
            found.update({"imports": others} if others else {})
        for pattern, defaults in _WATCHED.items():
            if len(path) >= len(pattern) and all(map(fnmatchcase, path, pattern)):
                if defaults is not None and value not in defaults:
                    _put(found, path, HIDDEN if path[-2:-1] == ("auth",) else value)
                break
    return found


def dropped(edits: Mapping[str, Any], config: Mapping[str, Any]) -> Json:
    """The part of `manual`'s result that is lost if the file is written with this `kube_containerd_config`."""
    wanted = {path for path, _value in _leaves(config)}
    units = {_unit(path) for path in map(_in_version_3, wanted)}
    found: Json = {}
    for path, value in _leaves(edits):
        if path == ("imports",):
            others = [pattern for pattern in value if pattern not in (config.get("imports") or ())]
            found.update({"imports": others} if others else {})
        elif _unit(path) not in units:
            _put(found, path, value)
    return found


def names(edits: Mapping[str, Any]) -> list[str]:
    """These settings for a message: ``runtimes.nvidia``, ``root``."""
    units = dict.fromkeys(_unit(path) for path, _value in _leaves(edits))
    return [".".join(one[len(_RUNTIME) :] if one[:3] == _RUNTIME else one[2:] or one) for one in units]


def _unit(path: Path) -> Path:
    """The setting that a value belongs to. A runtime or a registry counts as one setting."""
    patterns = (one for one in _WATCHED if len(path) >= len(one) and all(map(fnmatchcase, path, one)))
    return path[: len(next(patterns, path))]


def _in_version_3(path: Path) -> Path:
    """Version 2 of the format has one plugin for runtimes and images."""
    if path[:2] != _VERSION_2:
        return path
    if path[2:3] == ("registry",) or path[2:] == ("containerd", "snapshotter"):
        return (*_IMAGES, *(path[3:] if path[2] == "containerd" else path[2:]))
    return (*_RUNTIME[:2], *path[2:])


def _leaves(table: Mapping[str, Any], prefix: Path = ()) -> Iterator[tuple[Path, Any]]:
    for key, value in table.items():
        if isinstance(value, Mapping):
            yield from _leaves(value, (*prefix, key))
        else:
            yield (*prefix, key), value


def _settings(text: str) -> Iterator[tuple[Path, Any]]:
    table: Path = ()
    for statement in _STATEMENT.finditer(text):
        if statement["table"]:
            table = _path(statement["table"])
            continue
        key, value = (*table, *_path(statement["key"])), statement["value"]
        inline = re.finditer(_PAIR, value[1:-1]) if value.startswith("{") else None
        for path, item in [((*key, *_path(one["key"])), one["value"]) for one in inline] if inline else [(key, value)]:
            yield _in_version_3(path), _value(item)


def _path(dotted: str) -> Path:
    return tuple("".join(groups) for groups in _KEY_PART.findall(dotted))


def _value(text: str) -> Any:
    """A scalar, or a list of strings."""
    if text.startswith("["):
        return [_value(item) for item in _STRING.findall(text)]
    try:
        return json.loads(text)
    except ValueError:
        return text.strip("'\"")


def _put(target: Json, path: Path, value: Any) -> None:
    for key in path[:-1]:
        target = target.setdefault(key, {})
    target[path[-1]] = value
