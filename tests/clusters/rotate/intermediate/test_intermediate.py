# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One run rotates all keys, and moves the cluster to a company's intermediate CAs."""

from __future__ import annotations

from tests.support.figures import Figure
from tests.support.servers import company_pki
from tests.support.sites.rotation import ALL, CONFIRM, RESTART, RotationSite


def test_the_cluster_moves_to_the_intermediates(site: RotationSite, figure: Figure) -> None:
    authorities = {name: company_pki.intermediate(name) for name in ("ca", "etcd-ca", "front-proxy-ca")}
    site.secrets.update(entry["key"].splitlines()[2] for entry in authorities.values())
    site.configure(kube_certificate_authorities=authorities)
    site.prepare()
    figure(f"rotation in one run: {site.rotate(ALL, CONFIRM, RESTART):.0f} s")
    assert site.config.ca.decode() == authorities["ca"]["certificate"]
    site.assert_all_replaced()


def test_the_cluster_matches_its_inventory(site: RotationSite) -> None:
    site.unchanged("cluster.yml")
    site.refused("E2919", "rotate.yml", ALL)
