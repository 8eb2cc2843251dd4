# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The playbooks name an etcd member that is cut off, and stop only what cannot work."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.etcd_data import ALL, healthy, stopped
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.lost_quorum import new_flag, partition
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.restore import external
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, fact, reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.test_scope import errors, plan, run
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import clusters

LISTENING = [fact(f"etcd{number}", "ports", {"2379": {"process": "etcd"}}) for number in (1, 2, 3)]


def named(made, operation):
    return [one.host for one in run(made, operation).findings if one.code == "W1349"]


@pytest.mark.parametrize("operation", ["backup", "remove_node", "renew_certs", "restore"])
def test_other_playbooks_warn_and_use_the_majority(operation):
    made = changed(healthy, partition("cp1"), new_flag)
    assert (errors(made, operation), named(made, operation)) == ([], ["cp1"])
    assert plan(made)["first_control_plane"] == "cp2"


def test_a_change_is_refused_but_a_repair_is_not():
    assert errors(changed(healthy, partition("cp1"), new_flag), "build") == ["E1348"]
    assert errors(changed(healthy, partition("cp1"), new_flag, reset("w1")), "build") == []


@pytest.mark.parametrize("is_running", [True, False])
def test_an_unreachable_external_member_is_cut_off_only_if_it_runs(is_running):
    made = changed(external, fact("etcd1", "ports", {}), *LISTENING[not is_running :])
    serving = [{"name": name, "version": "3.7.0", "leader": "a1", "healthy": True} for name in ("etcd2", "etcd3")]
    for cluster in clusters(made):
        cluster["etcd"] = {"members": [{"name": "etcd1", "error": "timed out"}, *serving]}
    assert named(made, "backup") == ["etcd1"] * is_running


def test_no_restore_is_advised_while_a_majority_runs():
    (finding,) = run(changed(external, stopped(*ALL), *LISTENING), "backup").errors
    assert (finding.code, "restore" in finding.fix) == ("E1013", False)
