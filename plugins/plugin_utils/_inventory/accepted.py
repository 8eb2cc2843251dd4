# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What each Kubernetes release accepts: configuration fields, flags, feature gates and admission plugins."""

import re
from collections.abc import Mapping
from functools import cache
from math import inf
from typing import NamedTuple

from ...module_utils._kubeadm.documents import DURATION
lazy from .kubernetes import CHANGES  # most inventories do not need this large table

Table = Mapping[str, Mapping[str, str]]
"""The value type of each field or flag, by section and name. The data is in kubernetes.py."""

_QUANTITY = r"[+-]?(\d+(\.\d*)?|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?"


class ValueType(NamedTuple):
    """A scalar type. `name` and `example` appear in messages, `form` is a regex, `types` are the YAML types."""

    name: str
    example: str
    form: str
    types: tuple[type, ...]


_DURATION_TYPE = ValueType("a duration", "30s, 4m or 24h", DURATION, (str,))
VALUE_TYPES = {
    "": ValueType("text", "text", r"(?s:.*)", (str,)),
    "bool": ValueType("true or false", "true or false", r"(?i:true|false|t|f)|1|0", (bool,)),
    "int": ValueType("a whole number", "10", r"[+-]?\d+(\.0)?", (int, float)),
    "float": ValueType("a number", "0.5", r"[+-]?\d+(\.\d+)?(e[+-]\d{2,})?", (int, float)),
    "duration": _DURATION_TYPE,
    "duration?": _DURATION_TYPE,
    "quantity": ValueType("a quantity", "500Mi or 2Gi", _QUANTITY, (str, int, float)),
    "size": ValueType("a quantity", "500Mi or 2Gi", _QUANTITY, (str,)),
    "threshold": ValueType("a quantity or a percentage", "500Mi or 10%", rf"{_QUANTITY}%?", (str,)),
}
"""The scalar types of configuration fields and flags, in Go's syntax."""

# Numbers on a command line have more spellings than in YAML: those of strconv.ParseInt with base 0, and of ParseFloat.
_FLAG_FORMS = {
    "int": r"[+-]?(?i:[1-9](_?[0-9])*|0|0o?(_?[0-7])+|0x(_?[0-9a-f])+|0b(_?[01])+)",
    "float": r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?",
}

# The minimum and maximum of each setting. Durations are in seconds.
LIMITS = {
    name: limits
    for names, limits in (
        ("audit-log-maxage audit-log-maxbackup audit-log-maxsize min-request-timeout", (0, inf)),
        ("max-requests-inflight max-mutating-requests-inflight", (0, inf)),
        ("apiserver-count containerLogMaxWorkers maxParallelImagePulls", (1, inf)),
        ("goaway-chance", (0, 0.02)),
        ("eventBurst eventRecordQPS kubeAPIBurst kubeAPIQPS registryBurst registryPullQPS", (0, inf)),
        ("maxOpenFiles maxPods podsPerCore nodeLeaseDurationSeconds conntrack.maxPerCore conntrack.min", (0, inf)),
        ("imageGCHighThresholdPercent imageGCLowThresholdPercent", (0, 100)),
        ("healthzPort port readOnlyPort", (0, 65535)),
        ("iptablesDropBit iptablesMasqueradeBit iptables.masqueradeBit nftables.masqueradeBit", (0, 31)),
        ("containerLogMaxFiles", (2, inf)),
        ("containerLogMonitorInterval", (3, inf)),
        ("cpuCFSQuotaPeriod", (0.001, 1)),
        ("crashLoopBackOff.maxContainerRestartPeriod", (1, 300)),
        ("memoryThrottlingFactor", (0, 1)),
        ("nodeStatusMaxImages", (-1, inf)),
        ("oomScoreAdj", (-1000, 1000)),
    )
    for name in names.split()
}


def is_flag_value(type_name: str, text: str) -> bool:
    """Whether a Kubernetes component can parse the text as a flag of this type."""
    return bool(re.fullmatch(_FLAG_FORMS.get(type_name, VALUE_TYPES[type_name].form), text))


def flag_number(text: str) -> float | None:
    """The value of a numeric flag, None for any other text."""
    if is_flag_value("int", text):
        return int(text, 8 if re.fullmatch("[+-]?0[0-7_]+", text) else 0)
    return float(text) if is_flag_value("float", text) else None


def example(value_type: ValueType, name: str) -> str:
    """A value to suggest for a flag or field. It is the setting's maximum if the usual example could exceed that."""
    highest = LIMITS.get(name, (0, inf))[1]
    if value_type is _DURATION_TYPE:
        return value_type.example if highest == inf else f"{highest}s"
    return str(highest) if highest < 1 else value_type.example


def is_of_type(type_names: str, value: object) -> bool:
    """Whether a YAML value has this type. `type_names` separates alternatives with `|`."""
    return any(_matches_type(VALUE_TYPES[name], value) for name in type_names.split("|"))


def _matches_type(value_type: ValueType, value: object) -> bool:
    has_type = isinstance(value, value_type.types) and isinstance(value, bool) == (value_type.types == (bool,))
    return has_type and bool(re.fullmatch(value_type.form, str(value)))


@cache
def accepted(minor: str) -> Table:
    """The fields and flags that a minor release such as ``1.37`` accepts; empty for an unknown release."""
    return replay(CHANGES, minor)


def replay(changes: Mapping[str, Mapping[str, str]], minor: str) -> dict[str, dict[str, str]]:
    """Apply each release's changes in order, up to and including `minor`."""
    table: dict[str, dict[str, str]] = {}
    for release, sections in changes.items() if minor in changes else ():
        for section, entries in sections.items():
            names = table.setdefault(section, {})
            for entry in entries.split():
                name, _colon, type_name = entry.partition(":")
                if name.startswith("-"):
                    del names[name[1:]]
                else:
                    names[name] = type_name
        if release == minor:
            break
    return {section: names for section, names in table.items() if names}


def removed_in(section: str, name: str) -> str:
    """The minor release that removed a name, "" if none did."""
    return next((minor for minor, sections in CHANGES.items() if f"-{name}" in sections.get(section, "").split()), "")
