# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The comparison of running, recorded and desired CoreDNS settings."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._dns import coredns


def fingerprints(replicas):
    return {"replicas": coredns.fingerprint("replicas", replicas)} if replicas else {}


@pytest.mark.parametrize(
    ("running", "applied", "desired", "overwrite", "action", "recorded"),
    [
        ("2", "", "3", False, "write", "3"),
        ("3", "3", "4", False, "write", "4"),
        ("2", "3", "3", False, "write", "3"),  # recreated by the repair step
        ("3", "3", "", False, "write", ""),
        ("5", "", "", True, "", ""),
        ("5", "3", "", False, "", ""),
        ("5", "", "5", False, "", "5"),
        ("5", "3", "4", False, "manual", "3"),
        ("5", "", "2", False, "manual", ""),
        ("5", "3", "4", True, "write", "4"),
    ],
)
def test_three_way_comparison(running, applied, desired, overwrite, action, recorded):
    state = coredns.State(fingerprints(running), fingerprints(applied))
    planned = coredns.changes(state, {"replicas": desired} if desired else {}, False, overwrite)
    assert (bool(planned.write), bool(planned.manual)) == (action == "write", action == "manual")
    assert planned.applied == fingerprints(recorded)


@pytest.mark.parametrize("state", [coredns.State(), coredns.State(fingerprints("2"), has_other_budget=True)])
def test_no_budget_is_added_for_another_tool_or_beside_another_budget(state):
    assert not coredns.changes(state, {}, True, False).budget
