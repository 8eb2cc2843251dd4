# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The adopted cluster is patched, rebooted, backed up and restored."""

from __future__ import annotations

from lab import reboots
from tests.support.figures import Figure
from tests.support.kubespray.site import KubespraySite
from tests.support.sites.patching import BOOT_ID


def test_a_control_plane_and_a_worker_are_patched_and_rebooted(site: KubespraySite, figure: Figure) -> None:
    with reboots.enabled(site.lab.name, ["cp1", "w1"]):
        boots = site.on_all(BOOT_ID)
        outcome = site.succeed("patch.yml", "--limit=cp1,w1", "--extra-vars=kube_reboot=always")
    figure(f"two hosts patched and rebooted in {outcome.seconds:.0f} s")
    assert site.rebooted_since(boots) == {"cp1", "w1"}
    assert site.cordoned() == set()


def test_a_backup_is_restored(site: KubespraySite, figure: Figure) -> None:
    backup = site.back_up()
    site.write_since()
    outcome = site.restore(backup, f"--extra-vars=kube_confirm_restore={site.cluster_name}")
    figure(f"restored in {outcome.seconds:.0f} s")
    assert site.lost("etcd_tuning") == {}
    site.assert_secrets_are_encrypted()
    site.assert_pod_traffic()
    site.unchanged("cluster.yml")
