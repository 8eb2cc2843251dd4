# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Validates a value against its variable's type, and converts it to that type."""

import re
from collections.abc import Callable, Iterator, Mapping
from decimal import Decimal, InvalidOperation
from typing import Self

from .credentials import masked
from .variables import CIDR_VARIABLES, VERSIONS, Variable

MAX_VALUE_BYTES, MAX_DEPTH = 4 << 20, 100
TOO_LARGE, TOO_DEEP = f"is larger than {MAX_VALUE_BYTES >> 20} MiB", f"is nested more than {MAX_DEPTH} levels deep"

_NUMBER = re.compile(r"-?(0|[1-9][0-9]{0,17})")
_BOOLEANS = {"true": True, "yes": True, "on": True, "false": False, "no": False, "off": False}
_ARG_KEYS = frozenset(("name", "value"))
_TAINT_KEYS = frozenset(("key", "value", "effect"))
_URL_CREDENTIALS = re.compile(r"://[^\s/]+@")
_COMMA_SEPARATED = (*CIDR_VARIABLES, "kube_node_ip", "kube_no_proxy")
_JOINED = ("_key_fingerprint", "_maintenance_hosts", "_remove_hosts", "_rebuild_hosts", "_confirm_powered_off")
_STRING_KEYS = re.compile(r"version|tag$|label|annotation", re.IGNORECASE)
_EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")


class Misread(str):
    """The source text of a value that YAML parses as a date or as an unexpected number.

    `read` is the parsed number. For example, YAML reads 06443 as octal, which is 3363.
    """

    read: int | float | None

    def __new__(cls, text: str, read: int | float | None = None) -> Self:
        misread = super().__new__(cls, text)
        misread.read = read
        return misread


class WrongType(Exception):
    """A value of the wrong type, with the text for the error message."""

    def __init__(self, message: str, fix: str) -> None:
        super().__init__(message)
        self.message = message
        self.fix = fix


def show(value: object, limit: int = 60) -> str:
    """Format a value for a message: on one line, with credentials masked, and truncated to `limit` characters."""
    value = masked(value)
    shown = _URL_CREDENTIALS.sub("://(hidden)@", f"'{value}'" if isinstance(value, str) else str(value))
    shown = " ".join(shown.split())
    return shown if len(shown) <= limit else shown[: limit - 3] + "..."


def type_name(value: object) -> str:
    """The common name of a YAML value's type."""
    names = ((bool, "boolean"), (str, "string"), (int, "number"), (float, "number"), (list, "list"), (dict, "dict"))
    if value is None:
        return "null"
    return next((name for kind, name in names if isinstance(value, kind)), type(value).__name__)


def typed(variable: Variable, value: object) -> object:
    """Convert a value to the variable's type, or raise WrongType.

    INI files and `-e` produce strings, so `"6443"` counts as a number, `"false"` as a boolean and `"a,b"` as a list.
    An AWX survey passes null for a blank text, a list for a multiple choice, and a final newline for a text area.
    """
    if value is None and may_be_null(variable):
        return ""
    if variable.name in _COMMA_SEPARATED and isinstance(value, list) and value:
        raise WrongType(f"expects a string, {_describe_actual(value)}", f"write '{','.join(map(str, value))}'")
    if variable.name.endswith(_JOINED) and isinstance(value, list):
        return ",".join(_to_string_list(value))
    converted = _CONVERTERS[variable.kind](value)
    if variable.name in VERSIONS:
        return re.sub(r"^v(?=[0-9])", "", str(converted).rstrip("\r\n"))
    return ",".join(map(str.strip, str(converted).split(","))) if variable.name in CIDR_VARIABLES else converted


def may_be_null(variable: Variable) -> bool:
    """Whether null means the same as the default. A secret without a value is more likely a mistake."""
    return variable.default == "" and not variable.secret


def invalid_choice(variable: Variable, value: object) -> object:
    """The value, or the first item of a list, that is not among the choices; None if all are valid."""
    items = value if isinstance(value, list) else [value]
    return next((item for item in items if variable.choices and item not in variable.choices), None)


def misread(value: object, key: str = "") -> Iterator[tuple[str, Misread]]:
    """Every Misread inside the value, each with its key."""
    if isinstance(value, Misread):
        yield key, value
    elif isinstance(value, dict):
        for inner, item in value.items():
            yield from misread(item, str(inner))
    elif isinstance(value, list):
        for item in value:
            yield from misread(item, key)


def as_numbers(variable: Variable, value: object) -> object:
    """Convert each Misread that is merely an alternative spelling, such as 0.90, 1_200 or 0x1F, to its number.

    A Misread is kept if its value changed, or if a string is expected, as for the version 1.30.
    """
    return _as_numbers(value, variable.name) if variable.kind in ("int", "dict", "args") else value


def _as_numbers(value: object, key: str) -> object:
    if _STRING_KEYS.search(key):
        return value
    if isinstance(value, dict):
        flag = str(value.get("name", ""))
        return {inner: _as_numbers(item, flag if inner == "value" else str(inner)) for inner, item in value.items()}
    if isinstance(value, list):
        return [_as_numbers(item, key) for item in value]
    return value.read if isinstance(value, Misread) and _is_same_number(value) else value


def _is_same_number(number: Misread) -> bool:
    if re.fullmatch(r"[-+]?0[xob]\w+", number):  # an explicit base prefix
        return True
    try:
        return Decimal(number.replace("_", "")) == Decimal(str(number.read))
    except InvalidOperation:
        return False


def _describe_actual(value: object) -> str:
    return f"got the {type_name(value)} {show(value)}" if value is not None else "got null"


def _to_string(value: object) -> str:
    if isinstance(value, bool):
        raise WrongType(
            f"expects a string, {_describe_actual(value)}",
            "quote the value: YAML reads yes, no, on and off as booleans",
        )
    if isinstance(value, (list, dict)) or value is None:
        raise WrongType(f"expects a string, {_describe_actual(value)}", "use a quoted string, or unset it")
    return str(value)


def _to_int(value: object) -> int:
    if isinstance(value, int) and not isinstance(value, bool):
        return int(value)
    if isinstance(value, str) and _NUMBER.fullmatch(value):
        return int(value)
    # Do not suggest dropping the unit of 5m or 8G, which would change the meaning.
    digits = re.fullmatch(r"[^0-9]*([0-9]{1,18})(?!\s*[A-Za-z])[^0-9]*", value) if isinstance(value, str) else None
    raise WrongType(
        f"expects a whole number, {_describe_actual(value)}", f"write {int(digits[1]) if digits else 'a whole number'}"
    )


def _to_bool(value: object) -> bool:
    if isinstance(value, bool):
        return value
    if isinstance(value, str) and value.lower() in _BOOLEANS:
        return _BOOLEANS[value.lower()]
    intended = _BOOLEANS.get(str(value).strip(" '\"").lower())
    fix = "use true or false" if intended is None else f"use {str(intended).lower()}"
    raise WrongType(f"expects true or false, {_describe_actual(value)}", fix)


def _to_string_list(value: object) -> list[str]:
    """A list of strings, or a comma-separated string that Ansible's modules read as the same list."""
    if isinstance(value, str):
        parts = [part for text in value.split(",") if (part := text.strip(" '\"[]"))]
        if not parts or value != ",".join(parts):
            fix = f"write '{','.join(parts)}'" if parts else "remove the variable"
            raise WrongType(f"expects a list of strings, {_describe_actual(value)}", fix)
        return parts
    if not isinstance(value, list):
        raise WrongType(f"expects a list of strings, {_describe_actual(value)}", "use a list of strings")
    for item in value:
        if isinstance(item, (bool, list, dict)) or item is None:
            raise WrongType(
                f"expects a list of strings, but contains the {type_name(item)} {show(item)}", "quote each item"
            )
    return [str(item) for item in value]


def _to_dict_list(value: object, keys: frozenset[str], shape: str) -> list[dict[str, object]]:
    if not isinstance(value, list):
        raise WrongType(
            f"expects a list of {shape}, {_describe_actual(value)}", f"define it in a YAML file as a list of {shape}"
        )
    result: list[dict[str, object]] = []
    for item in value:
        if not isinstance(item, dict) or not set(item) <= keys:
            raise WrongType(f"expects a list of {shape}, but contains {show(item)}", f"write each item as {shape}")
        result.append({str(key): part for key, part in item.items()})
    return result


def _to_args(value: object) -> list[dict[str, object]]:
    records = _to_dict_list(value, _ARG_KEYS, "{name: flag, value: text}")
    for record in records:
        if not isinstance(record.get("name"), str) or "value" not in record:
            raise WrongType(
                f"has an item without a name or a value: {show(record)}", "write each item as {name: flag, value: text}"
            )
        if isinstance(record["value"], (list, dict)) or record["value"] is None:
            raise WrongType(f"has a non-string value in {show(record)}", "use a quoted string as the value")
    return [{"name": record["name"], "value": str(record["value"])} for record in records]


def _to_taints(value: object) -> list[dict[str, object]]:
    records = _to_dict_list(value, _TAINT_KEYS, "{key: name, value: text, effect: NoSchedule}")
    for record in records:
        if not isinstance(record.get("key"), str) or record.get("effect") not in _EFFECTS:
            fix = f"give each taint a key and one of the effects {', '.join(_EFFECTS)}"
            raise WrongType(f"has a taint with no key or an invalid effect: {show(record)}", fix)
    return records


def _to_records(value: object) -> list[dict[str, object]]:
    """Check for a list of dicts. Their keys are validated separately. The value may be secret, so it is not shown."""
    if not isinstance(value, list) or not all(isinstance(item, dict) for item in value):
        raise WrongType("expects a list of dicts", "define it in a YAML file, and start each item with a dash")
    return [_to_dict(item) for item in value]


def _to_dict(value: object) -> dict[str, object]:
    if not isinstance(value, Mapping):
        raise WrongType(f"expects a dict, {_describe_actual(value)}", "define it in a YAML file as key: value pairs")
    return {str(key): item for key, item in value.items()}


_CONVERTERS: dict[str, Callable[[object], object]] = {
    "str": _to_string,
    "int": _to_int,
    "bool": _to_bool,
    "list": _to_string_list,
    "args": _to_args,
    "taints": _to_taints,
    "records": _to_records,
    "dict": _to_dict,
}
