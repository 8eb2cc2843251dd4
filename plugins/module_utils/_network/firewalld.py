# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads and changes the rules of firewalld. An entry is (configuration, zone, kind, value).

The runtime and the permanent configuration are changed separately. A zone, policy or ipset of our own would need a
reload, which drops the administrator's runtime rules. Hosts are never bound to a zone, because they would lose the
services of their present zone, such as SSH.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from itertools import groupby

from .._core.disk import Disk
from .._core.runner import Runner, run_checked
from .firewall_rules import COMMAND_SECONDS, Entry, Request, Rule, canonical, rules

PROGRAM = "/usr/bin/firewall-cmd"
RUNTIME, PERMANENT = "runtime", "permanent"
_RICH_RULE, _SOURCE = "rich-rule", "source"
_POD_ZONE = "trusted"

Zone = dict[str, list[str]]


class Firewalld:
    """Implements `Firewall`."""

    name = "firewalld"

    def __init__(self, runner: Runner, disk: Disk) -> None:
        self._runner, self._disk = runner, disk
        self._commands: dict[str, list[str]] = {}
        self._zones: dict[str, dict[str, Zone]] = {}

    def is_active(self) -> bool:
        argv = ["systemctl", "is-active", "--quiet", "firewalld.service"]
        return self._disk.exists(PROGRAM) and self._runner.run(argv, timeout=30).ok

    def read(self) -> set[Entry]:
        if self.is_active():
            self._commands = {RUNTIME: ["firewall-cmd"], PERMANENT: ["firewall-cmd", "--permanent"]}
        else:
            self._commands = {PERMANENT: ["firewall-offline-cmd"]} if self._disk.exists(PROGRAM) else {}
        self._zones = {config: _parse_zones(self._run(config, "--list-all-zones")) for config in self._commands}
        return self._entries()

    def needed(self, request: Request) -> set[Entry]:
        default = self._run(RUNTIME, "--get-default-zone").strip()
        entries: set[Entry] = set()
        for config, zones in self._zones.items():
            # Only the runtime configuration lists the interfaces that NetworkManager has bound.
            by_interface = [
                _zone_of(zones, "interfaces", name) or _zone_of(self._zones[RUNTIME], "interfaces", name) or default
                for name in request["interfaces"]
            ] or [default]
            for rule in rules(request):
                by_source = [name for name, zone in zones.items() if _may_receive(zone, rule.source)]
                entries.update((config, name, _RICH_RULE, _rich_rule(rule)) for name in (*by_interface, *by_source))
            for cidr in map(canonical, request["pod_cidrs"]):
                entries.add((config, _zone_of(zones, "sources", cidr) or _POD_ZONE, _SOURCE, cidr))
        return entries

    def add(self, entries: Sequence[Entry]) -> None:
        self._change("add", entries)

    def delete(self, entries: Sequence[Entry]) -> None:
        """A runtime rule stays if the administrator has it in the permanent configuration."""
        remaining = self._entries().difference(entries)
        self._change("remove", [entry for entry in entries if (PERMANENT, *entry[1:]) not in remaining])

    def _entries(self) -> set[Entry]:
        return {
            (config, name, kind, value)
            for config, zones in self._zones.items()
            for name, zone in zones.items()
            for kind, key in ((_RICH_RULE, "rich rules"), (_SOURCE, "sources"))
            for value in zone.get(key, ())
        }

    def _change(self, verb: str, entries: Sequence[Entry]) -> None:
        for (config, zone, kind), group in groupby(sorted(entries), key=lambda entry: entry[:3]):
            self._run(config, f"--zone={zone}", *(f"--{verb}-{kind}={entry[3]}" for entry in group))

    def _run(self, config: str, *arguments: str) -> str:
        argv, fix = [*self._commands[config], *arguments], "check journalctl -u firewalld, then run again"
        return run_checked(self._runner, argv, "E2951", fix, timeout=COMMAND_SECONDS).stdout


def _parse_zones(text: str) -> dict[str, Zone]:
    """The settings of each zone in the output of --list-all-zones."""
    zones: dict[str, Zone] = {}
    zone: Zone = {}
    for line in filter(str.strip, text.splitlines()):
        if not line[0].isspace():
            zone = zones.setdefault(line.split()[0], {})
        elif line.split()[0] == "rule":
            zone.setdefault("rich rules", []).append(line.strip())
        else:
            key, _colon, values = line.strip().partition(":")
            zone[key] = values.split()
    return zones


def _zone_of(zones: Mapping[str, Zone], key: str, value: str) -> str:
    return next((name for name, zone in zones.items() if value in zone.get(key, ())), "")


def _may_receive(zone: Zone, source: str) -> bool:
    """Whether the zone may get packets from this source by one of its own sources, and needs a rule to accept them.

    A zone that drops or rejects the packets of its sources is a deny list, which stays in force.
    """
    return zone.get("target") == ["default"] and any(_may_overlap(one, source) for one in zone.get("sources", ()))


def _may_overlap(bound: str, source: str) -> bool:
    try:
        return ipaddress.ip_network(bound, strict=False).overlaps(ipaddress.ip_network(source))
    except ValueError:  # an ipset or a MAC address
        return True


def _rich_rule(rule: Rule) -> str:
    match = f'port port="{rule.port}" protocol="{rule.protocol}"' if rule.port else f'protocol value="{rule.protocol}"'
    return f'rule family="ipv{6 if ":" in rule.source else 4}" source address="{rule.source}" {match} accept'
