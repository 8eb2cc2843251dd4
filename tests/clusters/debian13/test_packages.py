# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""reset.yml purges packages, except those that other packages depend on."""

from __future__ import annotations

from pathlib import Path

from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.hosts.remote import on_all
from tests.support.sites.site import Site

# As Docker does: a package that depends on containerd.io.
INSTALL = r"""
set -e
mkdir -p /tmp/docker-ce/DEBIAN
printf '%s\n' 'Package: docker-ce' 'Version: 1.0' 'Architecture: all' 'Maintainer: lab <lab@quorum.invalid>' \
  'Depends: containerd.io (>= 1.7)' 'Description: built on containerd' > /tmp/docker-ce/DEBIAN/control
dpkg-deb --build /tmp/docker-ce /tmp/docker-ce.deb >/dev/null
dpkg --install /tmp/docker-ce.deb
rm -r /tmp/docker-ce /tmp/docker-ce.deb
"""
REMOVE = "dpkg --purge docker-ce"


def test_dependent_packages_block_the_whole_reset(
    inventory: Inventory, scenario_directory: Path, figure: Figure
) -> None:
    site = Site("packages", inventory, scenario_directory)
    worker = inventory.group("kube_node")[0]
    arguments = ("--extra-vars=kube_confirm_reset=kubernetes", "--extra-vars=kube_reset_packages=true")
    on_all([worker], INSTALL)
    try:
        outcome, _errors = site.run("reset.yml", *arguments)
    finally:
        on_all([worker], REMOVE)
    assert outcome.rc != 0
    assert (
        "E2417 other packages depend on the packages to be removed: docker-ce depends on containerd.io"
        in site.last_log()
    )
    assert outcome.changed == {}
    site.wait_healthy()
    figure(f"a host with a package that needs containerd.io refused after {outcome.seconds:.0f} s")
