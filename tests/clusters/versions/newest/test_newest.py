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
CONFIG_MAP = "/api/v1/namespaces/kube-system/configmaps/coredns"
# kubeadm's older default, but for the upstream.
COREFILE = """\
.:53 {
    errors
    health {
        lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
        pods insecure
        fallthrough in-addr.arpa ip6.arpa
        ttl 30
    }
    prometheus :9153
    forward . 127.0.0.1:5353 {
        max_concurrent 1000
    }
    cache 30
    loop
    reload
    loadbalance
}
"""


def test_a_removed_api_stops_the_upgrade(site: VersionsSite) -> None:
    site.set_version(NEWEST)
    site.api.get(f"/apis/{BETA_API}/deviceclasses")
    site.refused("E2569", "upgrade.yml")


@pytest.mark.parametrize("variable", ["kube_upgrade_trial", "kube_allow_removed_apis"])
def test_the_plan_reports_a_removed_api(site: VersionsSite, variable: str) -> None:
    site.unchanged("upgrade.yml", "--tags=plan", f"--extra-vars={variable}=true")
    assert "W2568" in site.last_log()
    assert f"{BETA_API}/deviceclasses" in site.last_log()


def test_a_worker_returns_to_the_kubelet_of_the_previous_minor(site: VersionsSite, figure: Figure) -> None:
    site.api.request("PATCH", CONFIG_MAP, {"data": {"Corefile": COREFILE}}, content="application/merge-patch+json")
    figure(site.upgrade_with_bad_kubelet(site.host("w1"), NEWEST, "--extra-vars=kube_allow_removed_apis=true"))


def test_the_stopped_upgrade_is_finished(site: VersionsSite) -> None:
    """It needs no override for the removed API."""
    site.succeed("upgrade.yml")
    site.assert_at(NEWEST)
    assert stacked_etcd.stored_tags(site) == [release_of(NEWEST).etcd_image_tag]
    assert BETA_API not in [one["groupVersion"] for one in site.api.get("/apis/resource.k8s.io")["versions"]]
    site.unchanged("cluster.yml")


def test_the_manual_dns_upstream_is_kept(site: VersionsSite) -> None:
    assert site.api.get(CONFIG_MAP)["data"]["Corefile"] == COREFILE.replace("cache 30", "cache 30 .")
