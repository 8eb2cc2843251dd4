# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Helpers shared by the rules: findings about variables, duplicate detection, and the syntax of names and URLs."""

import re
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from dataclasses import dataclass

from .._inventory.model import Inventory, parse_address
from .._inventory.values import show
from .findings import Finding

_LABEL = re.compile(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
_URL = re.compile(r"(https?)://([^/\s@]+@)?(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+)(:[0-9]+)?(/(\S*[^\s,;'\"])?)?")


@dataclass(frozen=True)
class Rule[Subject]:
    """A check, and the code that identifies it if it raises an exception."""

    code: str
    check: Callable[[Subject], Iterable[Finding]]

    def applies(self, _subject: Subject, /) -> bool:
        return True


def about(
    inventory: Inventory, code: str, name: str, problem: str, fix: str, host: str = "", observed: str | None = None
) -> Finding:
    """A finding about a variable of one host, or of the whole cluster if no host is given.

    By default `observed` is the value of the variable.
    """
    if observed is None:
        observed = show(inventory.host_value(host, name) if host else inventory.value(name))
    return Finding(code, name, observed, problem, fix, host, inventory.origin(name, host))


def duplicates[Value: Hashable](values: Iterable[tuple[str, Value]]) -> Iterator[tuple[str, str, Value]]:
    """Yield (host, earlier host, value) for each value that an earlier host also has. Empty values are ignored."""
    first: dict[Value, str] = {}
    for host, value in values:
        if value and first.setdefault(value, host) != host:
            yield host, first[value], value


def is_dns_name(text: str) -> bool:
    """Whether the text is a lowercase DNS name (RFC 1123) without a trailing dot."""
    return 0 < len(text) <= 253 and all(_LABEL.fullmatch(label) for label in text.split("."))


def is_host(text: str) -> bool:
    """Whether the text is an IP address, or a lowercase DNS name that does not look like a mistyped IP address."""
    return parse_address(text) is not None or (is_dns_name(text) and not re.fullmatch(r"[0-9.]+", text))


def is_url(text: str) -> bool:
    """Whether the text is an http or https URL with a host."""
    return bool(_URL.fullmatch(text))


def has_password(text: str) -> bool:
    """Whether a URL contains a password."""
    match = _URL.fullmatch(text)
    return bool(match and match[2] and ":" in match[2])


def nested(data: Mapping[str, object], *keys: str) -> object:
    """The value at a path of keys, None if there is none."""
    value: object = data
    for key in keys:
        value = value.get(key) if isinstance(value, Mapping) else None
    return value


def flags(value: object) -> Iterator[tuple[str, str]]:
    """Name and value of each flag in kubeadm's extraArgs, a list of {name, value}. Other items are skipped."""
    for item in value if isinstance(value, list) else []:
        if isinstance(item, Mapping) and isinstance(item.get("name"), str):
            yield str(item["name"]), str(item.get("value", ""))


def socket_path(url: str) -> str:
    """The path in a socket URL, with /var/run (used by kubeadm's default) normalised to /run."""
    path = url.removeprefix("unix://")
    return path.removeprefix("/var") if path.startswith("/var/run/") else path
