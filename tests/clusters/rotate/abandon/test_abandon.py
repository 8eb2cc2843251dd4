# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A rotation is abandoned at the pause. The cluster is hardened, and has one control plane."""

from __future__ import annotations

from tests.support import users
from tests.support.rotation import ABANDON, ALL, CONFIRM, RESTART, RotationSite


def test_a_personal_kubeconfig_is_reissued_at_the_pause(site: RotationSite) -> None:
    site.configure(kube_hardening="cis")
    site.succeed("cluster.yml")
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
