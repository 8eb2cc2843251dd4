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


def test_every_group_of_a_play_has_a_definition_that_a_search_finds() -> None:
    used = re.findall(r"groups\['(quorum_\w+)'\]", "".join(path.read_text() for path in PLAYBOOKS + STEPS))
    sources = [*ROOT.glob("plugins/**/*.py"), *ROOT.glob("roles/*/*/*.yml")]
    defined = re.findall(r"(?<!groups\[')\bquorum_\w+", "".join(path.read_text() for path in sources))
    assert sorted(set(used).difference(defined)) == []
