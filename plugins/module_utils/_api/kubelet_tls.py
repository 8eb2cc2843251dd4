# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the kubelets' serving certificates are signed by the cluster CA, before API servers verify them."""

from __future__ import annotations

import socket
import ssl
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from .._host import tls
from . import nodes
from .schema import Node

DEFAULT_PORT = 10250
CONNECT_SECONDS = 5.0


def untrusted(cluster_nodes: Sequence[Node], ca_file: str) -> list[str]:
    """An error message for each Ready node whose kubelet certificate cannot be verified."""
    verify = partial(_verification_error, tls.trusting(cafile=ca_file))
    with ThreadPoolExecutor(max_workers=20) as pool:
        return list(filter(None, pool.map(verify, filter(nodes.is_ready, cluster_nodes))))


def _verification_error(context: ssl.SSLContext, node: Node) -> str:
    address = nodes.summary(node)["internal_ip"]
    port = node["status"].get("daemonEndpoints", {}).get("kubeletEndpoint", {}).get("Port") or DEFAULT_PORT
    try:
        with socket.create_connection((address, port), CONNECT_SECONDS) as connection:
            context.wrap_socket(connection, server_hostname=address).close()
    except (OSError, ValueError) as error:
        return f"the kubelet certificate of {node['metadata']['name']} cannot be verified: {error}"
    return ""
