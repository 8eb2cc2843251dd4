# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A condition is data: what it reads, why it matters, what breaks it. A fault is one place where it does not hold."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Callable

from ..core.module import Json
from ..inventory.model import Inventory
from ..kubeadm.drift import Configuration
from ..plan import repair

ERROR = "error"
WARNING = "warning"


@dataclass(frozen=True)
class Cluster:
    """The hosts of the inventory and what they said.

    `facts` are those of the module check_info. `silent` says why a host gave none. Those that only took too long are
    `late` too: they may be well. `names` are the names of nodes.
    `vip` is the virtual address of the API, if there is one. `now` is the controller's clock in epoch seconds.
    `kept` is the configuration that the cluster has stored, and `wanted` that of the inventory.
    `disabled` and `unmanaged_network` say which of kubeadm's add-ons may be absent (see `cluster_objects.to_restore`).
    """

    facts: Mapping[str, Json]
    silent: Mapping[str, str] = field(default_factory=dict)
    late: frozenset[str] = frozenset()
    control_planes: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    load_balancers: tuple[str, ...] = ()
    etcd_hosts: tuple[str, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)
    vip: str = ""
    now: float = 0.0
    kept: Configuration = field(default_factory=Configuration)
    wanted: Configuration = field(default_factory=Configuration)
    inventory: Inventory | None = None
    disabled: tuple[str, ...] = ()
    unmanaged_network: bool = False

    @property
    def hosts(self) -> tuple[str, ...]:
        """All hosts, also those that do not answer."""
        return tuple(dict.fromkeys((*self.control_planes, *self.nodes, *self.load_balancers, *self.etcd_hosts)))

    def heard(self, hosts: Iterable[str]) -> bool:
        """Whether it is known of all these hosts how they are. With --limit some are not asked, and others are late."""
        return all(host in self.facts or self.down(host) for host in hosts)

    def down(self, host: str) -> bool:
        """Whether a host does not answer at all."""
        return host in self.silent and host not in self.late

    def asked(self, hosts: Iterable[str], name: str) -> Iterator[tuple[str, Any]]:
        """This fact of the hosts that told it."""
        told = ((host, self.facts[host].get(name)) for host in hosts if host in self.facts)
        return ((host, fact) for host, fact in told if fact is not None)

    def named(self, name: str) -> tuple[str, ...]:
        """The host of a node or of a member of etcd, as a tuple; empty if the inventory does not have it."""
        return tuple(host for host in self.hosts if name in (host, self.names.get(host)))[:1]


@dataclass(frozen=True)
class Fault:
    """What was seen where. The sentence `seen` has no end mark.

    `detail` is what a program said about it. Hosts with the same fault are reported together, with the first detail.
    `suspects` are further hosts whose faults may be the cause. A fault that is felt `everywhere` may be the cause of
    faults on all hosts. `fix` is said instead of the condition's, if it knows more. A `harmless` fault has broken
    nothing yet, so it explains no other.
    """

    seen: str
    hosts: tuple[str, ...] = ()
    state: str = ERROR
    detail: str = ""
    suspects: tuple[str, ...] = ()
    everywhere: bool = False
    fix: str = ""
    harmless: bool = False


@dataclass(frozen=True)
class Condition:
    """What must hold. `causes` are the names of conditions that break this one when they are broken themselves."""

    name: str
    why: str
    fix: str
    faults: Callable[[Cluster], Iterator[Fault]]
    causes: tuple[str, ...] = ()


def common_ends(cluster: Cluster, ways: Sequence[set[str]]) -> tuple[str, ...]:
    """The host that all broken ways between two hosts have in common, otherwise all of their hosts."""
    ends = set.intersection(*ways) or set.union(*ways)
    return tuple(host for host in cluster.hosts if host in ends)


def cluster_of(inventory: Inventory, told: Mapping[str, Json], now: float) -> Cluster:
    """The cluster of this inventory. `told` are the results of check_info; a host without one was not asked."""
    return Cluster(
        facts={host: dict(result["host"]) for host, result in told.items() if result.get("host")},
        silent={host: str(result["silent"]) for host, result in told.items() if result.get("silent")},
        late=frozenset(host for host, result in told.items() if result.get("late")),
        control_planes=inventory.control_planes,
        nodes=inventory.nodes,
        load_balancers=inventory.load_balancers,
        etcd_hosts=inventory.etcd_hosts,
        names={host: inventory.node_name(host) for host in inventory.nodes},
        vip=inventory.text("kube_api_vip") if inventory.load_balancers else "",
        now=now,
        inventory=inventory,
        disabled=tuple(repair.disabled(inventory)),
        unmanaged_network=repair.has_unmanaged_network(inventory),
    )
