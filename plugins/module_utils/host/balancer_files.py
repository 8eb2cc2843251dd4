# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Where haproxy and keepalived on this host serve the Kubernetes API, as this collection has written it."""

from __future__ import annotations

import re

from ..core.disk import Disk
from ..core.module import Json

HAPROXY = "/etc/haproxy/haproxy.cfg"
KEEPALIVED = "/etc/keepalived/keepalived.conf"

_FRONTEND = re.compile(r"^frontend kube_api(?:_clients)?\n((?:[ \t#].*\n|\n)*)", re.MULTILINE)
_BIND = re.compile(r"^\s*bind\s+(\S+)", re.MULTILINE)
_ADDRESSES = re.compile(r"^vrrp_instance kube_api \{.*?^\s*virtual_ipaddress \{\n(.*?)\}", re.MULTILINE | re.DOTALL)
_ROUTER_ID = re.compile(r"^vrrp_instance kube_api \{.*?^\s*virtual_router_id (\d+)", re.MULTILINE | re.DOTALL)


def read(disk: Disk) -> Json:
    """`binds` of haproxy (``*:6443``), and `addresses` that keepalived moves (``10.0.0.10/24 dev eth0``).

    With keepalived there is also its `router_id`.
    """
    router_id = _ROUTER_ID.search(disk.read(KEEPALIVED))
    frontend, shared = _FRONTEND.search(disk.read(HAPROXY)), _ADDRESSES.search(disk.read(KEEPALIVED))
    return {
        "binds": _BIND.findall(frontend.group(1)) if frontend else [],
        "addresses": [line.strip() for line in shared.group(1).splitlines() if line.strip()] if shared else [],
        **({"router_id": int(router_id[1])} if router_id else {}),
    }
