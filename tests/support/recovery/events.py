# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What administrators and hardware do to a cluster, and the effect of each step on the model."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import (
    HostAction,
    HostStep,
    Run,
    SetVariable,
)

from tests.support.recovery.model import NEW, OLD, PATCH, SINGLE, SPARE, STACKED, Cluster, Host, Inventory, initial
from tests.support.recovery.playbooks import FIRST_BACKUP


@dataclass(frozen=True)
class PowerOff:
    host: str

    def __str__(self) -> str:
        return f"power {self.host} off"


@dataclass(frozen=True)
class NewInventoryName:
    host: str


@dataclass(frozen=True)
class NewHostName:
    host: str


@dataclass(frozen=True)
class Clone:
    """Copy a machine's disk to the spare one."""

    host: str


Change = HostStep | SetVariable | PowerOff | Inventory | NewInventoryName | NewHostName | Clone


class Event(NamedTuple):
    """The steps end at the first run that fails or is killed. An `Inventory` as a step replaces the current one."""

    name: str
    steps: Sequence[Run | Change]


_CONFIRMED = Run("upgrade", {"kube_confirm_upgrade": "kubernetes"})
TRIAL = Event("trial", [SetVariable("kube_version", NEW), Run("upgrade", {"kube_upgrade_trial": "true"})])
ROLLBACK = Event("rollback", [SetVariable("kube_version", OLD), Run("upgrade")])
COMMIT = Event("commit", [SetVariable("kube_version", NEW), _CONFIRMED])
ROUTE = Event("route", COMMIT.steps)
DOWNGRADE = Event("downgrade", [SetVariable("kube_version", OLD), _CONFIRMED])
#: It only opens a search of its own: the lab does not build this version, and it would double the states.
PATCH_UPGRADE = Event("patch upgrade", [SetVariable("kube_version", PATCH), Run("upgrade")])


def possible(cluster: Cluster) -> Iterator[Event]:
    """The events that can happen in this state. A playbook may still refuse."""
    yield from _operations(cluster)
    for host in _distinct_hosts(cluster):
        name = host.name
        if name not in cluster.inventory.hosts:
            yield Event(f"{name} is added", [HostAction.ADD_TO_INVENTORY.of(name), Run("cluster")])
            continue
        yield (
            Event(f"{name} dies", [PowerOff(name)])
            if host.is_up
            else Event(f"{name} returns", [HostAction.START.of(name)])
        )
        yield Event(f"{name} is replaced", [HostAction.REPLACE.of(name)])
        # The model has no move of the API endpoint, which shrinking stacked control planes to one would need.
        if host.role == "w" or (
            host.role == "cp" and len(cluster.listed("cp")) > (2 if cluster.layout == STACKED else 1)
        ):
            remove = Run("remove_node", {"kube_remove_hosts": name})
            yield Event(f"{name} is removed", [remove, HostAction.REMOVE_FROM_INVENTORY.of(name)])
    first = initial(cluster.layout)
    yield Event("the first inventory is used", [first.inventory])
    for last in first.listed("cp")[1:][-1:]:
        earlier = first.inventory._replace(hosts=first.inventory.hosts - {last.name})
        yield Event(f"an inventory from before {last.name} is used", [earlier])


def of_identity(layout: str) -> Iterator[Event]:
    """Give a node another role or name, or clone it.

    They only open a search of their own. The model has no endpoint move, which a second control plane would need.
    """
    for host in ("w1",) if layout == SINGLE else ("w1", "cp1"):
        yield Event(f"{host} gets another inventory name", [NewInventoryName(host)])
        yield Event(f"{host} is renamed", [NewInventoryName(host), SetVariable("kube_node_name", host, host)])
        if any(one.name == SPARE for one in initial(layout).hosts):
            group = [HostAction.PROMOTE.of(SPARE)] if host == "cp1" else []
            yield Event(f"{host} is cloned", [Clone(host), HostAction.ADD_TO_INVENTORY.of(SPARE), *group])
    if layout == SINGLE:
        yield Event("cp1 gets another host name", [NewHostName("cp1")])
    else:
        yield Event("w1 is promoted", [HostAction.PROMOTE.of("w1")])
        yield Event("cp1 is demoted", [HostAction.DEMOTE.of("cp1")])


def _distinct_hosts(cluster: Cluster) -> Iterable[Host]:
    """One of each set of interchangeable hosts. cp1 is special, because playbooks prefer the first control plane."""

    def traits(host: Host) -> tuple:
        groups = ({"cp1"}, cluster.inventory.hosts, cluster.members, cluster.data.nodes, cluster.backup.data.nodes)
        return host._replace(name=host.role), *(host.name in group for group in groups)

    return {traits(host): host for host in cluster.hosts}.values()


def _operations(cluster: Cluster) -> Iterator[Event]:
    yield Event("repair", [Run("cluster")])
    yield Event("backup", [Run("backup")])
    yield Event("upgrade", [SetVariable("kube_version", NEW), Run("upgrade")])
    yield TRIAL
    if any(one.trial for one in cluster.hosts):
        yield from (ROLLBACK, COMMIT)
    if any(PATCH in (one.kubeadm, one.kubelet) for one in cluster.hosts):
        yield DOWNGRADE
    if not cluster.inventory.encrypts:
        yield Event("encryption", [SetVariable("kube_encrypt_secrets", "true"), Run("cluster")])
    if cluster.is_rotating:
        yield Event("the rotation is confirmed", [Run("rotate", {"kube_confirm_rotate": "kubernetes"})])
        yield Event("the rotation is abandoned", [Run("rotate", {"kube_rotate_abandon": "true"})])
    else:
        yield Event("rotation", [Run("rotate", {"kube_rotate": "all"})])
    lost = ",".join(one.name for one in cluster.listed("cp", "etcd") if not one.is_up)
    confirmations = {"kube_confirm_restore": "kubernetes", **({"kube_confirm_lost": lost} if lost else {})}
    yield Event("restore", [Run("restore", {"kube_restore_backup": FIRST_BACKUP, **confirmations})])


def apply(cluster: Cluster, step: Change) -> Cluster:
    """The state after a step that runs no playbook."""
    match step:
        case PowerOff(host):
            return cluster.change(host, is_up=False)
        case Inventory():
            return cluster.edit(**step._asdict())
        case SetVariable("kube_version", version):
            return cluster.edit(version=version)
        case SetVariable("kube_encrypt_secrets", "true"):
            return cluster.edit(encrypts=True)
        case SetVariable("kube_apiserver_extra_args", "[]"):
            return cluster.edit(has_flag=False)
        case SetVariable("kube_node_name", name, host):
            return cluster.edit(node_names=frozenset((dict(cluster.inventory.node_names) | {host: name}).items()))
        case NewInventoryName(host):
            if not (cluster[host].is_set_up and host in cluster.data.nodes):
                return cluster
            backup, names = cluster.backup, cluster.data.with_former_name | {host}
            cluster = replace(cluster, backup=backup._replace(data=backup.data._replace(with_former_name=names)))
            return cluster.change(host, has_former_name=True).write(with_former_name=names)
        case NewHostName(host):
            return cluster.change(host, has_new_host_name=True)
        case Clone(host):
            return cluster.change(SPARE, clone_of=host, has_former_name=cluster[host].has_former_name)
        case HostStep(HostAction.PROMOTE | HostAction.DEMOTE as action, hosts):
            moved = {name for name in hosts if name.startswith("w" if action == HostAction.PROMOTE else "cp")}
            return cluster.edit(moved=cluster.inventory.moved.difference(hosts) | moved)
        case HostStep(HostAction.START, hosts):
            return cluster.change(*hosts, is_up=True)
        case HostStep(HostAction.REPLACE, hosts):
            return cluster.wipe(*hosts)
        case HostStep(HostAction.REMOVE_FROM_INVENTORY, hosts):
            return cluster.edit(hosts=cluster.inventory.hosts.difference(hosts))
        case HostStep(HostAction.ADD_TO_INVENTORY, hosts):
            # Advice to add any host asks for another etcd member. The spare machine stands in for a demoted one.
            names, members = {one.name for one in cluster.hosts}.intersection(hosts), initial(cluster.layout).members
            if not names and members & cluster.inventory.moved:
                cluster, names = apply(cluster, HostAction.PROMOTE.of(SPARE)), {SPARE}
            return cluster.edit(hosts=cluster.inventory.hosts | (names or members))
    raise ValueError(f"the model cannot {step}")
