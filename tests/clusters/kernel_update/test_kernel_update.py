# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""patch.yml installs Debian's current kernel on virtual machines, and reboots into it."""

from __future__ import annotations

from pathlib import Path

import pytest

from lab.vm.box import KERNEL
from tests.support import remote
from tests.support.figures import Figure
from tests.support.inventory import Inventory, node_name
from tests.support.site import Site


def test_a_kernel_update_takes_effect(inventory: Inventory, scenario_folder: Path, figure: Figure) -> None:
    site, host = Site("kernel", inventory, scenario_folder), inventory.control_planes[0]
    old = remote.output(host, "uname -r").strip()
    new = remote.output(host, f"apt-cache depends {KERNEL} | sed -n 's/.*Depends: linux-image-//p'").strip()
    if new == old:
        pytest.skip("Debian has published no kernel since its last point release")
    outcome, errors = site.run("patch.yml", minutes=40)
    assert errors == ""
    figure(f"Linux {old} updated to {new} in {outcome.seconds:.0f} s")
    node = site.api.get(f"/api/v1/nodes/{node_name(host)}", retry_for=0)
    assert node["status"]["nodeInfo"]["kernelVersion"] == new
    assert not node["spec"].get("unschedulable")
    outcome, errors = site.run("patch.yml")
    assert (errors, outcome.changed) == ("", {})
