# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Query the API server and etcd of this control plane."""

from __future__ import annotations

import contextlib
import re
import time
from collections.abc import Callable, Sequence

from .._api.kubectl import Kubectl
from .._api.ownership import kubeadm_addon_owner
from .._core import paths
from .._core.addresses import server_url
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner
from .._etcd import client as etcd_client
from .._etcd.members import ClusterStatus, MemberStatus
from .._host import tls, web
from . import host_state, pod_manifest

REQUEST_SECONDS = 5
POLL_SECONDS = 0.5

_VERSION = re.compile(r"^kubernetesVersion:\s*v?(\S+)", re.MULTILINE)


def readyz(
    host: str,
    port: str,
    ca_path: str = paths.CA_CERTIFICATE,
    timeout: float = REQUEST_SECONDS,
    path: str = "/readyz",
) -> str:
    """Why an API server is not ready, "" if it is. Its certificate must be signed by the cluster's CA.

    kubeadm's default rules allow anonymous requests to ``/readyz`` (system:public-info-viewer).
    """
    try:
        with web.get(host, int(port), path, timeout, tls.trusting(cafile=ca_path)) as response:
            text = response.read(4096).decode(errors="replace")
    except (*web.ERRORS, ValueError) as error:
        return str(error) or type(error).__name__
    if response.status == 200:
        return ""
    failed = [line for line in text.splitlines() if line.startswith("[-]")]
    return f"status {response.status}" + (f": {failed[0][3:]}" if failed else "")


def await_api(
    probe: Callable[[], str],
    timeout: float,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> bool:
    """Whether the API server becomes ready within `timeout` seconds; it is probed at least once."""
    deadline = clock() + timeout
    while probe():
        if clock() + POLL_SECONDS > deadline:
            return False
        sleep(POLL_SECONDS)
    return True


def local_node_exists(runner: Runner, name: str) -> bool | None:
    """Whether a worker's Node object exists, using the kubelet's credentials; None if the query fails."""
    kubectl = Kubectl(runner, paths.KUBELET_CONF, request_timeout=REQUEST_SECONDS, retry_seconds=REQUEST_SECONDS)
    try:
        return kubectl.node(name) is not None
    except QuorumError:
        return None


def stored_configuration(kubectl: Kubectl) -> str:
    """The text of the ClusterConfiguration in the ConfigMap kubeadm-config; "" if there is none."""
    stored = kubectl.config_map("kubeadm-config", "kube-system") or {}
    return str((stored.get("data") or {}).get("ClusterConfiguration") or "")


def configured_version(kubectl: Kubectl) -> str:
    """The Kubernetes version in the stored ClusterConfiguration, without v; "" if there is none."""
    match = _VERSION.search(stored_configuration(kubectl))
    return match[1] if match else ""


def proxy_image(kubectl: Kubectl) -> str:
    """The image of the DaemonSet kube-proxy, "" if there is none or another tool manages it."""
    daemon_set = kubectl.get("daemonset", "kube-proxy", "kube-system", managed=True)
    if not daemon_set or kubeadm_addon_owner(daemon_set):
        return ""
    return str(daemon_set["spec"]["template"]["spec"]["containers"][0].get("image", ""))


def local_kubectl(
    runner: Runner, api: tuple[str, str], timeout: int = REQUEST_SECONDS, kind: type[Kubectl] = Kubectl
) -> Kubectl:
    """A kubectl that connects to this host's API server instead of the control plane endpoint."""
    return kind(runner, server=server_url(*api), request_timeout=timeout, retry_seconds=REQUEST_SECONDS)


def own_api_server(runner: Runner, disk: Disk, timeout: int) -> Kubectl:
    """A kubectl client for this host's API server, at the address in its static pod manifest."""
    api = pod_manifest.api_address(disk.read(paths.API_SERVER_MANIFEST))
    if api is None:
        problem = f"{paths.API_SERVER_MANIFEST} is missing or has no --advertise-address"
        raise QuorumError("E2011", problem, "run this task on a control plane")
    return local_kubectl(runner, api, timeout)


def etcd_status(manifest: str) -> ClusterStatus | None:
    """The status of the etcd cluster in this kube-apiserver manifest, or None if it has no --etcd-servers."""
    connection = etcd_client.api_server_connection(manifest)
    return etcd_client.describe(*connection, timeout=3.0) if connection else None


def cluster_uid(manifest: str) -> str:
    """The cluster's UID from the etcd in this kube-apiserver manifest, "" if etcd is unreachable; never raises."""
    endpoints, credentials = etcd_client.api_server_connection(manifest) or ([], etcd_client.Credentials())
    gateway = etcd_client.HttpGateway(credentials, timeout=3.0)
    for endpoint in endpoints:
        with contextlib.suppress(QuorumError):
            return etcd_client.cluster_uid(gateway, endpoint)
    return ""


def local_membership(members: Sequence[MemberStatus], node_name: str, address: str) -> str:
    """The status of this host in etcd's member list, as one of host_state.MEMBER_*."""
    if not members:
        return host_state.MEMBER_UNKNOWN
    url_prefix = server_url(address, "")
    for member in members:
        peers = member.get("peer_urls") or []
        if (node_name and member.get("name") == node_name) or any(url.startswith(url_prefix) for url in peers):
            if member.get("is_learner"):
                return host_state.MEMBER_LEARNER
            return host_state.MEMBER_VOTER if member.get("name") else host_state.MEMBER_UNSTARTED
    return host_state.MEMBER_ABSENT
