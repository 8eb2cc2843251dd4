# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Hands a worker's localhost port of the API over from nginx-proxy to haproxy.

kubespray points Calico and Cilium at that port. The transaction stays open while another task reloads haproxy.
"""

from __future__ import annotations

import re

from .._host import tcp
from .._host_setup import probes
from .._network.balancer_files import HAPROXY
from . import layout
from .machine import Machine
from .transaction import original

RESTORE_SECONDS = 120


def port(config: str) -> int:
    """The port in nginx.conf, 0 if there is none."""
    match = re.search(r"listen\s+127\.0\.0\.1:(\d+)", config)
    return int(match[1]) if match else 0


def stop(machine: Machine) -> None:
    number = port(machine.disk.read(layout.PROXY_CONFIG))
    machine.transaction.begin(layout.PROXY, [layout.PROXY_MANIFEST, layout.PROXY_CONFIG, HAPROXY])
    # If the playbook is killed now, a timer starts nginx again. It has no effect once the transaction has ended.
    restore = ("ln", original(layout.PROXY_MANIFEST), layout.PROXY_MANIFEST)
    machine.run(
        "systemd-run", f"--on-active={RESTORE_SECONDS}", "--timer-property=AccuracySec=1", "--collect", *restore
    )
    machine.disk.remove(layout.PROXY_MANIFEST)
    machine.wait(lambda: [] if tcp.connect("127.0.0.1", number, 3.0) else [f"port {number} is still in use"])


def finish(machine: Machine, new_port: int) -> None:
    """Commit once the API is reachable at `new_port`, or at once if that is 0."""
    machine.disk.remove(layout.PROXY_MANIFEST)
    if new_port:
        _await_api(machine, new_port)
    machine.disk.remove(layout.PROXY_CONFIG)
    machine.transaction.end()


def roll_back(machine: Machine) -> None:
    machine.transaction.restore()
    if machine.disk.exists(HAPROXY):
        machine.run("systemctl", "try-reload-or-restart", "haproxy")
    _await_api(machine, port(machine.disk.read(layout.PROXY_CONFIG)))


def _await_api(machine: Machine, number: int) -> None:
    machine.wait(lambda: list(filter(None, [probes.api_ready(f"127.0.0.1:{number}")])))
