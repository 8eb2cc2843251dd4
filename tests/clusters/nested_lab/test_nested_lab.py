# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""`make lab` on a machine like a laptop: cgroup v2 under systemd, swap, kernel modules to load, and no Go."""

from __future__ import annotations

import time

import pytest

from lab.cache import BINARIES, MIRROR
from lab.sources import DEFAULT_KUBERNETES
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory
from tests.support.hosts.nested_lab import TOPOLOGY, in_clone, prepare

LAB = ".venv/bin/python -m lab"
LOG = "/root/make-lab.log"
BUILT = f"podman images --quiet; stat -c '%n %Y' {BINARIES}/* {MIRROR}/debs/* {MIRROR}/images/*"
IN_NODE = f"{LAB} exec --topology {TOPOLOGY} cp1 --"


@pytest.fixture(scope="module")
def vm(inventory: Inventory) -> Host:
    return inventory.control_planes[0]


def test_the_machine_has_cgroup_v2_and_no_go(vm: Host) -> None:
    assert remote.output(vm, "stat -f -c %T /sys/fs/cgroup; ! command -v go").strip() == "cgroup2fs"


def test_make_lab_succeeds_and_builds_nothing(vm: Host, figure: Figure) -> None:
    started = time.monotonic()
    prepare(vm)
    before, prepared = remote.output(vm, BUILT), time.monotonic()
    figure(f"copy the lab into the VM and install its packages: {prepared - started:.0f} s")
    options = f"TOPOLOGY={TOPOLOGY} SOURCE=mirror KUBERNETES={DEFAULT_KUBERNETES}"  # the VM has that version's binaries
    result = remote.run(vm, in_clone(f"make lab {options} >{LOG} 2>&1 </dev/null"), timeout=200)
    if result.rc:
        logs = remote.run(vm, in_clone(f"tail -n 60 {LOG}; {IN_NODE} journalctl --no-pager -n 60"))
        pytest.fail(logs.stdout + logs.stderr, pytrace=False)
    figure(f"make lab on cgroup v2: {time.monotonic() - prepared:.0f} s")
    assert remote.output(vm, BUILT) == before


def test_kubectl_shows_a_ready_node(vm: Host) -> None:
    listed = remote.output(vm, in_clone(f"{LAB} kubectl --topology {TOPOLOGY} -- get nodes --no-headers"))
    assert listed.split()[:2] == ["cp1", "Ready"]


def test_pods_have_their_controllers_inside_the_cgroup_of_the_node(vm: Host) -> None:
    pods = "/sys/fs/cgroup/kubepods.slice"
    controllers = remote.output(vm, in_clone(f"{IN_NODE} cat {pods}/cgroup.controllers"))
    assert {"cpu", "memory", "pids"} <= set(controllers.split())
    assert remote.run(vm, f"test -e {pods}").rc == 1


def test_the_machine_keeps_its_swap(vm: Host) -> None:
    assert remote.output(vm, "swapon --show=NAME --noheadings").split() == ["/dev/vda2"]
