# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Builds the plan from the inventory and the facts of all hosts."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import cast

from ...module_utils._core import versions
from ...module_utils._core.addresses import etcd_client_url, etcd_peer_url
from ...module_utils._core.paths import ETCD_MANIFEST
from ...module_utils._drain.batches import ZONE
from ...module_utils._etcd.corruption import ALARMED
from ...module_utils._etcd.data_guard import UNUSABLE
from ...module_utils._etcd.members import MemberStatus
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm import drift
from ...module_utils._kubeadm.host_state import COMPLETE, CONTROL_PLANE, NONE, PARTIAL, lacks_only_kubelet_files
from ...module_utils._runtime.images import missing_images
from .._inventory import cis, hooks
from .._inventory.model import Inventory, split_list
from . import (
    addons,
    api_server_files,
    authorities,
    bootstrap,
    calico,
    container_runtime,
    control_plane,
    corrections,
    data_directories,
    dns,
    encryption,
    endpoint_move,
    etcd_archive,
    etcd_settings,
    flannel,
    handover,
    hardening,
    kubespray,
    load_balancer,
    node_addresses,
    node_settings,
    packages,
    proxy,
    quorum_loss,
    renewal,
    repair,
    rotation,
    runtime_ownership,
    runtimes,
    snapshots,
    state,
    trial_join,
    unmanaged,
    upgrade,
)
from . import changes as plan_changes
from . import documents as plan_documents
from . import endpoint as plan_endpoint
from . import images as plan_images
from .firewall import Firewalls
from .model import Etcd, EtcdMember, HostPlan, HostRollout, Plan, TrialJoin
from .rollout import Rollout
from .sans import api_server_sans
from .stacked_etcd import StackedEtcd, pin, running_tag

INIT = "init"
JOIN_CONTROL_PLANE = "join_control_plane"
JOIN_WORKER = "join_worker"
CHANGE_CONTROL_PLANE = "change_control_plane"
CHANGE_WORKER = "change_worker"
NO_ACTION = "none"
#: The kubeadm command that each action runs.
_COMMANDS = {INIT: "init", JOIN_CONTROL_PLANE: "join", JOIN_WORKER: "join"}
UNKNOWN = "unknown"
_ACTION_GROUPS = {
    NO_ACTION: "quorum_none",
    INIT: "quorum_init",
    JOIN_CONTROL_PLANE: "quorum_join_control_plane",
    JOIN_WORKER: "quorum_join_worker",
    CHANGE_CONTROL_PLANE: "quorum_change_control_plane",
    CHANGE_WORKER: "quorum_change_worker",
}
_KUBELET_PARTS = {drift.KUBELET, drift.KUBELET_FLAGS, "kubelet.conf"}
#: Host groups whose plays a repair skips: on all hosts, and on those that are intact.
_CLUSTER_CHANGES = ("quorum_manifests", "quorum_dns", "quorum_addons", "quorum_pod_security", "quorum_encryption")
_HOST_CHANGES = ("quorum_baseline", "quorum_trust", "quorum_tools", "quorum_etcd_snapshot", "quorum_renewal_timer")


def first_addresses(inventory: Inventory, facts: Mapping[str, HostFacts]) -> dict[str, str]:
    """Each host's first node IP, "" if unknown."""
    return {host: next(iter(ips), "") for host, ips in node_addresses.of_hosts(inventory, facts).items()}


def correct_states(inventory: Inventory, facts: Mapping[str, HostFacts]) -> dict[str, HostFacts]:
    """The facts, with each host's state checked against the cluster.

    A complete host whose Node object or etcd member is gone has to rejoin, and counts as partial. This does not apply
    if kubeadm was still running on the host (`waited`): it may have joined after the first control plane was queried.
    """
    confirmed = split_list(inventory.text(quorum_loss.CONFIRM_REJOIN))
    facts = {host: _without_unusable_member(host, facts) if host in confirmed else one for host, one in facts.items()}
    for host in rebuilt_hosts(inventory) & facts.keys():
        if lacks_only_kubelet_files(facts[host].reasons):
            facts[host] = replace(facts[host], state=COMPLETE, reasons=())
    first_cp = next(
        (facts[host] for host in existing_control_planes(inventory, facts) if facts[host].cluster_nodes), None
    )
    if first_cp is None:
        return dict(facts)
    registered_nodes = _node_names(first_cp)
    result = {}
    for host, host_facts in facts.items():
        name = host_facts.node_name or inventory.node_name(host)
        reasons = []
        if name not in registered_nodes and name not in _node_names(host_facts):
            reasons.append("its Node object is gone")
        if host_facts.role == CONTROL_PLANE and _lost_etcd_membership(host_facts, name, first_cp):
            reasons.append("its etcd member is gone")
        if (
            reasons
            and not host_facts.waited
            and host_facts.state == COMPLETE
            and (host_facts.ca_sha256 == first_cp.ca_sha256 or (host_facts.rotation and first_cp.rotation))
        ):
            host_facts = replace(host_facts, state=PARTIAL, reasons=(*host_facts.reasons, *reasons), leftovers=())
        result[host] = host_facts
    return result


def rebuilt_hosts(inventory: Inventory) -> set[str]:
    return set(split_list(inventory.text("kube_rebuild_hosts")))


def _without_unusable_member(host: str, facts: Mapping[str, HostFacts]) -> HostFacts:
    """The facts of a host that may rejoin. If its etcd member is unusable, its data counts as lost."""
    own, reports = facts[host], [one.etcd_members for one in facts.values()]
    is_stacked = own.state == COMPLETE and ETCD_MANIFEST in own.manifests
    is_own = partial(_is_member_of, own.node_name if is_stacked else host, own)
    if not ((is_stacked or own.etcd_member) and quorum_loss.is_replaceable(reports, is_own)):
        return own
    own = replace(own, data_loss=UNUSABLE)
    return replace(own, state=PARTIAL, reasons=(f"its etcd member {UNUSABLE}",)) if is_stacked else own


def _lost_etcd_membership(host_facts: HostFacts, name: str, first_cp: HostFacts) -> bool:
    """Whether this control plane has been removed from stacked etcd, according to all members.

    `first_cp` must itself be a member. That rules out external etcd, where no control plane is a member.
    """
    members_agree = bool(first_cp.cluster and first_cp.cluster.etcd and first_cp.cluster.etcd["agreement"])
    return (
        members_agree
        and _lists_member(first_cp, first_cp.node_name, first_cp)
        and not (_lists_member(first_cp, name, host_facts) or _lists_member(host_facts, name, host_facts))
    )


def _lists_member(source: HostFacts, name: str, host_facts: HostFacts) -> bool:
    """Whether the etcd member list in the facts `source` includes the host."""
    return bool(name) and any(_is_member_of(name, host_facts, one) for one in source.etcd_members)


def _is_member_of(name: str, host_facts: HostFacts, member: MemberStatus) -> bool:
    urls = {etcd_peer_url(one.address) for one in host_facts.addresses or ()}
    return member["name"] == name or not urls.isdisjoint(member["peer_urls"])


def _node_names(facts: HostFacts) -> set[str]:
    return {node["name"] for node in facts.cluster_nodes}


def existing_control_planes(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """Control planes of an existing cluster. Those with a ready API server come first."""
    complete = [
        host
        for host in inventory.control_planes
        if host in facts and facts[host].state == COMPLETE and facts[host].role == CONTROL_PLANE
    ]
    return sorted(complete, key=lambda host: not facts[host].api_ready)


def replaced_control_planes(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """Control planes that join while etcd still lists their old member, or has only two members.

    Until they have joined, no other member may restart, so no other control plane can be changed.
    """
    existing = existing_control_planes(inventory, facts)
    joining = [host for host in inventory.control_planes if host in facts and facts[host].state != COMPLETE]
    if not existing or inventory.etcd_hosts:
        return []
    first = facts[existing[0]]
    listed = [host for host in joining if _lists_member(first, inventory.node_name(host), facts[host])]
    has_two_members = len(first.etcd_members) == 2 and _lists_member(first, first.node_name, first)
    return listed or (joining if has_two_members else [])


def incomplete_control_planes(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """Control planes on which kubeadm init or join did not complete."""
    return [
        host
        for host in inventory.control_planes
        if host in facts and facts[host].state == PARTIAL and facts[host].role == CONTROL_PLANE
    ]


def first_control_plane(inventory: Inventory, facts: Mapping[str, HostFacts]) -> str:
    """The control plane from which the playbooks query and change the cluster, "" if there is none.

    A running control plane is preferred, then a partly initialized one (to keep its data), then the first in the group.
    """
    existing = existing_control_planes(inventory, facts)
    candidates = existing or incomplete_control_planes(inventory, facts) or list(inventory.control_planes)
    return candidates[0] if candidates else ""


def _original_name(inventory: Inventory, host: str) -> str:
    """The inventory name that a host had when it joined, as far as its node name shows it."""
    return host if inventory.text("kube_node_name", host) else inventory.node_name(host)


def etcd_version(inventory: Inventory, running: str = "") -> str:
    """The version of external etcd and of the etcd tools."""
    return etcd_archive.version(inventory, pin(inventory).tag or running)


def _etcd_plan(
    inventory: Inventory, facts: Mapping[str, HostFacts], addresses: Mapping[str, str], stored: Mapping[str, object]
) -> Etcd:
    """The etcd topology. `stored` is the cluster's ClusterConfiguration."""
    members = [
        EtcdMember(host=host, name=host, address=ip, client_url=etcd_client_url(ip), peer_url=etcd_peer_url(ip))
        for host, ip in ((host, addresses[host]) for host in inventory.etcd_hosts)
    ]
    is_unmanaged = plan_changes.has_unmanaged_etcd(inventory, stored)
    urls = [member["client_url"] for member in members]
    return {
        "external": is_unmanaged or bool(members),
        "version": etcd_version(inventory, running_tag(inventory, facts) or state.external_etcd(inventory, facts)),
        "members": members,
        "endpoints": plan_changes.etcd_servers(inventory, [], stored) if is_unmanaged else urls,
        "quota_bytes": etcd_settings.desired_quota(inventory)[1],
        "expose_metrics": inventory.flag("kube_metrics"),
        "snapshot_hosts": snapshots.hosts(inventory, facts, is_unmanaged),
    }


def older_kubelet(inventory: Inventory, host_facts: HostFacts | None) -> str:
    """The kubelet version if it is older than kube_version, else "". cluster.yml keeps that version installed."""
    desired = versions.parse(inventory.text("kube_version"))
    kubelet = (
        versions.parse((host_facts.versions or {}).get("kubelet", ""))
        if host_facts and host_facts.state == COMPLETE
        else None
    )
    return str(kubelet) if kubelet and desired and kubelet < desired else ""


def stored_changes(first: HostFacts, configuration: Sequence[dict[str, object]]) -> list[str]:
    """The kubeadm ConfigMaps that differ from the inventory."""
    return list(drift.stored_changes(first.stored_config, drift.desired_configuration(configuration)))


def make(
    inventory: Inventory,
    facts: Mapping[str, HostFacts],
    builds: bool = True,
    delegates: Collection[str] = (),
    repair_only: bool = False,
) -> Plan:
    """The plan. `builds` is true if the playbook initializes, joins and reconfigures hosts.

    `facts` come from `correct_states`. Unreachable hosts have none: their state is `unknown` and they have no action.
    `delegates` are excluded by --limit: they have facts, but are not changed. `repair_only` postpones all changes.
    """
    return _Planner(inventory, facts, builds, delegates, repair_only).plan()


class _Planner:
    """Computes the cluster-wide values once, and builds the plan of the cluster and of each host from them."""

    def __init__(
        self,
        inventory: Inventory,
        facts: Mapping[str, HostFacts],
        builds: bool,
        delegates: Collection[str],
        repair_only: bool,
    ):
        self.inventory, self.facts, self.is_build, self.delegates = inventory, facts, builds, delegates
        self.initialized = initialized = bool(existing_control_planes(inventory, facts))
        self.is_new = all(facts[host].state == NONE for host in inventory.control_planes if host in facts)
        self.first_host = first = first_control_plane(inventory, facts)
        self.replaced = replaced_control_planes(inventory, facts)
        self.repair_only, postpones = repair_only, repair_only or bool(self.replaced)
        self.intact = facts.keys() - state.hosts_to_repair(inventory, facts) if repair_only else set()
        if builds and not initialized:  # the control planes were lost during an upgrade
            self.intact |= state.half_upgraded(inventory, facts)
        self.rotation = rotation.joins(inventory, facts) if repair_only else rotation.Joins()
        self.stacked_etcd = StackedEtcd(inventory, facts, facts[first] if initialized else None, delegates)
        self.images = plan_images.required_images(inventory, self.stacked_etcd.tag_to_pull(upgrades=not builds))
        self.node_ips = node_addresses.of_hosts(inventory, facts)
        self.addresses = addresses = {host: next(iter(ips), "") for host, ips in self.node_ips.items()}
        self.dns = dns.settings(inventory, facts, facts.get(first))
        self.node_subnets = proxy.networks(addresses.values())
        self.endpoint = endpoint = plan_endpoint.decide(inventory, addresses, next(iter(inventory.control_planes), ""))
        self.former_endpoints = endpoint_move.old_endpoints(facts, endpoint) if initialized else []

        stored = facts[first].cluster_configuration if initialized else {}
        self.sans = api_server_sans(
            [],  # no control planes: kubeadm adds each one's own name, so scaling does not change this list
            str(endpoint),
            inventory.text("kube_api_vip"),
            [
                {"name": _original_name(inventory, host), "address": addresses[host]}
                for host in inventory.load_balancers
            ],
            plan_endpoint.extra_sans(inventory),
            endpoint_move.old_sans(self.former_endpoints, facts[first]) if initialized else [],
        )
        self.etcd = _etcd_plan(inventory, facts, addresses, stored)
        members = cast("list[Mapping[str, str]]", self.etcd["members"])
        etcd_servers = plan_changes.etcd_servers(inventory, members, stored)
        self.encryption = encryption.plan(inventory, facts, first)
        has_own_key = {host for host in self.intact if facts[host].encryption}  # they differ during a rotation
        self.encryption["copy_to"] = [host for host in self.encryption["copy_to"] if host not in has_own_key]
        has_key = bool(self.encryption["source"])
        self.settings = plan_documents.settings(inventory, str(endpoint), self.sans, etcd_servers, has_key, stored)
        self.file_sources = unmanaged.sources(inventory, facts)
        self.has_files = bool(control_plane.files(inventory))
        servers = [facts[host] for host in existing_control_planes(inventory, facts)]
        self.pod_security = control_plane.pod_security(inventory, servers)
        self.configuration = plan_documents.existing_cluster_documents(self.settings)
        self.changes = plan_changes.hosts(inventory, facts, first if initialized else "", self.configuration)
        self.moves_images = drift.moves_images(stored, drift.desired_configuration(self.configuration).cluster)
        # Workers read the kubelet configuration from the cluster, and only a control plane can store it there.
        cannot_store = first in delegates and drift.KUBELET_MAP in stored_changes(facts[first], self.configuration)
        self.changing: Collection[str] = () if postpones or cannot_store else self.changes
        self.repair = repair.options(inventory, facts, first, self.configuration if postpones else ())
        self.renewal = renewal.settings(inventory, stored)
        self.renewing = renewal.due_hosts(inventory, facts, self.renewal) if builds and not postpones else []
        self.rebuilding = rebuilt_hosts(inventory) & facts.keys() if builds else set()
        self.needs_repair = builds and bool(self.repair["version"] or repair.objects(inventory, facts, first))

        keeps_old = initialized and endpoint_move.keeps_old_listeners(inventory, facts, endpoint)
        previous_listeners = (
            endpoint_move.old_listeners(inventory, facts, endpoint.kind) if self.former_endpoints or keeps_old else {}
        )
        unneeded_services = endpoint_move.unneeded_services(inventory, facts, endpoint.kind)
        self.load_balancer = load_balancer.settings(inventory, facts, addresses, previous_listeners, unneeded_services)
        self.haproxy_hosts = set(self.load_balancer["hosts"])
        self.rollout = Rollout(inventory, facts, addresses, self.haproxy_hosts, previous_listeners)
        can_move = initialized and not postpones
        self.stale_kubeconfigs = endpoint_move.kubeconfigs(inventory, facts, self.configuration) if can_move else []
        self.stale_listeners = set() if postpones or keeps_old else {*unneeded_services, *previous_listeners}
        self.firewalls = Firewalls(inventory, facts, facts[first] if initialized else None, self._node_ips)
        # Postponed changes and nodes that were not inspected may still use old ports.
        self.may_close_ports = builds and not (postpones or keeps_old or cannot_store)

    def plan(self) -> Plan:
        inventory, facts, first = self.inventory, self.facts, self.facts.get(self.first_host)
        existing = existing_control_planes(inventory, facts)
        # Only a build or an adoption moves the endpoint. Only a build gives a blank control plane its admin.conf.
        operation = inventory.deferred.get("operation")
        may_move = self.is_build or operation == "adopt"
        endpoint = endpoint_move.current_endpoint([] if may_move else [facts[one] for one in existing], self.endpoint)
        admin_host = plan_endpoint.admin_host(inventory, facts if self.is_build else existing or facts)
        nodes = handover.nodes(inventory, facts.keys() - self.delegates)
        if self.is_build:  # other playbooks do not install and verify runtimes
            runtimes.add_labels(nodes, inventory, first)
        changed_nodes = [inventory.node_name(host) for host in self.changing if host not in self.delegates]
        # In check mode, the API cannot be queried if kubeadm init did not finish on the first control plane.
        can_query = first is not None and first.state != PARTIAL and not repair.is_locked_out(first)
        intact_nodes = set(map(inventory.node_name, self.intact))
        to_label = [node for node in nodes if node["name"] not in intact_nodes]
        zones = {node["name"]: node["labels"].get(ZONE) for node in (first.cluster_nodes if first else ())}
        admin = None if admin_host in self.renewing else facts.get(admin_host)  # a renewal replaces admin.conf
        final_steps = handover.final_steps(to_label, changed_nodes, first, admin, self.is_new)
        return {
            "first_control_plane": self.first_host,
            "initialized": self.initialized,
            "is_new": self.is_new,
            "can_check_cluster": self.is_build and can_query,
            "restore_only": False,  # `report.plan` sets it from the result of the checks
            "restore_keep_etcd": inventory.flag("kube_restore_keep_etcd"),
            "unreachable": [],  # only the action plugin can tell them from the hosts that were not queried
            "upgrade": upgrade.plan(inventory, facts),  # `report.plan` sets the action
            "corrections": corrections.plan(inventory, facts, first, self.configuration),
            "stop": {},  # only the action plugin knows when the run began
            "upgrade_batch": inventory.text("kube_upgrade_batch"),
            "zones": {host: zone for host in inventory.nodes if (zone := zones.get(inventory.node_name(host)))},
            "repair": self.repair,
            "repair_only": self.repair_only,
            "endpoint": str(endpoint),
            "rotation": self.rotation.options(),
            "endpoint_kind": self.endpoint.kind,
            "former_endpoints": self.former_endpoints if endpoint == self.endpoint else [],
            "renewal": self.renewal,
            "admin_endpoint": str(
                plan_endpoint.admin_kubeconfig_endpoint(inventory, endpoint, self.addresses, admin_host)
            ),
            "kubeconfig_hints": plan_endpoint.kubeconfig_hints(inventory, self.addresses, admin_host),
            "admin_host": admin_host,
            "api_server_sans": self.sans,
            "configuration": self.configuration,
            "ca_cert_hash": (first.ca_sha256 or None) if first and self.initialized else None,
            "related_ca_hashes": authorities.of_cluster(facts, self.first_host),
            "images": self.images,
            "load_balancer": self.load_balancer,
            "firewall_sources": self.firewalls.sources,
            "flannel_interface": flannel.interface(inventory, self.addresses, first),
            "network_policies": flannel.policy_rollouts(inventory, first),
            "flannel_selector": dict(installed.selector) if (installed := flannel.installed(first)) else {},
            "flannel_legacy_mtu": flannel.legacy_mtu(first),
            "calico_autodetection": calico.autodetection(inventory, first),
            "has_pod_network": bool(first and first.pod_network.daemon_set),
            "cni_daemon_set": first.pod_network.daemon_set if first else "",
            "backup_name": "",
            "backup_member": inventory.text("kube_backup_from_member") if operation == "backup" else "",
            "backup_deleted_with": inventory.deferred.get("backup_deleted_with", ""),
            "kubespray": kubespray.backup(inventory, first, self.etcd["version"]),
            "dns": self.dns,
            "manifests": inventory.strings("kube_manifests"),
            "cloud_provider": bool(bootstrap.cloud_flags(inventory)),
            "etcd": self.etcd,
            "etcd_upgrade": self.stacked_etcd.upgrade(),
            "versions": plan_images.component_versions(inventory),
            "nodes": nodes,
            "runtime_classes": runtimes.classes(inventory, first) if self.is_build and not self.repair_only else None,
            "left_to_hand_over": final_steps if self.is_build else {},
            "kubelets": addons.allowed_kubelet_ips(inventory, facts, first, self._node_ips),
            "control_planes_take_pods": any(map(inventory.takes_pods, inventory.control_planes)),
            "hosts": {host: self._host_plan(host) for host in inventory.hosts},
            "rollout_order": self.rollout.order(),
            "changes": self.changes,
            "change_order": plan_changes.control_plane_order(inventory, facts),
            "restart_order": unmanaged.restart_order(inventory, facts),
            "file_sources": self.file_sources,
            "kubelet_canary": plan_changes.kubelet_canary(inventory, facts, self.changes, self.configuration),
            "files": [dict(file) for file in api_server_files.by_flag(inventory).values()],
            "encryption": self.encryption,
            "pod_security": self.pod_security,
            "postponed": sorted(self.changes.keys() - self.changing),
        }

    def _node_ips(self, host: str) -> list[str]:
        return self.node_ips[host]

    def _host_plan(self, host: str) -> HostPlan:
        inventory, host_facts = self.inventory, self.facts.get(host)
        addresses, action, is_node = self._node_ips(host), self._action(host), host in inventory.nodes
        interfaces = [host_facts.interface_of(address) for address in addresses] if host_facts else []
        images = self.images["control_plane" if inventory.is_control_plane(host) else "worker"] if is_node else []
        trial = trial_join.options(inventory, self.facts) if action == JOIN_CONTROL_PLANE else TrialJoin()
        images = [*images, *trial.get("images", {}).values()]
        keeps_runtime = bool(runtime_ownership.unmanaged(inventory, host, host_facts))
        present = container_runtime.present_images(inventory, host, host_facts)
        missing = missing_images(images, present)
        if self.is_build and action not in _COMMANDS:
            missing = plan_images.without_running(missing, present, keeps_runtime)
        # A host with `leftovers` has joined and only has temporary files left, so it must not be reset.
        clean = host_facts is not None and host_facts.state == PARTIAL and not host_facts.leftovers and is_node
        roles = {
            "control_plane": inventory.is_control_plane(host),
            "worker": host in inventory.workers,
            "load_balancer": host in inventory.load_balancers,
            "etcd": host in inventory.etcd_hosts,
        }
        return {
            "node_name": inventory.node_name(host),
            "node_ip": self.addresses[host],
            "node_ips": addresses,
            "roles": [role for role, has_role in roles.items() if has_role],
            "is_node": is_node,
            "sets_up_node": is_node and host not in self.intact,
            "has_load_balancer": host in self.haproxy_hosts,
            "localhost_port": load_balancer.localhost_port(inventory, host, host_facts),
            "state": host_facts.state if host_facts else UNKNOWN,
            "action": action,
            "groups": self._groups(host, action),
            "clean": clean,
            "must_rejoin": host in inventory.joined.regrouped or inventory.renames(host),
            "forget_member": self.initialized and host_facts is not None and (clean or host_facts.state == NONE),
            "schedulable": inventory.takes_pods(host),
            "version": older_kubelet(inventory, host_facts) if self.is_build else "",
            "kubeadm_version": (host_facts.versions or {}).get("kubeadm", "") if host_facts else "",
            "os": packages.operating_system(host_facts) if host_facts else {},
            "router_interfaces": list(host_facts.router_interfaces or ()) if host_facts else [],
            "packages": packages.extra_packages(inventory, self.haproxy_hosts, host, keeps_runtime),
            "containerd_version": packages.containerd_line(inventory, self.facts, host),
            "allow_downgrade": packages.allows_downgrade(host_facts) or (clean and self._may_rejoin_older(host)),
            "sysctls": packages.sysctls(inventory, self.facts, host),
            "baseline": node_settings.baseline_steps(inventory, host, host_facts),
            "firewall": self.firewalls.options(host),
            "runtimes": runtimes.handlers(inventory, host),
            "cni_modules": node_settings.cni_modules(inventory, host_facts),
            "network_managers": node_settings.network_managers(inventory, host_facts),
            "unmanaged_runtime": keeps_runtime,
            "adopts_runtime": runtime_ownership.is_handed_over(inventory, host, host_facts),
            "moves_endpoint": unmanaged.can_move_endpoint(inventory, self.facts, host),
            "keeps_node": clean and self._keeps_node(host),
            "unusable_member": host_facts is not None and host_facts.data_loss == UNUSABLE,
            "rebuild": self._rebuild(host) if host in self.rebuilding else {},
            "containerd_snapshotter": data_directories.snapshotter(inventory, host, host_facts),
            "containerd_directories": data_directories.containerd_settings(host_facts),
            "mount_guards": data_directories.mount_guards(inventory, host, host_facts),
            "kubelet_patch": node_settings.patch(inventory, host, host_facts),
            "files": node_settings.files(inventory, host, host_facts),
            "etcd_directory": host_facts.etcd_member["directory"] if host_facts and host_facts.etcd_member else "",
            "service_route": node_settings.service_route_unit(inventory, host_facts) if is_node else "",
            "images": images,
            "missing_images": missing,
            "trial": trial,
            "rollout": cast(HostRollout, self.rollout.host(host)),
            "documents": self._documents(host, addresses, action),
            "added_kubelet_args": bootstrap.added_kubelet_args(inventory, host, host_facts),
            "file_permissions": hardening.is_enabled(inventory, cis.FILE_PERMISSIONS),
            "no_proxy": proxy.no_proxy(inventory, host, interfaces, self.node_subnets, self.endpoint.host),
        }

    def _rebuild(self, host: str) -> dict[str, object]:
        if self.facts[host].state != COMPLETE:  # it joins afterwards
            return {}
        documents = plan_documents.host_documents(self.inventory, self.settings, host, self._node_ips(host), "init")
        return {"documents": documents, "has_api": self.facts[self.first_host].api_ready}

    def _restart_disturbs_pods(self, host: str) -> bool:
        """Whether a kubelet restart needs the workload gate. Not if it is a repair, or if there is no API server."""
        facts, first = self.facts.get(host), self.facts.get(self.first_host)
        if not (facts and facts.state == COMPLETE and first and first.api_ready):
            return False
        is_broken = facts.running_config.unverified or (facts.role == CONTROL_PLANE and not facts.api_ready)
        kubelet = (facts.versions or {}).get("kubelet", "")
        return not is_broken and versions.is_before(kubelet, versions.KUBELET_KEEPS_READINESS)

    def _changes_kubelet(self, host: str) -> bool:
        return self.is_build and host in self.changing and not _KUBELET_PARTS.isdisjoint(self.changes[host])

    def _rejoin_disturbs_pods(self, host: str) -> bool:
        """Whether a node that is still Ready joins again. After a restore, its status may be that of the backup."""
        facts, first = self.facts.get(host), self.facts.get(self.first_host)
        if not (facts and facts.state == PARTIAL and not facts.leftovers and first) or self.inventory.is_for_restore:
            return False
        if any(one.data_loss == ALARMED for one in self.facts.values()):
            return False  # its workloads cannot be recorded: etcd rejects writes until that member is replaced
        return any(node["ready"] and node["name"] == self.inventory.node_name(host) for node in first.cluster_nodes)

    def _keeps_node(self, host: str) -> bool:
        """A restore or an unfinished operation may have left the node's other files behind the cluster's."""
        facts, first = self.facts[host], self.facts.get(self.first_host)
        is_registered = first is not None and facts.node_name in _node_names(first)
        is_behind = self.repair_only or self.inventory.is_for_restore or facts.restoring
        return bool(facts.data_loss) and is_registered and not is_behind

    def _may_rejoin_older(self, host: str) -> bool:
        """Whether a host that is reset may get older packages. upgrade.yml cannot downgrade it until it has joined."""
        kubelet, current = packages.installed(self.facts[host], "kubelet"), state.version(self.inventory, self.facts)
        return self.repair_only or bool(kubelet and current and kubelet.line == current.line and kubelet > current)

    def _action(self, host: str) -> str:
        if host not in self.facts or host not in self.inventory.nodes:
            return NO_ACTION
        is_control_plane = self.inventory.is_control_plane(host)
        if self.facts[host].state == COMPLETE:
            change = CHANGE_CONTROL_PLANE if is_control_plane else CHANGE_WORKER
            return change if host in self.changing else NO_ACTION
        if not is_control_plane:
            return JOIN_WORKER
        return INIT if host == self.first_host and not self.initialized else JOIN_CONTROL_PLANE

    def _documents(self, host: str, addresses: Sequence[str], action: str) -> list[dict[str, object]]:
        if action in _COMMANDS:
            return plan_documents.host_documents(self.inventory, self.settings, host, addresses, _COMMANDS[action])
        return self.configuration if host in self.changing else []

    def _groups(self, host: str, action: str) -> list[str]:
        host_facts = self.facts.get(host)
        has_drained_backends = bool(host_facts and host_facts.load_balancer and host_facts.load_balancer["drained"])
        may_have_drained = not self.is_build or has_drained_backends
        is_first = host == self.first_host
        applies_manifests = is_first and self.is_build and bootstrap.has_pending_manifests(self.inventory, host_facts)
        groups = {
            _ACTION_GROUPS[action]: self.is_build,
            "quorum_planned": True,
            "quorum_first": is_first,
            "quorum_manifests": applies_manifests,
            "quorum_dns": is_first
            and dns.is_pending(self.inventory, self.dns, host_facts, applies_manifests or not self.is_build),
            "quorum_baseline": bool(node_settings.baseline_steps(self.inventory, host, host_facts)),
            "quorum_trust": node_settings.changes_trust(self.inventory, host, host_facts),
            "quorum_restart_disturbs_pods": self._restart_disturbs_pods(host),
            "quorum_change_disturbs_pods": self._changes_kubelet(host) and self._restart_disturbs_pods(host),
            "quorum_rejoin_disturbs_pods": self.is_build and self._rejoin_disturbs_pods(host),
            "quorum_pull": self._tries_repository(host),
            **self.firewalls.groups(host, self.may_close_ports),
            **self.rotation.groups(host),
            "quorum_keepalived": self._starts_keepalived_last(host),
            "quorum_load_balancer": self.initialized and host in self.haproxy_hosts and may_have_drained,
            "quorum_etcd_snapshot": snapshots.timer_differs(self.inventory, self.facts, host, self.etcd),
            **addons.groups(self.inventory, host, host_facts, host == self.first_host),
            "quorum_move_control_plane": self.is_build and host in self.stale_kubeconfigs,
            "quorum_old_endpoint": self.is_build and host in self.stale_listeners,
            "quorum_renewal_timer": self.is_build
            and renewal.timer_differs(self.inventory, host, host_facts, self.renewal),
            "quorum_renew_planned": host in self.renewing,
            "quorum_replaced": self.is_build and host in self.replaced,
            "quorum_join_together": self.is_build and self._joins_in_parallel(action),
            "quorum_join_hooks": self.is_build and self._has_pending_join_hooks(host, action),
            "quorum_open_backup": self.inventory.deferred.get("operation") == "open_backup",
            "quorum_rebuild": host in self.rebuilding,
            "quorum_repair": self.needs_repair and host_facts is not None,
            **(self._security_groups(host, action) if self.is_build and self.inventory.is_control_plane(host) else {}),
        }
        skipped = (*(_CLUSTER_CHANGES if self.repair_only else ()), *(_HOST_CHANGES if host in self.intact else ()))
        return [name for name, is_member in groups.items() if is_member and name not in skipped]

    def _security_groups(self, host: str, action: str) -> dict[str, bool]:
        """The dynamic host groups that select this control plane for the file, Pod Security and encryption plays."""
        steps = self.encryption
        is_source = host == steps["source"] and (steps["generate"] or bool(steps["copy_to"]))
        has_postponed_changes = any(name not in self.changing for name in self.changes)
        return {
            "quorum_control_plane_files": self.has_files and action in _COMMANDS,
            "quorum_copy_files": bool(self.file_sources) and action == JOIN_CONTROL_PLANE,
            "quorum_pod_security": host == self.first_host and bool(self.pod_security["level"]),
            "quorum_encryption_key": is_source or host in steps["copy_to"],
            "quorum_encryption": bool(steps["finish"]) and not has_postponed_changes,
        }

    def _tries_repository(self, host: str) -> bool:
        """Whether a running node must pull from a new image repository before any host changes."""
        if not container_runtime.present_images(self.inventory, host, self.facts.get(host)):
            return False  # its runtime is down, and only a later step can start it
        is_running = host in self.inventory.nodes and self.facts[host].state == COMPLETE
        is_repair = self.repair_only or self.inventory.is_for_restore
        return self.moves_images and is_running and not is_repair and not self.inventory.text("kube_bundle")

    def _has_pending_join_hooks(self, host: str, action: str) -> bool:
        is_pending = action in _COMMANDS or (host in self.facts and self.facts[host].join_hook_pending)
        return is_pending and bool(self.inventory.mapping(hooks.VARIABLE, host).get(hooks.AFTER_JOIN))

    def _joins_in_parallel(self, action: str) -> bool:
        """Whether the host joins at the same time as the control planes of a new cluster."""
        peers = [host for host in self.inventory.control_planes if host in self.facts and host != self.first_host]
        return self.is_new and bool(peers) and action in (JOIN_CONTROL_PLANE, JOIN_WORKER)

    def _starts_keepalived_last(self, host: str) -> bool:
        """Whether to delay keepalived until its peers are configured, so that only one host holds the virtual IP."""
        if host not in self.haproxy_hosts or not self.load_balancer["vip"] or self.rollout.step(host) == "stage":
            return False
        peer_steps = map(self.rollout.step, self.inventory.load_balancers)
        return load_balancer.has_vip_on_nodes(self.inventory) or "stage" in peer_steps
