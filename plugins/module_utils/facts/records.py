# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""`Unknown`, the value of a fact that could not be gathered, and the conversion of facts to and from JSON.

A record is a dataclass or a TypedDict. A dataclass with a field `failed` keeps the reason of each `Unknown` there, by
the name of its probe.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import MISSING, dataclass, fields, is_dataclass
from functools import cache
from typing import Literal, NamedTuple, TypeVar, cast, get_args, get_origin, get_type_hints

Record = TypeVar("Record")
_Decoder = Callable[[object], object]


@dataclass(frozen=True)
class Unknown:
    """A fact that could not be gathered.

    It is false, so `fact or default` and `if fact:` handle it where an unknown fact may be treated like an empty one.
    """

    reason: str

    def __bool__(self) -> Literal[False]:
        return False


NOT_REPORTED = Unknown("not reported")


class _Format(NamedTuple):
    key: str = ""
    probe: str = ""
    empty: object = None
    requires: str = ""


def json_format(key: str = "", probe: str = "", empty: object = None, requires: str = "") -> dict[str, _Format]:
    """Metadata for a dataclass field whose JSON differs from the default.

    `key` is its key, by default the field's name. `probe` is its name in `failed`, by default the key. `empty` is
    written for `Unknown` and None. `requires` is the key of a flag that must be true for its probe to run.
    """
    return {"json": _Format(key, probe, empty, requires)}


@cache
def _formats(kind: type) -> dict[str, _Format]:
    given = {field.name: field.metadata.get("json", _Format()) for field in fields(kind)}
    return {name: one._replace(key=one.key or name, probe=one.probe or one.key or name) for name, one in given.items()}


def to_json(record: object) -> dict[str, object]:
    """A dataclass as JSON."""
    kind: type = type(record)
    return {one.key: _encode(getattr(record, name), one.empty) for name, one in _formats(kind).items()}


def _encode(value: object, empty: object = None) -> object:
    if value is None or isinstance(value, Unknown):
        return empty
    if is_dataclass(value):
        return to_json(value)
    if isinstance(value, Mapping):
        return {key: _encode(item) for key, item in value.items()}
    return [_encode(item) for item in value] if isinstance(value, (list, tuple)) else value


def from_json(kind: type[Record], data: object) -> Record:
    """The record for this JSON. A value that is missing or has the wrong type becomes the default, or else empty.

    For the controller only: it evaluates annotations that Python 3.9 does not support.
    """
    return cast("Record", _decoder(cast("type", kind))(data))


@cache
def _decoder(kind: type) -> _Decoder:
    origin, arguments = get_origin(kind) or kind, get_args(kind)
    if origin is Literal:
        return lambda value: value
    if type(None) in arguments or Unknown in arguments:
        decode_present = _decoder(next(one for one in arguments if one not in (type(None), Unknown)))
        absent = None if type(None) in arguments else NOT_REPORTED
        return lambda value: absent if value is None else decode_present(value)
    if origin in (list, tuple, Sequence):
        item, sequence = _decoder(arguments[0]), list if origin is list else tuple
        return lambda value: sequence(map(item, value if isinstance(value, (list, tuple)) else ()))
    if origin in (dict, Mapping):
        item = _decoder(arguments[1])
        return lambda value: {key: item(one) for key, one in _mapping(value).items()}
    if kind in (str, bool, int, float):
        accepted = (int, float) if kind is float else kind
        return lambda value: value if isinstance(value, accepted) else kind()
    if is_dataclass(kind):
        return _dataclass_decoder(kind)
    if hasattr(kind, "__required_keys__"):
        return _typed_dict_decoder(kind, kind.__required_keys__)
    return lambda value: value


def _typed_dict_decoder(kind: type, required: frozenset[str]) -> _Decoder:
    decoders = {key: _decoder(hint) for key, hint in get_type_hints(kind).items()}

    def decode(value: object) -> object:
        data = _mapping(value)
        return {key: read(data.get(key)) for key, read in decoders.items() if key in data or key in required}

    return decode


def _dataclass_decoder(kind: type) -> _Decoder:
    hints = get_type_hints(kind)
    required = {field.name for field in fields(kind) if field.default is field.default_factory is MISSING}
    can_fail = {name for name, hint in hints.items() if Unknown in get_args(hint)}

    def decode(value: object) -> object:
        data, values = _mapping(value), dict[str, object]()
        for name, one in _formats(kind).items():
            raw = data.get(one.key)
            is_empty = raw is None or raw == one.empty
            reason = _reason(data, one) if is_empty and name in can_fail else ""
            if reason:
                values[name] = Unknown(reason)
            elif one.key in data or name in required:
                is_none = is_empty and type(None) in get_args(hints[name])
                values[name] = None if is_none else _decoder(hints[name])(raw)
        return kind(**values)

    return decode


def _reason(data: Mapping[str, object], field: _Format) -> str:
    skipped = f"{field.requires} is false" if field.requires and not data.get(field.requires) else ""
    return str(_mapping(data.get("failed")).get(field.probe, skipped))


def _mapping(value: object) -> Mapping[str, object]:
    return value if isinstance(value, Mapping) else {}
