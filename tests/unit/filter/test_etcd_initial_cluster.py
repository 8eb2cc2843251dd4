# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The filter for etcd's initial cluster."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter.etcd_initial_cluster import FilterModule as InitialCluster

initial_cluster = InitialCluster().filters()["etcd_initial_cluster"]


@pytest.mark.parametrize(
    ("members", "expected"),
    [
        ([], ""),
        ([{"name": "etcd1", "address": "10.0.0.41"}], "etcd1=https://10.0.0.41:2380"),
        (
            [{"name": "a", "peer_url": "https://a.example:2390"}, {"name": "b", "address": "fd00::2"}],
            "a=https://a.example:2390,b=https://[fd00::2]:2380",
        ),
    ],
)
def test_members_are_formatted_for_etcd(members: list[dict[str, str]], expected: str) -> None:
    assert initial_cluster(members) == expected


@pytest.mark.parametrize("members", ["etcd1", ["etcd1"], None, [{"name": "etcd1"}], [{"address": "10.0.0.1"}]])
def test_an_invalid_member_list_is_refused_with_the_filter_name(members: Any) -> None:
    with pytest.raises(AnsibleFilterError, match=r"quorum\.kubernetes\.etcd_initial_cluster"):
        initial_cluster(members)
