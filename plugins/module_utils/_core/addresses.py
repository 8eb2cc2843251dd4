# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""etcd's ports, URLs of servers, and the canonical form of host names and IP addresses."""

from __future__ import annotations

import ipaddress

ETCD_CLIENT_PORT, ETCD_PEER_PORT, ETCD_METRICS_PORT = 2379, 2380, 2381
ETCD_PORTS = (ETCD_CLIENT_PORT, ETCD_PEER_PORT)


def join_host_port(host: str, port: int | str) -> str:
    """``host:port``, with an IPv6 address in brackets."""
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def server_url(host: str, port: int | str) -> str:
    """The HTTPS URL of a server, such as the API server."""
    return f"https://{join_host_port(host, port)}"


def etcd_client_url(address: str) -> str:
    return server_url(address, ETCD_CLIENT_PORT)


def etcd_peer_url(address: str) -> str:
    """The peer URL of the etcd member at this address. An unstarted member is known only by this URL."""
    return server_url(address, ETCD_PEER_PORT)


def canonical(name: str) -> str:
    """Normalize an IP address to the form that Kubernetes prints (``fd00::1``), and a host name to lower case."""
    try:
        return str(ipaddress.ip_address(name.strip().strip("[]")))
    except ValueError:
        return name.strip().lower()
