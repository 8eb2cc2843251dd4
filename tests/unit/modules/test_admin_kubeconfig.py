# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test admin_kubeconfig: fetching the admin kubeconfig only when it is outdated, with private permissions."""

from __future__ import annotations

import base64
import json
import os
import subprocess
import sys
from contextlib import nullcontext
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.action import admin_kubeconfig as action
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs

from tools.collection_link import ROOT

HOST_KUBECONFIG = """\
clusters:
- cluster:
    certificate-authority-data: Y2E=
    server: https://10.0.0.11:6443
users:
- user:
    client-certificate-data: Y2VydA==
    client-key-data: a2V5
"""
LOCAL_KUBECONFIG = HOST_KUBECONFIG.replace("10.0.0.11", "10.0.0.100")


class Fetch(action.ActionModule):  # type: ignore[misc]  # Ansible has no types
    """The action, on a host whose admin.conf has this text, or is missing if None."""

    def __init__(self, arguments: dict[str, Any], content: str | None = HOST_KUBECONFIG, check: bool = False) -> None:
        self._task = SimpleNamespace(check_mode=check)
        self._connection = SimpleNamespace(_play_context=SimpleNamespace(no_log=False))
        self._arguments, self._content = arguments, content
        self.fetches = 0

    def validate_argument_spec(self, _spec: dict[str, Any]) -> tuple[None, dict[str, Any]]:
        return None, {"server": "10.0.0.100:6443", "identity": "", **self._arguments}

    def _execute_module(self, *_arguments: Any, **_unused: Any) -> dict[str, Any]:
        assert self._connection._play_context.no_log, "-vvv would show the key"
        self.fetches += 1
        if self._content is None:
            return {"failed": True, "msg": "file not found"}
        return {"content": base64.b64encode(self._content.encode()).decode()}


@pytest.fixture(autouse=True)
def _base(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Fetch, "watched", lambda *_unused: nullcontext())


def test_copy_has_the_endpoint_and_private_mode(tmp_path: Path) -> None:
    path = tmp_path / "cluster.kubeconfig"
    result = Fetch({"path": str(path)}).perform({})
    assert result == {"changed": True, "exists": True}
    assert (path.read_text(), path.stat().st_mode & 0o777) == (LOCAL_KUBECONFIG, 0o600)
    assert Fetch({"path": str(path)}).perform({})["changed"] is False


@pytest.mark.parametrize(
    ("text", "mode", "identity", "fetches", "changed"),
    [
        (LOCAL_KUBECONFIG, 0o600, HOST_KUBECONFIG, 0, False),
        (LOCAL_KUBECONFIG, 0o644, HOST_KUBECONFIG, 1, True),
        (HOST_KUBECONFIG, 0o600, HOST_KUBECONFIG, 1, True),
        (LOCAL_KUBECONFIG, 0o600, HOST_KUBECONFIG.replace("Y2VydA", "bmV3"), 1, False),
        (LOCAL_KUBECONFIG, 0o600, "", 1, False),
    ],
    ids=["right", "readable for others", "other endpoint", "other certificate", "not known"],
)
def test_fetch_is_skipped_only_for_an_up_to_date_copy(
    tmp_path: Path, text: str, mode: int, identity: str, fetches: int, changed: bool
) -> None:
    path = tmp_path / "cluster.kubeconfig"
    path.write_text(text)
    path.chmod(mode)
    fetch = Fetch({"path": str(path), "identity": kubeconfigs.identity(identity)})
    assert fetch.perform({})["changed"] is changed
    assert (fetch.fetches, path.read_text(), path.stat().st_mode & 0o777) == (fetches, LOCAL_KUBECONFIG, 0o600)


def test_verbose_output_of_the_ssh_connection_does_not_have_the_key(tmp_path: Path) -> None:
    ssh, path, content = tmp_path / "ssh", tmp_path / "kubeconfig", base64.b64encode(HOST_KUBECONFIG.encode()).decode()
    ssh.write_text(f"#!/bin/sh\ncat >/dev/null\necho '{json.dumps({'content': content})}'\n")
    ssh.chmod(0o755)
    argv = [sys.executable, "-m", "ansible", "adhoc", "-vvv", "-icp1,", "cp1", "-mquorum.kubernetes.admin_kubeconfig"]
    argv += [f"-apath={path} server=10.0.0.100:6443", f"-eansible_ssh_executable={ssh} ansible_python_interpreter=py"]
    environment = {**os.environ, "HOME": str(tmp_path), "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")}
    done = subprocess.run(argv, env=environment, input="", capture_output=True, text=True, check=True)
    assert path.read_text() == LOCAL_KUBECONFIG
    assert content not in done.stdout + done.stderr


def test_identity_does_not_reveal_the_key() -> None:
    assert kubeconfigs.identity(HOST_KUBECONFIG) == kubeconfigs.identity(HOST_KUBECONFIG.replace("a2V5", "b3RoZXI="))


def test_unwritable_copy_gives_a_one_line_error(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    result = Fetch({"path": str(tmp_path / "file" / "new" / "cluster.kubeconfig")}).perform({})
    assert result["failed"] is True
    assert result["msg"].endswith("Not a directory. Fix: make its directory writable, or choose another path")


def test_check_mode_writes_nothing_and_needs_no_cluster(tmp_path: Path) -> None:
    path = tmp_path / "cluster.kubeconfig"
    assert Fetch({"path": str(path)}, check=True).perform({}) == {"changed": True, "exists": True}
    assert Fetch({"path": str(path)}, None, check=True).perform({}) == {"changed": True, "exists": False}
    assert not path.exists()
    assert Fetch({"path": str(path)}, None).perform({})["failed"] is True
