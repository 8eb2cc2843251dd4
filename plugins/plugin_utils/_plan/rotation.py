# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans how hosts join during a key rotation."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ...module_utils._facts import records
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._rotation import stages
from ...module_utils._rotation.stages import Journal
from .._inventory.model import Inventory


@dataclass(frozen=True)
class Joins:
    """The hosts for the steps in `_rotation.joining`, their `journal`, and the `sources` of their keys."""

    admit: Sequence[str] = ()
    enroll: Sequence[str] = ()
    sources: Sequence[str] = ()
    journal: Journal | None = None

    def groups(self, host: str) -> dict[str, bool]:
        return {"quorum_rotation_admit": host in self.admit, "quorum_rotation_enroll": host in self.enroll}

    def options(self) -> dict[str, object]:
        return {"sources": list(self.sources), "journal": records.to_json(self.journal)} if self.journal else {}


def joins(inventory: Inventory, facts: Mapping[str, HostFacts]) -> Joins:
    """Before `trust` and once `cleanup` has started, the cluster has one set of keys, and hosts join as usual."""
    journals = {host: one.rotation for host, one in facts.items() if one.rotation}
    pending = unjoined(inventory, facts)
    control_planes = [host for host in inventory.control_planes if host in journals and host not in pending]
    if not control_planes or not any(journal.has_started(stages.TRUST) for journal in journals.values()):
        return Joins()
    current = journals[control_planes[0]]
    journals = {host: journal for host, journal in journals.items() if journal.rotation_id == current.rotation_id}
    users = stages.participants(current.names, inventory.etcd_hosts, inventory.control_planes, inventory.workers)
    peers = [journals.get(host) for host in users if host in facts and host not in pending]
    if not all(peers):
        return Joins()
    members = [host for host in inventory.etcd_hosts if host in journals]  # with or without their data
    admit = [host for host in users if host in pending and host not in members]
    enroll = [host for host in users if host in admit or (host in journals and journals[host].joining)]
    return Joins(admit, enroll, [control_planes[0], *members], _journal_among([one for one in peers if one]))


def _journal_among(peers: Sequence[Journal]) -> Journal:
    """The progress of the slowest peer, which all others accept. Abandoned journals take precedence."""
    slowest = min(peers, key=lambda journal: (not journal.abandoned, stages.STAGES.index(journal.finished)))
    finished = slowest.finished if slowest.has_finished(stages.TRUST) else stages.TRUST
    return replace(slowest, finished=finished, interrupted=False, switched_at=0.0)


def unjoined(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """The etcd hosts and nodes that cluster.yml would join."""
    data = {host: facts[host].etcd_data for host in inventory.etcd_hosts if host in facts}
    return [
        *(host for host, one in data.items() if one and not one["has_data"]),
        *(host for host in inventory.nodes if host in facts and facts[host].state != COMPLETE),
    ]
