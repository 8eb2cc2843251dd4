# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Roll out a new kube-proxy configuration, starting with a canary pod on a worker. Roll back if a pod fails."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping, Sequence
from typing import TypedDict

from .._addons import canary, new_pods
from .._api import ownership, rollout
from .._api.kubectl import Kubectl
from .._api.schema import Strategy, WorkloadSpec
from .._core.change import Change, Failure
from .._core.errors import QuorumError
from .._kubeadm.drift import PROXY_MAP
from .._kubeadm.journal import Journal
from .._pki import kubeconfigs

NAMESPACE, NAME = "kube-system", "kube-proxy"
RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
ROLLBACK_FAILED = Failure("E2579", "run cluster.yml again to retry the rollback")
FIX = "correct the kube-proxy settings and run again"


class Previous(TypedDict, total=False):
    """The state of the ConfigMap and the DaemonSet before a change, as stored in the journal."""

    data: dict[str, str]
    restarted_at: str | None
    min_ready: int | None
    strategy: Strategy | None


def may_change(kubectl: Kubectl, changes: Sequence[str]) -> bool:
    """False, with a warning, if another tool manages kube-proxy. Raises QuorumError if it would lose the API server."""
    for kind in ("DaemonSet", "ConfigMap"):
        if tool := ownership.owner(kubectl.get(kind.lower(), NAME, NAMESPACE, managed=True) or {}):
            if kubeconfigs.changes_server(changes):
                problem = f"kube-proxy must switch to the new API endpoint, but {tool} manages its {kind}"
                fix = f"change the server in the ConfigMap {NAMESPACE}/{NAME}, restart kube-proxy, and run again"
                raise QuorumError("E2770", problem, fix)
            ownership.report("the settings of kube-proxy", tool, f"its {kind}")
            return False
    return True


class KubeProxy:
    """Updates kube-proxy's ConfigMap and DaemonSet. The journal keeps their old state until the rollout is verified."""

    def __init__(
        self,
        kubectl: Kubectl,
        journal: Journal,
        timeout: float,
        sleep: Callable[[float], None],
        clock: Callable[[], float],
    ) -> None:
        self._kubectl = kubectl
        self._journal = journal
        self._timeout = timeout
        self._sleep = sleep
        self._clock = clock

    def change(self, data: Mapping[str, str]) -> None:
        """Write `data` to the ConfigMap and restart the pods. On failure, roll back and raise QuorumError."""
        config_map = self._kubectl.config_map(NAME, NAMESPACE)
        daemon_set = self._kubectl.workload("daemonset", NAME, NAMESPACE)
        if daemon_set is None:  # there are no pods to restart
            self._set_data(data)
            return
        if daemon_set.get("status", {}).get("numberAvailable"):  # otherwise there is nothing to lose
            new_pods.require_admission(self._kubectl, [daemon_set])
        spec = daemon_set["spec"]
        previous: Previous = {
            "data": (config_map or {}).get("data") or {},
            "restarted_at": (spec["template"]["metadata"].get("annotations") or {}).get(RESTARTED_AT),
            "min_ready": spec.get("minReadySeconds"),
            "strategy": spec.get("updateStrategy"),
        }
        self._journal.begin(PROXY_MAP, json.dumps(previous))
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        with Change(self.roll_back, ROLLBACK_FAILED, rolled_back=lambda cause: Failure(cause.code, FIX)):
            if not rollout.is_on_delete(daemon_set):
                canary_rollout = canary.Canary(
                    self._kubectl, NAMESPACE, NAME, self._timeout, False, self._clock, self._sleep
                )
                canary_rollout.run(
                    lambda: self._write(data, now, {**canary.PAUSED_ROLLOUT, "minReadySeconds": self._min_ready()})
                )
            self._roll_out(data, now)
        self._finish()

    def roll_back(self) -> None:
        """Restore the ConfigMap and the pod template, so that only the pods that were restarted are replaced."""
        previous = self._previous()
        if self._kubectl.get("daemonset", NAME, NAMESPACE) is None:
            self._journal.end(PROXY_MAP)
            return
        self._roll_out(previous["data"], previous["restarted_at"])
        self._finish()

    def _roll_out(self, data: Mapping[str, str], restarted_at: str | None) -> None:
        previous = self._previous()
        rollout_spec: WorkloadSpec = {"minReadySeconds": self._min_ready()}
        if strategy := previous.get("strategy"):
            rollout_spec["updateStrategy"] = strategy
        self._write(data, restarted_at, rollout_spec)
        rollout.await_rollout(
            self._kubectl, rollout.DAEMON_SET, NAMESPACE, NAME, self._timeout, clock=self._clock, sleep=self._sleep
        )

    def _min_ready(self) -> int:
        """kube-proxy has no readiness probe, so without minReadySeconds a pod that crashes counts as available."""
        return max(self._previous()["min_ready"] or 0, canary.MIN_READY_SECONDS)

    def _write(self, data: Mapping[str, str], restarted_at: str | None, rollout_spec: WorkloadSpec) -> None:
        self._set_data(data)
        self._patch({**rollout_spec, "template": {"metadata": {"annotations": {RESTARTED_AT: restarted_at}}}})

    def _finish(self) -> None:
        self._patch({"minReadySeconds": self._previous()["min_ready"]})
        self._journal.end(PROXY_MAP)

    def _previous(self) -> Previous:
        previous: Previous = json.loads(self._journal.previous(PROXY_MAP))
        return previous

    def _set_data(self, data: Mapping[str, str]) -> None:
        self._kubectl.patch("configmap", NAME, {"data": data}, NAMESPACE, "merge")

    def _patch(self, spec: Mapping[str, object]) -> None:
        self._kubectl.patch("daemonset", NAME, {"spec": spec}, NAMESPACE, "merge")
