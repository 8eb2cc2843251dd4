# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The packages that each host needs, and their versions."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from fnmatch import fnmatchcase

from ..core import versions
from ..facts.model import HostFacts
from ..host import apparmor, runtime
from ..inventory.model import Inventory
from ..kubeadm.host_state import COMPLETE, NONE
from .model import Package

CONTAINERD = runtime.CONTAINERD.package
CONTAINERD_VARIABLE = "kube_containerd_version"


def sysctls(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> dict[str, int]:
    """The kernel parameters that the host's containerd version needs."""
    return {apparmor.RESTRICTION: 0} if disables_apparmor_restriction(inventory, facts, host) else {}


def wanted(inventory: Inventory, balancers: Collection[str], host: str) -> list[Package]:
    """The additional packages of a host. reset.yml needs nftables to remove kube-proxy's tables."""
    needed = {
        "haproxy": host in balancers,
        "keepalived": bool(inventory.text("kube_api_vip")) and host in inventory.load_balancers,
        "nftables": host in inventory.nodes and inventory.text("kube_proxy_mode") == "nftables",
    }
    return [{"name": name} for name, is_needed in needed.items() if is_needed]


def installed(own: HostFacts | None, package: str) -> versions.Version | None:
    """The upstream version of an installed package."""
    return versions.parse_package(own.packages.get(package, "")) if own else None


def allows_downgrade(own: HostFacts | None) -> bool:
    """Whether packages may be downgraded: only on a host without any cluster state."""
    return own is not None and own.state == NONE


def containerd_pattern(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> str:
    """The apt pattern that the host's containerd.io has to match."""
    return containerd_line(inventory, facts, host) or inventory.text(CONTAINERD_VARIABLE, host)


def containerd_line(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> str:
    """The pattern that replaces the default of kube_containerd_version on this host; "" if the variable applies.

    The default is for new clusters: a new default must not restart a running containerd. A new node gets the release
    line of the control planes, which is also the one that an air-gapped site has mirrored.
    """
    if inventory.has(host, CONTAINERD_VARIABLE):
        return ""
    own = retained_containerd(inventory, facts, host)
    if own:
        return f"{own.line}.*"
    for other in (*inventory.control_planes, *inventory.workers):  # workers: after the loss of all control planes
        found = retained_containerd(inventory, facts, other)
        if found and facts[other].state == COMPLETE and not versions.containerd_end_of_life(found, inventory.today):
            return f"{found.line}.*"
    return ""


def retained_containerd(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> versions.Version | None:
    """The installed containerd.io, if the inventory pins no version and the desired Kubernetes supports it."""
    own, kubernetes = facts.get(host), versions.parse(inventory.text("kube_version"))
    found = installed(own, CONTAINERD)
    if own and own.state == COMPLETE and not own.packages:  # dpkg-query failed, which is no reason for an upgrade
        found = versions.parse_package((own.versions or {}).get("containerd", ""))
    if found is None or kubernetes is None or inventory.has(host, CONTAINERD_VARIABLE):
        return None
    is_supported = found.major >= versions.CONTAINERD_CONFIG_MAJOR and versions.containerd_accepted(kubernetes, found)
    return found if is_supported else None


def disables_apparmor_restriction(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> bool:
    """Whether the node needs `apparmor.RESTRICTION` at 0, because its containerd may have the old profile.

    Once disabled, it stays so: the old profile remains loaded after an upgrade, and a second run must change nothing.
    """
    own = facts.get(host)
    if own is None or not own.machine or not own.machine["apparmor"] or host not in inventory.nodes:
        return False
    if own.machine["apparmor"] == apparmor.DISABLED:
        return True
    pattern, present = containerd_pattern(inventory, facts, host), installed(own, CONTAINERD)
    possible = [present] if present else []
    if not fnmatchcase(own.packages.get(CONTAINERD, ""), pattern) or not present:
        matched = versions.pattern_range(pattern)
        if matched is None:
            return True
        possible.append(matched[0])
    return not all(map(versions.containerd_allows_stacked_labels, possible))
