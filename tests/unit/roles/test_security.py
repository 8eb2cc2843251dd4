# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import pytest
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render


@pytest.mark.parametrize(("external", "members", "purged"), [(False, [], True), (True, [{}], True), (True, [], False)])
def test_only_a_managed_etcd_is_purged(external, members, purged):
    plan = {"etcd": {"external": external, "members": members}}
    assert render("security", "security_purge_etcd", quorum_plan=plan) is purged
