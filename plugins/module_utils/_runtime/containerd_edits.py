# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds manual changes in containerd's config.toml, such as the runtime that the NVIDIA Container Toolkit adds.

The file contains a checksum of what the role wrote. If it no longer matches, the settings that workloads depend on
count as manual changes: runtimes, storage, registries and imports. Tools also write hundreds of defaults, which are
ignored. Python 3.9 has no TOML parser, so this parses only what such tools write: tables and ``key = value`` lines.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase

from .._core.module import Json
from .._host.files import HIDDEN
from .._host.runtime import CONTAINERD

Path = tuple[str, ...]

DROP_INS = "/etc/containerd/conf.d/*.toml"
_RUNTIME = ("plugins", "io.containerd.cri.v1.runtime", "containerd")
_IMAGES = ("plugins", "io.containerd.cri.v1.images")
_VERSION_2 = ("plugins", "io.containerd.grpc.v1.cri")
SNAPSHOTTER = (*_IMAGES, "snapshotter")
REGISTRIES = (*_IMAGES, "registry", "configs")
SYSTEMD_CGROUP = (*_RUNTIME, "runtimes", "runc", "options", "SystemdCgroup")
#: The settings that name containerd's directories, with their defaults. A run preserves them.
DIRECTORIES = {"root": CONTAINERD.data_directory, "state": "/run/containerd"}
# Each setting maps to its default values, or to None if it is ignored. The first match wins; * matches any key.
_TRACKED_SETTINGS: Mapping[Path, tuple[object, ...] | None] = {
    **{(key,): (default,) for key, default in DIRECTORIES.items()},
    SNAPSHOTTER: ("overlayfs",),
    (*REGISTRIES, "*"): (),
    (*_RUNTIME, "default_runtime_name"): ("runc",),
    (*_RUNTIME, "runtimes", "runc", "options", "BinaryName"): ("", "runc"),
    (*_RUNTIME, "runtimes", "runc"): None,
    (*_RUNTIME, "runtimes", "*"): (),
}
_CHECKSUM = re.compile(r"^# Checksum of the settings as they were written: (\w{16})\n", re.MULTILINE)
# The container_runtime role omits the same lines from the checksum, so this pattern must not change.
_CREDENTIAL = re.compile(r"^(password|auth|identitytoken) = .*", re.MULTILINE)
_KEY_PART = re.compile(r"\"([^\"]*)\"|'([^']*)'|([\w-]+)")
_STRING = re.compile(r"\"(?:[^\"\\]|\\.)*\"|'[^']*'")
_ITEMS = rf"(?:{_STRING.pattern}|[^\]}}\"'])*"
_PAIR = rf"(?P<key>[\w\"'. -]+?)[ \t]*=[ \t]*(?P<value>\[{_ITEMS}\]|\{{{_ITEMS}\}}|{_STRING.pattern}|[\w.+-]+)"
_STATEMENT = re.compile(rf"^[ \t]*(?:\[(?P<table>[^\[\]\n]+)\]|{_PAIR})", re.MULTILINE)


def manual_settings(text: str) -> Json:
    """The manual settings in the file, in the format of `kube_containerd_config`, with credentials masked."""
    checksum = _CHECKSUM.search(text)
    checksummed = _CREDENTIAL.sub("", text[checksum.end() :]).strip() if checksum else ""
    if checksum and hashlib.sha256(checksummed.encode()).hexdigest().startswith(checksum[1]):
        return {}
    result: Json = {}
    for path, value in _parse_settings(text):
        if path == ("imports",) and isinstance(value, list):
            extra_imports = [pattern for pattern in value if pattern not in (DROP_INS, CONTAINERD.config)]
            result.update({"imports": extra_imports} if extra_imports else {})
        defaults = _TRACKED_SETTINGS.get(_tracked_pattern(path))
        if defaults is not None and value not in defaults:
            _set_nested(result, path, HIDDEN if path[-2:-1] == ("auth",) else value)
    return result


def lost_settings(edits: Mapping[str, object], config: Json) -> Json:
    """The manual settings that would be lost if the file were written with this `kube_containerd_config`."""
    kept = {_setting_of(_to_version_3(path)) for path, _value in _flatten(config)}
    result: Json = {}
    for path, value in _flatten(edits):
        if path == ("imports",) and isinstance(value, list):
            extra_imports = [pattern for pattern in value if pattern not in (config.get("imports") or ())]
            result.update({"imports": extra_imports} if extra_imports else {})
        elif _setting_of(path) not in kept and path[0] not in DIRECTORIES and path != SNAPSHOTTER:
            _set_nested(result, path, value)
    return result


def settings(text: str) -> dict[Path, object]:
    """All settings by their path. Those in _TRACKED_SETTINGS have that of config version 3."""
    return dict(_parse_settings(text))


def top_level_settings(text: str) -> Json:
    """The settings that are in no table."""
    return {path[0]: value for path, value in _parse_settings(text) if len(path) == 1}


def is_managed(text: str) -> bool:
    """Whether the container_runtime role wrote the file. It may have been edited since."""
    return bool(_CHECKSUM.search(text))


def names(edits: Mapping[str, object]) -> list[str]:
    """Short names of these settings for a message, such as ``runtimes.nvidia`` or ``root``."""
    entries = dict.fromkeys(_setting_of(path) for path, _value in _flatten(edits))
    return [".".join(entry[len(_RUNTIME) :] if entry[:3] == _RUNTIME else entry[2:] or entry) for entry in entries]


def _tracked_pattern(path: Path) -> Path:
    """The first pattern in _TRACKED_SETTINGS that the path starts with, or ()."""
    return next(
        (entry for entry in _TRACKED_SETTINGS if len(path) >= len(entry) and all(map(fnmatchcase, path, entry))), ()
    )


def _setting_of(path: Path) -> Path:
    """The setting that a value belongs to. A whole runtime or registry counts as one setting."""
    return path[: len(_tracked_pattern(path) or path)]


def _to_version_3(path: Path) -> Path:
    """Translate a path from config version 1 or 2, which have a single plugin for runtimes and images."""
    if path[:2] not in (_VERSION_2, ("plugins", "cri")):
        return path
    if path[2:3] == ("registry",) or path[2:] == ("containerd", "snapshotter"):
        return (*_IMAGES, *(path[3:] if path[2] == "containerd" else path[2:]))
    return (*_RUNTIME[:2], *path[2:])


def _flatten(table: Mapping[str, object], prefix: Path = ()) -> Iterator[tuple[Path, object]]:
    for key, value in table.items():
        if isinstance(value, Mapping):
            yield from _flatten(value, (*prefix, key))
        else:
            yield (*prefix, key), value


def _parse_settings(text: str) -> Iterator[tuple[Path, object]]:
    table: Path = ()
    for statement in _STATEMENT.finditer(text):
        if statement["table"]:
            table = _parse_key(statement["table"])
            continue
        key, value = (*table, *_parse_key(statement["key"])), statement["value"]
        inline = re.finditer(_PAIR, value[1:-1]) if value.startswith("{") else None
        for path, item in (
            [((*key, *_parse_key(entry["key"])), entry["value"]) for entry in inline] if inline else [(key, value)]
        ):
            yield _to_version_3(path), _parse_value(item)


def _parse_key(dotted: str) -> Path:
    return tuple("".join(groups) for groups in _KEY_PART.findall(dotted))


def _parse_value(text: str) -> object:
    """A scalar, or a list of strings."""
    if text.startswith("["):
        return [_parse_value(item) for item in _STRING.findall(text)]
    try:
        return json.loads(text)
    except ValueError:
        return text.strip("'\"")


def _set_nested(target: Json, path: Path, value: object) -> None:
    for key in path[:-1]:
        target = target.setdefault(key, {})
    target[path[-1]] = value
