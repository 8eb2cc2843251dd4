# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""With Ansible's defaults, no secret gets into the SSH user's home, into git, or into another cluster's file."""

import json
import sys

import pytest
from ansible_collections.quorum.kubernetes.tests.unit.modules.test_admin_kubeconfig import CA, OTHER_CA, git
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import run_plays

from bench.simulation import PLUGINS


def play(tmp_path, tasks, variables, *options, **settings):
    (tmp_path / "empty.cfg").touch()
    plays, hosts = [{"hosts": "all", "gather_facts": False, "tasks": tasks}], {"all": {"hosts": {"cp1": variables}}}
    settings |= {"ANSIBLE_CONFIG": str(tmp_path / "empty.cfg"), "ANSIBLE_CONNECTION_PLUGINS": str(PLUGINS)}
    return run_plays(plays, hosts, tmp_path, *options, **settings)


@pytest.mark.parametrize(
    ("variables", "settings", "is_pipelined"),
    [({}, {}, True), ({"ansible_pipelining": False}, {}, False), ({}, {"ANSIBLE_PIPELINING": "false"}, False)],
)
def test_modules_are_pipelined_unless_the_user_says_otherwise(tmp_path, variables, settings, is_pipelined):
    ssh = tmp_path / "ssh"
    ssh.write_text(f'#!/bin/sh\necho "$*" >>{tmp_path}/commands\necho \'{{"changed": false}}\'\n')
    ssh.chmod(0o700)
    variables = {"ansible_ssh_executable": str(ssh), "ansible_python_interpreter": "py", **variables}
    variables |= {"ansible_ssh_transfer_method": "piped", "ansible_remote_tmp": "/remote"}
    play(tmp_path, [{"quorum.kubernetes.sealed_files": {"paths": [], "passphrase": "x"}}], variables, **settings)
    assert ("/remote" not in (tmp_path / "commands").read_text()) == is_pipelined


def test_git_ignores_all_backups_of_a_cluster(tmp_path):
    (tmp_path / "site").mkdir()
    for name in ("a-20260101T000000Z.tar", "notes"):
        (tmp_path / "site" / name).touch()
    fetch = {"src": f"{tmp_path}/site/notes", "dest": f"{tmp_path}/site/a-20270101T000000Z.tar", "flat": True}
    variables = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    assert play(tmp_path, [{"quorum.kubernetes.builtin_fetch": fetch}], variables).returncode == 0
    git(tmp_path / "site", "init")
    git(tmp_path / "site", "add", "-A")
    assert git(tmp_path / "site", "ls-files") == [".gitignore", "notes"]


def test_a_loop_over_the_role_kubeconfig_and_the_files_of_two_clusters(tmp_path):
    def run(ca, server, **more):
        answer = {"changed": True, "report": [], "parts": {"certificate": "PEM", "ca": ca, "server": server}}
        (tmp_path / "all.json").write_text(json.dumps({"user_kubeconfig": answer}))
        task = {
            "include_role": {"name": "quorum.kubernetes.kubeconfig"},
            "vars": {"kube_user": "{{ item }}", "kube_user_role": "view", **more},
            "loop": ["ann", "bob"],
        }
        return play(tmp_path, [task], {"ansible_connection": "simulated", "simulated_answers": str(tmp_path)})

    def files():
        return {path.name.partition("@")[0]: path.read_text() for path in tmp_path.glob("*.kubeconfig")}

    (tmp_path / "cp1.json").write_text("{}")
    assert run(CA, "https://a").returncode == 0
    issued = files()
    assert issued.keys() == {"ann", "bob"}
    assert "E2654" in run(OTHER_CA, "https://b").stdout
    assert run(OTHER_CA, "https://b", kube_user_revoke=True).returncode == 0
    assert files() == issued
    assert run(OTHER_CA, "https://a").returncode == 0  # after a rotation
    assert OTHER_CA in files()["ann"]
    git(tmp_path, "init")
    git(tmp_path, "add", "--force", "ann@kubernetes.kubeconfig")
    assert "E0924" in run(OTHER_CA, "https://a").stdout
