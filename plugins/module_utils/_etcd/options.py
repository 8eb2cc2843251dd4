# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The options that the etcd modules share (documented in the doc fragment etcd), and the clients built from them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypedDict

from .._core.addresses import etcd_client_url
from .._host import files as host_files
from . import client as etcd_client
from .client import Credentials
from .membership import Membership
from .quorum import ControlPlane

LOCAL_ENDPOINT = etcd_client_url("127.0.0.1")

# Parts of the argument specification.
ENDPOINTS = {"endpoints": {"type": "list", "elements": "str", "default": [LOCAL_ENDPOINT]}}
CONNECTION = {
    "ca_cert": {"type": "path", "default": Credentials.ca},
    "client_cert": {"type": "path", "default": Credentials.cert},
    "client_key": {"type": "path", "default": Credentials.key, "no_log": False},
    "request_timeout": {"type": "float", "default": 5},
    "control_planes": {
        "type": "list",
        "elements": "dict",
        "options": {"name": {"type": "str", "required": True}, "healthy": {"type": "bool", "required": True}},
    },
}


class _ControlPlaneOption(TypedDict):
    name: str
    healthy: bool


class Params(TypedDict):
    """The shared options. Only some modules have ``endpoints``, ``api_server_manifest`` and ``timeout``."""

    ca_cert: str
    client_cert: str
    client_key: str
    request_timeout: float
    control_planes: list[_ControlPlaneOption] | None
    endpoints: list[str]
    api_server_manifest: str
    timeout: float


def gateway_of(params: Params) -> etcd_client.HttpGateway:
    credentials = Credentials(params["ca_cert"], params["client_cert"], params["client_key"])
    return etcd_client.HttpGateway(credentials, params["request_timeout"])


def connection_of(params: Params) -> tuple[list[str], etcd_client.HttpGateway]:
    """Endpoints and gateway: from the API server's manifest if it exists, else from the options."""
    manifest = host_files.read(params["api_server_manifest"]).content if params["api_server_manifest"] else None
    connection = etcd_client.api_server_connection(manifest or "")
    if connection is None:
        return params["endpoints"], gateway_of(params)
    return connection[0], etcd_client.HttpGateway(connection[1], params["request_timeout"])


def control_planes_of(params: Params) -> list[ControlPlane] | None:
    """Return the control planes for the quorum rule, None if they were not given."""
    hosts = params["control_planes"]
    return None if hosts is None else [ControlPlane(host["name"], host["healthy"]) for host in hosts]


def membership_of(params: Params, endpoints: Sequence[str], check_mode: bool) -> Membership:
    """Return the client for membership changes at these endpoints."""
    return Membership(gateway_of(params), endpoints, params["timeout"], check_mode, control_planes_of(params))
