# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Renders and inspects the Corefile, the configuration of CoreDNS. No I/O."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping, Sequence

NODE_RESOLVERS = "/etc/resolv.conf"
ROOT_ZONE = "."
_REVERSE_ZONES = "in-addr.arpa ip6.arpa"
_CACHE, _PROTECTED_CACHE = "cache 30", "cache 30 ."  # the same in a server block for the root zone


def _block(head: str, *lines: str) -> list[str]:
    return [f"{head} {{", *(f"    {line}" for line in lines), "}"]


def _forward(servers: Sequence[str]) -> list[str]:
    return _block(f"forward . {' '.join(servers)}", "max_concurrent 1000")


def render(
    domain: str,
    upstreams: Sequence[str] = (),
    zones: Mapping[str, Sequence[str]] | None = None,
    hosts: Mapping[str, Sequence[str]] | None = None,
    forwards: bool = True,
) -> str:
    """kubeadm's Corefile with these settings. It uses only plugins and options that `kubeadm upgrade` can migrate.

    Unless it `forwards`, queries for names outside the cluster, `zones` and `hosts` fail at once.
    """
    # The migration does not recognize IPv6 addresses that begin or end with "::".
    entries = [
        f"{ipaddress.ip_address(ip).exploded} {name}" for name, ips in sorted((hosts or {}).items()) for ip in ips
    ]
    # Without a file, the plugin would also serve the pod's /etc/hosts.
    static = _block("hosts /dev/null", *entries, "ttl 30", "fallthrough") if entries else []
    lines = _block(
        ".:53",
        "errors",
        *_block("health", "lameduck 5s"),
        "ready",
        *static,
        *_block(f"kubernetes {domain} {_REVERSE_ZONES}", "pods insecure", f"fallthrough {_REVERSE_ZONES}", "ttl 30"),
        "prometheus :9153",
        *(_forward(upstreams or [NODE_RESOLVERS]) if forwards else ()),
        *_block("cache 30", f"disable success {domain}", f"disable denial {domain}"),
        *(["loop"] if forwards else []),
        "reload",
        "loadbalance",
    )
    # A query reaches only one server block, so each needs the static hosts.
    for zone, servers in sorted((zones or {}).items()):
        lines += _block(f"{zone}:53", "errors", *static, "prometheus :9153", *_forward(servers), "cache 30", "loop")
    return "".join(f"{line}\n" for line in lines)


def normalized(text: str) -> str:
    """The text without indentation, empty lines, and the change that `protected` makes."""
    lines = (" ".join(line.split()) for line in text.splitlines() if line.strip())
    return "\n".join(re.sub(rf"^{re.escape(_PROTECTED_CACHE)}(?= ?#|$)", _CACHE, line) for line in lines)


def _kubeadm_defaults(text: str) -> tuple[str, str]:
    """kubeadm's current Corefile for the cluster domain in `text`, and the older one without cache options."""
    domain = re.search(r"\bkubernetes\s+(\S+)", text)
    current = normalized(render(domain[1] if domain else ""))
    return current, re.sub(r"cache 30 \{[^}]*\}", "cache 30", current)


def is_default(text: str) -> bool:
    return normalized(text) in _kubeadm_defaults(text)


def protected(text: str) -> str:
    """An equivalent Corefile that kubeadm does not mistake for one of its older defaults, which it would replace.

    kubeadm's comparison ignores comments, the order, the zones of the kubernetes plugin and a single upstream.
    """

    def directives(one: str) -> set[str]:
        return set(re.findall(r"^[^#\s]+", normalized(one), re.MULTILINE))

    has_one_upstream = [len(words) for words in arguments(text, "forward")] == [2]
    if is_default(text) or not has_one_upstream or not directives(text) <= directives(_kubeadm_defaults(text)[1]):
        return text
    return re.sub(r"(?m)^([ \t]*)cache[ \t]+30(?=[ \t\r]*(#|$))", rf"\1{_PROTECTED_CACHE}", text)


def forwarders(text: str) -> Iterator[tuple[str, str]]:
    """The zone and the servers of each `forward` directive in the server blocks on port 53."""
    depth, zone = 0, ""
    for line in normalized(re.sub(r"#.*", "", text)).splitlines():
        words = line.split()
        if depth == 0:
            block = re.fullmatch(r"([\w.-]+)(:53)?", words[0])
            zone = block[1] if block else ""
        elif zone and words[0] == "forward" and words[2:]:
            yield zone if words[1] == ROOT_ZONE else words[1], " ".join(word for word in words[2:] if word != "{")
        depth += words.count("{") - words.count("}")


def arguments(text: str, plugin: str) -> list[list[str]]:
    """The arguments of each directive for a plugin."""
    lines = (line.split() for line in re.split(r"\n|\s[{}](?!\S)", re.sub(r"#.*", "", text)))
    return [words[1:] for words in lines if words[:1] == [plugin]]


def reverse_networks(zone: str) -> list[ipaddress.IPv4Network | ipaddress.IPv6Network]:
    """The networks whose reverse lookups belong to a zone: 10.8.0.0/16 for 8.10.in-addr.arpa."""
    if zone == "arpa":
        return [network for one in _REVERSE_ZONES.split() for network in reverse_networks(one)]
    labels = zone.split(".")[-3::-1]
    if re.fullmatch(r"([0-9]{1,3}\.){0,4}in-addr\.arpa", zone) and all(int(label) < 256 for label in labels):
        return [ipaddress.IPv4Network((bytes(map(int, labels)).ljust(4, b"\0"), 8 * len(labels)))]
    if re.fullmatch(r"([0-9a-f]\.){0,32}ip6\.arpa", zone):
        return [ipaddress.IPv6Network((int("".join(labels).ljust(32, "0"), 16), 4 * len(labels)))]
    return []
