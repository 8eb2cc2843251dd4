# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The input of the checks that need facts: the inventory and the facts of each host."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ...module_utils._api.nodes import NodeSummary
from ...module_utils._core.versions import Version
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._kubeadm.trial import Trial
from .._inventory.access import Failure
from .._inventory.model import Inventory
from .._plan import cluster, node_addresses, upgrade
from .._plan import state as cluster_state
from .._plan.membership import Membership
from .._plan.model import Plan
from .common import Rule

BUILD = "build"
UPGRADE = "upgrade"
MAINTAIN = "maintain"
RESTORE = "restore"
ALL = frozenset({BUILD, UPGRADE, MAINTAIN, RESTORE})
#: The group that adopt.yml fills.
ADOPTED_HOSTS = "quorum_adopt_hosts"


@dataclass(frozen=True)
class Context:
    """The inventory, the facts of the reachable hosts, the purpose of the playbook, and the controller's clock.

    `skipped` are hosts that the playbook does not need, such as workers in a backup. `lost` has the hosts whose
    facts could not be gathered, with the reason. `delegates` are excluded by --limit and only provide their facts.
    `repair_only` is set by `unfinished.restrict`.
    """

    inventory: Inventory
    facts: Mapping[str, HostFacts]
    purpose: str = BUILD
    now: float = 0.0
    skipped: frozenset[str] = frozenset()
    lost: Mapping[str, str] = field(default_factory=dict)
    delegates: frozenset[str] = frozenset()
    repair_only: bool = False
    in_route: bool = False  # kube_version is one step of an upgrade across several minor versions
    unusable: Mapping[str, Failure] = field(default_factory=dict)  # queried in vain, but not down

    @property
    def operation(self) -> str:
        """The operation that the inventory was checked for."""
        return str(self.inventory.deferred.get("operation", ""))

    @property
    def playbook(self) -> str:
        """The name of the running playbook, without .yml."""
        operation = RESTORE if self.operation == "open_backup" else self.operation
        return {BUILD: "cluster", UPGRADE: "upgrade", RESTORE: "restore"}.get(self.purpose, operation)

    @property
    def maintains(self) -> bool:
        """Whether the playbook only operates on an existing cluster, like backup.yml, and joins no nodes."""
        return self.purpose in (MAINTAIN, RESTORE)

    @property
    def is_unnamed_backup(self) -> bool:
        """Whether the playbook is backup.yml, and the inventory does not set kube_cluster_name."""
        return self.operation == "backup" and not self.inventory.deciding_host("kube_cluster_name")

    @property
    def patches(self) -> bool:
        """Whether the playbook is patch.yml. It needs all its hosts: an update may be why one is unreachable."""
        return self.operation == "patch"

    @property
    def adopts(self) -> bool:
        """Whether the playbook is part of adopt.yml, which has derived the inventory from what the hosts run."""
        return bool(self.inventory.groups.get(ADOPTED_HOSTS))

    @cached_property
    def plan(self) -> Plan:
        """What cluster.yml would do. Several rules read it, and computing it is expensive."""
        return cluster.make(self.inventory, self.facts, delegates=self.delegates, repair_only=self.repair_only)

    @cached_property
    def membership(self) -> Membership:
        return Membership(self.inventory, self.facts)

    @cached_property
    def state(self) -> cluster_state.State:
        return cluster_state.of(self.inventory, self.facts)

    @cached_property
    def version(self) -> Version | None:
        """The cluster's Kubernetes version."""
        return cluster_state.version(self.inventory, self.facts)

    @cached_property
    def trial(self) -> Trial | None:
        return cluster_state.trial(self.inventory, self.facts)

    @cached_property
    def action(self) -> upgrade.Action | None:
        """What upgrade.yml does. None in other playbooks, and in check.yml's preview of the full upgrade."""
        is_upgrade = self.purpose == UPGRADE and self.operation != "check"
        return upgrade.action(self.inventory, self.facts) if is_upgrade else None

    def found(self, hosts: Iterable[str]) -> Iterator[tuple[str, HostFacts]]:
        """Yield (host, facts) for each of these hosts whose facts were gathered."""
        return ((host, self.facts[host]) for host in hosts if host in self.facts)

    def joining(self) -> Iterator[tuple[str, HostFacts]]:
        """Nodes that join the cluster in this run; none if the playbook only maintains it."""
        nodes = self.inventory.nodes if self.purpose != MAINTAIN else ()
        return ((host, facts) for host, facts in self.found(nodes) if facts.state != COMPLETE)

    def addresses(self, host: str) -> list[str]:
        """The host's node addresses."""
        return self._addresses.get(host, [])

    @cached_property
    def _addresses(self) -> dict[str, list[str]]:
        return node_addresses.of_hosts(self.inventory, self.facts)

    def moved(self) -> dict[str, str]:
        """The original IP address of each node that no longer has it."""
        nodes = ((host, facts) for host, facts in self.found(self.inventory.nodes) if facts.state == COMPLETE)
        original_ips = {
            host: facts.configured_node_ip for host, facts in nodes if facts.configured_node_ip and facts.addresses
        }
        return {
            host: address for host, address in original_ips.items() if self.facts[host].interface_of(address) is None
        }

    def existing(self) -> list[str]:
        """Control planes of an existing cluster. Those with a ready API server come first."""
        return cluster.existing_control_planes(self.inventory, self.facts)

    def first_control_plane(self) -> HostFacts | None:
        """The facts of the first control plane, None if there is no cluster."""
        existing = self.existing()
        return self.facts[existing[0]] if existing else None

    def cluster_nodes(self) -> Sequence[NodeSummary]:
        """The Node objects, none if no API server is ready."""
        first = self.first_control_plane()
        return first.cluster_nodes if first else ()

    def ignores(self, host: str, check: str) -> bool:
        """Whether the user lets kubeadm ignore this preflight check on the host."""
        ignored = {name.lower() for name in self.inventory.strings("kube_ignore_preflight_errors", host)}
        return bool(ignored & {check.lower(), "all"})


@dataclass(frozen=True)
class HostRule(Rule[Context]):
    """A check that needs facts.

    `runs_for` has purposes, or single playbooks of MAINTAIN such as "patch". `in_repair` is false for a check of
    changes to a running cluster, which a run that only repairs postpones.
    """

    runs_for: Collection[str]
    in_repair: bool = True
    looks_ahead: bool = False  # it also runs for each later step of a route, with today's facts

    def runs_in(self, purpose: str, operation: str) -> bool:
        return purpose in self.runs_for or (operation not in ALL and operation in self.runs_for)

    def applies(self, context: Context, /) -> bool:
        return self.runs_in(context.purpose, context.operation) and (self.in_repair or not context.repair_only)
