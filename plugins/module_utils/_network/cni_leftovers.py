# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The interfaces, files and rules that CNI plugins leave on a host.

Patterns use fnmatch syntax. Each must match only what the plugin creates, and nothing of other software.
"""

from __future__ import annotations

import fnmatch
import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from .._core.disk import Disk
from .._core.runner import Runner

_CLSACT_DEVICE = re.compile(r"^qdisc clsact \S+ dev (\S+)", re.MULTILINE)
_PRIORITY_0 = re.compile(r"^0:", re.MULTILINE)
_MOVED_LOCAL_RULE = re.compile(r"^100:\s+from all lookup local\b", re.MULTILINE)
_PROXY_RULE = re.compile(r"^(\d+):\s+from all fwmark 0x[2a]00/0xf00 lookup (200[45])\b", re.MULTILINE)
_BPF_FILTER = re.compile(r"^filter protocol (\S+) pref (\d+) bpf .*\bcil_", re.MULTILINE)


class PodNetwork(NamedTuple):
    """Patterns for everything that one CNI plugin creates on a host.

    `chains` are prefixes of its iptables chains. `comments` are comment prefixes of its rules in other chains.
    """

    interfaces: tuple[str, ...] = ()
    paths: tuple[str, ...] = ()
    cni_files: tuple[str, ...] = ()
    chains: tuple[str, ...] = ()
    comments: tuple[str, ...] = ()
    nft_tables: tuple[str, ...] = ()
    ip_sets: tuple[str, ...] = ()
    route_protocol: str = ""


NETWORKS: dict[str, PodNetwork] = {
    "flannel": PodNetwork(
        interfaces=("flannel.1", "flannel-v6.1"),
        paths=("/run/flannel", "/opt/cni/bin/flannel"),
        cni_files=("10-flannel*",),
        chains=("FLANNEL-",),
        comments=("flanneld",),
        nft_tables=("flannel-ipv4", "flannel-ipv6"),
    ),
    "Calico": PodNetwork(
        interfaces=("cali" + "[0-9a-f]" * 11, "vxlan.calico", "vxlan-v6.calico", "wireguard.cali", "wg-v6.cali"),
        paths=("/run/calico", "/var/lib/calico", "/var/log/calico", "/opt/cni/bin/calico", "/opt/cni/bin/calico-ipam"),
        cni_files=("*calico*",),
        chains=("cali-",),
        comments=("cali:",),
        nft_tables=("calico", "calico-arp"),
        ip_sets=("cali[46]0*",),
        route_protocol="80",
    ),
    "Cilium": PodNetwork(
        interfaces=("lxc" + "[0-9a-f]" * 12, "lxc_health", "cilium_*"),
        paths=(
            "/run/cilium",
            "/sys/fs/bpf/cilium",
            "/sys/fs/bpf/tc/globals/cilium_*",
            "/opt/cni/bin/cilium-cni",
            "/etc/sysctl.d/99-zzz-override_cilium.conf",
        ),
        cni_files=("*cilium*",),
        chains=("CILIUM_", "OLD_CILIUM_"),
        ip_sets=("cilium_node_set_v[46]",),
    ),
    "Weave Net": PodNetwork(
        interfaces=("weave", "vethwe-*", "vethwepl*", "vxlan-6784"),
        paths=("/var/lib/weave", "/opt/cni/bin/weave-*"),
        cni_files=("*weave*",),
        chains=("WEAVE",),
        ip_sets=("weave-*",),
    ),
    "kube-router": PodNetwork(
        interfaces=("kube-bridge", "kube-dummy-if"),
        cni_files=("*kuberouter*",),
        ip_sets=tuple(
            f"{family}{name}-*" for family in ("", "inet6:") for name in ("kube-router", "KUBE-SRC", "KUBE-DST")
        ),
    ),
    "Antrea": PodNetwork(
        interfaces=("antrea-gw0", "antrea-tun0", "antrea-egress0"),
        paths=("/run/antrea", "/var/log/antrea", "/opt/cni/bin/antrea"),
        cni_files=("*antrea*",),
        chains=("ANTREA-",),
        ip_sets=("ANTREA-*",),
    ),
    "kube-proxy in ipvs mode": PodNetwork(
        ip_sets=tuple(
            f"KUBE-{family}{name}*"
            for family in ("", "6-")
            for name in ("CLUSTER-IP", "EXTERNAL-IP", "HEALTH-CHECK", "IPVS", "LOAD-BALANCER", "LOOP-BACK", "NODE-PORT")
        )
    ),
    "others": PodNetwork(cni_files=("*ovn*", "*multus*", "*-quorum-reset.conflist")),
}


def all_patterns(field: str) -> tuple[str, ...]:
    """The patterns of all plugins for one PodNetwork field."""
    return tuple(pattern for network in NETWORKS.values() for pattern in getattr(network, field))


def matching(names: Iterable[str], field: str) -> list[str]:
    """The names that match a plugin's patterns for this field."""
    patterns = all_patterns(field)
    return [name for name in names if any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)]


def paths(disk: Disk) -> Iterator[str]:
    """The files and directories of CNI plugins that exist on this host."""
    for pattern in all_patterns("paths"):
        directory, name = posixpath.split(pattern)
        yield from (f"{directory}/{entry}" for entry in fnmatch.filter(disk.names(directory), name))


def removals(runner: Runner) -> list[tuple[str, ...]]:
    """The commands that remove the plugins' IP sets, routes, routing rules and tc filters."""
    ip_sets = runner.run(["ipset", "list", "-name"], timeout=10).stdout.split()
    protocols = filter(None, (network.route_protocol for network in NETWORKS.values()))
    routes = [("ip", family, "route", "{}", "proto", protocol) for protocol in protocols for family in ("-4", "-6")]
    return [
        *(("ipset", "destroy", name) for name in matching(ip_sets, "ip_sets")),
        *(tuple(word.format("flush") for word in route) for route in routes if _has_routes(runner, route)),
        *_routing_rule_removals(runner),
        *_bpf_filter_removals(runner),
    ]


def _has_routes(runner: Runner, route: Sequence[str]) -> bool:
    return bool(runner.run([word.format("show") for word in route], timeout=10).stdout.strip())


def _routing_rule_removals(runner: Runner) -> Iterator[tuple[str, ...]]:
    """Commands that delete Cilium's routing rules, and move the local table's rule back from priority 100 to 0."""
    for family in ("-4", "-6"):
        output = runner.run(["ip", family, "rule", "show"], timeout=10).stdout
        if _MOVED_LOCAL_RULE.search(output) and not _PRIORITY_0.search(output):
            yield ("ip", family, "rule", "add", "pref", "0", "table", "local")
            yield ("ip", family, "rule", "delete", "pref", "100", "table", "local")
        for priority, table in _PROXY_RULE.findall(output):
            yield ("ip", family, "rule", "delete", "pref", priority, "table", table)


def _bpf_filter_removals(runner: Runner) -> Iterator[tuple[str, ...]]:
    """Commands that detach Cilium's tc filters from the host's own interfaces. Linux 6.6+ uses BPF links instead."""
    devices = _CLSACT_DEVICE.findall(runner.run(["tc", "qdisc", "show"], timeout=10).stdout)
    for device in (name for name in devices if not matching([name], "interfaces")):
        for direction in ("ingress", "egress"):
            output = runner.run(["tc", "filter", "show", "dev", device, direction], timeout=10).stdout
            for protocol, priority in dict.fromkeys(_BPF_FILTER.findall(output)):
                yield ("tc", "filter", "delete", "dev", device, direction, "protocol", protocol, "pref", priority)
