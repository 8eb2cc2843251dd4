# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""cluster.yml restores what is missing, and what is unknown neither passes checks nor blocks other playbooks."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks.context import MAINTAIN, RESTORE
from ansible_collections.quorum.kubernetes.tests.unit.checks.cases import unknown_facts
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import changed, joins, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, deployed


def repairs(made: World) -> bool:
    """Whether the play that restores objects has hosts."""
    return any("quorum_repair" in host["groups"] for host in made.plan()["hosts"].values())


def test_there_is_no_play_unless_something_is_missing() -> None:
    assert not repairs(deployed())
    assert not any(repairs(make()) for make in unknown_facts.RIGHT.values())
    assert repairs(changed(deployed, unknown_facts.deleted(unknown_facts.COREDNS)))


def test_a_deleted_daemon_set_alone_is_not_a_removed_kube_proxy() -> None:
    assert repairs(
        changed(deployed, value("kube_network_plugin", "none"), unknown_facts.deleted(unknown_facts.PROXY[1]))
    )


def test_a_join_needs_what_may_be_deleted_for_hardening() -> None:
    assert repairs(changed(deployed, unknown_facts.deleted(unknown_facts.ANONYMOUS), joins("w3")))


def test_check_mode_does_not_query_a_cluster_that_refuses_it() -> None:
    made = changed(deployed, unknown_facts.failed(nodes=unknown_facts.FORBIDDEN))
    assert (repairs(made), made.plan()["can_check_cluster"]) == (True, False)


@pytest.mark.parametrize(
    ("name", "other", "code"), [("kube_pod_subnet", "10.200.0.0/16", "E1020"), ("kube_version", "1.37.2", "E0511")]
)
def test_a_deleted_kubeadm_config_lets_no_immutable_setting_change(name: str, other: str, code: str) -> None:
    made = changed(deployed, unknown_facts.without_kubeadm_config, value(name, other))
    assert [one.code for one in made.check().errors] == [code]


@pytest.mark.parametrize("purpose", [MAINTAIN, RESTORE])
@pytest.mark.parametrize(
    "change",
    [
        unknown_facts.failed(nodes=unknown_facts.FORBIDDEN),
        unknown_facts.failed(nodes="x"),
        unknown_facts.without_kubeadm_config,
    ],
)
def test_backup_and_restore_are_never_blocked(purpose: str, change: Change) -> None:
    made = changed(deployed, change)
    made.purpose = purpose
    assert made.check().errors == ()
