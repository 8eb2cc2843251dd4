# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Wait until a static pod or the kubelet is healthy after a change. If it crashes, fail early with its error."""

from __future__ import annotations

import contextlib
import http.client
from collections.abc import Callable, Mapping
from typing import cast

from .._api import heartbeats, nodes
from .._api.kubectl import Kubectl
from .._api.schema import Pod
from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._core.waiter import wait_until
from .._host import services
from .._host_setup import probes
from .._kubeadm import disk_facts, drift
from . import crashes, kubelet, static_pods
from .crashes import FIX

KUBELET_UNIT = "kubelet.service"
# Wait this long first: a kubelet looks healthy until its container manager starts and rejects an invalid setting.
KUBELET_SETTLE_SECONDS = 5.0
REQUEST_SECONDS = 5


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

    def static_pod(self, name: str) -> None:
        """Wait until a component is ready with its current manifest. Containers older than the file are ignored."""
        manifest, since = self.manifest(name), self._disk.modified(paths.manifest(name))
        try:
            self._wait(lambda: self._pod_problems(name, manifest, since), 0.5)
        except QuorumError as error:
            raise crashes.with_last_log(self._runner, self._disk, error, self._newest_container(name, since)) from None

    def restarted_pods(
        self,
        pods: Mapping[str, Pod],
        written: Mapping[str, float],
        verify: Callable[[str], list[str]] = lambda _name: [],
    ) -> None:
        """Wait until all pods are ready in containers that are newer than their manifests, and pass `verify`."""
        excused: dict[str, int] = {}

        def problems(name: str, container: static_pods.CriContainer | None) -> list[str]:
            if not container or int(container["createdAt"]) / static_pods.NANOSECONDS < written.get(name, 0):
                return [f"{name} has not restarted"]
            # A restored manifest keeps its old restart count.
            excused.setdefault(name, crashes.restart_count(container))
            crashes.require_no_crash_loop(self._runner, self._disk, container, excused[name])
            is_ready = container.get("state") == "CONTAINER_RUNNING" and kubelet.passes_probe(pods[name], name)
            return [] if is_ready else [f"{name} is not ready"]

        def pending() -> list[str]:
            newest = crashes.newest_containers(self._runner, self._disk, list(pods))
            # In order: until etcd and the API server are ready, the others may exit through no fault of their own.
            not_ready = next(filter(None, (problems(name, newest.get(name)) for name in pods)), [])
            return not_ready or [problem for name in pods for problem in verify(name)]

        wait_until(pending, list, self._timeout, "E2572", "", 1.0, self._clock, self._sleep)

    def manifest(self, name: str) -> Pod:
        """The static pod manifest of a component."""
        text = self._disk.read(paths.manifest(name))
        if not text:
            raise QuorumError("E2572", f"the static pod manifest {paths.manifest(name)} is missing or empty", FIX)
        return cast("Pod", self._kubectl.yaml_to_json([text])[0])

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

    def _pod_problems(self, name: str, manifest: Pod, since: float) -> list[str]:
        container = self._newest_container(name, since)
        state = container.get("state") if container else ""
        if container:
            crashes.require_no_crash_loop(self._runner, self._disk, container)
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
        newest = crashes.newest_containers(self._runner, self._disk, [name]).get(name)
        return newest if newest and int(newest.get("createdAt") or 0) / static_pods.NANOSECONDS >= since else None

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
