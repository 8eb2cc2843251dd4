# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The context of the host checks: joining hosts, reachable hosts and the user's overrides."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import MAINTAIN
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.firewalls import behind
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import partly_built
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world
from ansible_collections.quorum.kubernetes.tests.unit.network.test_packet_filter import UFW


def test_all_incomplete_hosts_join_in_this_run() -> None:
    assert [host for host, _facts in partly_built().context.joining()] == ["cp2", "cp3", "w1", "w2"]


def test_a_host_that_is_to_join_later_does_not_stop_a_playbook_that_joins_none() -> None:
    made = partly_built()
    behind(UFW, "w1", "w2")(made)
    made.facts["w1"]["resolver_files"] = {"/etc/resolv.conf": ["127.0.0.1"]}
    assert {line[:5] for line in made.check().lines} == {"E0848", "E0850"}
    made.purpose = MAINTAIN
    assert made.check().lines == []


def test_the_cluster_is_queried_on_a_reachable_control_plane() -> None:
    made = deployed()
    made.facts["cp1"]["cluster"]["api_ready"] = False
    assert made.context.first_control_plane() == made.context.facts["cp2"]
    assert world().context.first_control_plane() is None


@pytest.mark.parametrize(("ignored", "passes"), [(["mem"], True), (["ALL"], True), (["Memory"], False), ([], False)])
def test_a_kubeadm_preflight_check_is_ignored_case_insensitively(ignored: list[str], passes: bool) -> None:
    made = world().set("kube_ignore_preflight_errors", ignored, "w1")
    assert (made.context.ignores("w1", "Mem"), made.context.ignores("w2", "Mem")) == (passes, False)


def test_skipped_hosts_are_not_unreachable() -> None:
    made = deployed()
    del made.facts["w1"], made.facts["w2"]
    found = report.check_hosts(replace(made.context, skipped=frozenset(["w1"]))).findings
    assert [finding.host for finding in found if finding.code == "W1011"] == ["w2"]
