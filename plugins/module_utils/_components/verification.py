# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Wait until a static pod or the kubelet is healthy after a change. If it crashes, fail early with its error."""

from __future__ import annotations

import contextlib
import http.client
import json
import re
from collections.abc import Callable
from typing import cast

from .._api import heartbeats, nodes
from .._api.kubectl import Kubectl
from .._api.schema import Pod
from .._core import log_lines, paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.waiter import wait_until
from .._host import services
from .._host_setup import probes
from .._kubeadm import disk_facts, drift
from . import crashes, kubelet, static_pods

KUBELET_UNIT = "kubelet.service"
# Wait this long first: a kubelet looks healthy until its container manager starts and rejects an invalid setting.
KUBELET_SETTLE_SECONDS = 5.0
REQUEST_SECONDS = 5
FIX = "correct the changed variable and run again"

# A component also exits if the old container still holds the port, or while etcd or the API server is restarting.
_TRANSIENT = re.compile(
    r"address already in use|connection refused|deadline exceeded|timed out|leader ?election lost", re.IGNORECASE
)
_SIGNAL_EXIT_CODES = (137, 143)
TRANSIENT_RESTARTS = 3


def is_crash_loop(restarts: int, exit_code: int, reason: str) -> bool:
    """Whether an exited container is in a crash loop. One restart is allowed, or more after a transient error."""
    transient = exit_code in (0, *_SIGNAL_EXIT_CODES) or bool(_TRANSIENT.search(reason))
    return restarts >= (TRANSIENT_RESTARTS if transient else 1)


class Verifier:
    """Waits for components on this host. Raises E2574 after a crash and E2572 after `timeout` seconds."""

    def __init__(
        self, runner: Runner, disk: Disk, timeout: float, sleep: Callable[[float], None], clock: Callable[[], float]
    ) -> None:
        self._runner = runner
        self._disk = disk
        self._timeout = timeout
        self._sleep = sleep
        self._clock = clock
        self._kubectl = Kubectl(runner, paths.KUBELET_CONF, request_timeout=REQUEST_SECONDS, retry_seconds=0)

    def static_pod(self, name: str, stopped_at: float = 0.0) -> None:
        """Wait until a component is ready with its current manifest. Containers older than the file are ignored.

        After a restart, `stopped_at` is the time at which the old container was stopped.
        """
        text, since = self._disk.read(paths.manifest(name)), self._disk.modified(paths.manifest(name))
        since = stopped_at or since
        if not text:
            raise QuorumError("E2572", f"the static pod manifest {paths.manifest(name)} is missing or empty", FIX)
        manifest = cast("Pod", self._kubectl.yaml_to_json([text])[0])
        try:
            self._wait(lambda: self._pod_problems(name, manifest, since, bool(stopped_at)), 0.5)
        except QuorumError as error:
            container = self._newest_container(name, since) if error.code == "E2572" else None
            last_log = self._exit_details(container)[1] if container else ""
            if not last_log:
                raise
            raise QuorumError("E2572", f"{error.problem}; the component logged: {last_log}", FIX) from error

    def node_is_ready(self) -> bool:
        with contextlib.suppress(QuorumError):
            node = self._kubectl.node(disk_facts.read(self._disk).node_name)
            return bool(node and nodes.is_ready(node))
        return False

    def kubelet(self, ready: bool) -> None:
        """Wait until the kubelet is healthy and has renewed its Lease, and, if `ready`, until the node is Ready."""
        self._sleep(KUBELET_SETTLE_SECONDS)
        self._wait(lambda: self._kubelet_problems(ready), 1.0)

    def _wait(self, pending: Callable[[], list[str]], interval: float) -> None:
        wait_until(pending, list, self._timeout, "E2572", FIX, interval, self._clock, self._sleep)

    def _pod_problems(self, name: str, manifest: Pod, since: float, is_restart: bool) -> list[str]:
        container = self._newest_container(name, since)
        state = container.get("state") if container else ""
        if container and state == "CONTAINER_EXITED":
            restarts, (exit_code, reason) = (
                int(container["metadata"].get("attempt") or 0),
                self._exit_details(container),
            )
            if is_crash_loop(restarts, exit_code, reason):
                raise QuorumError("E2574", f"{name} is in CrashLoopBackOff (exit code {exit_code}): {reason}", FIX)
        if is_restart:  # the pod's status may still describe the old container
            is_serving = state == "CONTAINER_RUNNING" and kubelet.passes_probe(manifest, name)
            return [] if is_serving else [f"{name} is not ready after its restart"]
        try:
            return kubelet.not_ready_reasons(kubelet.pods(self._disk), name, drift.pod_settings(manifest))
        except (OSError, ValueError, http.client.HTTPException) as error:
            # The kubelet needs the API server to authorize the request.
            is_serving = state == "CONTAINER_RUNNING" and kubelet.passes_probe(manifest, name)
            return (
                [] if is_serving else [f"{name} is not ready, and its status cannot be read from the kubelet: {error}"]
            )

    def _newest_container(self, name: str, since: float) -> static_pods.CriContainer | None:
        """The newest container of a component, if it was created after `since`."""
        runtime = disk_facts.runtime(self._disk)
        result = self._runner.run([*runtime.crictl, "ps", "--all", "--output", "json"], timeout=30)
        containers = (
            static_pods.component_containers(static_pods.parse(result.stdout, runtime), name) if result.ok else ()
        )
        newest = max(containers, key=lambda one: int(one.get("createdAt") or 0), default=None)
        return newest if newest and int(newest.get("createdAt") or 0) / static_pods.NANOSECONDS >= since else None

    def _exit_details(self, container: static_pods.CriContainer) -> tuple[int, str]:
        """A container's exit code, and the most relevant line of its log, else the runtime's message."""
        runtime = disk_facts.runtime(self._disk)
        result = self._runner.run([*runtime.crictl, "inspect", "--output", "json", container["id"]], timeout=30)
        try:
            status = json.loads(result.stdout)["status"]
        except (ValueError, KeyError):
            return 0, ""  # the kubelet has removed it
        last_log = log_lines.exit_reason(crashes.parse_log(self._disk.tail(str(status.get("logPath") or ""))))
        return int(status.get("exitCode") or 0), last_log or log_lines.sanitized(str(status.get("message") or ""))

    def _kubelet_problems(self, ready: bool) -> list[str]:
        unit = self._runner.run(["systemctl", *services.SHOW, "--property=SubState", KUBELET_UNIT], timeout=30).stdout
        if {"SubState=auto-restart", "SubState=failed"}.intersection(unit.split()):
            raise QuorumError("E2574", f"the kubelet crashed: {services.log_tail(self._runner, 'kubelet')}", FIX)
        reason = kubelet.health_error(self._disk)
        if reason:
            return [f"the kubelet is not healthy: {reason}"]
        started_at = services.parse_show(unit, services.boot_time()).started_at
        try:
            lease = self._kubectl.get("lease", disk_facts.read(self._disk).node_name, heartbeats.NAMESPACE)
        except QuorumError as error:
            return [f"the node's Lease cannot be read: {error.problem}"]
        if not started_at or probes.parse_renew_time((lease or {}).get("spec", {}).get("renewTime", "")) <= started_at:
            return ["the kubelet has not renewed the node's Lease since it started"]
        return ["the node is NotReady"] if ready and not self.node_is_ready() else []
