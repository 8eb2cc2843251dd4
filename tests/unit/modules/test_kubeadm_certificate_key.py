# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_certificate_key: passing the key only in a private file."""

from __future__ import annotations

import json
import os
import stat
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_certificate_key
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of


def test_key_is_passed_in_a_private_file_with_the_stored_configuration(tmp_path: Path) -> None:
    seen: dict[str, Any] = {}

    def upload(argv: list[str], stdin: str | None) -> Result:
        path = next(word for word in argv if word.startswith("--config=")).partition("=")[2]
        seen.update(text=Path(path).read_text(), mode=stat.S_IMODE(os.stat(path).st_mode), path=path)
        return Result(0)

    stored = json.dumps({"data": {"ClusterConfiguration": "kind: ClusterConfiguration\n"}})
    runner = FakeRunner().on("get configmap kubeadm-config", Result(0, stored)).on("kubeadm init phase", upload)
    disk = Host(tmp_path / "root").control_plane().disk
    key = kubeadm_certificate_key.upload(runner, kubectl_of(runner), disk, "/k", str(tmp_path / "run"))
    first, second = seen["text"].split("---\n")
    assert json.loads(first)["certificateKey"] == key
    assert json.loads(first)["localAPIEndpoint"] == {"advertiseAddress": "10.0.0.11", "bindPort": 6443}
    assert second == "kind: ClusterConfiguration\n"
    assert seen["mode"] == 0o600 and not os.path.exists(seen["path"])
    assert key not in " ".join(runner.lines()) and len(key) == 64


def test_error_does_not_reveal_the_key(tmp_path: Path) -> None:
    stored = json.dumps({"data": {"ClusterConfiguration": "x: 1\n"}})
    runner = FakeRunner().on("get configmap", Result(0, stored))
    runner.on("kubeadm", Result(1, "", "error: cannot use " + "a" * 64))
    with pytest.raises(QuorumError, match=r"E2156 .*cannot use <hidden>"):
        kubeadm_certificate_key.upload(runner, kubectl_of(runner), Host(tmp_path).disk, "/k", str(tmp_path))


def test_non_kubeadm_cluster_is_refused(tmp_path: Path) -> None:
    missing = Result(1, "", 'Error from server (NotFound): configmaps "kubeadm-config" not found')
    runner = FakeRunner().on("get configmap", missing)
    with pytest.raises(QuorumError, match=r"E2155"):
        kubeadm_certificate_key.upload(runner, kubectl_of(runner), Host(tmp_path).disk, "/k", str(tmp_path))
