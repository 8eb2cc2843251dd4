# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The name servers that pods, including CoreDNS, inherit from their node."""

from collections.abc import Sequence

from ...module_utils._core import versions
from ...module_utils._facts.model import HostFacts
from ...module_utils._host.network import SYSTEMD_RESOLVER_FILE
from ...module_utils._kubeadm.host_state import COMPLETE
from .._inventory.model import Inventory


def path(inventory: Inventory, host: str, facts: HostFacts, first: HostFacts | None) -> str:
    """The resolv.conf that this host's kubelet reads, or "" if the --resolv-conf flag overrides it.

    Before 1.36.5 and 1.37.1, kubeadm stores the path that it detects on the first control plane for all kubelets.
    """
    flags = [f"--{one.get('name')}" for one in inventory.records("kube_kubelet_extra_args", host)]
    flags += [*facts.running_config.kubelet_flags, *(facts.kubelet_extra_args or ())]
    if any(flag.startswith("--resolv-conf") for flag in flags):
        return ""
    first = first or facts
    stored = first.stored_config.kubelet.get("resolvConf")
    if first.state != COMPLETE and first.resolver_file == SYSTEMD_RESOLVER_FILE and _kubeadm_shares_path(inventory):
        stored = SYSTEMD_RESOLVER_FILE
    own, shared = inventory.mapping("kube_node_kubelet_config", host), inventory.mapping("kube_kubelet_config")
    configured = own.get("resolvConf") or shared.get("resolvConf")
    running = facts.running_config.kubelet.get("resolvConf") if facts.state == COMPLETE else None
    return str(configured or running or stored or facts.resolver_file or "")


def _kubeadm_shares_path(inventory: Inventory) -> bool:
    version = versions.parse(inventory.text("kube_version"))
    return version is not None and (version < (1, 36, 5) or version == (1, 37, 0))


def name_servers(inventory: Inventory, host: str, facts: HostFacts, first: HostFacts | None) -> Sequence[str] | None:
    """The name servers in that file, None if it does not exist or was not read."""
    return (facts.resolver_files or {}).get(path(inventory, host, facts, first))
