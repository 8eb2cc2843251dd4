# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runtimes and imports that somebody added to containerd's config.toml, such as the NVIDIA Container Toolkit; pure.

The file records in a comment which of them came from the inventory. All others are manual changes. Hosts have no TOML
parser, so this reads what tools write: tables, and one ``key = value`` for each setting.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from ..core.module import Json

DROP_INS = "/etc/containerd/conf.d/*.toml"
RUNTIME_PLUGIN = "io.containerd.cri.v1.runtime"
_RECORD = re.compile(r"^# Runtimes and imports from the inventory: (\[.*\])$", re.MULTILINE)
_KEY_PART = re.compile(r"\"([^\"]*)\"|'([^']*)'|([\w-]+)")
_STRING = re.compile(r"\"(?:[^\"\\]|\\.)*\"|'[^']*'")
_STATEMENT = re.compile(
    r"^[ \t]*(?:\[(?P<table>[^\[\]\n]+)\]|(?P<key>[\w\"'. -]+?)[ \t]*=[ \t]*"
    rf"(?P<value>\[(?:{_STRING.pattern}|[^\]\"'])*\]|{_STRING.pattern}|[\w.+-]+))",
    re.MULTILINE,
)


def manual(text: str) -> Json:
    """The settings of the file that the inventory did not have, in the form of `kube_containerd_config`."""
    record = _RECORD.search(text)
    managed = {"runc", DROP_INS, "/etc/containerd/config.toml", *(_value(record[1]) if record else ())}
    found: Json = {}
    for path, value in _settings(text):
        # Version 2 of the format has the same table in another plugin.
        below = path[3:] if path[:1] == ("plugins",) and path[2:3] == ("containerd",) else ()
        if path == ("imports",) and isinstance(value, list) and set(value) - managed:
            found["imports"] = [pattern for pattern in value if pattern not in managed]
        elif (below[:1] == ("runtimes",) and len(below) > 2 and below[1] not in managed) or (
            below == ("default_runtime_name",) and value not in managed
        ):
            _put(found, ("plugins", RUNTIME_PLUGIN, "containerd", *below), value)
    return found


def dropped(edits: Mapping[str, Any], config: Mapping[str, Any]) -> Json:
    """The part of `manual`'s result that is lost if the file is written with this `kube_containerd_config`."""
    found: Json = {}
    imports = [pattern for pattern in edits.get("imports", ()) if pattern not in (config.get("imports") or ())]
    if imports:
        found["imports"] = imports
    edited, wanted = _runtime_table(edits), _runtime_table(config)
    table = ("plugins", RUNTIME_PLUGIN, "containerd")
    if "default_runtime_name" in edited and "default_runtime_name" not in wanted:
        _put(found, (*table, "default_runtime_name"), edited["default_runtime_name"])
    for name, settings in edited.get("runtimes", {}).items():
        if name not in (wanted.get("runtimes") or {}):
            _put(found, (*table, "runtimes", name), settings)
    return found


def names(edits: Mapping[str, Any]) -> list[str]:
    """What these settings are, for a message."""
    table = _runtime_table(edits)
    default = [f"default runtime {table['default_runtime_name']}"] if "default_runtime_name" in table else []
    runtimes = [f"runtime {name}" for name in table.get("runtimes", ())]
    return [*runtimes, *default, *(f"import {pattern}" for pattern in edits.get("imports", ()))]


def _runtime_table(config: Mapping[str, Any]) -> Mapping[str, Any]:
    table: Any = config
    for key in ("plugins", RUNTIME_PLUGIN, "containerd"):
        table = table.get(key) if isinstance(table, Mapping) else None
    return table if isinstance(table, Mapping) else {}


def _settings(text: str) -> Iterator[tuple[tuple[str, ...], Any]]:
    table: tuple[str, ...] = ()
    for statement in _STATEMENT.finditer(text):
        if statement["table"]:
            table = _path(statement["table"])
        else:
            yield (*table, *_path(statement["key"])), _value(statement["value"])


def _path(dotted: str) -> tuple[str, ...]:
    return tuple("".join(groups) for groups in _KEY_PART.findall(dotted))


def _value(text: str) -> Any:
    """A scalar, or a list of strings."""
    if text.startswith("["):
        return [_value(item) for item in _STRING.findall(text)]
    try:
        return json.loads(text)
    except ValueError:
        return text.strip("'\"")


def _put(target: Json, path: tuple[str, ...], value: Any) -> None:
    for key in path[:-1]:
        target = target.setdefault(key, {})
    target[path[-1]] = value
