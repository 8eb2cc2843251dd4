# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Opens ports in the active firewalls, and records the rules that it adds, so that no other rule is ever removed."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from typing import NamedTuple, TypedDict

from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._host import files, network
from . import packet_filter
from .firewall_rules import Entry, Firewall, Request, fingerprint, rules
from .firewalld import Firewalld
from .ufw import Ufw

RECORD = "/var/lib/quorum-firewall.json"


class State(TypedDict):
    """The fact `firewall`."""

    active: list[str]  # the names of the active firewalls
    fingerprint: str  # of host_firewall's last options, empty if a rule is missing
    managed: bool  # host_firewall has managed them
    obsolete: bool  # one of its rules is obsolete


class _Record(NamedTuple):
    request: Request
    owned: dict[str, set[Entry]]


def firewalls(runner: Runner, disk: Disk) -> list[Firewall]:
    return [Firewalld(runner, disk), Ufw(runner, disk)]


def state(known: Sequence[Firewall], disk: Disk) -> State:
    """Compare the active firewalls with the last request. Without one, no rules are read."""
    active, record = [one for one in known if one.is_active()], _load(disk)
    found = State(active=[one.name for one in active], fingerprint="", managed=bool(record), obsolete=False)
    if record:
        found["fingerprint"] = fingerprint(record.request)
        for one in active:
            existing, needed = one.read(), one.needed(record.request)
            if needed - existing:
                found["fingerprint"] = ""
            if record.owned.get(one.name, set()) - needed:
                found["obsolete"] = True
    return found


def allow(known: Sequence[Firewall], disk: Disk, request: Request, check_mode: bool) -> list[str]:
    """Add the missing rules. Return the steps."""
    record = _load(disk)
    owned = record.owned if record else {}
    steps: list[str] = []
    for one in (one for one in known if one.is_active()):
        existing = one.read()
        missing = sorted(one.needed(request) - existing)
        if not missing and record and fingerprint(record.request) == fingerprint(request):
            continue
        steps += _steps("add", one, missing) or [f"write {RECORD}"]
        if check_mode:
            continue
        # The record comes first. Otherwise the rules of an interrupted run would count as the administrator's.
        owned.setdefault(one.name, set()).update(missing)
        _save(disk, _Record(request, owned))
        one.add(missing)
        # firewall-cmd succeeds if any one of its options does.
        if rejected := set(missing) - one.read():
            problem = f"{one.name} did not add this rule: {' '.join(min(rejected))}"
            raise QuorumError("E2951", problem, "add it manually to see the reason, then run again")
    return steps


def prune(known: Sequence[Firewall], disk: Disk, request: Request | None, check_mode: bool) -> list[str]:
    """Remove the added rules that the request does not need. None removes all, even from a stopped firewall."""
    record = _load(disk)
    if not record:
        return []
    steps: list[str] = []
    for one in (one for one in known if record.owned.get(one.name) and (request is None or one.is_active())):
        existing = one.read()
        obsolete = record.owned[one.name].difference(one.needed(request) if request else ())
        steps += _steps("remove", one, sorted(obsolete & existing))
        if obsolete and not check_mode:
            one.delete(sorted(obsolete & existing))
            record.owned[one.name] -= obsolete
            _save(disk, record)
    if request is None:
        steps.append(f"remove {RECORD}")
        if not check_mode:
            disk.remove(RECORD)
    return steps


def last_request(disk: Disk) -> Request | None:
    record = _load(disk)
    return record.request if record else None


def still_blocked(runner: Runner, request: Request, previous: Request | None = None) -> list[str]:
    """The traffic from single hosts that the kernel's rules refuse, as with a deny rule that takes precedence.

    Each test reads the whole ruleset, so if the request has changed, only its new rules are tested.
    """
    tested = rules(previous) if previous and rules(previous) != rules(request) else set()
    chains = packet_filter.chains(runner)
    local = [one for one in network.addresses(runner) if one["interface"] in request["interfaces"]]
    blocked = []
    for protocol, port, source in sorted(rule for rule in rules(request) - tested if "/" not in rule.source):
        packets = [
            packet_filter.Packet(protocol, port, source, one["address"], one["interface"])
            for one in local
            if (":" in one["address"]) == (":" in source)
        ]
        if packets and all(packet_filter.refused_by(chains, packet) for packet in packets):
            blocked.append(f"{port}/{protocol} from {source}" if port else f"VRRP from {source}")
    return blocked


def _steps(verb: str, firewall: Firewall, entries: Sequence[Entry]) -> list[str]:
    return [f"{firewall.name}: {verb} {' '.join(entry)}" for entry in entries]


def _load(disk: Disk) -> _Record | None:
    if not disk.exists(RECORD):
        return None
    try:
        data = json.loads(disk.read(RECORD))
        return _Record(data["request"], {name: set(map(tuple, entries)) for name, entries in data["owned"].items()})
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        fix = "restore the file, or delete it; the existing rules then count as yours"
        raise QuorumError("E2952", f"{RECORD}, the list of added firewall rules, is corrupt", fix) from error


def _save(disk: Disk, record: _Record) -> None:
    data = {"request": record.request, "owned": {name: sorted(entries) for name, entries in record.owned.items()}}
    files.replace(disk.path(RECORD), json.dumps(data).encode(), lambda new: os.chmod(new, 0o600))
