# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The traffic that a firewall must allow, and the interface of the firewalls that can be configured."""

from __future__ import annotations

import hashlib
import ipaddress
import json
from collections.abc import Sequence
from typing import NamedTuple, Protocol, TypedDict

from .._core.errors import QuorumError

COMMAND_SECONDS = 600.0  # one command may add a rule for every node of a large cluster

Entry = tuple[str, ...]
"""One rule, in the terms of one firewall."""


class Port(TypedDict):
    """An open port. `port` is 0 for VRRP. `clients` are keys of `Request.sources`."""

    protocol: str
    port: int
    clients: list[str]


class Request(TypedDict):
    """The options of host_firewall."""

    ports: list[Port]
    sources: dict[str, list[str]]
    pod_cidrs: list[str]
    interfaces: list[str]


class Rule(NamedTuple):
    """Allows one address or CIDR to reach one port."""

    protocol: str
    port: int
    source: str


class Firewall(Protocol):
    """A firewall. `needed` and `delete` rely on the state that the last `read` found."""

    name: str

    def is_active(self) -> bool:
        """Whether it filters packets now."""

    def read(self) -> set[Entry]:
        """The existing rules, whoever added them. Works while the firewall is stopped."""

    def needed(self, request: Request) -> set[Entry]:
        """The rules that allow this traffic."""

    def add(self, entries: Sequence[Entry]) -> None:
        """Add rules."""

    def delete(self, entries: Sequence[Entry]) -> None:
        """Delete rules that `add` added."""


def rules(request: Request) -> set[Rule]:
    """A rule for each port and source. Raises QuorumError for an invalid request."""
    found: set[Rule] = set()
    for one in request["ports"]:
        if one["port"] not in ((0,) if one["protocol"] == "vrrp" else range(1, 65536)):
            raise _invalid(f"{one['port']} is not a valid port for {one['protocol']}")
        for name in one["clients"]:
            if not isinstance(request["sources"].get(name), list):
                raise _invalid(f"sources has no list named {name!r}")
            found.update(Rule(one["protocol"], one["port"], canonical(source)) for source in request["sources"][name])
    return found


def canonical(source: str) -> str:
    """An address or CIDR as firewalls print it."""
    try:
        network = ipaddress.ip_network(str(source))
    except ValueError as error:
        raise _invalid(str(error)) from error
    return str(network.network_address if network.num_addresses == 1 else network)


def _invalid(problem: str) -> QuorumError:
    return QuorumError("E2950", f"invalid firewall rule: {problem}", "correct the options of the task")


def fingerprint(request: Request) -> str:
    """A digest of the request, without the sources that no port refers to."""
    used = {name: request["sources"][name] for one in request["ports"] for name in one["clients"]}
    return hashlib.sha256(json.dumps({**request, "sources": used}, sort_keys=True).encode()).hexdigest()[:16]
