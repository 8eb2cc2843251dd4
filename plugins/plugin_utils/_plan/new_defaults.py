# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides whether a running cluster gets the defaults that it lacks. No record says with which ones it was built.

cluster.yml applies them as an ordinary rollout. In any other run, and wherever a default cannot work, the unset
variable takes the value that the cluster runs with, so that a default never delays a repair, a restore or an upgrade.
"""

from ...module_utils._api.nodes import CONTROL_PLANE_ROLE
from ...module_utils._encryption import secret_encryption
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._runtime.images import parse_reference
from .._inventory import cis
from .._inventory.model import Inventory
from . import api_server_files, cluster, encryption, flannel, hardening, protections, repair, state
from .state import Facts

#: The reason for keeping a setting if the cluster has something else in the default's place.
REPLACED = ""


def settle(inventory: Inventory, facts: Facts, applies_settings: bool) -> Inventory:
    """The inventory to check and plan with. `applies_settings` is true in cluster.yml without --limit."""
    servers = [facts[host] for host in cluster.existing_control_planes(inventory, facts)]
    is_running = bool(servers) or inventory.is_for_restore
    delay = _delay(inventory, facts, applies_settings) if is_running else None
    lacking = {
        hardening.VARIABLE_BY_ITEM[item]: _obstacle(item, inventory, servers)
        for item in hardening.VARIABLE_BY_ITEM
        if is_running and hardening.is_on_by_default(inventory, item) and not _has(item, inventory, facts, servers)
    }
    first = next(iter(servers), None)
    if lacks_policies(inventory, first):
        obstacle = _policy_obstacle(inventory, first)
        if obstacle is not None or not _installs_flannel(first):
            lacking[flannel.POLICIES] = obstacle
    for name, obstacle in lacking.items():
        if (reason := delay if obstacle is None else obstacle) is not None:
            inventory = inventory.with_kept(name, dict.fromkeys(inventory.hosts, False), reason)
    if delay and (nodes := lacking_protections(inventory, facts)):
        running = {host: [*protections.in_effect(facts[host]), protections.NO_RESTARTS] for host in nodes}
        inventory = inventory.with_kept(protections.VARIABLE, running, delay)
    return inventory


def lacks_policies(inventory: Inventory, first: HostFacts | None) -> bool:
    """Whether the default would start to enforce NetworkPolicies."""
    if inventory.text("kube_network_plugin") != "flannel" or inventory.deciding_host(flannel.POLICIES):
        return False
    running = flannel.installed(first)
    return not (running and running.policies)


def _installs_flannel(first: HostFacts | None) -> bool:
    """Whether flannel is absent, as after an interrupted build, and no policy exists that it could surprise."""
    is_absent = flannel.legacy_mtu(first) is not None and not flannel.installed(first)
    return first is not None and is_absent and not first.pod_network.unenforced


def lacking_protections(inventory: Inventory, facts: Facts) -> list[str]:
    """The running nodes whose kubelet the default of kube_host_protections would change."""
    return [
        host
        for host in inventory.nodes
        if host in facts and facts[host].running_config.kubelet and not inventory.has(host, protections.VARIABLE)
        if dict(drift.leaves(protections.kubelet_config(inventory, host, facts[host]))).keys()
        - dict(drift.leaves(facts[host].running_config.kubelet_patch)).keys()
    ]


def _delay(inventory: Inventory, facts: Facts, applies_settings: bool) -> str | None:
    """Why this run is no time for a rollout that nobody has asked for. None if it is."""
    if not applies_settings or inventory.is_for_restore or state.of(inventory, facts) != state.State.STEADY:
        return "this run does not apply all settings"
    first = cluster.first_control_plane(inventory, facts)
    ready = {node["name"] for node in facts[first].cluster_nodes if node["ready"]}
    ailing = [
        *(host for host in inventory.hosts if host not in facts),
        *state.hosts_to_repair(inventory, facts),
        *(host for host in inventory.control_planes if host in facts and not facts[host].api_ready),
        *(host for host in inventory.nodes if inventory.node_name(host) not in ready),
    ]
    if ailing:
        return f"{ailing[0]} is not yet a healthy member of the cluster"
    if repair.objects(inventory, facts, first):
        return "this run repairs kubeadm's objects"
    return None if all(facts[host].managed for host in inventory.nodes) else "this run takes the cluster over"


def _has(item: str, inventory: Inventory, facts: Facts, servers: list[HostFacts]) -> bool:
    """Whether any part of the cluster has a control, so that an interrupted rollout goes on."""
    if item == cis.ENCRYPTION:
        keys = (facts[host].encryption for host in inventory.control_planes if host in facts)
        return any(key and key.encrypts for key in keys)
    if servers:
        flag = api_server_files.AUDIT_FLAG if item == cis.AUDIT else "kubelet-certificate-authority"
        return any(drift.flag_value(server.api_server_settings, flag) for server in servers)
    # A restore creates the control planes anew. Only the workers that still run depend on their settings.
    kubelets = (one.running_config.kubelet for one in facts.values() if one.state == COMPLETE)
    return item == cis.AUDIT or all(kubelet.get("serverTLSBootstrap") for kubelet in kubelets)


def _obstacle(item: str, inventory: Inventory, servers: list[HostFacts]) -> str | None:
    """Why a control cannot be turned on. None if it can."""
    if item == cis.ENCRYPTION:
        in_use = {path for server in servers for path in encryption.files_in_use(server)}
        if in_use - {secret_encryption.PATH}:
            return REPLACED
    if item == cis.AUDIT or not servers:
        return None
    nodes = servers[0].cluster_nodes
    if item == cis.ENCRYPTION:  # an API server without the key could not read the Secrets
        nodes = [node for node in nodes if CONTROL_PLANE_ROLE in node["roles"]]
    elif any(server.authorities and "ca" in server.authorities.without_key for server in servers):
        return "the cluster CA has no key on the control planes"
    listed = set(map(inventory.node_name, inventory.nodes))
    others = [node["name"] for node in nodes if node["name"] not in listed]
    return f"the node {others[0]} is not in the inventory" if others else None


def _policy_obstacle(inventory: Inventory, first: HostFacts | None) -> str | None:
    if first and first.pod_network.enforcer:
        return REPLACED
    image = str(parse_reference(inventory.text(flannel.POLICIES_IMAGE)))
    return f"the bundle lacks {image}" if inventory.bundled and image not in inventory.bundled else None
