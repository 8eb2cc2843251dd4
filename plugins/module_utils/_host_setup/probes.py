# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Probes that show whether a node or load balancer works now. Each returns why it failed, or "" if it passed."""

from __future__ import annotations

import json
import tempfile
import time
import uuid
from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple, TypedDict

from .._core import log_lines, paths
from .._core.addresses import join_host_port
from .._core.disk import Disk
from .._core.runner import Runner
from .._host import services, tcp, tls, web
from .._host.runtime import by_socket
from .._network import balancer_files, pod_probe
from .._runtime import images, registry_credentials

REQUEST_SECONDS = 3.0
RELOAD_SECONDS = 0.5
SANDBOX = "quorum-probe"
API_SERVER, HAPROXY, PODS = "API server", "haproxy", "running pods"
# A kubelet renews its Lease every 10 s, and the node is NotReady after 40 s without a renewal.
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
    """A health check of a host.

    - `run`: takes the time of the last change, so that it can ignore older heartbeats, and returns the error or ""
    - `vital`: whether a host that fails this probe is out of service
    - `extra_seconds`: added to the timeout if even a healthy host needs time to pass, as for a Lease renewal
    """

    name: str
    run: Callable[[float], str]
    vital: bool = False
    extra_seconds: float = 0.0


def _probe(name: str, check: Callable[[], str], vital: bool = False) -> Probe:
    return Probe(name, lambda _since: check(), vital)


def of_host(runner: Runner, disk: Disk, rollout: Options, changed: Sequence[str]) -> list[Probe]:
    """The probes of this host, the cheapest first. `changed` are the paths that change."""
    probes = []
    # Check forwarding first: starting a sandbox makes the bridge CNI plugin re-enable it, which would hide the fault.
    for family, path in FORWARDING.items() if rollout["node_name"] else ():
        if disk.read(path).strip() == "1":
            probes.append(_probe(f"{family} forwarding", partial(forwarding, disk, path)))
    if rollout["cri_socket"]:
        crictl = images.crictl(rollout["cri_socket"])
        probes.append(_probe("container runtime", partial(runtime, runner, crictl), vital=True))
        probes.append(_probe("pod sandbox", partial(sandbox, runner, crictl, pod_probe.is_supported(disk))))
        directories = tuple(f"/etc/{name}/" for name in by_socket(rollout["cri_socket"]).services)
        has_registry = not disk.exists(paths.BUNDLE_CATALOG)
        if rollout["image"] and has_registry and any(path.startswith(directories) for path in changed):
            probes.append(_probe("image pull", partial(pull, runner, crictl, rollout["image"])))
        if rollout["node_name"]:
            probes.append(_probe(PODS, partial(keeps_pods, runner, crictl, set())))
    if rollout["load_balancer"]:
        probes.append(_probe(HAPROXY, partial(haproxy, disk), vital=True))
        if disk.exists(balancer_files.KEEPALIVED):
            probes.append(_probe("keepalived", partial(keepalived, runner), vital=True))
    if rollout["api_server"]:
        probes.append(_probe(API_SERVER, partial(api_ready, rollout["api_server"]), vital=True))
    for address in rollout["services"]:
        probes.append(_probe(f"Service {address}", partial(service, runner, disk, address)))
    if rollout["node_name"]:
        probes.append(Probe("node Lease", partial(lease, runner, rollout["node_name"]), True, LEASE_SECONDS))
    return probes


def forwarding(disk: Disk, path: str) -> str:
    """Check that IP forwarding is on. Without it, pods reach nothing outside their node."""
    return "" if disk.read(path).strip() == "1" else f"IP forwarding is disabled ({path} is not 1)"


def runtime(runner: Runner, crictl: Sequence[str]) -> str:
    """Check that the runtime serves the CRI. If its CRI plugin fails to load, containerd runs and only logs why."""
    result = runner.run([*crictl, "version"], timeout=15)
    if result.ok or images.listens_without_crictl(runner, crictl[-1]):
        return ""
    log = ["journalctl", f"_SYSTEMD_UNIT={by_socket(crictl[-1]).unit}", "--lines=200", "--output=cat", "--quiet"]
    since_start = runner.run(log, timeout=10).stdout.rpartition('msg="starting containerd"')[2].splitlines()
    # The first failure is the cause. Plugins that depend on it fail afterwards.
    cause = next((line for line in since_start if "failed to load plugin" in line and ".cri" in line), "")
    logged = cause.partition('error="')[2].rpartition('" id=')[0].replace("\\", "") or log_lines.exit_reason(
        since_start
    )
    return f"the CRI does not respond: {log_lines.sanitized(logged or result.reason())}"


def sandbox(runner: Runner, crictl: Sequence[str], pod_network: bool, handler: str = "") -> str:
    """Check that the runtime can start a pod sandbox, by default with its default `handler`.

    Without `pod_network` the sandbox uses the host network, because some CNIs reject a pod that is not in the API.
    """
    options = {} if pod_network else {"network": _HOST_NETWORK}
    pod = {
        "metadata": {"name": SANDBOX, "namespace": "kube-system", "uid": str(uuid.uuid4())},
        "linux": {"cgroup_parent": "system.slice", "security_context": {"namespace_options": options}},
    }
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump(pod, file)
        file.flush()
        flags = [f"--runtime={handler}"] if handler else []
        started = runner.run([*crictl, "runp", *flags, "--cancel-timeout=20s", file.name], timeout=30)
    # If this process is killed here, the kubelet garbage-collects the sandbox.
    if started.ok:
        runner.run([*crictl, "rmp", "--force", started.stdout.strip()], timeout=30)
    return "" if started.ok else log_lines.sanitized(started.reason())


def keeps_pods(runner: Runner, crictl: Sequence[str], before: set[str]) -> str:
    """Check that the runtime still lists its pods. It loses them if its `root` directory changes.

    The first call stores the pod IDs in `before`, and later calls compare with them.
    """
    listed = runner.run([*crictl, "pods", "--quiet"], timeout=15)
    if not listed.ok:
        return listed.reason()
    now = set(listed.stdout.split())
    if before and not before & now:
        return (
            f"{by_socket(crictl[-1]).name} no longer lists any of its {len(before)} pods; "
            "to change its root directory, reset the node first"
        )
    before.update(() if before else now)
    return ""


def pull(runner: Runner, crictl: Sequence[str], image: str) -> str:
    """Check mirrors, proxy and credentials with a pull. The image is present, so only its manifest is fetched."""
    login = registry_credentials.environment(Disk(), by_socket(crictl[-1]), image)
    pulled = runner.run([*crictl, "pull", image], env=login, timeout=20)
    return "" if pulled.ok else log_lines.sanitized(pulled.reason())


def service(runner: Runner, disk: Disk, address: str) -> str:
    """Check that a Service accepts connections: from the pod network if the CNI allows a probe, else from the host."""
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
        return log_lines.epoch(text)
    except ValueError:
        return 0.0


def lease(runner: Runner, node: str, since: float) -> str:
    """Check that the kubelet renewed its Lease after `since`. Both times come from this host's clock."""
    kubectl = ["kubectl", f"--kubeconfig={paths.KUBELET_CONF}", "--request-timeout=5s", "--namespace=kube-node-lease"]
    result = runner.run([*kubectl, "get", "lease", node, "--output=jsonpath={.spec.renewTime}"], timeout=30)
    if not result.ok:
        return result.reason()
    renewed = parse_renew_time(result.stdout)
    if not renewed:
        return "the Lease has no renewTime"
    is_new = renewed >= max(since, time.time() - LEASE_SECONDS)
    return "" if is_new else f"the kubelet has not renewed its Lease since {result.stdout}"


def haproxy(disk: Disk) -> str:
    """Check that haproxy forwards to a ready API server on every address in its configuration."""
    binds = balancer_files.read(disk)["binds"]
    if not binds:
        return "haproxy.cfg has no kube_api frontend"
    addresses = (join_host_port(_connect_address(bind.rpartition(":")[0]), bind.rpartition(":")[2]) for bind in binds)
    return next(filter(None, map(api_ready, addresses)), "")


def _connect_address(address: str) -> str:
    return {"*": "127.0.0.1", "[::]": "::1"}.get(address, address.strip("[]"))


def keepalived(runner: Runner) -> str:
    """Check that keepalived still runs after a reload. `systemctl reload` succeeds even with an invalid config."""
    time.sleep(RELOAD_SECONDS)
    is_active = runner.run(["systemctl", "is-active", "--quiet", "keepalived.service"], timeout=30).ok
    return "" if is_active else f"keepalived is not running: {services.log_tail(runner, 'keepalived')}"


def api_ready(address: str) -> str:
    """Check /readyz at ``host:port``. TLS is not verified: load balancers lack the CA, and no secret is sent."""
    try:
        with web.get(address, None, "/readyz", REQUEST_SECONDS, tls.unverified()) as response:
            return "" if response.status == 200 else f"{address}: /readyz returned status {response.status}"
    except web.ERRORS as error:
        return f"{address}: {str(error) or type(error).__name__}"
