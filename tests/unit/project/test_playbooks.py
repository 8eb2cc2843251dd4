"""Playbooks are named plays and roles, nothing else."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.project.project import (
    IMPORT,
    PLAYBOOKS,
    STEPS,
    load,
    plays,
    tasks_in,
)

from tests.support.runs.forkserver import ansible_playbook
from tools.collection_link import ROOT

#: Actions that call a role or report to the user. Everything else belongs in a role.
ALLOWED = {
    "ansible.builtin.import_role",
    "ansible.builtin.include_role",
    "ansible.builtin.group_by",
    "ansible.builtin.set_stats",
}
KEYWORDS = {
    "name",
    "vars",
    "when",
    "run_once",
    "delegate_to",
    "tags",
    "become",
    "ignore_unreachable",
    "loop",
    "loop_control",
    "block",
    "always",
}

playbooks = pytest.mark.parametrize("playbook", PLAYBOOKS + STEPS, ids=lambda path: path.name)


def test_the_playbooks_are_there() -> None:
    assert {"cluster.yml", "reset.yml"} <= {path.name for path in PLAYBOOKS}


@playbooks
def test_every_play_has_a_name_and_gathers_no_facts(playbook: Path) -> None:
    for play in load(playbook):
        assert play["name"][0].isupper()
        if IMPORT not in play:
            assert play.get("gather_facts") is False, f"{play['name']}: one module gathers what is needed"


@playbooks
def test_a_play_consists_of_roles(playbook: Path) -> None:
    used = {key for play in load(playbook) for task in tasks_in([play]) for key in task} - KEYWORDS - {IMPORT}
    assert used <= ALLOWED


@pytest.mark.parametrize("name", ["cluster.yml", "upgrade.yml", "renew_certs.yml", "defrag.yml"])
def test_servers_that_an_interrupted_run_drained_are_enabled_again(name: str) -> None:
    included = [task.get("ansible.builtin.include_role", {}) for task in tasks_in(plays(ROOT / "playbooks" / name))]
    assert {"name": "quorum.kubernetes.load_balancer", "tasks_from": "balance"} in included


def test_no_play_is_duplicated() -> None:
    """Plays that several playbooks share are in playbooks/steps."""
    names = [play["name"] for playbook in PLAYBOOKS + STEPS for play in load(playbook) if IMPORT not in play]
    assert [name for name in names if names.count(name) > 1] == []


@pytest.mark.parametrize("playbook", PLAYBOOKS, ids=lambda path: path.name)
def test_an_inventory_without_hosts_is_an_error(playbook: Path, tmp_path: Path) -> None:
    """Ansible skips plays without hosts and exits with 0, which would look like success."""
    done = ansible_playbook(tmp_path, "-i", tmp_path, playbook, ANSIBLE_CONFIG=str(ROOT / "ansible.cfg"))
    assert done.returncode != 0
    assert f"E0119 {tmp_path}: has no hosts" in done.stdout + done.stderr


def test_plays_name_their_hosts() -> None:
    """An expression is for what no plan can know, such as the hosts from which the plan is made."""
    computed = [play["name"] for path in PLAYBOOKS + STEPS for play in load(path) if "{{" in play.get("hosts", "")]
    assert len(computed) <= 15, computed


@playbooks
def test_a_rollout_has_the_batches_and_safeguards_of_its_own_group(playbook: Path) -> None:
    for play in load(playbook):
        callers = (*play.get("roles", ()), *(task.get("vars", {}) for task in play.get("tasks", ())))
        steps = [one["rollout_step"] for one in callers if "rollout_step" in one]
        if steps or "batches" in str(play.get("serial")):
            is_harmless = play["name"] in ("Transfer the bundle", "Replace nginx-proxy")  # they restart no kubelet
            assert steps == ([] if is_harmless else [play["hosts"]]), play["name"]
        if steps:
            assert play["serial"] == 1 or f"'{play['hosts'].partition('{{')[0]}'" in play["serial"], play["name"]


def test_every_included_task_file_exists() -> None:
    """Ansible looks for it only when a host gets there."""
    missing = []
    for path in (*PLAYBOOKS, *STEPS, *ROOT.glob("roles/*/tasks/*.yml")):
        entries = [role for play in load(path) for role in play.get("roles", ()) if "rollout_role" in role]
        roles = [{"name": one["rollout_role"], "tasks_from": one["rollout_tasks"]} for one in entries]
        files = []
        for task in tasks_in(load(path)):
            roles += [task[key] for key in task if key.endswith(("import_role", "include_role"))]
            files += [path.with_name(task[key]) for key in task if key.endswith("_tasks") and "{{" not in task[key]]
        for role in (role for role in roles if "{{" not in str(role["name"]) + role.get("tasks_from", "")):
            files.append(
                ROOT / "roles" / role["name"].rpartition(".")[2] / f"tasks/{role.get('tasks_from', 'main')}.yml"
            )
        missing += [(path.name, file.name) for file in files if not file.exists()]
    assert missing == []


def test_every_private_variable_that_is_read_is_also_set() -> None:
    """Behind `default`, a missing one would silently turn its feature off."""
    text = "".join(path.read_text() for path in (*PLAYBOOKS, *STEPS, *ROOT.glob("roles/*/[dtv]*/*.*")))
    defined = set(re.findall(r"\b(__\w+):", text)) | set(re.findall(r"(?:register|loop_var|index_var): (__\w+)", text))
    assert set(re.findall(r"\b__[a-z]\w*[a-z]\b", text)) - defined == {"__quorum_recovery_timeout"}  # for tests


@pytest.mark.parametrize("option", ["--syntax-check", "--list-hosts"])
def test_only_the_users_missing_groups_are_reported_if_no_play_runs(option, tmp_path):
    wrapper = tmp_path / "site.yml"
    wrapper.write_text(f"- import_playbook: {ROOT}/playbooks/defrag.yml\n- hosts: mistake\n")
    done = ansible_playbook(tmp_path, "-i", ROOT / "inventory/sample/inventory.ini", option, wrapper)
    assert (done.returncode, re.findall(r"ignoring: (\w+)", done.stderr)) == (0, ["mistake"])
