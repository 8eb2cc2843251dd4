# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Evaluates a host's firewall rules, whether they come from ufw, firewalld, iptables or nftables.

Rules are parsed in nft(8) syntax; iptables rules go through iptables-translate(8) first. A rule that cannot be
evaluated is assumed to let the packet pass. So a packet that is rejected here is also rejected by the host, but an
accepted one may still be blocked.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import NamedTuple, TypedDict

from .._core.runner import Runner

INPUT, FORWARD = "input", "forward"
_PROTOCOLS = {"tcp": "6", "udp": "17", "vrrp": "112"}
_OTHER_PROTOCOLS = dict.fromkeys(("tcp", "udp", "icmp", "icmpv6"), False)
_CLIENT_PORT = 40000  # an ephemeral source port

_TABLE = re.compile(r"table (\S+ \S+) \{")
_CHAIN = re.compile(r"\s*chain (\S+) \{")
_OTHER_BLOCK = re.compile(r"\s*(?:set|map|flowtable|counter|limit|quota) \S+ \{")
_TRANSLATED = re.compile(r"add (?:chain|rule) (\S+ \S+) (\S+) ?(.*)")
_HOOK = re.compile(r"type filter hook (\w+) .*?;(?: policy (\w+);)?")
_VMAP = re.compile(r"(.*) vmap \{ (.*) \}")
_IGNORED_STATEMENTS = re.compile(
    r'counter( packets \d+ bytes \d+)?|comment "[^"]*"|log( prefix "[^"]*"| (level|flags|group) \S+)*'
)
_VERDICT = re.compile(r"\b(accept|drop|return|reject|jump|goto)\b ?(\S*).*$")
_CONDITION = re.compile(
    r"(iifname|oifname|iif|oif|ct stat(?:e|us)|ip6? [sd]addr|(?:tcp|udp|th) [sd]port|meta l4proto|ip protocol|"
    r"ip6 nexthdr|fib daddr type|icmp type|icmpv6 type) (!= )?(\{[^}]*\}|\S+)"
)


@dataclass(frozen=True)
class Packet:
    """The first packet of a connection. `port` is 0 for VRRP. `out` is the outgoing interface of a forwarded packet."""

    protocol: str
    port: int
    source: str
    target: str
    interface: str
    out: str = ""


class Rule(NamedTuple):
    """A rule. `conditions` are (name, negated, values). `fully_parsed` is false if a condition is unsupported."""

    conditions: tuple[tuple[str, bool, tuple[str, ...]], ...]
    fully_parsed: bool
    verdict: str
    chain: str


class Chain(TypedDict):
    """A chain of rules. `hook` is "" for a chain that is only reached by jump or goto."""

    hook: str
    policy: str
    rules: list[str]


def chains(runner: Runner) -> dict[str, Chain]:
    """The chains that input and forwarded packets can traverse, keyed by ``family table chain``."""
    ruleset = read(runner.run(["nft", "--stateless", "list", "ruleset"], timeout=20).stdout)
    for program in ("iptables", "ip6tables"):
        saved = runner.run([f"{program}-save", "--table", "filter"], timeout=20).stdout
        if saved:
            translate = [f"{program}-restore-translate", "--file", "/dev/stdin"]
            ruleset.update(read(runner.run(translate, saved, timeout=20).stdout))
    reachable = [name for name, chain in ruleset.items() if chain["hook"] in (INPUT, FORWARD)]
    for name in reachable:  # the loop appends the targets of jumps
        targets = (f"{name.rpartition(' ')[0]} {_parse_rule(text).chain}" for text in ruleset[name]["rules"])
        reachable += [target for target in dict.fromkeys(targets) if target in ruleset and target not in reachable]
    return {name: ruleset[name] for name in reachable}


def read(text: str) -> dict[str, Chain]:
    """Parse the output of ``nft list ruleset`` or iptables-restore-translate."""
    ruleset: dict[str, Chain] = {}
    table = chain = ""
    for line in text.splitlines():
        if match := _TABLE.match(line):
            table, chain = match[1], ""
        elif match := _CHAIN.match(line):
            chain = f"{table} {match[1]}"
        elif _OTHER_BLOCK.match(line):
            chain = ""
        elif match := _TRANSLATED.match(line):
            chain, line = f"{match[1]} {match[2]}", match[3]
        if chain:
            _add_line(ruleset.setdefault(chain, {"hook": "", "policy": "accept", "rules": []}), line.strip())
    return ruleset


def _add_line(chain: Chain, line: str) -> None:
    line = _IGNORED_STATEMENTS.sub("", line)
    if match := _HOOK.search(line):
        chain["hook"], chain["policy"] = match[1], match[2] or "accept"
    elif match := _VMAP.match(line):
        chain["rules"] += [f"{match[1]} {pair.replace(' : ', ' ')}" for pair in match[2].split(", ")]
    elif _VERDICT.search(line):
        chain["rules"].append(line)


def refused_by(ruleset: Mapping[str, Chain], packet: Packet) -> str:
    """The base chain that drops or rejects the packet, or "" if the packet passes."""
    hook = FORWARD if packet.out else INPUT
    family = "ip6" if ":" in packet.source else "ip"
    for name, chain in ruleset.items():
        if chain["hook"] == hook and name.split()[0] in ("inet", family):
            # kube-proxy and flannel add accept rules for pod traffic to this chain, so its policy does not apply.
            policy = "accept" if name.endswith(" filter FORWARD") else chain["policy"]
            if (_verdict(ruleset, name, packet) or policy) != "accept":
                return name
    return ""


def _verdict(ruleset: Mapping[str, Chain], name: str, packet: Packet) -> str:
    """The chain's verdict: accept, drop, or "" if evaluation continues in the calling chain."""
    for rule in map(_parse_rule, ruleset[name]["rules"] if name in ruleset else ()):
        matches = [_evaluate(*condition, packet) for condition in rule.conditions]
        if False in matches:
            continue
        surely_matches = rule.fully_parsed and None not in matches
        if rule.verdict in ("jump", "goto"):
            verdict = _verdict(ruleset, f"{name.rpartition(' ')[0]} {rule.chain}", packet)
            if verdict == "accept" or (verdict and surely_matches):
                return verdict
            if rule.verdict == "goto" and surely_matches:
                return ""
        elif rule.verdict in ("accept", "return"):
            return rule.verdict.replace("return", "")
        elif surely_matches:
            return "drop"
    return ""


@lru_cache(maxsize=8192)  # similar hosts have the same rules
def _parse_rule(text: str) -> Rule:
    verdict, match_text = _VERDICT.search(text), _VERDICT.sub("", text)
    conditions = tuple(
        (key, bool(negation), tuple(re.findall(r"[^\s{},]+", values)))
        for key, negation, values in _CONDITION.findall(match_text)
    )
    fully_parsed = not _CONDITION.sub("", match_text).strip()
    return Rule(conditions, fully_parsed, *(verdict.groups() if verdict else ("", "")))


def _evaluate(key: str, negated: bool, values: tuple[str, ...], packet: Packet) -> bool | None:
    """Whether the packet matches a condition; None if that is unknown, as for a named set."""
    selector, _blank, field = key.partition(" ")
    applies = {"ip": ":" not in packet.source, "ip6": ":" in packet.source, **_OTHER_PROTOCOLS}
    if not {**applies, packet.protocol: True}.get(selector, True):
        return False  # a condition on another protocol never matches, even if it is negated
    try:
        return (
            None
            if any(value.startswith("@") for value in values)
            else _matches(selector, field, values, packet) != negated
        )
    except ValueError:  # unsupported syntax, such as an address range
        return None


def _matches(selector: str, field: str, values: tuple[str, ...], packet: Packet) -> bool:
    if selector in ("iif", "iifname", "oif", "oifname"):
        name = packet.out if selector.startswith("o") else packet.interface
        return any(fnmatchcase(name, value.strip('"')) for value in values)
    if field in ("saddr", "daddr"):
        address = ipaddress.ip_address(packet.source if field == "saddr" else packet.target)
        return any(address in ipaddress.ip_network(value, strict=False) for value in values)
    if field in ("sport", "dport"):
        port = packet.port if field == "dport" else _CLIENT_PORT
        ranges = (value.partition("-") for value in values)
        return any(int(low) <= port <= int(high or low) for low, _dash, high in ranges)
    if field in ("l4proto", "protocol", "nexthdr"):
        return packet.protocol in values or _PROTOCOLS[packet.protocol] in values
    # The packet opens a new connection to a local address. Conditions on ICMP types or DNAT status never match it.
    return {"state": "new", "daddr type": "local"}.get(field, "") in values
