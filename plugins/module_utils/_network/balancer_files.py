# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads the API frontend's bind addresses and virtual IPs from the managed haproxy and keepalived configuration."""

from __future__ import annotations

import re
from typing import TypedDict

from .._core.disk import Disk

HAPROXY = "/etc/haproxy/haproxy.cfg"
KEEPALIVED = "/etc/keepalived/keepalived.conf"

_FRONTEND = re.compile(r"^frontend kube_api(?:_clients)?\n((?:[ \t#].*\n|\n)*)", re.MULTILINE)
_BACKEND = re.compile(r"^backend kube_api\n((?:[ \t#].*\n|\n)*)", re.MULTILINE)
_SERVER = re.compile(r"^\s*server\s+(\S+)\s+(\S+:\d+)", re.MULTILINE)
_BIND = re.compile(r"^\s*bind\s+(\S+)", re.MULTILINE)
_ADDRESSES = re.compile(r"^vrrp_instance kube_api \{.*?^\s*virtual_ipaddress \{\n(.*?)\}", re.MULTILINE | re.DOTALL)
_ROUTER_ID = re.compile(r"^vrrp_instance kube_api \{.*?^\s*virtual_router_id (\d+)", re.MULTILINE | re.DOTALL)
_UNICAST = re.compile(
    r"^vrrp_instance kube_api \{.*?^\s*interface (\S+).*?^\s*unicast_src_ip (\S+)(?:\s*unicast_peer \{(.*?)\})?",
    re.MULTILINE | re.DOTALL,
)


class _Vrrp(TypedDict, total=False):
    router_id: int
    interface: str
    source: str
    peers: list[str]


class Listeners(_Vrrp):
    """haproxy's `binds` (``*:6443``) and keepalived's virtual `addresses` (``10.0.0.10/24 dev eth0``)."""

    binds: list[str]
    addresses: list[str]


def read(disk: Disk) -> Listeners:
    """The addresses on which this host's load balancer listens. The VRRP keys are present only with keepalived."""
    keepalived = disk.read(KEEPALIVED)
    frontend, virtual_ips = _FRONTEND.search(disk.read(HAPROXY)), _ADDRESSES.search(keepalived)
    listeners = Listeners(
        binds=_BIND.findall(frontend[1]) if frontend else [],
        addresses=[line.strip() for line in virtual_ips[1].splitlines() if line.strip()] if virtual_ips else [],
    )
    if router_id := _ROUTER_ID.search(keepalived):
        listeners["router_id"] = int(router_id[1])
    if unicast := _UNICAST.search(keepalived):
        listeners.update({"interface": unicast[1], "source": unicast[2], "peers": (unicast[3] or "").split()})
    return listeners


def api_servers(disk: Disk) -> dict[str, str]:
    """The host:port of each of haproxy's API servers, by name."""
    backend = _BACKEND.search(disk.read(HAPROXY))
    return dict(_SERVER.findall(backend[1])) if backend else {}
