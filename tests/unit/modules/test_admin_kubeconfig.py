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
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.action import admin_kubeconfig as action
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki import kubeconfigs
from ansible_collections.quorum.kubernetes.plugins.module_utils._pki.x509 import ca_cert_hash
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

from tools.collection_link import ROOT


def authority() -> tuple[str, str]:
    """A new CA certificate in base64, and its hash."""
    key, name, now = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string("CN=kubernetes"), datetime.now(UTC)
    certificate = x509.CertificateBuilder(name, name, key.public_key(), 1, now, now).sign(key, None)
    pem = certificate.public_bytes(Encoding.PEM)
    return base64.b64encode(pem).decode(), ca_cert_hash(pem.decode())


(CA, CA_HASH), (OTHER_CA, OTHER_HASH) = authority(), authority()
HOST_KUBECONFIG = f"""\
clusters:
- cluster:
    certificate-authority-data: {CA}
    server: https://10.0.0.11:6443
users:
- user:
    client-certificate-data: Y2VydA==
    client-key-data: a2V5
"""
LOCAL_KUBECONFIG = HOST_KUBECONFIG.replace("10.0.0.11", "10.0.0.100")
FOREIGN = HOST_KUBECONFIG.replace(CA, OTHER_CA)


class Fetch(action.ActionModule):  # type: ignore[misc]  # Ansible has no types
    """The action, on a host whose admin.conf has this text, or is missing if None."""

    def __init__(self, arguments: dict[str, Any], content: str | None = HOST_KUBECONFIG, check: bool = False) -> None:
        self._task = SimpleNamespace(check_mode=check)
        self._connection = SimpleNamespace(_play_context=SimpleNamespace(no_log=False))
        self._arguments, self._content = arguments, content
        self.fetches = 0

    def validate_argument_spec(self, spec: dict[str, Any], **_rules: Any) -> tuple[None, dict[str, Any]]:
        defaults = {name: option.get("default") for name, option in spec.items()}
        return None, {**defaults, "server": "10.0.0.100:6443", **self._arguments}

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


@pytest.mark.parametrize("text", [FOREIGN, LOCAL_KUBECONFIG + FOREIGN, '{"clusters": [{"server": "https://a"}]}'])
def test_the_kubeconfig_of_another_cluster_is_neither_replaced_nor_deleted(tmp_path: Path, text: str) -> None:
    path = tmp_path / "config"
    path.write_text(text)
    arguments = {"path": str(path), "related_ca_hashes": [CA_HASH]}
    result = Fetch(arguments).perform({})
    assert (result["exists"], result["warnings"][0][:5]) == (False, "W0918")
    assert Fetch({**arguments, "state": "absent"}).perform({})["changed"] is False
    assert path.read_text() == text


def test_a_kubeconfig_with_a_retired_ca_is_replaced_and_deleted(tmp_path: Path) -> None:
    path = tmp_path / "config"
    arguments = {"path": str(path), "related_ca_hashes": [CA_HASH, OTHER_HASH]}
    path.write_text(FOREIGN)
    Fetch(arguments).perform({})
    assert [one.read_text() for one in tmp_path.glob("config*")] == [LOCAL_KUBECONFIG]
    for check in (True, False):
        assert Fetch({**arguments, "state": "absent"}, check=check).perform({})["changed"] is True
        assert path.exists() == check


def test_the_kubeconfig_of_an_earlier_cluster_at_this_endpoint_is_kept(tmp_path: Path) -> None:
    path, earlier = tmp_path / "config", LOCAL_KUBECONFIG.replace(CA, OTHER_CA)
    path.write_text(earlier)
    Fetch({"path": str(path)}).perform({})
    assert [one.read_text() for one in sorted(tmp_path.glob("config*"))] == [LOCAL_KUBECONFIG, earlier]


def git(directory: Path, *arguments: str) -> list[str]:
    return subprocess.run(["git", *arguments], cwd=directory, capture_output=True, text=True, check=True).stdout.split()


@pytest.mark.parametrize("exists", [False, True])
def test_git_ignores_the_kubeconfig(tmp_path: Path, exists: bool) -> None:
    path = tmp_path / "a [b].kubeconfig"
    (tmp_path / ".gitignore").write_text("own")
    (tmp_path / "own").touch()
    if exists:
        path.write_text(LOCAL_KUBECONFIG)
        path.chmod(0o600)
    for _run in range(2):
        Fetch({"path": str(path), "identity": kubeconfigs.identity(HOST_KUBECONFIG)}).perform({})
    git(tmp_path, "init")
    git(tmp_path, "add", "-A")
    assert git(tmp_path, "ls-files") == [".gitignore"]
    assert len((tmp_path / ".gitignore").read_text().splitlines()) == 2


def test_no_key_is_written_to_a_tracked_file(tmp_path: Path) -> None:
    path = tmp_path / "config"
    path.touch()
    git(tmp_path, "init")
    git(tmp_path, "add", "-A")
    assert (Fetch({"path": str(path)}).perform({})["exists"], path.read_text()) == (False, "")
    git(tmp_path, "rm", "--cached", "config")
    assert Fetch({"path": str(path)}).perform({}) == {"changed": True, "exists": True}
