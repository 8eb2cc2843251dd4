# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find and replace the pods and token Secrets that may depend on a CA or a service account key that is being dropped.

Kubernetes updates the files in a running pod, but many programs read them only once. So every pod that mounts them and
is older than the switch counts.
"""

from __future__ import annotations

import base64
import math
import time
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import cast

from .._api import pods
from .._api.kubectl import Kubectl
from .._api.schema import Pod, Secret
from .._core.errors import QuorumError
from .._drain import controller_manager, drainer, eviction
from .._drain.eviction import full_name
from .._pki import key_ids
from . import stages
from .published import ROOT_CA

#: Where the CNI plugins and the add-ons run.
SYSTEM_NAMESPACES = ("kube-system", "kube-flannel", "metallb-system", "cert-manager")
MAX_WORKLOADS_AT_ONCE = 10
BATCH_FRACTION = 0.1
POLL_SECONDS = 2.0


@dataclass(frozen=True)
class Dependents:
    """`names` are the keys, and `switched_at` is the time since which new pods get the kept ones."""

    kubectl: Kubectl
    names: Collection[str]
    switched_at: float
    policy: eviction.Policy
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def is_outdated(self, pod: Pod) -> bool:
        volumes = pod.get("spec", {}).get("volumes") or []
        sources = [source for volume in volumes for source in volume.get("projected", {}).get("sources") or []]
        config_maps = [one.get("configMap", {}) for one in volumes] + [one.get("configMap", {}) for one in sources]
        uses_token = stages.SERVICE_ACCOUNT in self.names and any("serviceAccountToken" in one for one in sources)
        uses_ca = stages.CA in self.names and any(one.get("name") == ROOT_CA for one in config_maps)
        return (uses_token or uses_ca) and pods.parse_time(pod["metadata"]["creationTimestamp"]) < self.switched_at

    def protection(self, pod: Pod) -> str:
        """Why a restart of this pod would lose work or data, "" if it would not."""
        if eviction.controller_kind(pod) == "Job":
            return "belongs to a Job"
        if not eviction.controller_kind(pod):
            return "not managed by a controller"
        return "" if is_system(pod) else "".join(one.why for one in eviction.policy_violations([pod], self.policy))

    def lines(self) -> list[str]:
        """A line for each workload with outdated pods."""
        outdated = [pod for pod in self._pods() if self.is_outdated(pod) and not pods.is_terminating(pod)]

        def note(pod: Pod) -> str:
            if self.protection(pod):
                return f", to restart manually: {self.protection(pod)}"
            return ", restarted after the confirmation" if is_system(pod) else ""

        counts = Counter((is_system(pod), _workload(pod), note(pod)) for pod in outdated)
        return [
            f"{name}: {count} pod{'s' * (count > 1)}{text}" for (_system, name, text), count in sorted(counts.items())
        ]

    def restart(self, selects: Callable[[Pod], bool], timeout: float) -> list[str]:
        """Evict the selected outdated pods, a tenth of each workload at a time, and wait for their replacements.

        Raises QuorumError if no pod could be evicted for `timeout` seconds.
        """

        def is_due(pod: Pod) -> bool:
            return selects(pod) and self.is_outdated(pod) and not self.protection(pod)

        workloads = _by_workload(self._pods())
        required = {name: _ready(group) for name, group in workloads.items() if any(map(is_due, group))}
        if required:  # the rotation has just restarted it; if it stays down, the loop below times out
            controller_manager.wait_for_leader(self.kubectl, timeout, self.clock, self.sleep)
            workloads = _by_workload(self._pods())
        steps, deadline = [f"restart {name}" for name in required], self.clock() + timeout
        while required:
            waiting: dict[str, str] = {}
            blocked: dict[str, str] = {}
            for name in list(required):
                group = workloads.get(name, [])
                due = sorted(filter(is_due, group), key=pods.is_ready)
                if any(map(pods.is_terminating, due)) or _ready(group) < required[name]:
                    waiting[name] = f"{_ready(group)} of {required[name]} pods are ready, or an old one is terminating"
                elif not due:
                    del required[name]
                elif pods.is_ready(due[0]) and any(pods.node_name(pod) and not pods.is_ready(pod) for pod in group):
                    blocked[name] = "a new pod is not ready"  # it may replace one that an earlier run evicted
                elif len(waiting) < MAX_WORKLOADS_AT_ONCE:
                    errors = [drainer.evict(self.kubectl, pod) for pod in due[: math.ceil(len(group) * BATCH_FRACTION)]]
                    if all(errors):
                        blocked[name] = errors[0]
                    else:
                        waiting[name], deadline = "evicted", self.clock() + timeout
            if required and self.clock() > deadline:
                reasons = "; ".join([f"{name}: {why}" for name, why in {**blocked, **waiting}.items()][:5])
                fix = "repair or restart these workloads, or raise kube_drain_timeout, then run again"
                raise QuorumError("E2921", f"restarting pods made no progress for {timeout:g} s: {reasons}", fix)
            if required:
                self.sleep(POLL_SECONDS)
                workloads = _by_workload(self._pods())
        return steps

    def _pods(self) -> list[Pod]:
        return self.kubectl.pods(fields="status.phase!=Succeeded,status.phase!=Failed")


def is_system(pod: Pod) -> bool:
    return pod["metadata"]["namespace"] in SYSTEM_NAMESPACES


def _workload(pod: Pod) -> str:
    metadata = pod["metadata"]
    return f"{metadata['namespace']}/{pods.owner(metadata) or metadata['name']}"


def _by_workload(all_pods: Iterable[Pod]) -> dict[str, list[Pod]]:
    groups: dict[str, list[Pod]] = {}
    for pod in all_pods:
        groups.setdefault(_workload(pod), []).append(pod)
    return groups


def _ready(group: Sequence[Pod]) -> int:
    return sum(pods.is_ready(pod) and not pods.is_terminating(pod) for pod in group)


def move_tokens(kubectl: Kubectl, public_key: str, reissue: bool) -> tuple[list[str], list[str]]:
    """Find the long-lived token Secrets that are not signed with this service account key, and `reissue` them.

    Returns the changes, and a line for each Secret that still has an old token.
    """
    current, steps, lines = key_ids.of_public_keys(public_key), [], []
    secrets: list[Secret] = cast(
        "list[Secret]", kubectl.list("secret", fields="type=kubernetes.io/service-account-token")
    )
    for secret in secrets:
        metadata, token = secret["metadata"], (secret.get("data") or {}).get("token")
        if not token or key_ids.of_token(base64.b64decode(token)) in current:
            continue
        if secret.get("immutable"):
            lines.append(f"Secret {full_name(secret)}: immutable, to recreate manually")
        elif reissue:  # the controller manager replaces a missing token
            kubectl.patch("secret", metadata["name"], {"data": {"token": None}}, metadata["namespace"])
            steps.append(f"reissue the token in Secret {full_name(secret)}")
        else:
            lines.append(f"Secret {full_name(secret)}: reissued after the confirmation, which invalidates its copies")
    return steps, lines
