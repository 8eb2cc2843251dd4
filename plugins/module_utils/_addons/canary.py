# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Tries a DaemonSet's new pod template on one node, a worker if possible, before any other node gets it.

The caller pauses the rollout with the OnDelete update strategy. A CNI pod can be ready although its node has lost the
pod network, so the canary node must also start a probe pod that this host can reach.
"""

from __future__ import annotations

import contextlib
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

from .._api import apply, rollout
from .._api.admission import RejectedError
from .._api.kubectl import Kubectl
from .._api.nodes import CONTROL_PLANE_LABEL
from .._api.schema import WorkloadSpec
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from .._host import tcp
from .._network.overlay import CLOSED_PORT

#: How long the canary must stay ready. A pod without a readiness probe is ready until it crashes.
MIN_READY_SECONDS = 5
#: The part of a DaemonSet's spec that keeps its controller from replacing pods.
PAUSED_ROLLOUT: WorkloadSpec = {"minReadySeconds": MIN_READY_SECONDS, "updateStrategy": {"type": "OnDelete"}}
PROBE_SECONDS = 20.0
PROBE_NAMESPACE, PROBE_POD = "kube-system", "quorum-network-probe"
PROBE_LABEL = "quorum.kubernetes/network-probe"


def probe_pod(node: str, name: str = PROBE_POD) -> dict[str, object]:
    """A pod that needs no image: its container never starts, but its sandbox gets an address and answers packets."""
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": PROBE_NAMESPACE, "labels": {PROBE_LABEL: ""}},
        "spec": {
            "nodeName": node,
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 0,
            "automountServiceAccountToken": False,
            "tolerations": [{"operator": "Exists"}],
            # Admission policies often require a tag.
            "containers": [{"name": "none", "image": f"{PROBE_POD}:1", "imagePullPolicy": "Never"}],
        },
    }


@dataclass(frozen=True)
class Canary:
    """The canary of one DaemonSet. `timeout` is the number of seconds allowed without progress."""

    kubectl: Kubectl
    namespace: str
    name: str
    timeout: float
    verify_traffic: bool = True
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def run(self, change: Callable[[], object]) -> list[str]:
        """Call `change`, which applies the paused DaemonSet, and replace one pod. Raises QuorumError if it fails.

        If the pod network was already broken before the change, it is not tested again and a warning is returned.
        This allows a broken CNI to be repaired.
        """
        state = self._observe()
        pods = self._candidates(state)
        # Only a hostNetwork pod, such as a CNI agent, can break the pod network of its node.
        should_probe = bool(
            pods and self.verify_traffic and state.workload["spec"]["template"]["spec"].get("hostNetwork")
        )
        # Take the baseline on a node whose pod is ready and was not already updated by an interrupted run.
        healthy_first = sorted(pods, key=lambda pod: (not pod.ready, pod.updated))
        failed_before = self.network_failure(healthy_first[0].node) if should_probe else ""
        change()
        fix = "check that kube-controller-manager is running"
        wait_until(self._observe, _rollout_not_started, self.timeout, "E2762", fix, 0.5, self.clock, self.sleep)
        broken_first = sorted(pods, key=lambda pod: (pod.ready, not pod.updated))
        node = next((pod.node for pod in broken_first if self._replace_pod(pod.node)), "")
        if node and should_probe and not failed_before and (reason := self.network_failure(node)):
            raise NetworkLostError(self, node, reason)
        warning = f"The pod network was not verified during the rollout of DaemonSet {self.name}, because the test"
        return [f"{warning} had already failed before the change: {failed_before}"] if failed_before else []

    def _replace_pod(self, node: str) -> bool:
        """Replace the pod on a node and wait until it is available. False if the new template excludes the node."""
        pods = self._observe().pods
        self.kubectl.delete("pod", [pod.name for pod in pods if pod.node == node and not pod.updated], self.namespace)
        rollout.await_rollout(
            self.kubectl,
            rollout.DAEMON_SET,
            self.namespace,
            self.name,
            self.timeout,
            canary=True,
            ignored={pod.node for pod in pods} - {node},
            clock=self.clock,
            sleep=self.sleep,
        )
        state = self._observe()
        if node in state.down:
            problem = f"node {node} became NotReady while its {self.name} pod was being replaced"
            raise QuorumError("E2761", problem, "repair the node and run again")
        return any(pod.node == node and pod.updated for pod in state.pods)

    def _observe(self) -> rollout.State:
        return rollout.observe(self.kubectl, rollout.DAEMON_SET, self.namespace, self.name)

    def _candidates(self, state: rollout.State) -> list[rollout.Replica]:
        """The pods on nodes that are up: workers before control planes, and then the node with the fewest pods."""
        labels = {node["metadata"]["name"]: node["metadata"].get("labels") or {} for node in self.kubectl.nodes()}
        scheduled = self.kubectl.each("/api/v1/pods", fields="spec.nodeName!=")
        pod_counts = Counter(pod["spec"]["nodeName"] for pod in scheduled)
        found = [pod for pod in state.pods if pod.node in labels and pod.node not in state.down]
        return sorted(found, key=lambda pod: (CONTROL_PLANE_LABEL in labels[pod.node], pod_counts[pod.node], pod.node))

    def network_failure(self, node: str) -> str:
        """Why a new pod on the node cannot be reached from this host, "" if it can."""
        try:
            self.kubectl.delete("pod", [PROBE_POD], PROBE_NAMESPACE)  # left by an interrupted run
            summary = "a test pod did not become reachable"
            wait_until(
                lambda: self._probe(node), list, PROBE_SECONDS, "E2769", "", 0.5, self.clock, self.sleep, summary
            )
        except QuorumError as error:
            return error.problem
        finally:
            with contextlib.suppress(QuorumError):
                self.kubectl.delete("pod", [PROBE_POD], PROBE_NAMESPACE)
        return ""

    def _probe(self, node: str) -> list[str]:
        """Create the probe pod if it does not exist, and return why it is not reachable yet."""
        try:
            pod = self.kubectl.get("pod", PROBE_POD, PROBE_NAMESPACE)
            if pod is None:
                apply.apply(self.kubectl, apply.stream([probe_pod(node)], []), self.clock, self.sleep, retry_seconds=0)
        except QuorumError as error:
            if isinstance(error, RejectedError) and not error.cause.unavailable:
                raise
            return [error.problem]
        address = ((pod or {}).get("status") or {}).get("podIP")
        if not address:
            return ["it has no IP address"]
        reason = tcp.connect(address, CLOSED_PORT)
        return [] if reason in ("", tcp.REFUSED) else [f"the connection to {address} failed: {reason}"]


class NetworkLostError(QuorumError):
    """The canary node has lost the pod network."""

    def __init__(self, canary: Canary, node: str, reason: str) -> None:
        problem = f"node {node} lost pod network connectivity after DaemonSet {canary.name} was updated on it: {reason}"
        fix = (
            "revert the CNI change; if it cannot work until all nodes are updated, "
            "skip this test with -e network_verify_traffic=false"
        )
        super().__init__("E2769", problem, fix)
        self._canary, self._node = canary, node

    def require_recovery(self) -> None:
        """Raise QuorumError if the node has no pod network after the rollback either."""
        if reason := self._canary.network_failure(self._node):
            raise QuorumError("E2769", f"node {self._node} still has no pod network connectivity: {reason}")


def _rollout_not_started(state: rollout.State) -> list[str]:
    return [] if state.observed else [f"the rollout of DaemonSet {state.workload['metadata']['name']} has not started"]
