# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lab is air-gapped, so a cluster that was built in it has downloaded nothing from elsewhere.

The outside is a network namespace on this machine. Even without the lab's rules no packet of these tests leaves it.

`lab up` installs the rules, with the `ip rule` priorities 77 to 79. Virtual machines are not restricted, and nodes that
use the public repositories may reach port 443.
"""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Iterator
from ipaddress import IPv4Address

import pytest

from lab import networks
from lab.process import attempt, run
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory

PORT = 8080
LISTEN = f"import socket, sys; s = socket.create_server(('', {PORT})); print(flush=True); sys.stdin.read()"
CONNECT = (
    "import errno, socket; s = socket.socket(); s.settimeout(10); "
    "print(errno.errorcode.get(s.connect_ex(('{}', {})), 'connected'))"
)


@pytest.fixture(scope="module")
def bridge(inventory: Inventory) -> str:
    """The bridge of the cluster's network."""
    name = inventory.path.resolve().parent.name
    if networks.find(name) is None:
        pytest.skip("the hosts are not containers of the lab")
    return networks.bridge(name)


@pytest.fixture
def outside(inventory: Inventory, bridge: str) -> Iterator[str]:
    """The address of a server behind this machine. The namespace and its link go away with the server."""
    number = IPv4Address(inventory.control_planes[0].address).packed[2]
    near, far, link = f"198.18.{number}.1", f"198.18.{number}.2", f"out-{bridge}"  # RFC 2544: for tests
    argv = ["unshare", "--net", sys.executable, "-c", LISTEN]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        assert server.stdout
        assert server.stdout.readline()
        run(["ip", "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", str(server.pid)])
        run(["ip", "-batch", "-"], stdin=f"address add {near}/30 dev {link}\nlink set {link} up\n")
        commands = f"address add {far}/30 dev eth0\nlink set eth0 up\nroute add default via {near}\n"
        run(["nsenter", f"--target={server.pid}", "--net", "ip", "-batch", "-"], stdin=commands)
        yield far


def test_no_host_reaches_a_server_that_this_machine_reaches(inventory: Inventory, outside: str) -> None:
    script = CONNECT.format(outside, PORT)
    assert run([sys.executable, "-c", script]).strip() == "connected"
    results = remote.on_all(list(inventory.hosts.values()), f'python3 -c "{script}"')
    assert {host: text.strip() for host, text in results.items()} == dict.fromkeys(inventory.hosts, "EHOSTUNREACH")


def test_a_packet_for_a_port_that_a_service_lacks_is_not_forwarded(inventory: Inventory, bridge: str) -> None:
    source = inventory.control_planes[0].address
    answer = attempt(
        ["ip", "route", "get", "10.96.0.1", "from", source, "iif", bridge, "ipproto", "tcp", "dport", "81"]
    )
    assert "Permission denied" in answer.stderr


@pytest.mark.usefixtures("bridge")
def test_debians_packages_are_still_reachable(inventory: Inventory) -> None:
    script = 'cd "$(mktemp -d)" && apt-get download -qq netbase && ls && rm -r "$PWD"'
    assert remote.output(inventory.control_planes[0], script).startswith("netbase_")
