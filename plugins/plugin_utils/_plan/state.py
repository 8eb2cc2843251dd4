# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The state of a cluster, derived from the facts, and what each playbook may do in it.

A repair brings a host to the version, keys and configuration that the cluster has now. A change moves the cluster to
the inventory. An unfinished operation postpones changes, but never repairs.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from enum import Enum

from ...module_utils._core import versions
from ...module_utils._core.addresses import ETCD_CLIENT_PORT
from ...module_utils._core.versions import Version
from ...module_utils._facts.model import HostFacts
from ...module_utils._facts.records import Unknown
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._kubeadm.trial import Trial
from ...module_utils._rotation.stages import Journal
from .._inventory.model import Inventory
from . import etcd_archive, restore

Facts = Mapping[str, HostFacts]


class State(Enum):
    """The operation that is unfinished."""

    STEADY = "none"
    TRIAL = "upgrade trial"
    UPGRADING = "upgrade"
    ROTATING = "key rotation"
    RESTORING = "restore"


class Permission(Enum):
    RUN = "runs"
    REPAIR = "only repairs"
    REFUSE = "refuses"


_RUN, _REPAIR, _REFUSE = Permission
#: What each playbook may do, in the order of `State`. `make docs` writes this table into docs/safety.md.
TABLE: Mapping[str, tuple[Permission, ...]] = {
    "cluster": (_RUN, _REPAIR, _REPAIR, _REPAIR, _REFUSE),  # restore.yml ends with the repairs
    "upgrade": (_RUN, _RUN, _RUN, _REFUSE, _REFUSE),
    "renew_certs": (_RUN, _RUN, _RUN, _REFUSE, _RUN),  # expired certificates may be why a restore failed
    "rotate": (_RUN, _REFUSE, _RUN, _RUN, _REFUSE),  # a rotation would block the rollback
    **dict.fromkeys(("remove_node", "patch", "maintenance"), (_RUN, _RUN, _RUN, _RUN, _REFUSE)),
    **dict.fromkeys(("restore", "backup", "defrag", "check", "kubeconfig", "reset"), (_RUN, _RUN, _RUN, _RUN, _RUN)),
}


def permission(playbook: str, state: State) -> Permission:
    return TABLE[playbook][list(State).index(state)]


def of(inventory: Inventory, facts: Facts) -> State:
    """The cluster's state. If several operations are unfinished, it names the one that has to finish first."""
    if restore.unfinished(inventory, facts):
        return State.RESTORING
    if journals(inventory, facts):
        return State.ROTATING
    if found := trial(inventory, facts):
        return State.UPGRADING if found.committed else State.TRIAL
    return State.UPGRADING if upgrade_target(inventory, facts) else State.STEADY


def journals(inventory: Inventory, facts: Facts) -> list[Journal]:
    """The progress of a key rotation. A worker that is midway does not count: it may have missed a restore."""
    servers = (*inventory.control_planes, *inventory.etcd_hosts)
    return [
        one.rotation for host, one in facts.items() if one.rotation and (host in servers or not one.rotation.is_midway)
    ]


def trial_records(inventory: Inventory, facts: Facts) -> dict[str, Trial | None]:
    """Each control plane's record of a trial. A host that has to rejoin does not count: its record may be stale."""
    return {host: server.trial for host, server in _joined(inventory.control_planes, facts).items()}


def trial(inventory: Inventory, facts: Facts) -> Trial | None:
    """The cluster's upgrade trial, which is known even if the API is down.

    It is committed if any control plane says so, or if the cluster has left the emulated version in another way.
    """
    by_host = trial_records(inventory, facts)
    records = [one for one in by_host.values() if one]
    if not records:
        return None
    newest = max(records, key=lambda one: versions.parse(one.version) or ())
    kubelets = kubelet_versions(inventory, facts)
    outside = [version(inventory, facts), *(kubelets.get(host) for host, one in by_host.items() if not one)]
    is_outdated = any(one and one.minor > versions.minor_number(newest.emulated) for one in outside)
    return replace(
        newest,
        previous=next((one.previous for one in records if one.previous), str(min(kubelets.values(), default=""))),
        started=min(one.started for one in records),
        committed=is_outdated or any(one.committed for one in records),
        applied=all(one and one.applied and one.version == newest.version for one in by_host.values()),
    )


def version_in_trial(inventory: Inventory, facts: Facts) -> str:
    """The cluster's version during a trial, even if all control planes have lost their data. Otherwise empty."""
    if not _joined(inventory.control_planes, facts):
        facts = {host: replace(one, state=COMPLETE) for host, one in facts.items() if one.data_loss}
    found = trial(inventory, facts)
    return found.previous if found and not found.committed else ""


def version(inventory: Inventory, facts: Facts) -> Version | None:
    """The Kubernetes version of the cluster, at which hosts join. None if no API server reports one.

    A restore rolls kubeadm-config back, so the control planes can be newer. A package or an image that was upgraded
    manually does not count: both kubeadm and the API server must have the version. Nor does the image of a trial.
    """
    found = []
    for server in _joined(inventory.control_planes, facts).values():
        image, kubeadm = _api_server_version(server), _installed(server, "kubeadm")
        stored = versions.parse(server.cluster_version) if server.stored_config.cluster else image
        found += [stored, min(image, kubeadm) if image and kubeadm else None]
    return max(filter(None, found), default=None)


def _api_server_version(server: HostFacts) -> Version | None:
    """The version that a ready API server behaves as."""
    running = (server.cluster.running_configuration or {}) if server.cluster else {}
    if running and server.trial and (server.trial.applied or not server.trial.committed):
        return versions.parse(server.trial.previous) or _installed(server, "kubelet")
    return versions.parse(str(running.get("kubernetesVersion", "")))


def installed_versions(inventory: Inventory, facts: Facts) -> set[Version]:
    """The versions of kubeadm and the kubelet on all nodes."""
    nodes = _joined(inventory.nodes, facts).values()
    return {found for node in nodes for binary in ("kubeadm", "kubelet") if (found := _installed(node, binary))}


def kubelet_versions(inventory: Inventory, facts: Facts) -> dict[str, Version]:
    """The kubelet version of each control plane. Node objects are not used, because a restore rolls them back."""
    servers = _joined(inventory.control_planes, facts)
    return {host: found for host, server in servers.items() if (found := _installed(server, "kubelet"))}


def upgrade_target(inventory: Inventory, facts: Facts) -> Version | None:
    """The version of an unfinished upgrade. Its first step installs kubeadm on all nodes, and its last the kubelet.

    An unfinished downgrade leaves the same mix of versions, so it counts as an upgrade to the newer one.
    """
    current, found = version(inventory, facts), trial(inventory, facts)
    committed = versions.parse(found.version) if found and found.committed else None
    if current is None:
        return committed
    targets = [current for kubelet in kubelet_versions(inventory, facts).values() if kubelet < current]
    installed = (_installed(node, "kubeadm") for node in _joined(inventory.nodes, facts).values())
    targets += [kubeadm for kubeadm in installed if kubeadm and kubeadm > current]
    targets += [max(committed, current)] if committed else []
    for node in _joined(inventory.nodes, facts).values():
        kubeadm, kubelet = _installed(node, "kubeadm"), _installed(node, "kubelet")
        if kubeadm and kubelet and kubeadm.line == kubelet.line and kubeadm in (current, _api_server_version(node)):
            targets += [kubelet] if kubelet > kubeadm else []
    return max(targets, default=current if half_upgraded(inventory, facts) else None)


def unfinished_control_planes(inventory: Inventory, facts: Facts) -> list[str]:
    """The control planes that have yet to reach the cluster's minor version, whether or not they keep their kubelet."""
    current, kubelets = version(inventory, facts), kubelet_versions(inventory, facts)
    return [
        host
        for host, kubelet in kubelets.items()
        if current and kubelet[:2] < current[:2] and not _has_reached(facts[host], current)
    ]


def _has_reached(server: HostFacts, current: Version) -> bool:
    if started := versions.parse(server.upgrading_to):
        return started[:2] > current[:2]
    if api_server := _api_server_version(server):
        return api_server[:2] >= current[:2]
    return (_installed(server, "kubeadm") or current)[:2] > current[:2]  # the next step has begun


def half_upgraded(inventory: Inventory, facts: Facts) -> set[str]:
    """The nodes whose kubeadm is newer than their kubelet."""
    return {
        host
        for host, node in _joined(inventory.nodes, facts).items()
        if (kubeadm := _installed(node, "kubeadm")) and kubeadm > (_installed(node, "kubelet") or kubeadm)
    }


def hosts_to_repair(inventory: Inventory, facts: Facts) -> list[str]:
    """The reachable hosts that lack a role which the inventory gives them: node, etcd member or load balancer."""
    nodes = set(inventory.nodes)

    def needs_repair(host: str, found: HostFacts) -> bool:
        lacks_etcd = not isinstance(found.ports, Unknown) and str(ETCD_CLIENT_PORT) not in found.ports
        lacks_haproxy = not isinstance(found.load_balancer, Unknown) and not found.load_balancer["binds"]
        return (
            (host in nodes and found.state != COMPLETE)
            or (host in inventory.etcd_hosts and (lacks_etcd or bool(found.data_loss)))
            or (host in inventory.load_balancers and lacks_haproxy)
            or bool(found.rotation and found.rotation.joining)
        )

    return [host for host in inventory.hosts if host in facts and needs_repair(host, facts[host])]


def at_version(inventory: Inventory, kubernetes: str) -> Inventory:
    """The inventory with another kube_version. etcd's default version follows it, unless a checksum pins that."""
    if inventory.text("kube_etcd_archive_checksum") and not inventory.text("kube_etcd_version"):
        inventory = inventory.with_value("kube_etcd_version", etcd_archive.version(inventory))
    return inventory.with_value("kube_version", kubernetes)


def external_etcd(inventory: Inventory, facts: Facts) -> str:
    """The version of the newest external member, or the installed one if none responds. "" without a member."""
    running = [member["version"] for one in facts.values() for member in one.etcd_members if member["version"]]
    installed = [(one.versions or {}).get("etcd", "") for one in facts.values() if one.etcd_member]
    return str(max(filter(None, map(versions.parse, running or installed)), default="")) if inventory.etcd_hosts else ""


def for_repair(inventory: Inventory, facts: Facts) -> Inventory:
    """The inventory for a repair: with the cluster's versions of Kubernetes and external etcd, and no new key."""
    if not any(one.encryption for one in facts.values()):
        inventory = inventory.with_value("kube_encrypt_secrets", False)
    inventory = at_version(inventory, str(version(inventory, facts)))
    # A checksum in the inventory verifies only the inventory's version.
    etcd = "" if inventory.text("kube_etcd_archive_checksum") else external_etcd(inventory, facts)
    return inventory.with_value("kube_etcd_version", etcd) if etcd else inventory


def _joined(hosts: Iterable[str], facts: Facts) -> dict[str, HostFacts]:
    return {host: facts[host] for host in hosts if host in facts and facts[host].state == COMPLETE}


def _installed(host_facts: HostFacts, binary: str) -> Version | None:
    return versions.parse((host_facts.versions or {}).get(binary, ""))
