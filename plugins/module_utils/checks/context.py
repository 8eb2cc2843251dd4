# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the rules about hosts and the living cluster need: the inventory, and what was found."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ..inventory.model import Inventory
from ..kubeadm.host_state import COMPLETE
from ..plan import cluster
from ..plan.facts import Facts

BUILD = "build"
UPGRADE = "upgrade"
MAINTAIN = "maintain"
RESTORE = "restore"


@dataclass(frozen=True)
class Context:
    """The inventory, the facts of the hosts that answered, the purpose of the playbook, and the controller's clock.

    `unasked` are hosts that the playbook has no question to, such as workers in a backup. `lost` are hosts of the run
    whose facts could not be gathered, with the reason. `delegates` are left out by --limit, and only gave their facts.
    """

    inventory: Inventory
    facts: Mapping[str, Facts]
    purpose: str = BUILD
    now: float = 0.0
    unasked: frozenset[str] = frozenset()
    lost: Mapping[str, str] = field(default_factory=dict)
    delegates: frozenset[str] = frozenset()

    @property
    def maintains(self) -> bool:
        """Whether the playbook works on an existing cluster in any state and builds nothing."""
        return self.purpose in (MAINTAIN, RESTORE)

    @cached_property
    def plan(self) -> dict[str, Any]:
        """What cluster.yml would do. Several rules read it, and it takes a look at every host."""
        return cluster.make(self.inventory, self.facts, delegates=self.delegates)

    def found(self, hosts: Iterable[str]) -> Iterator[tuple[str, Facts]]:
        """The hosts that answered, with their facts."""
        return ((host, self.facts[host]) for host in hosts if host in self.facts)

    def joining(self) -> Iterator[tuple[str, Facts]]:
        """Nodes that join the cluster in this run; none if the playbook only looks after it."""
        nodes = self.inventory.nodes if self.purpose != MAINTAIN else ()
        return ((host, own) for host, own in self.found(nodes) if own.state != COMPLETE)

    def addresses(self, host: str) -> list[str]:
        """The host's node addresses."""
        return cluster.node_addresses(self.inventory, host, self.facts.get(host))

    def moved(self) -> dict[str, str]:
        """Nodes of the cluster that no longer have the address that they were built with, and this address."""
        nodes = ((host, own) for host, own in self.found(self.inventory.nodes) if own.state == COMPLETE)
        built = {host: own.built_with for host, own in nodes if own.built_with and own.addresses}
        return {host: address for host, address in built.items() if self.facts[host].interface_of(address) is None}

    def existing(self) -> list[str]:
        """Control planes of an existing cluster. Those whose API server answers come first."""
        return cluster.existing_control_planes(self.inventory, self.facts)

    def first_control_plane(self) -> Facts | None:
        """The facts of the first control plane, None if there is no cluster."""
        existing = self.existing()
        return self.facts[existing[0]] if existing else None

    def ignores(self, host: str, check: str) -> bool:
        """Whether the user lets kubeadm ignore this preflight check on the host."""
        ignored = {name.lower() for name in self.inventory.strings("kube_ignore_preflight_errors", host)}
        return bool(ignored & {check.lower(), "all"})
