# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The types of a health check: the observed cluster, a condition, and a fault (a violation of a condition)."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from functools import cached_property
from typing import TypedDict
from urllib.parse import urlsplit

from ...module_utils._core.paths import ETCD_MANIFEST
from ...module_utils._distro.kubespray import ADOPTING, MANAGED
from ...module_utils._etcd.members import MemberStatus
from ...module_utils._facts.health_model import ApiObjects, ClusterHealth, HealthFacts
from ...module_utils._kubeadm.drift import Configuration
from ...module_utils._rotation.stages import Journal
from .._inventory.model import Inventory
from .._plan import quorum_loss, repair

ERROR = "error"
WARNING = "warning"

#: Whether a fault can cause this fault of the named condition.
type CanCause = Callable[[str, Fault], bool]


class CheckInfo(TypedDict, total=False):
    """The result of check_info. `host` has the facts. On failure, `silent` is the error and `late` marks a timeout."""

    host: Mapping[str, object]
    silent: str
    late: bool
    cause: str  # a key of access.CAUSES


@dataclass(frozen=True)
class Cluster:
    """The inventory's hosts and their health facts."""

    facts: Mapping[str, HealthFacts]
    errors: Mapping[str, str] = field(default_factory=dict)  # why a host returned no facts
    timed_out: frozenset[str] = frozenset()  # the hosts in `errors` that were only too slow, and may be healthy
    causes: Mapping[str, str] = field(default_factory=dict)  # for those with a problem of login, sudo or Python
    control_planes: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    load_balancers: tuple[str, ...] = ()
    etcd_hosts: tuple[str, ...] = ()
    node_names: Mapping[str, str] = field(default_factory=dict)
    vip: str = ""
    now: float = 0.0  # the controller's clock
    stored_config: Configuration = field(default_factory=Configuration)
    desired_config: Configuration = field(default_factory=Configuration)
    inventory: Inventory | None = None
    disabled_addons: tuple[str, ...] = ()  # the kubeadm phases of the add-ons that the inventory disables
    unmanaged_network: bool = False

    @cached_property
    def hosts(self) -> tuple[str, ...]:
        """All hosts, including unreachable ones."""
        return tuple(dict.fromkeys((*self.control_planes, *self.nodes, *self.load_balancers, *self.etcd_hosts)))

    @property
    def today(self) -> date:
        return datetime.fromtimestamp(self.now, UTC).date()

    @cached_property
    def views(self) -> dict[str, ClusterHealth]:
        """The cluster as each responding control plane reports it."""
        return {host: facts.cluster for host, facts in self.facts_of(self.control_planes) if facts.cluster}

    @cached_property
    def objects(self) -> ApiObjects:
        """The objects from the first API server that returned them; empty if none did."""
        return next((view.objects for view in self.views.values() if view.objects), ApiObjects())

    @cached_property
    def cut_off(self) -> tuple[str, ...]:
        """The hosts whose etcd member is running, but is not part of the existing quorum."""

        def is_running(member: MemberStatus) -> bool:
            units = ((facts.services or {}).get("etcd") for _host, facts in self.facts_of(self.host_of_member(member)))
            return any(unit and unit.ready for unit in units)

        members = quorum_loss.cut_off((view.etcd["members"] for view in self.views.values() if view.etcd), is_running)
        return tuple(host for member in members for host in self.host_of_member(member))

    @cached_property
    def rotation(self) -> list[Journal]:
        """The hosts' progress in a key rotation, empty if there is none."""
        return [facts.rotation for facts in self.facts.values() if facts.rotation]

    @cached_property
    def kubespray(self) -> str:
        """The `kubespray.state` of the cluster as a whole."""
        states = {facts.kubespray for facts in self.facts.values()}
        return next((state for state in (ADOPTING, MANAGED) if state in states), "")

    def facts_of(self, hosts: Iterable[str]) -> Iterator[tuple[str, HealthFacts]]:
        """The hosts that returned facts, with their facts."""
        return ((host, self.facts[host]) for host in hosts if host in self.facts)

    def is_down(self, host: str) -> bool:
        """Whether a host is unreachable, as opposed to slow or unusable."""
        return host in self.errors and host not in self.timed_out and host not in self.causes

    def knows_state_of(self, hosts: Iterable[str]) -> bool:
        """Whether all these hosts returned facts or are down. Hosts outside --limit and slow hosts are unknown."""
        return all(host in self.facts or self.is_down(host) for host in hosts)

    def host_of(self, name: str) -> tuple[str, ...]:
        """The host of a node or etcd member as a tuple, which is empty if the host is not in the inventory."""
        return tuple(host for host in self.hosts if name in (host, self.node_names.get(host)))[:1]

    def host_of_member(self, member: MemberStatus) -> tuple[str, ...]:
        """Like `host_of`, but also finds an etcd member that is not named after its host."""
        addresses = {urlsplit(url).hostname for url in member["peer_urls"]}
        by_address = (host for host in self.hosts if addresses & self._addresses(host))
        return self.host_of(member["name"]) or (tuple(by_address)[:1] if member["name"] else ())

    def _addresses(self, host: str) -> set[str]:
        if host in self.facts:
            return set(self.facts[host].addresses or ())
        inventory = self.inventory or Inventory({}, {})
        return {*inventory.declared_addresses(host), inventory.plain_text(host, "ip")}

    def has_etcd_pod(self, host: str) -> bool:
        return any(one.kubeadm and ETCD_MANIFEST in one.kubeadm.manifests for _host, one in self.facts_of([host]))


@dataclass(frozen=True)
class Fault:
    """One violation of a condition. Faults with the same message and fix are reported together."""

    message: str  # without a final period
    hosts: tuple[str, ...] = ()
    state: str = ERROR
    detail: str = ""  # the error or log line of the component
    suspects: tuple[str, ...] = ()  # other hosts whose faults may cause this one
    cluster_wide: bool = False  # this fault may cause other faults on any host
    fix: str = ""  # replaces the condition's fix
    harmless: bool = False  # nothing is known to be broken, so this fault is neither a cause nor an effect
    can_cause: CanCause | None = field(default=None, compare=False)  # narrows `Condition.causes`; a warning needs it


@dataclass(frozen=True)
class Condition:
    """A property of a healthy cluster. `why` is the impact of a fault; `causes` are conditions that can break it."""

    name: str
    why: str
    fix: str
    faults: Callable[[Cluster], Iterator[Fault]]
    causes: tuple[str, ...] = ()


def common_hosts(cluster: Cluster, broken_links: Sequence[set[str]]) -> tuple[str, ...]:
    """The hosts that all broken links have in common, or else all hosts of these links."""
    hosts = set.intersection(*broken_links) or set.union(*broken_links)
    return tuple(host for host in cluster.hosts if host in hosts)


def cluster_of(inventory: Inventory, results: Mapping[str, CheckInfo], now: float) -> Cluster:
    """Combine the inventory with the results of check_info. A host without a result was not checked."""
    facts = {host: HealthFacts.from_json(result["host"]) for host, result in results.items() if result.get("host")}
    return Cluster(
        facts=facts,
        errors={host: str(result["silent"]) for host, result in results.items() if result.get("silent")},
        timed_out=frozenset(host for host, result in results.items() if result.get("late")),
        causes={host: result["cause"] for host, result in results.items() if result.get("cause")},
        control_planes=inventory.control_planes,
        nodes=inventory.nodes,
        load_balancers=inventory.load_balancers,
        etcd_hosts=inventory.etcd_hosts,
        node_names=_node_names(inventory, facts),
        vip=inventory.text("kube_api_vip") if inventory.load_balancers else "",
        now=now,
        inventory=inventory,
        disabled_addons=tuple(repair.disabled_phases(inventory)),
        unmanaged_network=repair.has_unmanaged_network(inventory),
    )


def _node_names(inventory: Inventory, facts: Mapping[str, HealthFacts]) -> dict[str, str]:
    """The names that the hosts have joined with. A name that two hosts have does not count: one is a clone."""
    joined = {host: one.kubeadm.node_name for host, one in facts.items() if one.kubeadm and one.kubeadm.node_name}
    counts = Counter(joined.values())
    return {
        host: joined[host] if counts[joined.get(host, "")] == 1 else inventory.node_name(host)
        for host in inventory.nodes
    }


def abridged(names: Sequence[str], limit: int = 5) -> str:
    """The first names, and the number of the others."""
    return ", ".join(names[:limit]) + (f" and {len(names) - limit} more" if len(names) > limit else "")
