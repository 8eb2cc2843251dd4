# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An HA cluster stays hardened through a replacement, an upgrade, a renewal and the loss of all control planes."""

from __future__ import annotations

import shutil

from lab.sources import DEFAULT_KUBERNETES
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, kubeconfig_path
from tests.support.servers import restic
from tests.support.sites import renewal
from tests.support.sites.hardened import HardenedSite
from tests.support.sites.restoring import CONFIRMED, PASSPHRASE


def replace_machines(site: HardenedSite, hosts: list[Host]) -> None:
    for host in hosts:
        remote.forget(host)
        site.lab.node("kill", host.name)
    for host in hosts:
        site.lab.node("replace", host.name)


def test_the_control_plane_that_generated_the_key_is_replaced(site: HardenedSite, figure: Figure) -> None:
    replace_machines(site, site.inventory.control_planes[:1])
    figure(f"replacement of a hardened control plane: {site.succeed('cluster.yml').seconds:.0f} s")
    site.assert_hardened()


def test_kubernetes_is_upgraded(site: HardenedSite, figure: Figure) -> None:
    site.lab.offer(DEFAULT_KUBERNETES)
    outcome, errors = site.run("upgrade.yml", minutes=30)
    assert errors == ""
    figure(f"upgrade of a hardened cluster: {outcome.seconds:.0f} s")
    versions = {node["status"]["nodeInfo"]["kubeletVersion"] for node in site.api.items("/api/v1/nodes")}
    assert versions == {f"v{DEFAULT_KUBERNETES}"}
    site.assert_hardened()


def test_the_timers_renew_certificates_in_turn(site: HardenedSite) -> None:
    renewal.renew_in_turns(site)
    site.assert_hardened()


def test_the_repository_restores_a_cluster_that_lost_all_control_planes(site: HardenedSite, figure: Figure) -> None:
    restic.upload_by_timer(site.inventory.control_planes[-1], site.variables)
    replace_machines(site, site.inventory.control_planes)
    kubeconfig_path(site.inventory).unlink()
    fetched = site.inventory.path.parent / "backups"
    if fetched.exists():  # the repository must be the only source
        shutil.rmtree(fetched)
    outcome = site.succeed("restore.yml", restic.LATEST, CONFIRMED)
    figure(f"restore from the repository onto new machines: {outcome.seconds:.0f} s")
    site.assert_hardened()


def test_a_run_after_the_restore_changes_nothing(site: HardenedSite, figure: Figure) -> None:
    site.assert_unchanged(figure)
    site.assert_no_leaks(PASSPHRASE, restic.PASSWORD, restic.LOGIN)
