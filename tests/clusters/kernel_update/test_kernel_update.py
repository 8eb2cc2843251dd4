# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""patch.yml installs Debian's current kernel on a virtual machine, and reboots into it."""

from __future__ import annotations

from pathlib import Path

import pytest

from lab.vm.box import KERNEL
from tests.support.figures import Figure
from tests.support.hosts import remote, virtual_worker
from tests.support.hosts.inventory import Inventory, node_name
from tests.support.hosts.nodes import Lab
from tests.support.sites.site import Site


@pytest.fixture(scope="module")
def site(lab: Lab, inventory: Inventory, scenario_directory: Path) -> Site:
    return Site("kernel", virtual_worker.add(lab, inventory), scenario_directory)


def test_the_machine_joins_with_a_time_daemon_and_inotify_limits(site: Site) -> None:
    assert site.run("cluster.yml", minutes=30)[1] == ""
    script = "systemctl is-active chrony; sysctl -n fs.inotify.max_user_instances"
    assert remote.output(site.inventory.hosts["w1"], script).split() == ["active", "8192"]


def test_a_kernel_update_takes_effect(site: Site, figure: Figure) -> None:
    host = site.inventory.hosts["w1"]
    old = remote.output(host, "uname -r").strip()
    new = remote.output(host, f"apt-cache depends {KERNEL} | sed -n 's/.*Depends: linux-image-//p'").strip()
    if new == old:
        pytest.skip("Debian has published no kernel since its last point release")
    outcome, errors = site.run("patch.yml", "--limit=w1", minutes=40)
    assert errors == ""
    figure(f"Linux {old} updated to {new} in {outcome.seconds:.0f} s")
    node = site.api.get(f"/api/v1/nodes/{node_name(host)}", retry_for=0)
    assert node["status"]["nodeInfo"]["kernelVersion"] == new
    assert not node["spec"].get("unschedulable")
    outcome, errors = site.run("patch.yml", "--limit=w1")
    assert (errors, outcome.changed) == ("", {})
