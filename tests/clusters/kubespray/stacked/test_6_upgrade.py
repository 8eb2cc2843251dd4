# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The adopted cluster is upgraded and gets a new worker."""

from __future__ import annotations

from lab.sources import DEFAULT_KUBERNETES
from tests.support.figures import Figure
from tests.support.kubespray.site import NEW_WORKER, KubespraySite
from tests.support.waiting import wait_until


def test_an_upgrade_keeps_the_settings(site: KubespraySite, figure: Figure) -> None:
    site.set_version(DEFAULT_KUBERNETES)
    outcome, errors = site.run("upgrade.yml", minutes=25)
    assert errors == ""
    figure(f"upgraded to {DEFAULT_KUBERNETES} in {outcome.seconds:.0f} s")
    wait_until(site.version_mismatches, timeout=60, what="the new versions", interval=2)
    assert site.lost("etcd_tuning") == site.lost("sans") == site.lost("addons") == {}
    site.assert_secrets_are_encrypted()


def test_a_new_worker_has_the_same_settings_and_working_pods(site: KubespraySite, figure: Figure) -> None:
    site.add_worker()
    figure(f"a worker joined in {site.succeed('cluster.yml').seconds:.0f} s")
    for node in ("w1", NEW_WORKER):
        config = site.api.get(f"/api/v1/nodes/{node}/proxy/configz")["kubeletconfig"]
        assert (config["systemReserved"]["memory"], config["clusterDNS"]) == ("512Mi", ["10.233.0.3"])
        site.assert_api_on_localhost(node)
    site.assert_pod_traffic()
