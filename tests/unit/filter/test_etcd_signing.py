# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The filter that selects the signer of etcd's certificates."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.quorum.kubernetes.plugins.filter.etcd_signing import FilterModule as Signing

signing = Signing().filters()["etcd_signing"]


def test_the_first_candidate_creates_the_ca() -> None:
    report = {"ca": "", "has_ca_key": False, "requests": [{"name": "server"}]}
    plan = signing({"etcd1": report, "etcd2": report}, ["etcd2", "etcd1"])
    assert (plan["host"], plan["new_ca"]) == ("etcd2", True)
    assert plan["requests"] == [{"name": "server", "host": "etcd1"}, {"name": "server", "host": "etcd2"}]


@pytest.mark.parametrize(("reports", "candidates"), [([], []), ({"a": 1}, []), ({}, "etcd1")])
def test_invalid_reports_are_refused_with_the_filter_name(reports: Any, candidates: Any) -> None:
    with pytest.raises(AnsibleFilterError, match=r"quorum\.kubernetes\.etcd_signing"):
        signing(reports, candidates)


def test_ca_key_is_not_reported_lost_while_a_host_was_not_inspected():
    plan = signing({"etcd2": {"ca": "PEM", "requests": [{"name": "server"}]}}, ["etcd1", "etcd2"])
    assert "may be on etcd1" in plan["problem"]
    assert "backup" not in plan["problem"]
    assert plan["host"] == "etcd2"  # the signing task reports the problem, so it must reach its host
