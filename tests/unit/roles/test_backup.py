# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A backup has external etcd's CA key from whichever host holds it. Upgrade snapshots are stored separately."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup.sealed import MINIMUM_LENGTH
from ansible_collections.quorum.kubernetes.tests.unit.project.project import load, tasks_in
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays, write_plays
from ansible_collections.quorum.kubernetes.tests.unit.roles.rendering import render

from tools.collection_link import COLLECTIONS, ROOT

KEY = "/etc/etcd/pki/ca.key"
SUDO = '#!/bin/sh\nwhile [ "$1" != /bin/sh ]; do shift; done\nexec "$@"\n'
LARGE = 150 * 1024 * 1024
# Runs a command and prints its peak memory in bytes. The peak of a direct child would include pytest's own memory.
PEAK_MEMORY = """
import resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024)
"""


@pytest.mark.parametrize(("etcd1", "etcd2", "enough"), [([KEY], [], True), ([], [KEY], True), ([], [], False)])
def test_without_the_key_of_the_ca_nothing_is_backed_up(etcd1: list[str], etcd2: list[str], enough: bool) -> None:
    (asked,) = [
        task for task in tasks_in(load(ROOT / "roles/backup/tasks/seal.yml")) if "ansible.builtin.assert" in task
    ]
    sealed = {"etcd1": etcd1, "etcd2": etcd2}
    found = {
        host: {"__backup_ca_archive": {"paths": ["/etc/etcd/pki/ca.crt", *paths]}} for host, paths in sealed.items()
    }
    scope = {"hostvars": found | {"etcd3": {}}, "ansible_play_hosts": list(found)}
    assert render("backup", asked["ansible.builtin.assert"]["that"], **scope) is enough


@pytest.mark.parametrize(
    ("passphrase", "problem"),
    [
        ("", "is not set"),
        ("x" * (MINIMUM_LENGTH - 1), "is too short"),
        ("x" * MINIMUM_LENGTH + "\n", "is too short or has a line break"),
        ("x" * MINIMUM_LENGTH, ""),
        (10**MINIMUM_LENGTH, ""),
    ],
)
def test_an_unusable_passphrase_stops_the_backup_before_its_first_change(tmp_path, passphrase, problem):
    role = {"role": "quorum.kubernetes.backup", "vars": {"kube_backup_passphrase": passphrase}}
    play = {"hosts": "cp1", "gather_facts": False, "roles": [role]}
    variables = {"ansible_connection": "trace", "kube_version": "1.37.3"}
    plugins = {"ANSIBLE_CONNECTION_PLUGINS": str(ROOT / "tests/unit/fakes/connection")}
    done = run_plays([play], {"all": {"hosts": {"cp1": variables}}}, tmp_path, "-v", **plugins)
    output = done.stdout + done.stderr
    assert (f"in the environment, {problem}" in output) == bool(problem), output
    assert tmp_path.joinpath("a-connection-was-tried").exists() != bool(problem), output
    assert "xxxx" not in output


def test_upgrade_snapshots_are_kept_apart_from_scheduled_ones() -> None:
    """The timer prunes its directory, and may take a snapshot at the same time."""
    given = {"kube_backup_directory": "/backups", "kube_version": "1.37.1"}
    timer = render("backup", "kube_backup_directory", **given)
    assert render("upgrade", "upgrade_snapshot_directory", **given).startswith(f"{timer}/")


def test_a_large_backup_is_not_read_into_memory_even_with_global_become(tmp_path: Path) -> None:
    """The inventory's `ansible_become` overrides a task's `become`."""
    backup, sudo, fetched = tmp_path / "host" / "kubernetes.tar", tmp_path / "sudo", tmp_path / "fetched"
    backup.parent.mkdir()
    with backup.open("wb") as file:
        file.truncate(LARGE)
    sudo.write_text(SUDO)
    sudo.chmod(0o700)
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    root = {"ansible_become": True, "ansible_become_exe": str(sudo)}
    made = {"__backup_result": {"path": str(backup)}, "backup_fetch_directory": str(fetched)}
    tasks = load(ROOT / "roles/backup/tasks/fetch.yml")
    play = {"hosts": "cp1", "gather_facts": False, "become": True, "vars": made, "tasks": tasks}
    inventory = {"all": {"hosts": {"cp1": {}}, "vars": here | root}}
    playbook = [Path(sys.executable).with_name("ansible-playbook"), *write_plays([play], inventory, tmp_path)]
    argv = [sys.executable, "-c", PEAK_MEMORY, *playbook]
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)}
    done = subprocess.run(argv, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, done.stdout
    assert os.path.getsize(fetched / backup.name) == LARGE
    assert int(done.stdout.split()[-1]) < LARGE
