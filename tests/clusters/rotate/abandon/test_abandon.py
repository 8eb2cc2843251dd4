# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A rotation is abandoned at the pause. The cluster is hardened, and has one control plane and a company's CAs."""

from __future__ import annotations

from tests.support.hosts import remote
from tests.support.servers import company_pki
from tests.support.sites import users
from tests.support.sites.rotation import ABANDON, ALL, CONFIRM, RESTART, RotationSite


def test_a_new_cluster_uses_the_supplied_cas(site: RotationSite) -> None:
    files = {"ca": "ca.crt", "etcd-ca": "etcd/ca.crt", "front-proxy-ca": "front-proxy-ca.crt"}
    authorities = {name: company_pki.intermediate(f"first-{name}") for name in files}
    site.secrets.update(entry["key"].splitlines()[2] for entry in authorities.values())
    site.configure(kube_hardening="cis", kube_certificate_authorities=authorities)
    site.succeed("cluster.yml", "--diff")
    for name, file in files.items():
        installed = remote.output(site.inventory.control_planes[0], f"cat /etc/kubernetes/pki/{file}")
        assert installed.strip() == authorities[name]["certificate"].strip()


def test_a_personal_kubeconfig_is_reissued_at_the_pause(site: RotationSite) -> None:
    site.configure(kube_certificate_authorities={})
    site.prepare()
    users.issue(site, "alice")
    site.rotate(ALL)
    assert "The API is unavailable" in site.last_log()
    users.assert_access(users.issue(site, "alice"), allowed=True)


def test_renewals_wait(site: RotationSite) -> None:
    site.refused("E1222", "renew_certs.yml")


def test_the_cluster_returns_to_the_old_keys(site: RotationSite) -> None:
    abandoned = site.config
    site.rotate(ABANDON, CONFIRM, RESTART)
    assert site.keys() == site.old_keys
    assert (site.statuses(abandoned), site.token()) == ({401}, site.old_token)
    site.assert_finished()
    users.assert_access(users.issue(site, "alice"), allowed=True)
