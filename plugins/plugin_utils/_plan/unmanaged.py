# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The user's static pods and configuration files: which hosts have them, and which one holds the endpoint."""

from collections.abc import Mapping

from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._unmanaged import discovery
from .._inventory.model import Inventory
from .sans import endpoint_host


def servers(inventory: Inventory, facts: Mapping[str, HostFacts]) -> dict[str, HostFacts]:
    return {host: facts[host] for host in inventory.control_planes if host in facts and facts[host].state == COMPLETE}


def sources(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """The control planes whose files are backed up and copied: all that have joined, if one may have such files."""

    def may_have_files(one: HostFacts) -> bool:
        managed = [path for path, state in (one.files or {}).items() if state.recorded]
        return bool(one.unknown_manifests) or discovery.may_have_files(one.running_config.components, managed)

    found = servers(inventory, facts)
    return list(found) if any(map(may_have_files, found.values())) else []


def endpoint_addresses(inventory: Inventory, facts: Mapping[str, HostFacts]) -> set[str]:
    """The addresses of kube_api_endpoint, unless the collection's load balancers serve it."""
    name = "" if inventory.load_balancers else endpoint_host(inventory.text("kube_api_endpoint"))
    found = servers(inventory, facts).values() if name else ()
    return {address for one in found for address in (one.resolved or {}).get(name) or [name]}


def holders(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """The control planes that have the endpoint's address now."""
    addresses = endpoint_addresses(inventory, facts)
    return [host for host, one in servers(inventory, facts).items() if any(map(one.interface_of, addresses))]


def restart_order(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """All control planes. The holder goes last, so that the address moves once.

    It may have moved since a run was interrupted, so the host that this left out of service goes first.
    """
    last, found = holders(inventory, facts), servers(inventory, facts)
    first = [host for host, one in found.items() if last and (one.upgrading_to or not one.api_ready)]
    return sorted(inventory.control_planes, key=lambda host: (host not in first, host in last))


def can_move_endpoint(inventory: Inventory, facts: Mapping[str, HostFacts], host: str) -> bool:
    """Whether a static pod can assign the endpoint's address to this host, and to another one.

    With BGP, all hosts have the address at once.
    """
    if host not in facts or not facts[host].endpoint_pods or len(holders(inventory, facts)) > 1:
        return False
    return any(facts[other].endpoint_pods for other in inventory.nodes if other != host and other in facts)
