# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The packages that each host needs, and their versions."""

from collections.abc import Collection, Mapping
from fnmatch import fnmatchcase

from ...module_utils._core import versions
from ...module_utils._facts.model import HostFacts
from ...module_utils._host import apparmor, runtime
from ...module_utils._kubeadm.host_state import COMPLETE, NONE
from .._inventory.model import Inventory
from .._inventory.variables import default_of
from . import container_runtime, runtime_ownership
from .model import OperatingSystem, Package

CONTAINERD = runtime.CONTAINERD.package
CONTAINERD_VARIABLE = "kube_containerd_version"


def operating_system(host_facts: HostFacts) -> OperatingSystem:
    os, family = host_facts.os, host_facts.family
    codename = family.codename(os["codename"], os["version_id"]) if os else ""
    return {"id": os["id"] if os else "", "codename": codename, "family": family.name}


def sysctls(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> dict[str, int]:
    """The kernel parameters that the host's containerd version needs."""
    return {apparmor.RESTRICTION: 0} if disables_apparmor_restriction(inventory, facts, host) else {}


def extra_packages(
    inventory: Inventory, haproxy_hosts: Collection[str], host: str, keeps_runtime: bool = False
) -> list[Package]:
    """The additional packages of a host. reset.yml needs nft, ipvsadm and ipset to remove what pods created."""
    proxy_mode = inventory.text("kube_proxy_mode") if host in inventory.nodes else ""
    has_calico = host in inventory.nodes and inventory.text("kube_network_plugin") == "calico"
    needed = {
        "haproxy": host in haproxy_hosts,
        "keepalived": bool(inventory.text("kube_api_vip")) and host in inventory.load_balancers,
        "nftables": proxy_mode == "nftables" or has_calico,
        "ipvsadm": proxy_mode == "ipvs",
        "ipset": proxy_mode == "ipvs" or has_calico,
        # Backups and rotations need it. A host that downloads over HTTPS has it through ca-certificates.
        "openssl": host in inventory.nodes and bool(inventory.text("kube_bundle")),
        "ca-certificates": bool(inventory.text("kube_trusted_cas", host)),
    }
    needed.update(
        dict.fromkeys(
            container_runtime.desired(inventory, host).extra_packages, host in inventory.nodes and not keeps_runtime
        )
    )
    if host in inventory.nodes or host in inventory.load_balancers:
        needed.update(dict.fromkeys(inventory.strings("kube_host_packages", host), True))
    return [{"name": name} for name, is_needed in needed.items() if is_needed]


def installed(host_facts: HostFacts | None, package: str) -> versions.Version | None:
    """The upstream version of an installed package."""
    return versions.parse_package(host_facts.packages.get(package, "")) if host_facts else None


def allows_downgrade(host_facts: HostFacts | None) -> bool:
    """Whether packages may be downgraded: only on a host without any cluster state."""
    return host_facts is not None and host_facts.state == NONE


def containerd_pattern(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> str:
    """The pattern that the host's containerd.io has to match."""
    return containerd_line(inventory, facts, host) or inventory.text(CONTAINERD_VARIABLE, host)


def containerd_line(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> str:
    """The pattern that replaces the default of kube_containerd_version on this host, or "" to use the variable.

    The default is only for new clusters. Existing nodes keep their minor version, so that containerd is not restarted.
    A new node gets the minor version of the control planes, because an air-gapped mirror may have no other.
    """
    if inventory.has(host, CONTAINERD_VARIABLE):
        return ""
    if unmanaged := runtime_ownership.unmanaged(inventory, host, facts.get(host)):  # the target of a hand-over
        default = versions.parse(str(default_of(CONTAINERD_VARIABLE)).replace("*", "0"))
        return f"{max(filter(None, (unmanaged.version, default))).line}.*"
    retained = retained_containerd(inventory, facts, host)
    if retained:
        return f"{retained.line}.*"
    for node in (*inventory.control_planes, *inventory.workers):  # use workers if all control planes are lost
        version = retained_containerd(inventory, facts, node)
        if version and facts[node].state == COMPLETE and not versions.containerd_end_of_life(version, inventory.today):
            return f"{version.line}.*"
    return ""


def retained_containerd(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> versions.Version | None:
    """The installed containerd.io, if the inventory pins no version and the desired Kubernetes supports it."""
    host_facts, kubernetes = facts.get(host), versions.parse(inventory.text("kube_version"))
    found = installed(host_facts, CONTAINERD)
    if host_facts and host_facts.state == COMPLETE and not host_facts.packages:  # the query failed
        found = versions.parse_package((host_facts.versions or {}).get("containerd", ""))
    if found is None or kubernetes is None or inventory.has(host, CONTAINERD_VARIABLE):
        return None
    if runtime_ownership.unmanaged(inventory, host, host_facts):
        return None
    is_supported = found.major >= versions.CONTAINERD_CONFIG_MAJOR and versions.containerd_accepted(kubernetes, found)
    return found if is_supported else None


def disables_apparmor_restriction(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> bool:
    """Whether to turn off the sysctl `apparmor.RESTRICTION`, because containerd's profile may reject stacked labels.

    Once off, the sysctl is never turned on again: the old AppArmor profile stays loaded after a containerd upgrade.
    """
    host_facts = facts.get(host)
    if (
        host_facts is None
        or not host_facts.machine
        or not host_facts.machine["apparmor"]
        or host not in inventory.nodes
    ):
        return False
    if host_facts.machine["apparmor"] == apparmor.DISABLED:
        return True
    pattern, current = containerd_pattern(inventory, facts, host), installed(host_facts, CONTAINERD)
    possible_versions = [current] if current else []
    if not fnmatchcase(host_facts.packages.get(CONTAINERD, ""), pattern) or not current:
        version_range = versions.pattern_range(pattern)
        if version_range is None:
            return True
        possible_versions.append(version_range[0])
    return not all(map(versions.containerd_allows_stacked_labels, possible_versions))
