# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Whether the static pods of a control plane run as its kubelet wants them.

After an upgrade to another minor version, the kubelet computes new UIDs for the same manifests. A few seconds after its
start it therefore restarts every static pod. Until then everything looks healthy, and only the kubelet knows the new
UIDs.

The new pods start some seconds before the old ones end, because the kubelet does not know the old ones any more
(HandlePodCleanups in the kubelet). Meanwhile the old API server has the port and says that it is ready, and the new one
exits. So a component counts as restarted only when the old one is gone.
"""

from __future__ import annotations

import contextlib
import http.client
import ipaddress
import json
import re
import ssl
from collections.abc import Sequence

from ..core import paths
from ..core.disk import Disk
from ..core.module import Json
from ..core.runner import Runner
from . import cluster_facts, disk_facts, drift

CLIENT = f"{paths.PKI}/apiserver-kubelet-client"
REQUEST_SECONDS = 10.0

_HEALTHZ = re.compile(r"^healthz(BindAddress|Port):\s*[\"']?([^\s\"']+)", re.MULTILINE)
_SETTING = re.compile(r"^(address|port):\s*[\"']?([^\s\"']+)", re.MULTILINE)


def address(configuration: str) -> tuple[str, int]:
    """Where the kubelet with this configuration listens."""
    found = dict(_SETTING.findall(configuration))
    host = ipaddress.ip_address(found.get("address", "127.0.0.1"))
    return "127.0.0.1" if host.is_unspecified else str(host), int(found.get("port", 10250))


def _unverified() -> ssl.SSLContext:
    """For this host's own servers, whose certificates may be self-signed. That is safe, because no secret is sent."""
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def pods(disk: Disk) -> list[Json]:
    """The pods of this host's kubelet. Raises OSError, ValueError or HTTPException with the reason."""
    context = _unverified()
    context.load_cert_chain(disk.path(f"{CLIENT}.crt"), disk.path(f"{CLIENT}.key"))
    host, port = address(disk.read(paths.KUBELET_CONFIG))
    with contextlib.closing(
        http.client.HTTPSConnection(host, port, timeout=REQUEST_SECONDS, context=context)
    ) as connection:
        connection.request("GET", "/pods")
        answer = connection.getresponse()
        text = answer.read().decode(errors="replace")
    if answer.status != 200:
        raise ValueError(f"status {answer.status}: {text[:200]}")
    return [pod for pod in json.loads(text).get("items") or [] if isinstance(pod, dict)]


def unhealthy(disk: Disk) -> str:
    """Why this host's kubelet is not healthy, "" if it is, or if its configuration turns the health check off."""
    found = dict(_HEALTHZ.findall(disk.read(paths.KUBELET_CONFIG)))
    host, port = found.get("BindAddress", "127.0.0.1"), int(found.get("Port", 10248))
    if port == 0:
        return ""
    try:
        with contextlib.closing(http.client.HTTPConnection(host, port, timeout=REQUEST_SECONDS)) as connection:
            connection.request("GET", "/healthz")
            status = connection.getresponse().status
    except (OSError, http.client.HTTPException) as error:
        return str(error) or type(error).__name__
    return "" if status == 200 else f"status {status}"


def restart(runner: Runner) -> None:
    """Restart the kubelet, whose pods go on, so that it waits no longer.

    After failures it makes pauses that grow to half a minute and more, before it starts a pod again and before it asks
    an API server that was away for its pods.
    """
    runner.run(["systemctl", "restart", "kubelet.service"], timeout=60)


class FirstStart:
    """The kubelet of a new control plane, which starts before the API server that it asks for its certificate."""

    def __init__(self, runner: Runner, disk: Disk) -> None:
        self.knows = False
        self._runner = runner
        self._disk = disk

    def look(self) -> None:
        """Restart the kubelet as soon as this host's API server is ready; kubeadm waits for the two of them."""
        api = None if self.knows else disk_facts.api_address(self._disk.read(paths.API_SERVER_MANIFEST))
        if api and not cluster_facts.readyz(*api, self._disk.path(paths.CA_CERTIFICATE)):
            self.tell()

    def tell(self) -> None:
        """Restart the kubelet, unless that has happened since its API server is ready."""
        if not self.knows:
            restart(self._runner)
        self.knows = True


def not_serving(wanted: Sequence[Json], name: str, settings: Sequence[str]) -> list[str]:
    """Why the static pod of a component does not run with these settings (see `pod_settings`) yet.

    `wanted`: the kubelet's pods with their status. Its restart count says nothing: a restored manifest has its old one.
    """
    pod = next((one for one in wanted if from_file(one) and name in _containers(one)), None)
    if pod is None or drift.pod_settings(pod) != list(settings):
        return [f"the kubelet has not read the manifest of {name} yet"]
    status = _status(pod, name)
    if status.get("ready") or ("running" in (status.get("state") or {}) and answers(pod, name)):
        return []
    return [f"{name} is not ready with its new settings"]


def answers(pod: Json, name: str, address: str = "127.0.0.1", timeout: float = REQUEST_SECONDS) -> bool:
    """Whether a container passes its own probe. The kubelet may ask 10 to 20 s later."""
    container: Json = next((one for one in pod["spec"]["containers"] if one.get("name") == name), {})
    probe = (container.get("readinessProbe") or container.get("livenessProbe") or {}).get("httpGet") or {}
    ports = {one.get("name"): one.get("containerPort") for one in container.get("ports") or []}
    host, port = probe.get("host") or address, ports.get(probe.get("port"), probe.get("port"))
    if not port:
        return False
    connection = http.client.HTTPConnection(host, int(port), timeout=timeout)
    if probe.get("scheme") == "HTTPS":
        connection = http.client.HTTPSConnection(host, int(port), timeout=timeout, context=_unverified())
    try:
        with contextlib.closing(connection):
            connection.request("GET", probe.get("path") or "/")
            return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False


def unsettled(wanted: Sequence[Json], containers: Sequence[Json], manifests: Sequence[str]) -> list[str]:
    """Static pods that do not run as the kubelet wants them.

    `wanted`: the kubelet's pods. `containers`: the running containers from crictl. `manifests`: components with a
    manifest on this host. A kubelet that has just started may not have read them yet.
    """
    running = {(_label(one, "uid"), _name(one)) for one in containers}
    static = [(pod["metadata"].get("uid"), name) for pod in wanted if from_file(pod) for name in _containers(pod)]
    known = {name for _uid, name in static}
    lacking = [f"the kubelet has not read the manifest of {name} yet" for name in manifests if name not in known]
    lacking += [f"the kubelet starts {name} again" for uid, name in static if (uid, name) not in running]
    return lacking or [f"the old {_name(one)} still runs" for one in replaced(wanted, containers)]


def replaced(wanted: Sequence[Json], containers: Sequence[Json]) -> list[Json]:
    """The running containers whose static pod has another UID by now. Arguments as for `unsettled`."""
    pods = {(pod["metadata"].get("namespace"), pod["metadata"].get("name")): pod for pod in wanted if from_file(pod)}
    found = [(one, pods.get((_label(one, "namespace"), _label(one, "name")))) for one in containers]
    return [one for one, pod in found if pod and pod["metadata"].get("uid") != _label(one, "uid")]


def paused(wanted: Sequence[Json], containers: Sequence[Json]) -> list[str]:
    """The UIDs of the pods that the kubelet starts only after a pause, although their API server is ready again.

    A scheduler or controller manager that leads ends when the API server beside it is away for ten seconds. From the
    second time on the kubelet makes pauses, which grow to minutes. Arguments as for `unsettled`.
    """
    pods = {name: pod for pod in wanted if from_file(pod) for name in _containers(pod) if name in paths.COMPONENTS}
    api_server = pods.pop(paths.API_SERVER, None)
    running = {_label(one, "uid") for one in containers}  # newer than what the kubelet says
    ended = [pod["metadata"]["uid"] for name, pod in pods.items() if _has_ended(pod, name)]
    waiting = [uid for uid in ended if uid not in running]
    return waiting if waiting and api_server and answers(api_server, paths.API_SERVER) else []


def _has_ended(pod: Json, name: str) -> bool:
    state = _status(pod, name).get("state") or {}
    return (state.get("waiting") or {}).get("reason") == "CrashLoopBackOff" or "terminated" in state


def _status(pod: Json, name: str) -> Json:
    statuses = (pod.get("status") or {}).get("containerStatuses") or []
    return next((one for one in statuses if one.get("name") == name), {})


def _label(container: Json, key: str) -> str | None:
    """What a container from crictl says about its pod."""
    return (container.get("labels") or {}).get(f"io.kubernetes.pod.{key}")


def _name(container: Json) -> str | None:
    return (container.get("metadata") or {}).get("name")


def from_file(pod: Json) -> bool:
    """Whether a pod is static."""
    return (pod["metadata"].get("annotations") or {}).get("kubernetes.io/config.source") == "file"


def _containers(pod: Json) -> list[str]:
    return [str(one.get("name")) for one in (pod.get("spec") or {}).get("containers") or []]
