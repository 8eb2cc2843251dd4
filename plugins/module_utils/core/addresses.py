# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Names and addresses in one spelling."""

from __future__ import annotations

import ipaddress

ETCD_CLIENT_PORT, ETCD_PEER_PORT = 2379, 2380


def join_host_port(host: str, port: int | str) -> str:
    """``host:port``, with an IPv6 address in brackets."""
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def server_url(host: str, port: int | str) -> str:
    """The URL of an API server, or of another server with TLS."""
    return f"https://{join_host_port(host, port)}"


def etcd_client_url(address: str) -> str:
    """Where the member of etcd at this address answers clients."""
    return server_url(address, ETCD_CLIENT_PORT)


def etcd_peer_url(address: str) -> str:
    """Where the member of etcd at this address answers other members. Before it has started, it has no other name."""
    return server_url(address, ETCD_PEER_PORT)


def canonical(name: str) -> str:
    """An address as Kubernetes prints it (``fd00::1``), any other name in lower case."""
    try:
        return str(ipaddress.ip_address(name.strip().strip("[]")))
    except ValueError:
        return name.strip().lower()
