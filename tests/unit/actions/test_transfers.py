# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Backups travel in both directions wherever modules run. `ssh` is a script that prints a greeting, as .bashrc may."""

from __future__ import annotations

import os
import sys

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._actions.transfers import PIECE_BYTES
from ansible_collections.quorum.kubernetes.tests.unit.roles.playing import write_plays

from tests.support.runs.forkserver import ansible_playbook

SSH = """#!/bin/sh
for command; do :; done
echo Welcome
case "$*" in *" failing "*"skip=1"*) echo 'dd: Input/output error' >&2; exit 1;; esac
exec sh -c "$command"
"""
SFTP = "#!/bin/sh\necho 'Received message too long 1466264675' >&2\nexit 255\n"


@pytest.fixture
def transfer(tmp_path):
    """Copy a file to the host and fetch it again."""
    variables = {"ansible_python_interpreter": sys.executable, "ansible_remote_tmp": f"{tmp_path}/remote"}
    for name, script in {"ssh": SSH, "sftp": SFTP, "scp": SFTP}.items():
        (tmp_path / name).write_text(script)
        (tmp_path / name).chmod(0o700)
        variables[f"ansible_{name}_executable"] = f"{tmp_path}/{name}"
    tasks = [
        {"quorum.kubernetes.builtin_copy": {"src": f"{tmp_path}/backup", "dest": f"{tmp_path}/uploaded"}},
        {
            "quorum.kubernetes.builtin_fetch": {
                "src": f"{tmp_path}/uploaded",
                "dest": f"{tmp_path}/fetched",
                "flat": True,
            }
        },
    ]

    def run(content, host="cp1", **more):
        (tmp_path / "backup").write_bytes(content)
        play = {"hosts": "all", "gather_facts": False, "tasks": tasks}
        files = write_plays([play], {"all": {"hosts": {host: variables | more}}}, tmp_path)
        return ansible_playbook(tmp_path, *files, ANSIBLE_PIPELINING="true")

    return run


@pytest.mark.parametrize(
    ("size", "variables"),
    [
        (PIECE_BYTES + 1, {}),
        (PIECE_BYTES, {"ansible_ssh_transfer_method": "piped"}),
        (100, {"ansible_ssh_transfer_method": "scp"}),
        (100, {"ansible_remote_tmp": "/dev/null/tmp"}),
    ],
)
def test_a_file_arrives_unchanged(transfer, tmp_path, size, variables):
    content = os.urandom(size)
    done = transfer(content, **variables)
    assert (done.returncode, "WARNING" in done.stderr) == (0, False), done.stdout + done.stderr
    is_same = (tmp_path / "fetched").read_bytes() == content
    assert (is_same, (tmp_path / "fetched").stat().st_mode & 0o777) == (True, 0o600)


def test_a_failed_download_leaves_no_file(transfer, tmp_path):
    done = transfer(bytes(PIECE_BYTES + 1), "failing")
    assert ("E2985" in done.stdout, (tmp_path / "fetched").exists()) == (True, False), done.stdout
