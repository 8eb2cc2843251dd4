# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the pods that may depend on a CA or a service account key that is being dropped.

Kubernetes updates the files in a running pod, but many programs read them only once. So every pod that mounts them and
is older than their last change counts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import cast

from .._api import pods, workloads
from .._api.kubectl import Kubectl
from .._api.schema import Pod, PodDisruptionBudget
from .._api.workloads import Owner
from .._core import progress
from .._drain import eviction
from . import stages
from .published import ROOT_CA
from .tokens import Token, secrets_of

#: Where the CNI plugins and the add-ons run.
SYSTEM_NAMESPACES = ("kube-system", "kube-flannel", "metallb-system", "cert-manager")
_MANUAL, _AUTOMATIC = ", to restart manually: ", ", restarted after the confirmation"
_PROGRESS_PODS = 1000


@dataclass(frozen=True)
class Dependents:
    """`names` are the keys, and `switched_at` is the time since which new pods get the kept ones."""

    kubectl: Kubectl
    names: Collection[str]
    switched_at: float
    policy: eviction.Policy
    tokens: Mapping[str, Token]

    def is_outdated(self, pod: Pod) -> bool:
        """Whether a replacement would start with newer credentials."""
        volumes = pod.get("spec", {}).get("volumes") or []
        sources = [source for volume in volumes for source in volume.get("projected", {}).get("sources") or []]
        config_maps = [one.get("configMap", {}) for one in volumes] + [one.get("configMap", {}) for one in sources]
        tokens, changes = self._tokens_of(pod), [0.0]
        if stages.CA in self.names and (tokens or any(one.get("name") == ROOT_CA for one in config_maps)):
            changes.append(self.switched_at)
        if stages.SERVICE_ACCOUNT in self.names:
            changes += [self.switched_at for one in sources if "serviceAccountToken" in one]
            changes += [token.issued_at for token in tokens if not token.is_retired]
        return pods.parse_time(pod["metadata"]["creationTimestamp"]) < max(changes)

    def protection(self, pod: Pod) -> str:
        """Why a restart of this pod would lose work or data, "" if it would not."""
        if eviction.controller_kind(pod) == "Job":
            return "belongs to a Job"
        if not workloads.controller(pod):
            return "not managed by a controller"
        if workloads.runs_to_completion(pod):
            return "its restartPolicy is not Always"
        if not is_system(pod) and workloads.controller(pod) in self._restarted_on_delete:
            return "its update strategy is OnDelete"
        return "" if is_system(pod) else "".join(one.why for one in eviction.policy_violations([pod], self.policy))

    def is_due(self, pod: Pod) -> bool:
        return self.is_outdated(pod) and not self.protection(pod)

    def due_workloads(self, system: bool) -> list[Owner]:
        """The workloads to restart, either in the system namespaces or in all others."""
        paths = [f"/api/v1/namespaces/{name}/pods" for name in SYSTEM_NAMESPACES] if system else ["/api/v1/pods"]
        due = (pod for path in paths for pod in self._pods(path) if is_system(pod) == system and self.is_due(pod))
        return [owner for owner in dict.fromkeys(map(workloads.of, due)) if owner]

    def lines(self, skipped: Mapping[Owner, str]) -> list[str]:
        """A line for each dependent workload and Secret. What would stop the confirmed run comes first."""
        budgets = eviction.BudgetIndex(cast(Iterator[PodDisruptionBudget], self.kubectl.each(eviction.BUDGETS)))
        counts: Counter[tuple[int, str, str]] = Counter()
        for pod in self._pods("/api/v1/pods"):
            if self.is_outdated(pod) or any(token.is_retired for token in self._tokens_of(pod)):
                owner, metadata = workloads.of(pod), pod["metadata"]
                blockers = eviction.blocked_by_budgets([pod], budgets.of(pod))
                obstacle = self.protection(pod) or "".join(one.why for one in blockers)
                note = self._note(pod, obstacle or (skipped.get(owner, "") if owner else ""))
                rank = -1 - is_system(pod) if note.startswith(_MANUAL) else 1 + is_system(pod)
                counts[rank, f"{metadata['namespace']}/{owner.name if owner else metadata['name']}", note] += 1
        lines = [(rank, f"{name}: {n} pod{'s' * (n > 1)}{note}") for (rank, name, note), n in counts.items()]
        for name, token in self.tokens.items():
            if token.is_retired and token.is_immutable:
                lines.append((-1, f"Secret {name}: immutable, to recreate manually"))
            elif token.is_retired:
                lines.append((0, f"Secret {name}: reissued after the confirmation, which invalidates its copies"))
        return [line for _rank, line in sorted(lines)]

    @cached_property
    def _restarted_on_delete(self) -> set[Owner]:
        """Their restart needs a manual step, such as a drain for a GPU driver, or unsealing Vault."""
        return {
            Owner("apps", kind, one["metadata"]["namespace"], one["metadata"]["name"])
            for kind in ("DaemonSet", "StatefulSet")
            for one in self.kubectl.each(f"/apis/apps/v1/{kind.lower()}s")
            if one["spec"].get("updateStrategy", {}).get("type") == "OnDelete"
        }

    def _note(self, pod: Pod, obstacle: str) -> str:
        retired = [token for token in self._tokens_of(pod) if token.is_retired]
        if obstacle or any(token.is_immutable for token in retired):
            return _MANUAL + (obstacle or "its token Secret is immutable")
        if is_system(pod):
            return _AUTOMATIC
        return ", to restart after the confirmation, which reissues its token Secret" if retired else ""

    def _tokens_of(self, pod: Pod) -> list[Token]:
        return [self.tokens[name] for name in secrets_of(pod) if name in self.tokens]

    def _pods(self, path: str) -> Iterator[Pod]:
        listed = self.kubectl.each(path, fields="status.phase!=Succeeded,status.phase!=Failed")
        for count, pod in enumerate(cast(Iterator[Pod], listed)):
            if count % _PROGRESS_PODS == 0:
                progress.report(f"Inspected {count} pods")
            if not pods.is_terminating(pod):
                yield pod


def is_system(pod: Pod) -> bool:
    return pod["metadata"]["namespace"] in SYSTEM_NAMESPACES
