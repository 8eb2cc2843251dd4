# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What this control plane's API server and etcd say about the cluster."""

from __future__ import annotations

import contextlib
import http.client
import json
import re
import ssl
import time
from collections.abc import Callable

from ..api import nodes
from ..api.kubectl import Kubectl
from ..core import paths
from ..core.addresses import server_url
from ..core.errors import QuorumError
from ..core.module import Json
from ..core.runner import Runner
from ..etcd import client as etcd_client
from . import host_state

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
        context = ssl.create_default_context(cafile=ca_path)
        with contextlib.closing(http.client.HTTPSConnection(host, int(port), timeout=timeout, context=context)) as api:
            api.request("GET", path)
            answer = api.getresponse()
            text = answer.read(4096).decode(errors="replace")
    except (OSError, ValueError, http.client.HTTPException) as error:
        return str(error) or type(error).__name__
    if answer.status == 200:
        return ""
    failed = [line for line in text.splitlines() if line.startswith("[-]")]
    return f"status {answer.status}" + (f": {failed[0][3:]}" if failed else "")


def await_api(
    probe: Callable[[], str],
    timeout: float,
    clock: Callable[[], float] = time.monotonic,
    sleep: Callable[[float], None] = time.sleep,
) -> bool:
    """Whether the API server becomes ready within `timeout` seconds; it is asked at least once."""
    deadline = clock() + timeout
    while probe():
        if clock() + POLL_SECONDS > deadline:
            return False
        sleep(POLL_SECONDS)
    return True


def node_list(kubectl: Kubectl) -> list[Json]:
    """The summaries of all nodes; QuorumError if the query fails."""
    return [nodes.summary(node) for node in kubectl.list("nodes")]


def flannel(kubectl: Kubectl) -> Json:
    """The cluster's flannel: its `namespace`, `arguments`, `selector` and `backend`. {} if there is none."""
    # Until release 0.19.2 its manifest put it into kube-system.
    found = kubectl.get("daemonset", "kube-flannel-ds", "kube-flannel") or next(
        iter(kubectl.list("daemonsets", "kube-system", "app=flannel")), None
    )
    if found is None:
        return {}
    namespace, spec = found["metadata"]["namespace"], found["spec"]
    settings = kubectl.get("configmap", "kube-flannel-cfg", namespace) or {}
    try:
        backend = json.loads(settings["data"]["net-conf.json"])["Backend"]["Type"]
    except (KeyError, TypeError, ValueError):
        backend = ""
    return {
        "namespace": namespace,
        "arguments": spec["template"]["spec"]["containers"][0].get("args") or [],
        "selector": spec["selector"].get("matchLabels") or {},
        "backend": backend,
    }


def own_node_exists(runner: Runner, name: str) -> bool | None:
    """Whether a worker's Node object exists, asked with the kubelet's credentials; None if nobody answers."""
    kubectl = Kubectl(runner, paths.KUBELET_CONF, request_timeout=REQUEST_SECONDS, retry_seconds=REQUEST_SECONDS)
    try:
        return kubectl.get("node", name) is not None
    except QuorumError:
        return None


def stored_configuration(kubectl: Kubectl) -> str:
    """The text of the ClusterConfiguration in the ConfigMap kubeadm-config; "" if there is none."""
    stored = kubectl.get("configmap", "kubeadm-config", "kube-system") or {}
    return str((stored.get("data") or {}).get("ClusterConfiguration") or "")


def configured_version(kubectl: Kubectl) -> str:
    """The Kubernetes version in the stored ClusterConfiguration, without v; "" if there is none."""
    match = _VERSION.search(stored_configuration(kubectl))
    return match[1] if match else ""


def local_kubectl(
    runner: Runner, api: tuple[str, str], timeout: int = REQUEST_SECONDS, kind: type[Kubectl] = Kubectl
) -> Kubectl:
    """kubectl that asks this host's own API server, not the cluster's endpoint."""
    return kind(runner, server=server_url(*api), request_timeout=timeout, retry_seconds=REQUEST_SECONDS)


def etcd(manifest: str) -> Json:
    """What each member of etcd says. The API server's manifest names their endpoints. Never raises."""
    connection = etcd_client.api_server_connection(manifest)
    if connection is None:
        return {"members": []}
    return etcd_client.describe(*connection, timeout=3.0)


def uid(manifest: str) -> str:
    """The UID of the cluster of the API server with this manifest, "" if etcd does not answer; never raises."""
    endpoints, credentials = etcd_client.api_server_connection(manifest) or ([], etcd_client.Credentials())
    gateway = etcd_client.HttpGateway(credentials, timeout=3.0)
    for endpoint in endpoints:
        with contextlib.suppress(QuorumError):
            return etcd_client.cluster_uid(gateway, endpoint)
    return ""


def own_member(members: list[Json], node_name: str, address: str) -> str:
    """What this host's member is in etcd's list: one of the MEMBER_* words of host_state."""
    if not members:
        return host_state.MEMBER_UNKNOWN
    own_url = server_url(address, "")
    for member in members:
        peers = member.get("peer_urls") or []
        if (node_name and member.get("name") == node_name) or any(url.startswith(own_url) for url in peers):
            if member.get("is_learner"):
                return host_state.MEMBER_LEARNER
            return host_state.MEMBER_VOTER if member.get("name") else host_state.MEMBER_UNSTARTED
    return host_state.MEMBER_ABSENT
