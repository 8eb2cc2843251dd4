# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Add a virtual machine as the worker w1 to a lab cluster with one container."""

from __future__ import annotations

import json
from ipaddress import ip_address

from lab.debian import DEFAULT_SYSTEM, SYSTEMS
from lab.nodes import container_name
from lab.podman import podman
from lab.process import run
from lab.sources import DEFAULT_KUBERNETES, release_of
from lab.topology import TOPOLOGIES
from lab.vm import machines
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, read_inventory
from tests.support.hosts.nodes import Lab

NAME = "test-worker"  # molecule/vagrant_worker/destroy.yml removes it
_INVENTORY = """\
[kube_control_plane]
cp1 ansible_host={control_plane}
[kube_node]
cp1
w1 ansible_host={worker.address} ansible_user={worker.user}
"""


def add(lab: Lab, inventory: Inventory) -> Inventory:
    """Start the machine unless it runs, and return an inventory of both hosts."""
    path = inventory.path.with_name("with-worker.ini")
    if not path.exists():
        release, debian = release_of(DEFAULT_KUBERNETES), SYSTEMS[DEFAULT_SYSTEM][0]
        (worker,) = read_inventory(machines.up(TOPOLOGIES["single"], NAME, release, debian)).hosts.values()
        remote.output(worker, "sed -i s/cp1/w1/g /etc/hostname /etc/hosts && hostname w1")
        timeouts = {name: value for name, value in worker.variables.items() if "timeout" in name}
        (path.parent / "group_vars" / "all" / "worker.json").write_text(json.dumps(timeouts), encoding="utf-8")
        address = _connect(container_name(lab.name, "cp1"), worker)
        path.write_text(_INVENTORY.format(control_plane=address, worker=worker), encoding="utf-8")
    return read_inventory(path)


def _connect(container: str, worker: Host) -> str:
    """Give the container a second interface, in the machine's network. Returns its address."""
    address = str(ip_address(worker.address) + 1)
    bridge = json.loads(run(["ip", "-json", "route", "get", worker.address]))[0]["dev"]
    pid = podman("inspect", "--format={{.State.Pid}}", container).strip()
    run(["ip", "link", "add", NAME, "up", "master", bridge, "type", "veth", "peer", "name", "eth1", "netns", pid])
    podman("exec", container, "sh", "-ec", f"ip address add {address}/24 dev eth1; ip link set eth1 up")
    return address
