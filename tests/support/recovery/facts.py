# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the real checks and planners see of a simulated cluster: its inventory, and the facts of its hosts."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.addresses import etcd_peer_url
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import secret_encryption
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.members import MemberStatus
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import ClusterFacts, HostFacts, Peer
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import authorities
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation import stages
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.host import Inspection
from ansible_collections.quorum.kubernetes.tests.unit.checks import world

from lab.topology import TOPOLOGIES
from tests.support.recovery.model import (
    EXTERNAL,
    NEW,
    OLD,
    OLDER,
    PATCH,
    Cluster,
    Host,
    Inventory,
    former,
    initial,
    role_of,
)

ETCD_VERSIONS = {OLDER: "3.6.14", OLD: "3.6.14", PATCH: "3.6.14", NEW: "3.7.0"}
_KEY = "key-1"
_GROUPS = {"cp": "kube_control_plane", "w": "kube_node"}
_NO_LISTENERS = {"binds": [], "addresses": [], "drained": [], "keepalived_active": False}


def address(name: str) -> str:
    return f"10.0.0.{('lb', 'cp', 'w', 'etcd').index(name[:-1]) + 1}{name[-1]}"


def world_of(layout: str, inventory: Inventory) -> world.World:
    """The inventory as Ansible would read it."""
    made = world.world(0, 0)
    for node in (node for node in TOPOLOGIES[layout].nodes if node.name in inventory.hosts):
        made.add(node.name, address(node.name))
        group = _GROUPS[role_of(node.name, True)] if node.name in inventory.moved else node.groups[0]
        made.raw.groups.setdefault(group, []).append(node.name)
    for name, value in inventory.variables.items():
        made.set(name, value)
    for host, name in inventory.node_names:
        if host in inventory.hosts:
            made.set("kube_node_name", name, host)
    return made.set("kube_etcd_version", ETCD_VERSIONS[OLD]) if layout == EXTERNAL else made


@cache
def _deployed(layout: str, version: str, encrypts: bool, moved: frozenset[str], has_flag: bool) -> dict[str, HostFacts]:
    """The facts of all machines in a healthy cluster."""
    machines = frozenset(one.name for one in initial(layout).hosts)
    made = world_of(layout, Inventory(machines, version, encrypts, moved, has_flag=has_flag))
    world.deployed(made.set("kube_encrypt_secrets", encrypts), version)  # the inventory leaves it to the default
    return {name: HostFacts.from_json(facts) for name, facts in made.facts.items()}


def _healthy(layout: str, host: Host, version: str, encrypts: bool, has_flag: bool = False) -> HostFacts:
    return _deployed(layout, version, encrypts, frozenset([host.name] if host.is_moved else []), has_flag)[host.name]


def _ca(keys: int) -> str:
    return f"sha256:{keys:064}"


@cache
def _on_disk(layout: str, host: Host) -> HostFacts:
    """The facts that do not depend on other hosts."""
    if host.is_set_up:
        facts = _healthy(layout, host, host.images or OLD, host.can_decrypt, host.has_flag)
    else:
        facts = HostFacts.from_json(world.bare(host.name, address(host.name)))
    if host.is_partial:
        facts = replace(facts, state="partial", role=_healthy(layout, host, OLD, False).role, reasons=["killed"])
    is_member = host.is_set_up and host.role == initial(layout).member_role
    binaries = {"kubeadm": host.kubeadm, "kubelet": host.kubelet}
    listener = {port: {"process": "etcd", "pid": 3, "unit": "etcd.service"} for port in ("2379", "2380")}
    applied = {name: drift.component_settings(facts.cluster_configuration, name) for name in drift.COMPONENTS}
    return replace(
        facts,
        node_name=former(host.name) if host.has_former_name else host.name,
        hostname=f"dhcp-{host.name}" if host.has_new_host_name else host.name,
        versions={**facts.versions, **binaries},
        package_states={name: {"status": "ii", "version": f"{one}-1.1"} for name, one in binaries.items() if one},
        ports={**facts.ports, **(listener if is_member and not host.is_stopped else {})},
        configuration=replace(facts.running_config, applied=applied) if facts.configuration else None,
        etcd_data={"has_data": is_member, "copies": {}},
        load_balancer=facts.load_balancer or _NO_LISTENERS,
        ca_sha256=_ca(host.keys) if facts.state != "none" else None,
        authorities=authorities.State(related=[_ca(keys) for keys in range(host.known_keys + 1)]),
        rotation=host.journal,
        trial=host.trial,
        upgrading_to=host.upgrading_to,
        upgrade_failed=host.upgrade_failed,
        manifests=[f"{stages.API_SERVER}.yaml"] if host.role == "cp" and host.is_set_up and not host.is_stopped else [],
        restoring=host.is_restoring,
        encryption=secret_encryption.State(_KEY, encrypts=True) if host.can_decrypt else None,
    )


def nodes(cluster: Cluster) -> list[dict]:
    def summary(host: Host) -> dict:
        version = host.kubelet or cluster.data.version
        is_control_plane = role_of(host.name, host.name in cluster.data.moved) == "cp"
        found = world.node(cluster.data.node_name(host.name), version, cluster.is_ready(host), is_control_plane)
        found |= {"flannel_ip": "", "unschedulable": False}
        roles = ["control-plane"] if is_control_plane else []
        return {**found, "version": version, "roles": roles, "internal_ip": address(host.name)}

    return [summary(host) for host in cluster.hosts if host.name in cluster.data.nodes]


@cache
def _member(host: str, name: str, version: str | None) -> MemberStatus:
    """A member without a version is unhealthy."""
    found = {"id": host, "name": name, "peer_urls": [etcd_peer_url(address(host))], "version": version}
    health = {"healthy": True, "leader": "1"} if version else {"error": "no response"}
    return {**dict.fromkeys(MemberStatus.__required_keys__), "alarms": [], "started": True, **found, **health}


def _through_api(cluster: Cluster, host: Host) -> ClusterFacts:
    is_crashing = cluster.is_trial_broken and host.name in replace(cluster, is_trial_broken=False).api_servers
    if host.name not in cluster.api_servers and not is_crashing:
        return ClusterFacts()
    data, healthy = cluster.data, cluster.healthy_members
    running = {one: ETCD_VERSIONS[cluster[one].etcd_of or cluster[one].images or OLD] for one in healthy}
    members = [_member(one, data.node_name(one), running.get(one)) for one in sorted(cluster.members)]
    etcd = {"members": members, "agreement": healthy == cluster.members, "cluster_id": "1"}
    if host.name not in cluster.api_servers:
        return ClusterFacts(etcd=etcd)
    return replace(
        _healthy(cluster.layout, host, data.version, data.has_encryption_flag, data.has_flag).cluster,
        nodes=nodes(cluster),
        proxy_image=f"kube-proxy:v{data.addons}",
        running_configuration={"kubernetesVersion": f"v{host.images}"},
        etcd=etcd,
        encryption=_KEY if data.is_encrypted else "",
    )


def gather(cluster: Cluster, host: Host) -> HostFacts:
    """The result of kubeadm_info."""
    facts = _on_disk(cluster.layout, host)
    if host.clone_of:  # its files point to the original's API server
        original = initial(cluster.layout)[host.clone_of]._replace(has_former_name=host.has_former_name)
        return replace(gather(cluster, original), addresses=facts.addresses)
    if not host.is_set_up:
        return facts
    servers = (one for one in cluster.hosts if one.role == "cp" and one.name in cluster.data.nodes)
    peers = [
        Peer(cluster.data.node_name(one.name), address(one.name), False, cluster.is_running(one)) for one in servers
    ]
    return replace(facts, peers=peers, cluster=_through_api(cluster, host) if host.role == "cp" else None)


def inspect(cluster: Cluster, host: Host) -> Inspection:
    """What kube_rotation reports."""
    if not host.is_set_up:
        return Inspection(host.journal)
    components, keys = {
        "cp": ([stages.API_SERVER, stages.KUBELET], [stages.SERVICE_ACCOUNT, *stages.AUTHORITIES]),
        "w": ([stages.KUBELET], [stages.CA]),
        "etcd": ([], [stages.ETCD_CA]),
    }[host.role]
    components += [stages.ETCD] if host.role == cluster.member_role else []
    return Inspection(host.journal, components, dict.fromkeys(keys, _ca(host.keys)), [] if host.role == "w" else keys)
