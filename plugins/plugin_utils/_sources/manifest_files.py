# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads and validates the files of kube_manifests. Messages never quote a file, because it may contain Secrets."""

from __future__ import annotations

import os
from collections.abc import Iterator
from typing import cast

import yaml
from ansible.parsing.dataloader import DataLoader

from ...module_utils._api.kubectl import parse_stream
from ...module_utils._core.errors import QuorumError
from .._checks.common import nested
from .._inventory import reading
from .._inventory.model import Inventory, RawInventory, Source
from .._plan import bootstrap
from . import file_sources, lookalikes

MAX_BYTES = 32 << 20
_LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)
_NULLS = ("", "~", "null", "Null", "NULL")


def read(raw: RawInventory, loader: DataLoader) -> dict[str, Source]:
    """The files of kube_manifests, and those of kube_network_manifests, which are not validated here."""

    def paths(name: str) -> set[str]:
        return {path for values in raw.values.values() for path in reading.strings(values, name)}

    sources = {path: file_sources.read_file(path, loader, MAX_BYTES) for path in paths("kube_network_manifests")}
    return sources | {path: _validated(path, loader) for path in paths("kube_manifests")}


def _validated(path: str, loader: DataLoader) -> Source:
    source = file_sources.read_file(path, loader, MAX_BYTES)
    if source.problem and ("*" in path or os.path.isdir(path)):
        return Source(problem="is a directory or a pattern; query('fileglob', PATTERN) | sort lists its files")
    return Source(source.text, source.problem or problem(source.text))


def problem(text: str) -> str:
    """Why the text is not a manifest, "" if it is one."""
    try:
        documents = [one for one in _documents(text) if one]
    except yaml.YAMLError as error:
        if cause := lookalikes.cause_of_syntax_error(text):
            return f"is not valid YAML: line {cause.line} {cause.problem}"
        mark = getattr(error, "problem_mark", None)
        hint = " (templates are not rendered)" if "{{" in text or "{%" in text else ""
        return "is not valid YAML" + (f" in line {mark.line + 1}" if mark else "") + hint
    for number, document in enumerate(documents, 1):
        fields = document if isinstance(document, dict) else {}
        if str(fields.get("apiVersion")).startswith("kustomize.config.k8s.io/"):
            return "is a kustomization, which kubectl kustomize has to render first"
        is_list = str(fields.get("kind")).endswith("List") and "items" in fields
        items = (fields["items"] or []) if is_list else None
        for item in items if isinstance(items, list) else [fields]:
            for field in ("apiVersion", "kind", "metadata.name"):
                if not nested(item, *field.split(".")):
                    return f"has no {field} in document {number}"
    return "" if documents else "contains no objects"


def _documents(text: str) -> list[object]:
    """Parse a JSON or YAML stream. PyYAML's loaders reject a reused anchor and a plain `=`, which kubectl accepts."""
    try:
        return list(parse_stream(text))
    except QuorumError:
        events = yaml.parse(text, _LOADER)
        return [_value(next(events), events, {}) for event in events if isinstance(event, yaml.DocumentStartEvent)]


def _value(event: yaml.Event, events: Iterator[yaml.Event], anchors: dict[str | None, object]) -> object:
    """The value that starts with `event`. Scalars are strings or None."""
    value: object
    if isinstance(event, yaml.ScalarEvent):
        value = None if not event.style and event.value in _NULLS else event.value
    elif isinstance(event, yaml.CollectionStartEvent):
        items = []
        while not isinstance(inner := next(events), yaml.CollectionEndEvent):
            items.append(_value(inner, events, anchors))
        value = _mapping(event, items) if isinstance(event, yaml.MappingStartEvent) else items
    elif isinstance(event, yaml.AliasEvent) and event.anchor in anchors:
        return anchors[event.anchor]
    else:
        raise yaml.MarkedYAMLError(problem="undefined alias", problem_mark=cast("yaml.Mark", event.start_mark))
    anchors[event.anchor] = value
    return value


def _mapping(start: yaml.Event, items: list[object]) -> dict[object, object]:
    """A dict of alternating keys and values, with its merge key resolved."""
    if any(isinstance(key, list | dict) for key in items[::2]):
        raise yaml.MarkedYAMLError(problem="invalid key", problem_mark=cast("yaml.Mark", start.start_mark))
    mapping = dict(zip(items[::2], items[1::2], strict=True))
    merged = mapping.pop("<<", [])
    for base in merged if isinstance(merged, list) else [merged]:
        mapping = base | mapping if isinstance(base, dict) else mapping
    return mapping


def contents(inventory: Inventory) -> list[str]:
    """The contents of kube_manifests and kube_network_manifests. Inventory validation reports a missing file."""
    texts = bootstrap.manifest_texts(inventory)
    if inventory.text("kube_network_plugin") != "manifests":
        return texts
    for path in inventory.strings("kube_network_manifests"):
        with open(path, encoding="utf-8") as stream:
            texts.append(stream.read())
    return texts
