# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import quota


@pytest.mark.parametrize(("value", "raised"), [(None, True), ("0", True), ("5", True), (4 << 30, False), ("-1", False)])
def test_only_a_lower_quota_is_raised(value, raised):
    assert quota.is_lower(value, 4 << 30) is raised


def test_a_database_needs_headroom_unless_its_quota_is_unknown_or_unlimited():
    assert [quota.fits(95, limit) for limit in (100, 99, 0, -1)] == [True, False, True, True]
