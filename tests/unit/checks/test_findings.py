# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A finding is one line, errors come first, and identical findings of several hosts are merged."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.findings import Finding, in_order
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed, world


def test_hosts_that_share_a_value_share_a_line() -> None:
    made = world().set("kube_node_ip", "10.0.0.256")
    assert [str(finding.place) for finding in made.check().findings] == ["kube_node_ip (group_vars/all/cluster.yml)"]


def test_hosts_with_the_same_finding_are_named() -> None:
    made = deployed().set("kube_version", "1.36.4")
    for host in ("w7", "w8", "w9", "w10"):
        made.add(host, f"10.0.0.{len(made.facts) + 40}")
        made.raw.groups["kube_node"].append(host)
    assert [finding.place for finding in made.check().findings] == [
        "w7, w8, w9 and 1 more (group_vars/all/cluster.yml)"
    ]


def test_errors_precede_warnings_and_name_their_override() -> None:
    warning = Finding("W0104", "inventory", "", "has no host", "add one")
    error = Finding("E0407", "kube_api_endpoint", "10.0.0.11:6443", "is\n  cp1 itself", "use another", "w1", "all.yml")
    assert [str(finding) for finding in in_order([warning, error])] == [
        "E0407 w1 kube_api_endpoint (all.yml): 10.0.0.11:6443 is cp1 itself. "
        "Fix: use another, or set kube_allow_single_endpoint: true.",
        "W0104 inventory: has no host. Fix: add one.",
    ]
