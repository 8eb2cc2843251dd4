# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gives a cluster's nodes their traits."""

import shlex
from collections.abc import Sequence

from lab import isolation, networks, nodes
from lab.inventory import Cluster
from lab.podman import podman
from lab.topology import GATEWAY_HOST, Node, address

_ENVIRONMENT, _BOOT = "/etc/lab-traits.env", "/etc/lab-traits.sh"
_INSTALL = "apt-get update -qq; DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends"
# The last step of the setup. It marks the node as done, and takes effect at the next boot.
_ENABLE = f"""
mkdir -p /etc/systemd/system/lab-node.service.d
printf '[Unit]\\nBefore=systemd-resolved.service\\n[Service]\\nExecStart=/bin/sh -e {_BOOT}\\n' \\
    >/etc/systemd/system/lab-node.service.d/traits.conf
cat >{_BOOT}
"""


def environment(cluster: Cluster, node: Node, allowed: Sequence[isolation.Destination]) -> dict[str, str]:
    """Return the variables of the traits' scripts. OUTSIDE has the allowed addresses beyond the gateway."""
    ipv4 = [one for one in allowed if ":" not in one.address]
    return {
        "NODE": node.name,
        "GATEWAY": address(cluster.network, GATEWAY_HOST),
        "OUTSIDE": " ".join(dict.fromkeys(one.address for one in ipv4)),
        "NAME_SERVERS": " ".join(one.address for one in ipv4 if one.protocol == "udp"),
    }


def apply(cluster: Cluster, node: Node, allowed: Sequence[isolation.Destination]) -> None:
    """Set a fresh node up and restart it. Later calls only update its variables."""
    container = nodes.container_name(cluster.name, node.name)
    variables = "".join(f"{name}={shlex.quote(value)}\n" for name, value in environment(cluster, node, allowed).items())
    if _run(container, f"cat >{_ENVIRONMENT}; [ ! -e {_BOOT} ] || echo done", variables):
        return
    if cluster.second_network:
        networks.connect_second(cluster.name, container, address(cluster.second_network, node.host_number))
    packages = [package for trait in cluster.traits for package in trait.packages]
    install = f"{_INSTALL} {' '.join(packages)} </dev/null" if packages else ""
    setup = [*(one.prepare for one in cluster.traits), install, *(one.setup for one in cluster.traits)]
    boot = [f". {_ENVIRONMENT}", *(trait.boot for trait in cluster.traits), ""]
    _run(container, "\n".join([f". {_ENVIRONMENT}", *setup, _ENABLE]), "\n".join(boot))
    nodes.stop(container, kill=False)
    nodes.start(container, cluster.address_of(node.name))
    # Otherwise a failed script would leave a node that silently lacks its traits.
    _run(container, "systemctl is-active --quiet lab-node || { journalctl -b -u lab-node >&2; exit 1; }", "")


def _run(container: str, script: str, stdin: str) -> str:
    return podman("exec", "--interactive", container, "sh", "-ec", script, stdin=stdin)
