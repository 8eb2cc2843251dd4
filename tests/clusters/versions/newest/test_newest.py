# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The upgrade to the newest supported minor version, which removes an API."""

from __future__ import annotations

import pytest

from lab.sources import release_of
from tests.support.figures import Figure
from tests.support.sites import stacked_etcd
from tests.support.sites.versions import BETA_API, VersionsSite

NEWEST = "1.38.0"


@pytest.mark.parametrize("trial", ["false", "true"])
def test_the_plan_reports_a_removed_api(site: VersionsSite, trial: str) -> None:
    site.set_version(NEWEST)
    site.api.get(f"/apis/{BETA_API}/deviceclasses")
    site.unchanged("upgrade.yml", "--tags=plan", f"--extra-vars=kube_upgrade_trial={trial}")
    assert "W2568" in site.last_log()
    assert f"{BETA_API}/deviceclasses" in site.last_log()


def test_a_worker_returns_to_the_kubelet_of_the_previous_minor(site: VersionsSite, figure: Figure) -> None:
    figure(site.upgrade_with_bad_kubelet(site.host("w1"), NEWEST))


def test_the_stopped_upgrade_is_finished(site: VersionsSite) -> None:
    site.succeed("upgrade.yml")
    site.assert_at(NEWEST)
    assert stacked_etcd.stored_tags(site) == [release_of(NEWEST).etcd_image_tag]
    assert BETA_API not in [one["groupVersion"] for one in site.api.get("/apis/resource.k8s.io")["versions"]]
    site.unchanged("cluster.yml")
