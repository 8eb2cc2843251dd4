# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Probes that show whether a node or load balancer works now. Each returns why it failed, or "" if it passed."""

from __future__ import annotations

import contextlib
import http.client
import json
import ssl
import tempfile
import time
import uuid
from collections.abc import Callable, Sequence
from datetime import datetime, timezone
from functools import partial
from typing import NamedTuple, TypedDict

from ..core import log_lines, paths
from ..core.addresses import join_host_port
from ..core.disk import Disk
from ..core.runner import Runner
from . import balancer_files, images, pod_probe, services, tcp

REQUEST_SECONDS = 3.0
RELOAD_SECONDS = 0.5
SANDBOX = "quorum-probe"
API_SERVER, HAPROXY = "API server", "haproxy"
# A kubelet renews its Lease every 10 s, and the node is NotReady after 40 s without that.
LEASE_SECONDS = 40.0
FORWARDING = {"IPv4": "/proc/sys/net/ipv4/ip_forward", "IPv6": "/proc/sys/net/ipv6/conf/all/forwarding"}
_HOST_NETWORK = 2  # NamespaceMode NODE of the CRI


class Options(TypedDict):
    """The `rollout` option of host_setup."""

    step: str
    cri_socket: str
    image: str
    node_name: str
    services: list[str]
    api_server: str
    api_server_peers: list[str]
    load_balancer: bool
    load_balancer_peers: list[str]
    timeout: int


class Probe(NamedTuple):
    """`run` gets the time of the last change, and only accepts newer evidence.

    A host that fails a `vital` probe is out of service. `patience` is the time that the evidence takes on a healthy
    host, in seconds.
    """

    name: str
    run: Callable[[float], str]
    vital: bool = False
    patience: float = 0.0


def _timeless(name: str, check: Callable[[], str], vital: bool = False) -> Probe:
    return Probe(name, lambda _since: check(), vital)


def of_host(runner: Runner, disk: Disk, rollout: Options, changed: Sequence[str]) -> list[Probe]:
    """The probes of this host, the cheapest first. `changed` are the paths that change."""
    found = []
    # Before any sandbox, because the CNI plugin bridge turns forwarding on again and would hide the fault.
    for family, path in FORWARDING.items() if rollout["node_name"] else ():
        if disk.read(path).strip() == "1":
            found.append(_timeless(f"{family} forwarding", partial(forwarding, disk, path)))
    if rollout["cri_socket"]:
        crictl = images.crictl(rollout["cri_socket"])
        found.append(_timeless("container runtime", partial(runtime, runner, crictl), vital=True))
        found.append(_timeless("pod sandbox", partial(sandbox, runner, crictl, pod_probe.is_supported(disk))))
        if rollout["image"] and any(path.startswith("/etc/containerd/") for path in changed):
            found.append(_timeless("image pull", partial(pull, runner, crictl, rollout["image"])))
        if rollout["node_name"]:
            found.append(_timeless("running pods", partial(keeps_pods, runner, crictl, set())))
    if rollout["load_balancer"]:
        found.append(_timeless(HAPROXY, partial(haproxy, disk), vital=True))
        if disk.exists(balancer_files.KEEPALIVED):
            found.append(_timeless("keepalived", partial(keepalived, runner), vital=True))
    if rollout["api_server"]:
        found.append(_timeless(API_SERVER, partial(api_ready, rollout["api_server"]), vital=True))
    for address in rollout["services"]:
        found.append(_timeless(f"Service {address}", partial(service, runner, disk, address)))
    if rollout["node_name"]:
        found.append(Probe("node Lease", partial(lease, runner, rollout["node_name"]), True, LEASE_SECONDS))
    return found


def forwarding(disk: Disk, path: str) -> str:
    """The kernel forwards packets, without which pods reach nothing outside their node."""
    return "" if disk.read(path).strip() == "1" else f"{path} is not 1"


def runtime(runner: Runner, crictl: Sequence[str]) -> str:
    """containerd serves the CRI. It also starts if its CRI plugin does not load, and only its log says why."""
    result = runner.run([*crictl, "version"], timeout=15)
    if result.ok:
        return ""
    log = ["journalctl", "_SYSTEMD_UNIT=containerd.service", "--lines=200", "--output=cat", "--quiet"]
    since_start = runner.run(log, timeout=10).stdout.rpartition('msg="starting containerd"')[2].splitlines()
    # Plugins that depend on the broken one fail after it.
    cause = next((line for line in since_start if "failed to load plugin" in line and ".cri" in line), "")
    logged = cause.partition('error="')[2].rpartition('" id=')[0].replace("\\", "") or log_lines.exit_reason(
        since_start
    )
    return f"the CRI does not respond: {log_lines.sanitized(logged or result.reason())}"


def sandbox(runner: Runner, crictl: Sequence[str], pod_network: bool) -> str:
    """The runtime starts a pod sandbox. Without `pod_network` it uses the host's, as some CNIs only serve real pods."""
    options = {} if pod_network else {"network": _HOST_NETWORK}
    pod = {
        "metadata": {"name": SANDBOX, "namespace": "kube-system", "uid": str(uuid.uuid4())},
        "linux": {"cgroup_parent": "system.slice", "security_context": {"namespace_options": options}},
    }
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(pod, file)
        file.flush()
        started = runner.run([*crictl, "runp", "--cancel-timeout=20s", file.name], timeout=30)
    # The kubelet removes sandboxes that it does not know, so none stays if this process is killed.
    if started.ok:
        runner.run([*crictl, "rmp", "--force", started.stdout.strip()], timeout=30)
    return "" if started.ok else log_lines.sanitized(started.reason())


def keeps_pods(runner: Runner, crictl: Sequence[str], before: set[str]) -> str:
    """The runtime still knows pods that it had `before`, which the first call fills. Another `root` orphans them."""
    listed = runner.run([*crictl, "pods", "--quiet"], timeout=15)
    if not listed.ok:
        return listed.reason()
    now = set(listed.stdout.split())
    if before and not before & now:
        return f"containerd has lost all {len(before)} pods; reset the node before you move its storage"
    before.update(() if before else now)
    return ""


def pull(runner: Runner, crictl: Sequence[str], image: str) -> str:
    """Mirrors, proxy and credentials work. The image is present, so only its manifest is fetched."""
    pulled = runner.run([*crictl, "pull", image], timeout=20)
    return "" if pulled.ok else log_lines.sanitized(pulled.reason())


def service(runner: Runner, disk: Disk, address: str) -> str:
    """A Service accepts connections from a pod's network, or from the host where the CNI only serves real pods."""
    if not pod_probe.is_supported(disk):
        return _connect(address)
    try:
        with pod_probe.network(runner, disk) as namespace:
            reason = pod_probe.run_in_namespace(namespace, partial(_connect, address))
    except pod_probe.NoNetworkError as error:
        return str(error)
    return "timed out" if reason is None else str(reason)


def _connect(address: str) -> str:
    host, _colon, port = address.rpartition(":")
    return tcp.connect(host.strip("[]"), int(port), REQUEST_SECONDS)


def parse_renew_time(text: str) -> float:
    """A Lease's renewTime in epoch seconds of its node's clock; 0 if it is missing or malformed."""
    try:
        return datetime.strptime(text, "%Y-%m-%dT%H:%M:%S.%fZ").replace(tzinfo=timezone.utc).timestamp()
    except ValueError:
        return 0.0


def lease(runner: Runner, node: str, since: float) -> str:
    """The kubelet has renewed its Lease. It writes the time of this host's clock there."""
    kubectl = ["kubectl", f"--kubeconfig={paths.KUBELET_CONF}", "--request-timeout=5s", "--namespace=kube-node-lease"]
    result = runner.run([*kubectl, "get", "lease", node, "--output=jsonpath={.spec.renewTime}"], timeout=30)
    if not result.ok:
        return result.reason()
    renewed = parse_renew_time(result.stdout)
    if not renewed:
        return "it has no renewTime"
    is_new = renewed >= max(since, time.time() - LEASE_SECONDS)
    return "" if is_new else f"the kubelet has not renewed it since {result.stdout}"


def haproxy(disk: Disk) -> str:
    """haproxy forwards to a ready API server on every address in its configuration."""
    binds = balancer_files.read(disk)["binds"]
    if not binds:
        return "its configuration has no frontend written by this collection"
    addresses = (join_host_port(_local(bind.rpartition(":")[0]), bind.rpartition(":")[2]) for bind in binds)
    return next(filter(None, map(api_ready, addresses)), "")


def _local(address: str) -> str:
    return {"*": "127.0.0.1", "[::]": "::1"}.get(address, address.strip("[]"))


def keepalived(runner: Runner) -> str:
    """keepalived still runs after it has read its configuration: a reload only sends it a signal."""
    time.sleep(RELOAD_SECONDS)
    is_active = runner.run(["systemctl", "is-active", "--quiet", "keepalived.service"], timeout=30).ok
    return "" if is_active else f"it is not running: {services.log_tail(runner, 'keepalived')}"


def api_ready(address: str) -> str:
    """An API server is ready at ``host:port``. Load balancers do not have the CA, and no secret is sent."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    try:
        with contextlib.closing(http.client.HTTPSConnection(address, timeout=REQUEST_SECONDS, context=context)) as api:
            api.request("GET", "/readyz")
            status = api.getresponse().status
    except (OSError, http.client.HTTPException) as error:
        return f"{address}: {str(error) or type(error).__name__}"
    return "" if status == http.client.OK else f"{address}: /readyz returned status {status}"
