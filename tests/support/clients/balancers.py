# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Query which API servers are drained in haproxy on the load balancer hosts."""

from __future__ import annotations

from tests.support.hosts.inventory import Inventory
from tests.support.hosts.remote import on_all

SCRIPT = """python3 - <<'PYTHON'
import socket
with socket.socket(socket.AF_UNIX) as stream:
    stream.settimeout(10)
    stream.connect("/run/haproxy/admin.sock")
    stream.sendall(b"show servers state kube_api\\n")
    print(b"".join(iter(lambda: stream.recv(65536), b"")).decode())
PYTHON
"""
NOTHING = "0"  # the administrative state in which only health checks decide


def parse(text: str) -> dict[str, str]:
    """The administrative state of each server (haproxy's management guide, `show servers state`)."""
    rows = [line.lstrip("# ").split() for line in text.splitlines() if line.strip()]
    header = next(row for row in rows if "srv_admin_state" in row)
    name, state = header.index("srv_name"), header.index("srv_admin_state")
    return {row[name]: row[state] for row in rows[rows.index(header) + 1 :]}


def servers(inventory: Inventory) -> dict[str, dict[str, str]]:
    """The administrative state of each server, by load balancer host. The hosts are queried in parallel."""
    return {host: parse(text) for host, text in on_all(inventory.load_balancers, SCRIPT).items()}


def drained(inventory: Inventory) -> dict[str, list[str]]:
    """The drained servers of each load balancer host that has any."""
    found = {
        host: [name for name, state in states.items() if state != NOTHING]
        for host, states in servers(inventory).items()
    }
    return {host: names for host, names in found.items() if names}
