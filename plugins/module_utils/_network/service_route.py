# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A route to the Service CIDR, for nodes without a default route.

The kernel looks up a route before kube-proxy's rules rewrite the destination. Without one, the CNI plugin and other
clients in the host's network cannot reach any Service. No packet leaves by this route, so it points to an empty bridge:
network managers delete unknown routes from the interfaces that they manage.
"""

from __future__ import annotations

from collections.abc import Sequence

from .._core.disk import Disk
from .._core.runner import Runner, run_checked

UNIT = "quorum-service-route.service"
PATH = f"/etc/systemd/system/{UNIT}"
_BRIDGE = "kube-services"
# The host's own routes take precedence. The kernel consults the table `default` last, but only for IPv4.
_LAST = {4: "table default", 6: "metric 65535"}


def unit(cidrs: Sequence[str]) -> str:
    """The systemd unit that adds the routes at each boot."""
    routes = "".join(
        f"ExecStart=ip route replace {cidr} dev {_BRIDGE} {_LAST[6 if ':' in cidr else 4]}\n" for cidr in cidrs
    )
    return (
        "# Ansible managed (quorum.kubernetes)\n"
        "[Unit]\n"
        "Description=Route to the Kubernetes Service CIDR\n"
        "Before=kubelet.service\n\n"
        "[Service]\n"
        "Type=oneshot\n"
        "RemainAfterExit=yes\n"
        f"ExecStart=-ip link add {_BRIDGE} type bridge\n"
        f"ExecStart=ip link set {_BRIDGE} up\n"
        f"{routes}"
        f"ExecStop=-ip link delete {_BRIDGE}\n\n"
        "[Install]\n"
        "WantedBy=multi-user.target\n"
    )


def remove(runner: Runner, disk: Disk, check_mode: bool) -> list[str]:
    """Remove the unit and its routes, and return the changes."""
    if not disk.exists(PATH):
        return []
    if not check_mode:
        run_checked(runner, ["systemctl", "disable", "--now", UNIT], "E2407", timeout=60)
        disk.remove(PATH)
        run_checked(runner, ["systemctl", "daemon-reload"], "E2407", timeout=60)
    return [f"remove {UNIT}"]
