# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The state of a simulated cluster. It is immutable, so that the search can recognize a state that it has seen."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cache, cached_property
from typing import NamedTuple

from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.quorum import majority
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm.trial import Trial
from ansible_collections.quorum.kubernetes.plugins.module_utils._rotation.stages import Journal

from lab.topology import TOPOLOGIES

OLD, PATCH, NEW = "1.36.3", "1.36.7", "1.37.3"
OLDER = "1.35.12"  # where a route starts
#: Lab topologies: stacked etcd, external etcd, and a single control plane. w2 is a spare machine.
STACKED, EXTERNAL, SINGLE = LAYOUTS = ("five-nodes", "external-etcd", "workers")
SPARE = "w2"
FLAGS = "kube_apiserver_extra_args"


class Host(NamedTuple):
    """A machine. The defaults describe a newly installed one."""

    name: str
    is_up: bool = True
    is_set_up: bool = False  # it has the files of its role, and etcd's data if it runs a member
    is_partial: bool = False  # kubeadm has begun, or a restore has left the PKI for it
    is_stopped: bool = False  # by a restore
    is_restoring: bool = False
    kubeadm: str = ""
    images: str = ""  # of the static pods, apart from a trial
    kubelet: str = ""
    upgrading_to: str = ""
    upgrade_failed: bool = False
    etcd_of: str = ""  # the version whose etcd it has kept in a rollback
    has_flag: bool = False  # see `Cluster.rejecting`
    keys: int = 0  # the number of the rotation that generated its keys
    known_keys: int = 0  # the newest keys that it has had
    journal: Journal | None = None
    can_decrypt: bool = False  # its API server has the encryption flag
    trial: Trial | None = None
    emulates: bool = False  # its API server runs the trial's image
    is_moved: bool = False  # it is set up as a worker instead of a control plane, or the reverse
    has_former_name: bool = False  # its certificate has the name that `former` returns
    has_new_host_name: bool = False
    clone_of: str = ""  # it has the files of this host, and nothing on it works

    @property
    def role(self) -> str:
        """cp, w, etcd or lb."""
        return role_of(self.name, self.is_moved)


def role_of(name: str, is_moved: bool) -> str:
    return {"cp": "w", "w": "cp"}[name[:-1]] if is_moved else name[:-1]


def former(name: str) -> str:
    """Machines keep their names in the model, so a rename changes the name that the node has joined with instead."""
    return f"former-{name}"


class Data(NamedTuple):
    """The content of etcd."""

    nodes: frozenset[str]
    version: str = OLD  # in kubeadm-config
    addons: str = OLD
    has_encryption_flag: bool = False  # in kubeadm-config
    is_encrypted: bool = False
    has_flag: bool = False
    moved: frozenset[str] = frozenset()  # the nodes that have registered with the other role
    with_former_name: frozenset[str] = frozenset()

    def node_name(self, host: str) -> str:
        """The name of the host's Node and etcd member."""
        return former(host) if host in self.with_former_name else host


class Backup(NamedTuple):
    data: Data
    keys: int = 0


class Inventory(NamedTuple):
    hosts: frozenset[str]
    version: str = OLD
    encrypts: bool = False
    moved: frozenset[str] = frozenset()  # the hosts that are in the group of the other role
    node_names: frozenset[tuple[str, str]] = frozenset()  # kube_node_name by host
    has_flag: bool = False

    def __str__(self) -> str:
        return f"use an inventory with {', '.join(sorted(self.hosts))} and {self.variables}"

    @property
    def variables(self) -> dict[str, object]:
        flags = {FLAGS: [{"name": "runtime-config", "value": "example.io/v1alpha1=true"}]} if self.has_flag else {}
        return {"kube_version": self.version, **({"kube_encrypt_secrets": True} if self.encrypts else {}), **flags}


@dataclass(frozen=True)
class Cluster:
    layout: str
    hosts: tuple[Host, ...]
    members: frozenset[str]
    data: Data
    inventory: Inventory
    backup: Backup  # the newest one
    keys: int = 0  # those that the cluster signs with, or did before the current rotation
    is_trial_broken: bool = False  # emulating API servers crash
    rejecting: frozenset[str] = frozenset()  # the versions whose API server crashes with the flag of `has_flag`

    def __getitem__(self, name: str) -> Host:
        return next(host for host in self.hosts if host.name == name)

    def change(self, *names: str, **fields: object) -> Cluster:
        return replace(self, hosts=tuple(one._replace(**fields) if one.name in names else one for one in self.hosts))

    def wipe(self, *names: str) -> Cluster:
        return replace(self, hosts=tuple(Host(one.name) if one.name in names else one for one in self.hosts))

    def register(self, host: Host) -> Cluster:
        """Create the host's Node."""
        data, own = self.unregister(host.name).data, {host.name}
        return self.write(
            nodes=data.nodes | own,
            moved=data.moved | own if host.is_moved else data.moved,
            with_former_name=data.with_former_name | own if host.has_former_name else data.with_former_name,
        )

    def unregister(self, name: str) -> Cluster:
        fields = ("nodes", "moved", "with_former_name")
        return self.write(**{field: getattr(self.data, field) - {name} for field in fields})

    def write(self, **fields: object) -> Cluster:
        return replace(self, data=self.data._replace(**fields))

    def edit(self, **fields: object) -> Cluster:
        return replace(self, inventory=self.inventory._replace(**fields))

    def listed(self, *roles: str) -> list[Host]:
        """The hosts that the inventory gives these roles, or all of its hosts."""
        hosts, moved = (one for one in self.hosts if one.name in self.inventory.hosts), self.inventory.moved
        return [one for one in hosts if not roles or role_of(one.name, one.name in moved) in roles]

    @property
    def member_role(self) -> str:
        return "etcd" if self.layout == EXTERNAL else "cp"

    def is_running(self, host: Host) -> bool:
        """Whether its services run, with keys that the cluster accepts."""
        accepted = (self.keys, self.keys + 1) if self.is_rotating else (self.keys,)
        return host.is_up and host.is_set_up and not host.is_stopped and (host.role == "lb" or host.keys in accepted)

    @cached_property
    def is_rotating(self) -> bool:
        return any(one.journal for one in self.hosts if one.role == "cp" and one.name in self.data.nodes)

    @cached_property
    def healthy_members(self) -> frozenset[str]:
        """None without quorum."""
        running = frozenset(name for name in self.members if self.is_running(self[name]))
        return running if len(running) >= majority(len(self.members)) else frozenset()

    @cached_property
    def api_servers(self) -> list[str]:
        """The control planes whose API server is ready."""
        running = [one.name for one in self.hosts if one.role == "cp" and self.is_running(one) and self.healthy_members]
        running = [name for name in running if not (self.is_trial_broken and self[name].emulates)]
        return [name for name in running if self.layout == EXTERNAL or name in self.members]

    @cached_property
    def has_endpoint(self) -> bool:
        return bool(self.api_servers) and all(self.is_running(one) for one in self.hosts if one.role == "lb")

    @property
    def is_lost(self) -> bool:
        return not any(one.is_up and one.is_set_up for one in self.listed("cp", "w", "etcd"))

    def is_ready(self, host: Host) -> bool:
        """Whether its Node is Ready. The kubelet of a control plane connects to its own API server."""
        is_connected = host.name in self.api_servers if host.role == "cp" else self.has_endpoint
        return host.name in self.data.nodes and self.is_running(host) and is_connected

    def problems(self) -> list[str]:
        """What separates it from a healthy cluster that has full fault tolerance and matches its inventory."""
        nodes, data = self.listed("cp", "w"), self.data
        versions = {data.version, data.addons, *(part for one in nodes for part in (one.kubeadm, one.kubelet))}
        encryption = {data.has_encryption_flag, data.is_encrypted, *(one.can_decrypt for one in self.listed("cp"))}
        moved, names = self.inventory.moved, self.inventory.node_names
        members = len(self.listed(self.member_role) if moved else initial(self.layout).members)
        found = {
            "a node has another role": any(one.is_moved != (one.name in moved) for one in nodes),
            "a node has another name": any(data.node_name(host) != name for host, name in names if host in data.nodes),
            "a host does not work": not (all(map(self.is_running, self.listed())) and all(map(self.is_ready, nodes))),
            "the Nodes differ from the inventory": data.nodes != {one.name for one in nodes},
            "etcd lacks a member": len(self.healthy_members) < members,
            "an operation is unfinished": any(one.journal or one.is_restoring or one.trial for one in self.listed()),
            "versions differ": versions != {self.inventory.version},
            "flags differ": {data.has_flag, *(one.has_flag for one in self.listed("cp"))} != {self.inventory.has_flag},
            "encryption is incomplete": len(encryption) > 1 or (self.inventory.encrypts and not data.is_encrypted),
        }
        return [problem for problem, is_found in found.items() if is_found]


@cache
def initial(layout: str) -> Cluster:
    """A healthy cluster at the old version, with a backup."""
    machines = tuple(Host(node.name) for node in TOPOLOGIES[layout].nodes)
    names = frozenset(one.name for one in machines) - {SPARE}
    data = Data(frozenset(name for name in names if name.startswith(("cp", "w"))))
    members = frozenset(name for name in names if name.startswith("etcd" if layout == EXTERNAL else "cp"))
    cluster = Cluster(layout, machines, members, data, Inventory(names), Backup(data)).change(*names, is_set_up=True)
    return cluster.change(*data.nodes, kubeadm=OLD, images=OLD, kubelet=OLD)


def with_flag(cluster: Cluster, *rejecting: str) -> Cluster:
    """The same cluster and backup with a flag that these versions reject."""
    servers = (one.name for one in cluster.listed("cp"))
    cluster = cluster.write(has_flag=True).edit(has_flag=True).change(*servers, has_flag=True)
    return replace(cluster, backup=Backup(cluster.data), rejecting=frozenset(rejecting))


def outdated(layout: str) -> Cluster:
    """The same cluster, two minor versions before the new one."""
    cluster = initial(layout).write(version=OLDER, addons=OLDER).edit(version=OLDER)
    return replace(cluster, backup=Backup(cluster.data)).change(
        *cluster.data.nodes, kubeadm=OLDER, images=OLDER, kubelet=OLDER
    )
