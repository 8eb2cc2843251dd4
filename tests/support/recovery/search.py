# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Explore all sequences of events breadth first, and let the administrator recover from each state."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import Run, Step

from tests.support.recovery import events
from tests.support.recovery.administrator import DeadEndError, Message, Outcome, recover
from tests.support.recovery.model import Cluster, initial
from tests.support.recovery.playbooks import Simulation

#: The points at which the search kills a run: one for each state that the checks tell apart.
_KILL_POINTS = re.compile(
    "installed kubeadm on w1|run kubeadm on cp1|upgraded cp.|performed (prepare|trust|distrust|cleanup) on cp1"
    "|stopped the control planes|updated the Nodes|reconfigured cp1|begun to join .*|removed the member cp."
    "|stored the corrections|(begun the trial on|rolled back|recorded the commit on) cp1"
)


class Search:
    """Many sequences lead to the same state, so each run is simulated only once."""

    def __init__(self) -> None:
        self.runs: dict[tuple[Cluster, str], Simulation] = {}

    def simulate(self, cluster: Cluster, run: Run) -> Simulation:
        key = (cluster, str(run))
        if key not in self.runs:
            self.runs[key] = Simulation(cluster, run)
        return self.runs[key]

    def outcomes(self, cluster: Cluster, event: events.Event) -> Iterator[tuple[str, Cluster]]:
        """The states in which an event can end, each with its description. The uninterrupted one comes first."""
        killed = {}
        for step in event.steps:
            if not isinstance(step, Run):
                cluster = events.apply(cluster, step)
                continue
            run = self.simulate(cluster, step)
            cluster, killed = run.state, run.points
            if run.outcome.errors:
                break
        yield event.name, cluster
        for point in filter(_KILL_POINTS.match, killed):
            yield f"{event.name}, killed when it has {point}", killed[point]

    def states(self, layout: str, depth: int, start: Cluster | None = None) -> dict[Cluster, tuple[str, ...]]:
        """All states after up to `depth` events, each with a shortest sequence that leads to it."""
        found = {start or initial(layout): ()}
        for length in range(depth):
            for cluster, sequence in [item for item in found.items() if len(item[1]) == length]:
                for event in events.possible(cluster):
                    for name, state in self.outcomes(cluster, event):
                        found.setdefault(state, (*sequence, name))
        return found

    def dead_end(self, cluster: Cluster) -> str:
        """What the administrator did in vain, "" if the cluster recovered.

        Advice may postpone a new role, name or host until the cluster is repaired. The administrator then asks again.
        """
        site = _SimulatedSite(self, cluster)
        try:
            recover(site)
            if site.ask_again():
                recover(site)
            if site.ask_again():
                return "the healthy cluster does not get the roles and names that the inventory had"
        except DeadEndError as error:
            return str(error)
        return ""


class _SimulatedSite:
    def __init__(self, search: Search, cluster: Cluster) -> None:
        self._search, self._cluster, self._wish = search, cluster, cluster.inventory
        working = {one.name for one in cluster.hosts if one.is_up and one.is_set_up}
        # Without a control plane, the data is usable only with quorum and with the keys in the backup.
        is_backup_current = cluster.backup.data.is_encrypted == cluster.inventory.encrypts and not any(
            one.journal for one in cluster.hosts
        )
        has_keys = any(name.startswith("cp") for name in working) or (cluster.healthy_members and is_backup_current)
        is_restoring = any(one.is_restoring for one in cluster.hosts)
        self._has_unsaved_data = bool(has_keys and working & cluster.members and not is_restoring)

    def do(self, step: Step) -> Outcome:
        if not isinstance(step, Run):
            self._cluster = events.apply(self._cluster, step)
            return Outcome()
        run = self._search.simulate(self._cluster, step)
        self._cluster = run.state
        self._has_unsaved_data &= "taken a backup" not in run.points
        if (
            "replaced the data" in run.points
            and self._has_unsaved_data
            and "kube_restore_keep_etcd" not in step.variables
        ):
            return Outcome([Message("", "this discards data that a surviving member still had")])
        return run.outcome

    def ask_again(self) -> bool:
        """Restore the roles, the names and the clones that the inventory had at first. False if none was given up."""
        before, wish = self._cluster, self._wish
        clones = {one.name for one in before.hosts if one.clone_of and one.name in wish.hosts}
        moved = wish.moved | before.inventory.moved
        self._cluster = before.edit(hosts=before.inventory.hosts | clones, moved=moved, node_names=wish.node_names)
        return self._cluster != before

    def problems(self) -> list[str]:
        return self._cluster.problems()

    def is_lost(self) -> bool:
        return self._cluster.is_lost
