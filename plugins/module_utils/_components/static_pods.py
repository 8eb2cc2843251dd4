# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Inspect and stop the containers of kubeadm's static pods with crictl.

A static pod is restarted by stopping its container: the kubelet starts a new one, which rereads its files. Moving the
manifest away would also work, but an interruption could leave the manifest missing.

By default, a manifest change takes the API server down for 30 s, and etcd for a minute. A terminating API server
waits for open watches until it is killed after 30 s. An API server without etcd blocks requests until they time out,
including the kubelet's request to replace etcd's mirror pod, which precedes the start of the new etcd. So the old API
server is stopped explicitly (see genericapiserver.go in k8s.io/apiserver, and SyncPod in the kubelet).
"""

from __future__ import annotations

import contextlib
import json
import math
import time
from collections.abc import Callable, Sequence
from typing import TypedDict

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, run_checked
from .._host.runtime import Runtime
from .._kubeadm import disk_facts, documents, pod_manifest

NAMESPACE = "kube-system"
NANOSECONDS = 1e9
#: The grace period in which a terminating API server finishes its in-flight requests.
API_SERVER_SECONDS = 5
#: The components whose restart interrupts the API on their host.
API_COMPONENTS = ("etcd", paths.API_SERVER)
RESTART_POLLS, RESTART_POLL_SECONDS = 20, 0.25  # the kubelet restarts a container within a second or two


class ContainerMetadata(TypedDict, total=False):
    name: str
    attempt: int


class CriContainer(TypedDict, total=False):
    """An entry of `crictl ps --output json`. `createdAt` is in epoch nanoseconds."""

    id: str
    podSandboxId: str
    metadata: ContainerMetadata
    state: str
    createdAt: str
    labels: dict[str, str]


def fix(runtime: Runtime) -> str:
    return f"check the container runtime: {runtime.log_command}"


def api_server_grace(disk: Disk) -> int:
    """The API server's grace period in seconds, including its --shutdown-delay-duration.

    During that delay it fails /readyz but still serves, so that a load balancer's health check can take it out.
    """
    delay = pod_manifest.flags(disk.read(paths.API_SERVER_MANIFEST)).get("shutdown-delay-duration")
    return API_SERVER_SECONDS + math.ceil(documents.seconds(delay) or 0)


def parse(text: str, runtime: Runtime) -> list[CriContainer]:
    """Parse the output of `crictl ps --output json`; QuorumError if it is malformed.

    Truncated times are rounded up. Otherwise a container could seem older than the change that it was started for.
    """
    try:
        containers: list[CriContainer] = json.loads(text)["containers"]
        containers = [one for one in containers if isinstance(one, dict)]
        for one in containers:
            if one.get("createdAt"):
                one["createdAt"] = str(int(one["createdAt"]) + runtime.time_resolution - 1)
    except (ValueError, KeyError, TypeError) as error:
        raise QuorumError("E2541", f"cannot parse the output of crictl ps: {error}", fix(runtime)) from error
    return containers


def component_containers(containers: Sequence[CriContainer], name: str) -> list[CriContainer]:
    """The containers of a static pod. Its UID is a hash without hyphens, while pods from the API have a UUID."""
    return [
        one
        for one in containers
        if (one.get("metadata") or {}).get("name") == name
        and (one.get("labels") or {}).get("io.kubernetes.pod.namespace") == NAMESPACE
        and "-" not in one["labels"].get("io.kubernetes.pod.uid", "")
    ]


def start_times(containers: Sequence[CriContainer], names: Sequence[str]) -> dict[str, float]:
    """The creation time of each component's newest container, in epoch seconds."""
    created = {name: [int(one.get("createdAt", 0)) for one in component_containers(containers, name)] for name in names}
    return {name: max(times) / NANOSECONDS for name, times in created.items() if times}


class Containers:
    """The container runtime of this host."""

    def __init__(self, runner: Runner, sleep: Callable[[float], None] = time.sleep) -> None:
        self._runner = runner
        self._sleep = sleep
        self.runtime = disk_facts.runtime(Disk())
        self._reset_pods: set[str] = set()

    def running(self) -> list[CriContainer]:
        argv = [*self.runtime.crictl, "ps", "--output", "json"]
        return parse(run_checked(self._runner, argv, "E2541", fix(self.runtime), timeout=60).stdout, self.runtime)

    def is_running(self, name: str) -> bool:
        return bool(self._ids(name))

    def stop(self, names: Sequence[str], grace: int) -> None:
        """Stop the containers of these components in order. Each is killed after `grace` seconds."""
        for ids in [self._ids(name) for name in names]:
            self.stop_by_id(ids, grace)

    def stop_by_id(self, container_ids: Sequence[str], grace: int) -> None:
        """Stop containers by ID. Each is killed after `grace` seconds."""
        for container_id in container_ids:
            self._runner.run(
                [*self.runtime.crictl, "stop", "--timeout", str(grace), container_id], timeout=grace + 60.0
            )

    def reset_backoff(self, pod_uids: Sequence[str]) -> None:
        """Reset the CrashLoopBackOff delay by removing the sandboxes of these pods, once per pod. Logs are kept."""
        for uid in set(pod_uids) - self._reset_pods:
            self._reset_pods.add(uid)
            sandboxes = self._runner.run(
                [*self.runtime.crictl, "pods", "--quiet", f"--label=io.kubernetes.pod.uid={uid}"], timeout=60
            )
            if sandboxes.ok and sandboxes.stdout.split():
                self._runner.run([*self.runtime.crictl, "rmp", "--force", *sandboxes.stdout.split()], timeout=60)

    def drain_api_server(self) -> None:
        """Stop the API server gracefully while etcd is still up, so that no request on a keep-alive connection fails.

        It finishes in-flight requests and closes all connections. If its manifest is unchanged, it restarts at once.
        """
        with contextlib.suppress(QuorumError):  # best effort: the connections then close when etcd stops
            self.stop([paths.API_SERVER], api_server_grace(Disk()))

    def stop_api_server_for(self, component: str) -> None:
        """Stop the old API server if it would delay the restart of the component whose manifest has changed."""
        if component == paths.API_SERVER:
            self.drain_api_server()
        elif component in API_COMPONENTS:
            with contextlib.suppress(QuorumError):  # best effort: the kubelet stops it later
                self.stop([paths.API_SERVER], 1)  # without etcd no request can finish
                self._force_api_server_backoff()

    def _force_api_server_backoff(self) -> None:
        """Stop the API server again as soon as the kubelet restarts it, so that it cannot block requests without etcd.

        After this second exit the kubelet backs off for ten seconds, during which it starts etcd.
        """
        for _poll in range(RESTART_POLLS):
            if self.is_running(paths.API_SERVER):
                self.stop([paths.API_SERVER], 1)
                break
            self._sleep(RESTART_POLL_SECONDS)

    def _ids(self, name: str) -> list[str]:
        return [str(one.get("id")) for one in component_containers(self.running(), name)]
