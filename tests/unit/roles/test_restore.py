# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The variables that restore.yml passes to its roles: data directories, and settings that all members share."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import ROOT


def told(play: str, tasks_from: str) -> dict[str, Any]:
    """The variables with which a play of restore.yml calls a part of the role restore."""
    plays = [one for one in load(ROOT / "playbooks" / "restore.yml") if one["name"] == play]
    calls = [task for task in tasks_in(plays) if task["name"] != play]
    (found,) = [
        task.get("vars", {})
        for task in calls
        for call in [task.get("ansible.builtin.import_role") or task.get("ansible.builtin.include_role")]
        if (call["name"], call.get("tasks_from")) == ("quorum.kubernetes.restore", tasks_from)
    ]
    return dict(found)


@pytest.mark.parametrize("given", [{}, {"kube_etcd_data_directory": "/data/etcd"}])
def test_external_etcd_is_restored_to_its_data_directory(given: dict[str, str]) -> None:
    expression = told("Restore the data of external etcd", "data")["restore_data_directory"]
    assert render("restore", expression.strip("{} "), group_names=["etcd"], **given) == render(
        "etcd", "__etcd_data_directory", **given
    )


def test_revision_and_token_are_shared_by_all_members_and_unique_per_restore() -> None:
    def begins(*bumps: int) -> set[tuple[Any, Any]]:
        opened = {"manifest": {"created": "20261129T013000Z"}}
        found = {
            f"etcd{number}": {"__restore_unpacked_backup": opened | {"bump_revision": bump}}
            for number, bump in enumerate(bumps)
        }
        scope = {"hostvars": found, "ansible_play_hosts_all": list(found), "kube_cluster_name": "c1"}
        return {
            (
                render("restore", "__restore_revision_bump", **scope, **own),
                render("restore", "__restore_token", **scope, **own),
            )
            for own in found.values()
        }

    assert len(begins(7, 8, 9)) == 1
    assert begins(7, 8, 9) != begins(8, 8, 9)
    assert [bump for bump, _token in begins(7, 8, 9)] == [7]


@pytest.mark.parametrize(("holders", "lost"), [((), True), (("etcd1",), False), (("etcd3",), False)])
def test_the_ca_of_external_etcd_is_lost_when_no_host_has_its_key(holders: tuple[str, ...], lost: bool) -> None:
    """Also of a host that the backup does not know, since it became a member later."""
    hosts = ["etcd1", "etcd2", "etcd3"]
    found = {host: {"__restore_ca_key": {"stat": {"exists": host in holders}}} for host in hosts}
    assert render("restore", "__restore_ca_is_lost", hostvars=found, ansible_play_hosts_all=hosts) is lost


@pytest.mark.parametrize(("rotated", "is_kept"), [(["ca"], True), (["encryption-key"], False)])
def test_snapshot_from_before_a_rotation_gets_the_backups_encryption_key(rotated: list[str], is_kept: bool) -> None:
    given = {"kube_restore_snapshot": "a.snapshot.tar", "__restore_keys": {"rotated": rotated}}
    assert render("restore", "__restore_data_may_be_newer", **given) is is_kept


def test_a_missing_file_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.tar").write_text("")
    given = {"kube_restore_backup": "a.tar", "kube_restore_snapshot": "backups/b.tar"}
    assert render("restore", "__restore_missing", **given) == ["backups/b.tar"]
    assert render("restore", "__restore_missing", kube_restore_backup=str(tmp_path / "a.tar")) == []


def test_a_backup_path_is_relative_to_the_working_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (copy,) = [
        task
        for task in tasks_in(load(ROOT / "roles/restore/tasks/open.yml"))
        if "quorum.kubernetes.builtin_copy" in task
    ]
    monkeypatch.chdir(tmp_path)
    expression = copy["quorum.kubernetes.builtin_copy"]["src"].strip("{} ")
    assert render("restore", expression, __restore_upload="backups/a.tar") == str(tmp_path / "backups/a.tar")
    assert render("restore", expression, __restore_upload="/backups/a.tar") == "/backups/a.tar"


def test_a_failed_start_names_the_rollback_only_in_a_trial(tmp_path: Path) -> None:
    _start, wait, *rest = load(ROOT / "roles/restore/tasks/start.yml")
    wait = {key: value for key, value in wait.items() if key != "quorum.kubernetes.kube_health"}
    tasks = [{**wait, "ansible.builtin.fail": {"msg": "E2211 not ready. Fix: inspect it."}}, *rest]
    record = {"version": "1.37.3", "previous": "1.36.3", "committed": False}
    trials = {"steady": {}, "trial": record, "committed": {**record, "committed": True}}
    hosts = {name: {"quorum_plan": {"upgrade": {"trial": one}}} for name, one in trials.items()} | {"no_plan": {}}
    play = {"hosts": "all", "gather_facts": False, "vars": load(ROOT / "roles/restore/vars/main.yml"), "tasks": tasks}
    done = run_plays([play], {"all": {"hosts": hosts, "vars": {"ansible_connection": "local"}}}, tmp_path)
    errors = dict(re.findall(r"(?m)^fatal: \[(\w+).*E2211 (.*)", done.stdout))
    assert errors.keys() == hosts.keys(), done.stdout
    assert [name for name, text in errors.items() if "'1.36.3'" in text] == ["trial"]


def on_hosts(**found: dict[str, Any]) -> dict[str, Any]:
    return {"ansible_play_hosts": list(found), "hostvars": {host: {"__restore_on_host": found[host]} for host in found}}


@pytest.mark.parametrize(
    ("given", "selected"),
    [("latest", ["3"]), ("/saved/2.snapshot.tar", ["2"]), ("4.snapshot.tar", []), ("", ["1", "2", "3"])],
)
def test_a_snapshot_is_selected_among_all_hosts(given: str, selected: list[str]) -> None:
    def saved(*times: str) -> dict[str, Any]:
        return {"snapshots": [{"created": time, "name": f"{time}.snapshot.tar"} for time in times]}

    scope = {**on_hosts(cp1=saved("1", "3"), cp2=saved(), cp3=saved("2")), "kube_restore_snapshot": given}
    assert [one["created"] for one in render("restore", "__restore_selected", **scope)] == selected
    assert render("restore", "__restore_is_on_hosts", **scope) is bool(given)


@pytest.mark.parametrize(
    ("start", "external", "has_keys"),
    [
        (["cp1"], [], True),
        (["cp1", "new"], [], False),
        ([], [], False),
        (["cp1"], ["new"], False),
        (["cp1"], ["new", "etcd1"], True),
    ],
)
def test_without_a_backup_the_serving_hosts_need_keys(start: list[str], external: list[str], has_keys: bool) -> None:
    new = {"keys_since": "", "has_etcd_ca_key": False}
    scope = on_hosts(new=new, cp1={**new, "keys_since": "1"}, etcd1={**new, "has_etcd_ca_key": True})
    plan = {"phases": {"start": start, "external": external}}
    assert render("restore", "__restore_hosts_have_keys", **scope, __restore_plan=plan) is has_keys
