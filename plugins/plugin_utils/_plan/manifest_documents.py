# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parses manifests as kubectl does."""

from collections.abc import Iterator
from typing import cast

import yaml
from ansible.module_utils.common.yaml import SafeLoader

from ...module_utils._api.kubectl import parse_stream
from ...module_utils._core.errors import QuorumError

_NULLS = ("", "~", "null", "Null", "NULL")


def parse(text: str) -> list[object]:
    """Parse a JSON or YAML stream. PyYAML's loaders reject a reused anchor and a plain `=`, which kubectl accepts."""
    try:
        return list(parse_stream(text))
    except QuorumError:
        events = yaml.parse(text, SafeLoader)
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
