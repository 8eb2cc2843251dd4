# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Query this host's kubelet, and compare its static pods with the running containers.

After an upgrade to another minor version, the kubelet computes new UIDs for the same manifests. A few seconds after its
start it therefore restarts every static pod. Until then everything looks healthy, and only the kubelet knows the new
UIDs.

The new pods start a few seconds before the old ones terminate, because the kubelet no longer tracks the old ones
(HandlePodCleanups in the kubelet). Meanwhile the old API server holds the port and reports ready, and the new one
exits. So a component counts as restarted only when the old one is gone.
"""

from __future__ import annotations

import ipaddress
import json
import time
from collections.abc import Callable, Sequence

from .._api.schema import Container, ContainerStatus, Pod
from .._core import paths, progress
from .._core.disk import Disk
from .._core.runner import Runner
from .._host import tls, web
from .._kubeadm import cluster_facts, drift, host_state, kubelet_config, pod_manifest
from . import static_pods

CLIENT_CREDENTIALS = f"{paths.PKI}/apiserver-kubelet-client"
REQUEST_SECONDS = 10.0
READYZ_WITHOUT_ETCD = "/readyz?exclude=etcd&exclude=etcd-readiness"
READYZ_SECONDS = 2.0  # an API server that waits for etcd accepts connections, but does not respond
REPLACEMENT_SECONDS = 3  # after its start, a new kubelet takes this long to replace the static pods


def address(config: kubelet_config.KubeletConfig) -> tuple[str, int]:
    """The address and port of the local kubelet's API."""
    return "127.0.0.1" if ipaddress.ip_address(config.address).is_unspecified else config.address, config.port


def pods(disk: Disk) -> list[Pod]:
    """The pods of this host's kubelet. Raises OSError, ValueError or HTTPException with the reason."""
    context = tls.unverified(disk.path(CLIENT_CREDENTIALS))
    with web.get(*address(kubelet_config.read(disk)), "/pods", REQUEST_SECONDS, context) as response:
        text = response.read().decode(errors="replace")
    if response.status != 200:
        raise ValueError(f"status {response.status}: {text[:200]}")
    items: list[Pod] = json.loads(text).get("items") or []
    return [pod for pod in items if isinstance(pod, dict)]


def authorization_error(disk: Disk) -> str:
    """Why the local API server cannot authorize a request to the kubelet yet, "" if it can.

    A starting API server denies requests until it has loaded the RBAC rules, and the kubelet caches a denial for 30 s.
    """
    api = pod_manifest.api_address(disk.read(paths.API_SERVER_MANIFEST))
    if not api:
        return ""
    try:
        with web.get(api[0], int(api[1]), READYZ_WITHOUT_ETCD, READYZ_SECONDS, tls.unverified()) as response:
            return "status 403" if response.status == 403 else ""
    except web.ERRORS as error:
        return str(error) or type(error).__name__


def health_error(disk: Disk) -> str:
    """Why this host's kubelet is not healthy, "" if it is, or if its configuration turns the health check off."""
    config = kubelet_config.read(disk)
    host, port = config.healthz_address, config.healthz_port
    if port == 0:
        return ""
    try:
        with web.get(host, port, "/healthz", REQUEST_SECONDS) as response:
            return "" if response.status == 200 else f"status {response.status}"
    except web.ERRORS as error:
        return str(error) or type(error).__name__


def restart(runner: Runner) -> None:
    """Restart the kubelet to reset its back-off timers. Its pods keep running.

    After failures it waits half a minute or more before it restarts a pod, or reconnects to an API server.
    """
    runner.run(["systemctl", "restart", "kubelet.service"], timeout=60)


class FirstStart:
    """Restarts a new control plane's kubelet once, so that it does not back off while waiting for its API server."""

    def __init__(self, runner: Runner, disk: Disk) -> None:
        self.restarted = False
        self._runner = runner
        self._disk = disk

    def poll(self) -> None:
        """Restart the kubelet as soon as this host's API server is ready; kubeadm waits for both."""
        api = None if self.restarted else pod_manifest.api_address(self._disk.read(paths.API_SERVER_MANIFEST))
        if api and not cluster_facts.readyz(*api, self._disk.path(paths.CA_CERTIFICATE)):
            self.restart_once()

    def restart_once(self) -> None:
        """Restart the kubelet, unless this object has already done so."""
        if not self.restarted:
            restart(self._runner)
        self.restarted = True


class NewVersion:
    """Restarts an upgraded kubelet once, if it has left a static pod in back-off.

    A new minor version gives static pods new UIDs, and starts them before it stops the old ones. A new etcd then exits
    because its ports are in use, and the API server gives up on it before the back-off ends.
    """

    def __init__(self, runner: Runner, disk: Disk, sleep: Callable[[float], None] = time.sleep) -> None:
        self._runner, self._disk, self._sleep = runner, disk, sleep
        self._pause, self.restarted = REPLACEMENT_SECONDS, False

    def poll(self) -> None:
        if self.restarted:
            return
        self._sleep(self._pause)
        self._pause, containers = 0, static_pods.Containers(self._runner)
        running, names = containers.running(), host_state.static_pods(self._disk.has_content)
        down = [name for name in names if not static_pods.component_containers(running, name)]
        if drift.ETCD in down:
            containers.stop([paths.API_SERVER], grace=0)  # it would let the starting kubelet's requests hang
        if down:
            progress.report(f"Restarting the kubelet, because {', '.join(down)} did not start")
            restart(self._runner)
            self.restarted = True


def not_ready_reasons(kubelet_pods: Sequence[Pod], name: str, settings: Sequence[str]) -> list[str]:
    """Why a component's static pod is not yet ready with these settings (see `drift.pod_settings`); empty if it is.

    The restart count in a pod's status is not used, because a restored manifest keeps its old count.
    """
    pod = next((one for one in kubelet_pods if is_static(one) and name in _containers(one)), None)
    if pod is None or drift.pod_settings(pod) != list(settings):
        return [f"the kubelet has not read the {name} manifest yet"]
    status = _status(pod, name)
    if status.get("ready") or ("running" in (status.get("state") or {}) and passes_probe(pod, name)):
        return []
    return [f"{name} is not ready with its new settings"]


def passes_probe(pod: Pod, name: str, address: str = "127.0.0.1", timeout: float = REQUEST_SECONDS) -> bool:
    """Run a container's readiness or liveness probe now, instead of waiting 10 to 20 s for the kubelet to run it."""
    container = next((one for one in pod["spec"]["containers"] if one.get("name") == name), Container())
    probe = (container.get("readinessProbe") or container.get("livenessProbe") or {}).get("httpGet") or {}
    named_ports = (
        one.get("containerPort") for one in container.get("ports") or [] if one.get("name") == probe.get("port")
    )
    host, port = probe.get("host") or address, probe.get("port") and next(named_ports, probe.get("port"))
    if not port:
        return False
    context = tls.unverified() if probe.get("scheme") == "HTTPS" else None
    try:
        with web.get(host, int(port), probe.get("path") or "/", timeout, context) as response:
            return response.status == 200
    except web.ERRORS:
        return False


def pending_restarts(
    kubelet_pods: Sequence[Pod], containers: Sequence[static_pods.CriContainer], manifests: Sequence[str]
) -> list[str]:
    """Why the running containers do not match the kubelet's static pods yet.

    `containers` are the running containers from crictl, and `manifests` the components with a manifest on this
    host. A kubelet that has just started may not have read them yet.
    """
    running = {(_label(one, "uid"), _name(one)) for one in containers}
    expected = [
        (pod["metadata"].get("uid"), name) for pod in kubelet_pods if is_static(pod) for name in _containers(pod)
    ]
    loaded_names = {name for _uid, name in expected}
    pending = [f"the kubelet has not read the {name} manifest yet" for name in manifests if name not in loaded_names]
    pending += [f"the kubelet is restarting {name}" for uid, name in expected if (uid, name) not in running]
    return pending or [
        f"the old {_name(one)} container is still running" for one in replaced_containers(kubelet_pods, containers)
    ]


def replaced_containers(
    kubelet_pods: Sequence[Pod], containers: Sequence[static_pods.CriContainer]
) -> list[static_pods.CriContainer]:
    """The running containers whose static pod now has a different UID. Arguments as for `pending_restarts`."""
    pods = {
        (pod["metadata"].get("namespace"), pod["metadata"].get("name")): pod for pod in kubelet_pods if is_static(pod)
    }
    pairs = [(one, pods.get((_label(one, "namespace"), _label(one, "name")))) for one in containers]
    return [one for one, pod in pairs if pod and pod["metadata"].get("uid") != _label(one, "uid")]


def in_backoff(kubelet_pods: Sequence[Pod], containers: Sequence[static_pods.CriContainer]) -> list[str]:
    """The UIDs of scheduler and controller manager pods still in CrashLoopBackOff after the API server is back.

    The elected leader of each component exits when the local API server is down for ten seconds. From the second
    exit on, the kubelet's back-off grows to minutes. Arguments as for `pending_restarts`.
    """
    pods = {
        name: pod for pod in kubelet_pods if is_static(pod) for name in _containers(pod) if name in paths.COMPONENTS
    }
    api_server = pods.pop(paths.API_SERVER, None)
    running = {_label(one, "uid") for one in containers}  # crictl is more current than the kubelet's status
    exited = [pod["metadata"]["uid"] for name, pod in pods.items() if _has_exited(pod, name)]
    waiting = [uid for uid in exited if uid not in running]
    return waiting if waiting and api_server and passes_probe(api_server, paths.API_SERVER) else []


def _has_exited(pod: Pod, name: str) -> bool:
    state = _status(pod, name).get("state") or {}
    return (state.get("waiting") or {}).get("reason") == "CrashLoopBackOff" or "terminated" in state


def _status(pod: Pod, name: str) -> ContainerStatus:
    statuses = (pod.get("status") or {}).get("containerStatuses") or []
    return next((one for one in statuses if one.get("name") == name), ContainerStatus())


def _label(container: static_pods.CriContainer, key: str) -> str | None:
    """A field of the container's pod, from its CRI labels."""
    return (container.get("labels") or {}).get(f"io.kubernetes.pod.{key}")


def _name(container: static_pods.CriContainer) -> str | None:
    return (container.get("metadata") or {}).get("name")


def is_static(pod: Pod) -> bool:
    return (pod["metadata"].get("annotations") or {}).get("kubernetes.io/config.source") == "file"


def _containers(pod: Pod) -> list[str]:
    return [str(one.get("name")) for one in (pod.get("spec") or {}).get("containers") or []]
