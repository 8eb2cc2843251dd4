# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Paths with spaces and other special characters are refused only where they cannot work, and quoted in advice."""

from __future__ import annotations

import shlex

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import report
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, deployed, world

DATA, BACKUPS, SCHEDULE = "kube_etcd_data_directory", "kube_backup_directory", "kube_etcd_snapshot_schedule"


def errors(made: World, operation: str = "inventory") -> list[str]:
    return [one.code for one in report.check_inventory(made.raw, made.today, operation).errors]


@pytest.mark.parametrize("path", ["/srv/k8s etcd", "/srv/it's", "/srv/$a%b", "/srv/données"])
def test_what_can_be_quoted_is_accepted(path: str) -> None:
    assert errors(external_etcd().set(DATA, path).set(BACKUPS, f"{path}-backups").set(SCHEDULE, "daily")) == []


@pytest.mark.parametrize("path", ["/srv/etcd\n", "/srv/a\rb", '/srv/"a"b', "/srv/a\\b"])
def test_a_data_directory_on_which_etcd_cannot_start_is_refused(path: str) -> None:
    assert errors(external_etcd().set(DATA, path)) == ["E0910"]
    assert errors(world().set(DATA, path)) == []  # stacked etcd ignores it


def test_a_line_break_in_the_backup_directory_stops_only_scheduled_snapshots() -> None:
    made = world().set(BACKUPS, "/srv/backups\n").set(SCHEDULE, "")
    assert errors(made) == []
    made.set(SCHEDULE, "daily")
    assert [errors(made, operation) for operation in ("inventory", "backup", "restore")] == [["E0910"], [], []]


def test_the_advice_deletes_only_the_old_data() -> None:
    made, copies = deployed(), [f"/srv/k8s etcd/member.before-{number}" for number in (1, 2)]
    made.facts["cp2"]["etcd_data"] = {"has_data": True, "copies": dict.fromkeys(copies, 1)}
    (fix,) = (one.fix for one in made.check().findings if one.code == "W1039")
    assert shlex.split(fix.partition("rm -r")[2]) == copies
