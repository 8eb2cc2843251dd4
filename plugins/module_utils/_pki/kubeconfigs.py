# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read kubeconfigs as kubeadm writes them, and find those that do not point to the control plane endpoint."""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Iterable, Mapping

from .._core import paths

#: The kubeconfigs that point to the control plane endpoint. The others point to the local API server.
FILES = {
    "admin.conf": paths.ADMIN_CONF,
    "super-admin.conf": paths.SUPER_ADMIN_CONF,
    "kubelet.conf": paths.KUBELET_CONF,
}
#: The ConfigMap in kube-public from which joining nodes learn the endpoint.
CLUSTER_INFO = "cluster-info"
ENDPOINT = "controlPlaneEndpoint"

_NEW_SERVER = "+ server: "
_SERVER = re.compile(r"^(\s*server:\s*)(\S+)", re.MULTILINE)
_NODE_CONTEXT = re.compile(r"system:node:([^@\s]+)@")


def _field(kubeconfig: str, name: str) -> str:
    match = re.search(rf"^\s*{name}:\s*(\S+)", kubeconfig, re.MULTILINE)
    return match[1].strip("\"'") if match else ""


def server(kubeconfig: str) -> str:
    """The URL of the API server, or ""."""
    return _field(kubeconfig, "server")


def certificate_path(kubeconfig: str) -> str:
    """The path of the client certificate, or ""."""
    return _field(kubeconfig, "client-certificate")


def certificate_data(kubeconfig: str) -> str:
    """The embedded client certificate in base64, or ""."""
    return _field(kubeconfig, "client-certificate-data")


def key_data(kubeconfig: str) -> str:
    """The embedded private key in base64, or ""."""
    return _field(kubeconfig, "client-key-data")


def ca_data(kubeconfig: str) -> str:
    """The embedded CA certificates in base64, or ""."""
    return _field(kubeconfig, "certificate-authority-data")


def node_name(kubeconfig: str) -> str:
    """The node name in the context of a kubelet's kubeconfig, or ""."""
    match = _NODE_CONTEXT.search(kubeconfig)
    return match[1] if match else ""


def with_server(kubeconfig: str, url: str) -> str:
    """The kubeconfig with another API server URL."""
    return _SERVER.sub(lambda match: match[1] + url, kubeconfig)


def with_data(kubeconfig: str, files: Mapping[str, str]) -> str:
    """The kubeconfig with other embedded files, by field name. A field that it lacks is not added."""
    for name, text in files.items():
        value = base64.b64encode(text.encode()).decode()
        kubeconfig = re.sub(rf"^(\s*{name}:\s*)\S+", rf"\g<1>{value}", kubeconfig, flags=re.MULTILINE)
    return kubeconfig


def identity(kubeconfig: str) -> str:
    """A fingerprint of the kubeconfig. It omits the private key, and the server, which may differ in a copy."""
    lines = [line for line in kubeconfig.splitlines() if not re.match(r"\s*(server|client-key-data):", line)]
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()[:32] if kubeconfig else ""


def url(cluster: Mapping[str, object]) -> str:
    """The URL of the endpoint in a ClusterConfiguration, or ""."""
    return f"https://{cluster[ENDPOINT]}" if cluster.get(ENDPOINT) else ""


def differences(servers: Mapping[str, str], cluster: Mapping[str, object]) -> dict[str, list[str]]:
    """Diff lines for each kubeconfig whose server is not the endpoint of this ClusterConfiguration."""
    desired = url(cluster)
    return {
        name: [*([f"- server: {current}"] if current else []), f"{_NEW_SERVER}{desired}"]
        for name, current in servers.items()
        if desired and current != desired
    }


def changes_server(lines: Iterable[str]) -> bool:
    """Whether these diff lines change the API server URL."""
    return any(line.startswith(_NEW_SERVER) for line in lines)
