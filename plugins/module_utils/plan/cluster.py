# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What each host has to do, from the inventory and the state of every host; pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ..core import versions
from ..core.addresses import etcd_client_url, etcd_peer_url
from ..etcd.release import default_version
from ..host.images import missing_images
from ..inventory.model import Inventory, IPNetwork, parse_address
from ..kubeadm import drift
from ..kubeadm.host_state import COMPLETE, CONTROL_PLANE, NONE, PARTIAL
from ..kubeadm.sans import api_server_sans
from . import addons, calico, endpoint_move, flannel, handover, load_balancer, packages, proxy, repair
from . import changes as plan_changes
from . import documents as plan_documents
from . import endpoint as plan_endpoint
from . import images as plan_images
from .facts import Facts, mapping, strings, text
from .rollout import Rollout

INIT = "init"
JOIN_CONTROL_PLANE = "join_control_plane"
JOIN_WORKER = "join_worker"
CHANGE_CONTROL_PLANE = "change_control_plane"
CHANGE_WORKER = "change_worker"
NO_ACTION = "none"
#: The kind of kubeadm's documents for each action that needs some.
_KINDS = {INIT: "init", JOIN_CONTROL_PLANE: "join", JOIN_WORKER: "join"}
UNKNOWN = "unknown"


def node_addresses(inventory: Inventory, host: str, facts: Facts | None) -> list[str]:
    """The host's node addresses: from variables, or else what its name resolves to, or else its only address.

    With dual stack the second one is the only address of the other family on the same interface. The list is empty if
    there is no address, or if there are several to choose from.
    """
    chosen = inventory.declared_addresses(host) or _found_address(inventory, host, facts)
    families = {network.version for network in inventory.pod_networks()}
    if facts is None or len(chosen) != 1 or len(families) != 2:
        return chosen
    carrier = facts.interface_of(chosen[0])
    others = [
        address.address
        for address in facts.addresses
        if carrier and address.interface == carrier.interface and (":" in address.address) != (":" in chosen[0])
    ]
    others = [address for address in others if _usable(address)]
    return chosen + (others if len(others) == 1 else [])


def _found_address(inventory: Inventory, host: str, facts: Facts | None) -> list[str]:
    if facts is None:
        return []
    vip = parse_address(inventory.text("kube_api_vip"))
    own = [address.address for address in facts.addresses if _usable(address.address) and address.ip != vip]
    for name in (inventory.plain_text(host, "ansible_host"), host):
        found = [address for address in facts.resolved.get(name, ()) if address in own]
        if found:
            return found[:1]
    return own if len(own) == 1 else []


def _usable(address: str) -> bool:
    parsed = parse_address(address)
    return parsed is not None and not (parsed.is_loopback or parsed.is_link_local)


def first_addresses(inventory: Inventory, facts: Mapping[str, Facts]) -> dict[str, str]:
    """Each host's first node address, "" if it is not known."""
    return {host: next(iter(node_addresses(inventory, host, facts.get(host))), "") for host in inventory.hosts}


def correct_states(inventory: Inventory, facts: Mapping[str, Facts]) -> dict[str, Facts]:
    """The hosts' states, corrected by what the cluster says.

    A host with complete files has to join again if its Node object or its etcd member is gone. Then it counts as
    partial. This does not apply to a host that was waited for (`waited`): its join may have finished after the first
    control plane was asked.
    """
    first = next((facts[host] for host in existing_control_planes(inventory, facts) if facts[host].cluster_nodes), None)
    if first is None:
        return dict(facts)
    known = _node_names(first)
    result = {}
    for host, own in facts.items():
        name = own.node_name or inventory.node_name(host)
        gone = []
        if name not in known and name not in _node_names(own):
            gone.append("its Node object is gone")
        if own.role == CONTROL_PLANE and _forgotten(own, name, first):
            gone.append("its etcd member is gone")
        if gone and not own.waited and own.state == COMPLETE and own.ca_sha256 == first.ca_sha256:
            own = replace(own, state=PARTIAL, reasons=(*own.reasons, *gone), leftovers=())
        result[host] = own
    return result


def _forgotten(own: Facts, name: str, first: Facts) -> bool:
    """Whether etcd's members agree that this control plane is not one of them.

    With external etcd no control plane is a member, so the first control plane must be one itself.
    """
    agreed = mapping(first.cluster or {}, "etcd").get("agreement") is True
    return (
        agreed
        and _has_member(first, first.node_name, first)
        and not (_has_member(first, name, own) or _has_member(own, name, own))
    )


def _has_member(view: Facts, name: str, of: Facts) -> bool:
    """Whether `view` lists an etcd member of the host `of`, by name or by peer URL."""
    found = mapping(view.cluster or {}, "etcd").get("members")
    members = [member for member in found if isinstance(member, dict)] if isinstance(found, (list, tuple)) else []
    urls = {etcd_peer_url(one.address) for one in of.addresses}
    return any(
        text(member, "name") == name or urls.intersection(member.get("peer_urls") or ()) for member in members if name
    )


def _node_names(facts: Facts) -> set[str]:
    return {text(node, "name") for node in facts.cluster_nodes}


def existing_control_planes(inventory: Inventory, facts: Mapping[str, Facts]) -> list[str]:
    """Control planes of an existing cluster. Those whose API server answers come first."""
    complete = [
        host
        for host in inventory.control_planes
        if host in facts and facts[host].state == COMPLETE and facts[host].role == CONTROL_PLANE
    ]
    return sorted(complete, key=lambda host: not facts[host].api_ready)


def replaced_control_planes(inventory: Inventory, facts: Mapping[str, Facts]) -> list[str]:
    """Control planes that join again while etcd still counts their old member.

    Until they have joined, no other member may restart, so no other control plane can be changed.
    """
    existing = existing_control_planes(inventory, facts)
    joining = [host for host in inventory.control_planes if host in facts and facts[host].state != COMPLETE]
    if not existing or inventory.etcd_hosts:
        return []
    first = facts[existing[0]]
    return [host for host in joining if _has_member(first, inventory.node_name(host), facts[host])]


def begun_control_planes(inventory: Inventory, facts: Mapping[str, Facts]) -> list[str]:
    """Control planes with an unfinished part of a cluster."""
    return [
        host
        for host in inventory.control_planes
        if host in facts and facts[host].state == PARTIAL and facts[host].role == CONTROL_PLANE
    ]


def first_control_plane(inventory: Inventory, facts: Mapping[str, Facts]) -> str:
    """The control plane through which the cluster is asked and changed, "" if there is none.

    It is an existing one, or else one with an unfinished cluster, whose data must not be lost, or else the first of the
    group.
    """
    existing = existing_control_planes(inventory, facts)
    candidates = existing or begun_control_planes(inventory, facts) or list(inventory.control_planes)
    return candidates[0] if candidates else ""


def action_of(
    inventory: Inventory, facts: Mapping[str, Facts], host: str, first: str, initialized: bool, changes: bool = False
) -> str:
    """What the host has to do; `changes`: its configuration has to change."""
    if host not in facts or host not in inventory.nodes:
        return NO_ACTION
    if facts[host].state == COMPLETE:
        change = CHANGE_CONTROL_PLANE if inventory.is_control_plane(host) else CHANGE_WORKER
        return change if changes else NO_ACTION
    if not inventory.is_control_plane(host):
        return JOIN_WORKER
    return INIT if host == first and not initialized else JOIN_CONTROL_PLANE


def external_etcd(inventory: Inventory, addresses: Mapping[str, str]) -> dict[str, Any]:
    """The members of external etcd and their URLs; no members if kubeadm runs etcd."""
    members = [
        {
            "host": host,
            "name": host,
            "address": addresses.get(host, ""),
            "client_url": etcd_client_url(addresses.get(host, "")),
            "peer_url": etcd_peer_url(addresses.get(host, "")),
        }
        for host in inventory.etcd_hosts
    ]
    return {
        "external": bool(members),
        "version": inventory.text("kube_etcd_version") or default_version(inventory.text("kube_version")),
        "members": members,
        "endpoints": [member["client_url"] for member in members],
    }


def roles_of(inventory: Inventory, host: str) -> list[str]:
    """The roles of a host. A worker is a node that is not a control plane."""
    roles = {
        "control_plane": inventory.is_control_plane(host),
        "worker": host in inventory.workers,
        "load_balancer": host in inventory.load_balancers,
        "etcd": host in inventory.etcd_hosts,
    }
    return [role for role, has in roles.items() if has]


def older_kubelet(inventory: Inventory, own: Facts | None) -> str:
    """The version of a node's kubelet if it is older than the cluster's. Only upgrade.yml, which drains, changes it."""
    wanted = versions.parse(inventory.text("kube_version"))
    found = versions.parse(own.versions.get("kubelet", "")) if own and own.state == COMPLETE else None
    return str(found) if found and wanted and found < wanted else ""


@dataclass(frozen=True)
class Cluster:
    """What the plans of all hosts have in common.

    `documents`: the settings for kubeadm's documents. `builds`: the playbook carries out the actions of the plan.
    `changing`: hosts whose configuration has to change. `balancers`: hosts with haproxy. `savers`: hosts with a timer
    for snapshots of etcd. `endpoint`: the host in the endpoint. `networks`: those of the hosts' addresses.
    `moving`: control planes whose kubeconfigs have to name another endpoint. `outdated`: hosts whose load balancer
    serves an endpoint that is not needed after that.
    """

    inventory: Inventory
    facts: Mapping[str, Facts]
    first: str
    initialized: bool
    documents: dict[str, Any]
    images: Mapping[str, list[str]]
    rollout: Rollout
    builds: bool = True
    changing: Collection[str] = ()
    balancers: Collection[str] = ()
    savers: Collection[str] = ()
    endpoint: str = ""
    networks: Collection[IPNetwork] = ()
    moving: Collection[str] = ()
    outdated: Collection[str] = ()

    @property
    def is_new(self) -> bool:
        """Whether there is nothing to lose: no control plane has a part of a cluster, also of one that was restored."""
        return not self.initialized and all(
            self.facts[host].state == NONE for host in self.inventory.control_planes if host in self.facts
        )

    def host(self, host: str) -> dict[str, object]:
        """The plan of one host."""
        inventory, own = self.inventory, self.facts.get(host)
        addresses = node_addresses(inventory, host, own)
        interfaces = [own.interface_of(one) for one in addresses] if own else []
        changes = host in self.changing
        action = action_of(inventory, self.facts, host, self.first, self.initialized, changes)
        is_node = host in inventory.nodes
        images = self.images["control_plane" if inventory.is_control_plane(host) else "worker"] if is_node else []
        # A host with leftovers of a finished join is a healthy member and must not be cleaned.
        clean = own is not None and own.state == PARTIAL and not own.leftovers and is_node
        return {
            "node_name": inventory.node_name(host),
            "node_ip": addresses[0] if addresses else "",
            "node_ips": addresses,
            "roles": roles_of(inventory, host),
            "is_node": is_node,
            "has_load_balancer": host in self.balancers,
            "state": own.state if own else UNKNOWN,
            "action": action,
            "groups": self._groups(host, action),
            "clean": clean,
            # An etcd member of this name belongs to the earlier machine.
            "forget_member": self.initialized and own is not None and (clean or own.state == NONE),
            "schedulable": inventory.takes_pods(host),
            "version": older_kubelet(inventory, own) if self.builds else "",
            "os": {"id": own.os_id, "codename": own.os_codename} if own else {},
            "router_interfaces": list(own.router_interfaces) if own else [],
            "packages": packages.wanted(inventory, self.balancers, host),
            **packages.of_host(inventory, self.facts, host),
            "images": images,
            "missing_images": missing_images(images, own.images if own else ()),
            "rollout": self.rollout.host(host),
            "documents": self._documents(host, addresses, action),
            "no_proxy": proxy.exceptions(inventory, host, interfaces, self.networks, self.endpoint),
        }

    def _joins_together(self, action: str) -> bool:
        """Whether the host joins at the same time as the control planes of a new cluster."""
        others = [host for host in self.inventory.control_planes if host in self.facts and host != self.first]
        return self.is_new and bool(others) and action in (JOIN_CONTROL_PLANE, JOIN_WORKER)

    def _starts_keepalived_last(self, host: str) -> bool:
        """Whether keepalived waits until its peers know it. Otherwise two hosts would hold the virtual IP meanwhile."""
        if host not in self.balancers or not self.inventory.text("kube_api_vip") or self.rollout.step(host) == "stage":
            return False
        peers = map(self.rollout.step, self.inventory.load_balancers)
        return load_balancer.has_vip_on_nodes(self.inventory) or "stage" in peers

    def _drains(self, host: str) -> bool:
        return host in self.facts and bool(strings(self.facts[host].load_balancer.get("drained")))

    def _documents(self, host: str, addresses: Sequence[str], action: str) -> list[dict[str, Any]]:
        """What kubeadm gets on this host, whether it begins there or changes what is there."""
        if action in _KINDS:
            return plan_documents.of_host(self.inventory, self.documents, host, addresses, _KINDS[action])
        return plan_documents.of_living_cluster(self.documents) if host in self.changing else []

    def _groups(self, host: str, action: str) -> list[str]:
        """Ansible's groups for this host. Later plays choose their hosts by them."""
        more = {
            "planned": True,
            "first": host == self.first,
            "keepalived": self._starts_keepalived_last(host),
            "load_balancer": self.initialized and host in self.balancers and (not self.builds or self._drains(host)),
            "etcd_snapshot": host in self.savers,
            **addons.groups(self.inventory, host, self.facts.get(host), host == self.first),
        }
        if self.builds:
            more.update(move_control_plane=host in self.moving, old_endpoint=host in self.outdated)
            more["replaced"] = host in replaced_control_planes(self.inventory, self.facts)
            more["join_together"] = self._joins_together(action)
            more["repair"] = host in self.facts and bool(repair.objects(self.inventory, self.facts, self.first))
        actions = [action] if self.builds else []
        return [f"quorum_{name}" for name in (*actions, *(name for name, is_in in more.items() if is_in))]


def stored_changes(first: Facts, configuration: Sequence[dict[str, Any]]) -> list[str]:
    """The ConfigMaps of kubeadm that differ from the inventory."""
    return list(drift.kept_changes(plan_changes.stored(first), drift.of_documents(configuration)))


def make(
    inventory: Inventory, facts: Mapping[str, Facts], builds: bool = True, delegates: Collection[str] = ()
) -> dict[str, object]:
    """The whole plan.

    `facts` are those of `correct_states`. Hosts that did not answer have none: their state is `unknown` and they do
    nothing. `delegates` are left out by --limit: they have facts, and nothing changes there.
    """
    existing = existing_control_planes(inventory, facts)
    first = first_control_plane(inventory, facts)
    addresses = first_addresses(inventory, facts)
    endpoint = plan_endpoint.decide(
        inventory, addresses, inventory.control_planes[0] if inventory.control_planes else ""
    )
    former = endpoint_move.former(facts, endpoint) if existing else []
    kept = facts[first].cluster_configuration if existing else {}
    sans = api_server_sans(
        [],  # kubeadm adds each control plane's own name, so the list does not change with their number
        str(endpoint),
        inventory.text("kube_api_vip"),
        [{"name": host, "address": addresses[host]} for host in inventory.load_balancers],
        inventory.strings("kube_cert_extra_sans"),
        endpoint_move.certificate_names(former, kept),
    )
    administrators = plan_endpoint.administrators_host(inventory, facts)
    etcd = external_etcd(inventory, addresses)
    servers = plan_changes.etcd_servers(inventory, etcd["members"], kept)
    if plan_changes.has_others_etcd(inventory, kept):
        etcd |= {"external": True, "endpoints": servers}
    documents = plan_documents.settings(inventory, str(endpoint), sans, servers)
    configuration = plan_documents.of_living_cluster(documents)
    changing = plan_changes.hosts(inventory, facts, first if existing else "", configuration)
    replaced = replaced_control_planes(inventory, facts)
    # Workers read the kubelet's configuration from the cluster, and only a control plane can store it there.
    cannot_store = first in delegates and drift.KUBELET_MAP in stored_changes(facts[first], configuration)
    postpones = bool(replaced) or cannot_store
    images = plan_images.wanted(inventory)
    wanted = handover.nodes(inventory, {host: own for host, own in facts.items() if host not in delegates})
    balancers = load_balancer.hosts(inventory, endpoint.kind)
    savers = plan_changes.snapshot_hosts(inventory, facts)
    keeps_old = bool(existing) and endpoint_move.keeps_old(inventory, facts, endpoint)
    before = endpoint_move.before(inventory, facts, endpoint.kind) if former or keeps_old else {}
    unneeded = endpoint_move.unneeded(inventory, facts, endpoint.kind)
    rollout = Rollout(inventory, facts, addresses, set(balancers), before)
    cluster = Cluster(
        inventory,
        facts,
        first,
        bool(existing),
        documents,
        images,
        rollout,
        builds,
        () if postpones else changing,
        balancers,
        savers,
        endpoint.host,
        proxy.networks(addresses.values()),
        () if replaced or not existing else endpoint_move.kubeconfigs(inventory, facts, configuration),
        () if replaced or keeps_old else {*unneeded, *before},
    )
    left = handover.left(inventory, facts, first, administrators, cluster.is_new, cluster.changing, delegates)
    return {
        "first_control_plane": first,
        "initialized": bool(existing),
        "is_new": cluster.is_new,
        # In check mode there is no cluster to ask while the first control plane is unfinished.
        "can_check_cluster": builds
        and first in facts
        and facts[first].state != PARTIAL
        and not repair.is_locked_out(facts[first]),
        "repair": repair.options(inventory, facts),
        "endpoint": str(endpoint),
        "endpoint_kind": endpoint.kind,
        "former_endpoints": former,
        "admin_endpoint": str(plan_endpoint.administrators(inventory, endpoint, addresses, administrators)),
        "admin_host": administrators,
        "api_server_sans": sans,
        "configuration": configuration,
        "ca_cert_hash": (facts[first].ca_sha256 or None) if existing else None,
        "images": images,
        "load_balancer": {
            **load_balancer.settings(inventory, facts, addresses, endpoint.kind),
            "before": before,
            "unneeded": unneeded,
        },
        "flannel_interface": flannel.interface(inventory, addresses, facts.get(first)),
        "calico_autodetection": calico.autodetection(inventory, facts.get(first)),
        "flannel_selector": flannel.found(facts.get(first)).get("selector") or {},
        "etcd": {**etcd, "snapshot_hosts": savers},
        "versions": plan_images.version_data(inventory),
        "nodes": wanted,
        "left_to_hand_over": left if builds else {},
        "kubelets": addons.kubelets(
            inventory, facts.get(first), lambda host: node_addresses(inventory, host, facts.get(host))
        ),
        "control_planes_take_pods": any(map(inventory.takes_pods, inventory.control_planes)),
        "hosts": {host: cluster.host(host) for host in inventory.hosts},
        "rollout_order": rollout.order(),
        "changes": changing,
        "change_order": plan_changes.control_plane_order(inventory, facts),
        "postponed": sorted(changing) if postpones else [],
    }
