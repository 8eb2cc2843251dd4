# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""`Unknown`, the value of a fact that could not be gathered, and the conversion of facts to and from JSON.

A record is a dataclass or a TypedDict. If a dataclass has a field `failed`, that field maps the name of each failed
probe to its error, which becomes the reason of the `Unknown`.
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

    It is falsy, so `fact or default` and `if fact:` treat an unknown fact like an empty one.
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

    - `key`: the JSON key (default: the field name)
    - `probe`: the probe's name in `failed` (default: the key)
    - `empty`: the JSON value for `Unknown` and None
    - `requires`: the key of a flag that must be true for the probe to run
    """
    return {"json": _Format(key, probe, empty, requires)}


@cache
def _formats(cls: type) -> dict[str, _Format]:
    declared = {field.name: field.metadata.get("json", _Format()) for field in fields(cls)}
    return {
        name: spec._replace(key=spec.key or name, probe=spec.probe or spec.key or name)
        for name, spec in declared.items()
    }


def to_json(record: object) -> dict[str, object]:
    cls: type = type(record)
    return {spec.key: _encode(getattr(record, name), spec.empty) for name, spec in _formats(cls).items()}


def _encode(value: object, empty: object = None) -> object:
    if value is None or isinstance(value, Unknown):
        return empty
    if is_dataclass(value):
        return to_json(value)
    if isinstance(value, Mapping):
        return {key: _encode(item) for key, item in value.items()}
    return [_encode(item) for item in value] if isinstance(value, (list, tuple)) else value


def from_json(cls: type[Record], data: object) -> Record:
    """Decode JSON into a record. A missing value gets the field's default, and one of the wrong type becomes empty.

    For the controller only: it evaluates annotations that Python 3.9 does not support.
    """
    return cast("Record", _decoder(cast("type", cls))(data))


@cache
def _decoder(cls: type) -> _Decoder:
    origin, arguments = get_origin(cls) or cls, get_args(cls)
    if origin is Literal:
        return lambda value: value
    if type(None) in arguments or Unknown in arguments:
        decode_present = _decoder(next(one for one in arguments if one not in (type(None), Unknown)))
        absent = None if type(None) in arguments else NOT_REPORTED
        return lambda value: absent if value is None else decode_present(value)
    if origin in (list, tuple, Sequence):
        decode_item, sequence_type = _decoder(arguments[0]), list if origin is list else tuple
        return lambda value: sequence_type(map(decode_item, value if isinstance(value, (list, tuple)) else ()))
    if origin in (dict, Mapping):
        decode_item = _decoder(arguments[1])
        return lambda value: {key: decode_item(one) for key, one in _mapping(value).items()}
    if cls in (str, bool, int, float):
        json_types = (int, float) if cls is float else cls
        return lambda value: value if isinstance(value, json_types) else cls()
    if is_dataclass(cls):
        return _dataclass_decoder(cls)
    if hasattr(cls, "__required_keys__"):
        return _typed_dict_decoder(cls, cls.__required_keys__)
    return lambda value: value


def _typed_dict_decoder(cls: type, required: frozenset[str]) -> _Decoder:
    decoders = {key: _decoder(hint) for key, hint in get_type_hints(cls).items()}

    def decode(value: object) -> object:
        data = _mapping(value)
        return {key: read(data.get(key)) for key, read in decoders.items() if key in data or key in required}

    return decode


def _dataclass_decoder(cls: type) -> _Decoder:
    hints = get_type_hints(cls)
    required = {field.name for field in fields(cls) if field.default is field.default_factory is MISSING}
    can_fail = {name for name, hint in hints.items() if Unknown in get_args(hint)}

    def decode(value: object) -> object:
        data, values = _mapping(value), dict[str, object]()
        for name, spec in _formats(cls).items():
            raw = data.get(spec.key)
            is_empty = raw is None or raw == spec.empty
            reason = _unknown_reason(data, spec) if is_empty and name in can_fail else ""
            if reason:
                values[name] = Unknown(reason)
            elif spec.key in data or name in required:
                is_none = is_empty and type(None) in get_args(hints[name])
                values[name] = None if is_none else _decoder(hints[name])(raw)
        return cls(**values)

    return decode


def _unknown_reason(data: Mapping[str, object], field: _Format) -> str:
    skipped = f"{field.requires} is false" if field.requires and not data.get(field.requires) else ""
    return str(_mapping(data.get("failed")).get(field.probe, skipped))


def _mapping(value: object) -> Mapping[str, object]:
    return value if isinstance(value, Mapping) else {}
