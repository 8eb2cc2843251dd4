# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep nodes inside the lab: this machine forwards their packets only to Debian's packages and to name servers.

The limit is a set of routing rules (ip-rule(8)) for the cluster's bridge. Unlike filter rules they do not depend on
podman's firewall driver or on the order of its chains, and a connection fails at once. Traffic between nodes is
bridged, and the mirror has an address of this machine, so no rule concerns either. A cluster that installs from the
public repositories may also use HTTPS (public.py). An air-gapped cluster has no destination, and a filter rule keeps it
from this machine too.
"""

import re
import socket
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_network
from pathlib import Path
from urllib.parse import urlsplit

from lab.debian import apt_settings, mirror_url
from lab.podman import podman
from lab.process import attempt, run

# Priorities: before the rules of VPNs, which would otherwise route the packets.
_ALLOW, _PROHIBIT, _CONTINUE = "77", "78", "79"
_PROXY = re.compile(r'^Acquire::https?::Proxy\S* "(\w+://[^"]+)";$', re.MULTILINE)
_DEFAULT_PORTS = {"http": 80, "https": 443, "socks5h": 1080}
_DNS_PORT = 53
_MARK = "# quorum-lab"
# /etc/hosts is rewritten in place, since it may be a mount point. apt would prefer the names in SRV records to it.
_PIN = f"""
hosts=$(grep -v '{_MARK}$' /etc/hosts; cat)
[ "$hosts" = "$(cat /etc/hosts)" ] || printf '%s\\n' "$hosts" >/etc/hosts
setting=/etc/apt/apt.conf.d/80lab-no-srv
[ -s $setting ] || echo 'Acquire::EnableSrvRecords "false";' >$setting
"""


@dataclass(frozen=True)
class Destination:
    """An address or CIDR outside of the lab that nodes may reach, and the name by which they know it."""

    address: str
    protocol: str
    port: int
    name: str = ""


def destinations(container: str) -> list[Destination]:
    """Return the external destinations that nodes need. podman chooses the name servers, so its file is read."""
    resolv_conf = Path(podman("inspect", "--format={{.ResolvConfPath}}", container).strip()).read_text(encoding="utf-8")
    return [*package_sources(mirror_url(), apt_settings()), *name_servers(resolv_conf)]


def package_sources(mirror: str, settings: str) -> list[Destination]:
    """Return the addresses of Debian's mirror and of apt's proxies. Behind a proxy the mirror may have none."""
    urls = [urlsplit(url) for url in (mirror, *_PROXY.findall(settings))]
    found = [
        Destination(address, "tcp", url.port or _DEFAULT_PORTS[url.scheme], url.hostname)
        for url in urls
        if url.hostname
        for address in _resolve(url.hostname)
    ]
    return list(dict.fromkeys(found))


def _resolve(name: str) -> list[str]:
    try:
        return [address for address in socket.gethostbyname_ex(name)[2] if not ip_address(address).is_loopback]
    except OSError:
        return []


def name_servers(resolv_conf: str) -> list[Destination]:
    """Return the name servers, to which CoreDNS forwards. Nodes cannot use one on a loopback address."""
    addresses = dict.fromkeys(map(ip_address, re.findall(r"^nameserver\s+([0-9A-Fa-f:.]+)", resolv_conf, re.MULTILINE)))
    usable = [address for address in addresses if not address.is_loopback]
    return [Destination(str(address), protocol, _DNS_PORT) for address in usable for protocol in ("udp", "tcp")]


def restrict(bridge: str, allowed: Iterable[Destination], *, dual_stack: bool) -> None:
    """Forward the bridge's traffic only to these destinations. A repeated call never lifts the restriction."""
    wanted = list(allowed)
    for family in (4, 6) if dual_stack else (4,):
        for priority, action in ((_PROHIBIT, "prohibit"), (_CONTINUE, "nop")):
            if not run(_rule(family, "show", priority, bridge)):
                run([*_rule(family, "add", priority, bridge), action])
        _delete(family, _ALLOW, bridge)
        for one in {replace(one, name="") for one in wanted}:
            if ip_network(one.address).version == family:
                run(_exception("add", bridge, one))


@contextmanager
def opened(bridge: str, more: Iterable[Destination]) -> Iterator[None]:
    """Allow further destinations while the block runs."""
    with ExitStack() as undo:
        for one in more:
            run(_exception("add", bridge, one))
            undo.callback(run, _exception("delete", bridge, one))
        yield


def _exception(verb: str, bridge: str, to: Destination) -> list[str]:
    selector = ["to", to.address, "ipproto", to.protocol, "dport", str(to.port)]
    return [*_rule(ip_network(to.address).version, verb, _ALLOW, bridge), *selector, "goto", _CONTINUE]


def reject_input(bridge: str, *, dual_stack: bool) -> None:
    """Refuse the connections that nodes open to this machine. Those that it opens, such as SSH, still work."""
    for family in (4, 6) if dual_stack else (4,):
        if attempt(_input_rule(family, "--check", bridge)).returncode != 0:
            run(_input_rule(family, "--insert", bridge))


def _input_rule(family: int, verb: str, bridge: str) -> list[str]:
    selector = ["--in-interface", bridge, "--match", "conntrack", "--ctstate", "NEW"]
    return ["iptables" if family == 4 else "ip6tables", "--wait", verb, "INPUT", *selector, "--jump", "REJECT"]


def release(bridge: str) -> None:
    """Remove the rules of a bridge, whichever of them exist."""
    for family in (4, 6):
        attempt(_input_rule(family, "--delete", bridge))
        for priority in (_ALLOW, _PROHIBIT, _CONTINUE):
            _delete(family, priority, bridge)


def _rule(family: int, verb: str, priority: str, bridge: str) -> list[str]:
    return ["ip", f"-{family}", "rule", verb, "priority", priority, "iif", bridge]


def _delete(family: int, priority: str, bridge: str) -> None:
    while attempt(_rule(family, "delete", priority, bridge)).returncode == 0:
        pass


def pin_names(container: str, allowed: Sequence[Destination]) -> None:
    """Make a node use exactly the allowed addresses: a CDN gives other ones to later queries."""
    named = sorted({(one.address, one.name) for one in allowed if one.name not in ("", one.address)})
    lines = "".join(f"{address} {name} {_MARK}\n" for address, name in named)
    podman("exec", "--interactive", container, "sh", "-ec", _PIN, stdin=lines)
