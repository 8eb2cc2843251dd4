# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Test kubeadm_token: token lifetime, secrecy, and deleting only managed tokens."""

from __future__ import annotations

import base64
import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import paths
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.modules import kubeadm_token
from ansible_collections.quorum.kubernetes.tests.unit.fakes.host import Host
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import EC, PINS

PARAMS: dict[str, Any] = {"state": "present", "ttl": "30m", "description": "run-7", "token_id": None}


def create(root: Path, runner: FakeRunner, check: bool = False, **more: Any) -> dict[str, Any]:
    disk = Host(root).write(paths.CA_CERTIFICATE, EC).disk
    return kubeadm_token.create(kubectl_of(runner), disk, {**PARAMS, **more}, check, now=1795917197.9)


def test_token_is_passed_on_stdin_and_returned_with_the_ca_hash(tmp_path: Path) -> None:
    runner = FakeRunner().on("apply --server-side")
    result = create(tmp_path, runner)
    token_id, secret = result["token"].split(".")
    stored = json.loads(runner.calls[0].stdin or "")
    assert stored["metadata"] == {"name": f"bootstrap-token-{token_id}", "namespace": "kube-system"}
    assert stored["stringData"] == {
        "token-id": token_id,
        "token-secret": secret,
        "expiration": "2026-11-29T02:23:17Z",
        "description": "quorum.kubernetes run-7",
        "usage-bootstrap-authentication": "true",
        "usage-bootstrap-signing": "true",
        "auth-extra-groups": "system:bootstrappers:kubeadm:default-node-token",
    }
    assert secret not in " ".join(runner.lines())
    assert (result["token_id"], result["ca_cert_hash"]) == (token_id, f"sha256:{PINS[EC]}")


def test_check_mode_creates_no_token(tmp_path: Path) -> None:
    runner = FakeRunner()
    assert "token" not in create(tmp_path, runner, check=True)
    assert runner.calls == []


@pytest.mark.parametrize("ttl", ["31m", "0s", "24h", "1801s", "", "-5m"])
def test_ttl_is_limited_to_30_minutes(tmp_path: Path, ttl: str) -> None:
    with pytest.raises(QuorumError, match=r"E2153"):
        create(tmp_path, FakeRunner(), ttl=ttl)


def test_cleanup_finds_managed_tokens_without_reading_secrets() -> None:
    def line(name: str, description: str) -> str:
        return f"bootstrap-token-{name}\t{base64.b64encode(description.encode()).decode()}\n"

    listed = (
        line("aaaaaa", "quorum.kubernetes run-1")
        + line("bbbbbb", "quorum.kubernetes init")
        + line("cccccc", "Proxy for managing TTL for the kubeadm-certs secret")
        + line("dddddd", "of an administrator: quorum.kubernetes")
        + "bootstrap-token-eeeeee\t\n"
    )
    runner = FakeRunner().on("get secrets", Result(0, listed)).on("delete")
    runner.on("get secret kubeadm-certs", Result(0, "secret/kubeadm-certs\n"))
    params = dict(PARAMS, state="cleanup")
    result = kubeadm_token.delete(kubectl_of(runner), params, False)
    assert result == {"changed": True, "deleted": ["aaaaaa", "bbbbbb", "cccccc"]}
    deleted = [line for line in runner.lines() if " delete " in line]
    assert "bootstrap-token-aaaaaa bootstrap-token-bbbbbb bootstrap-token-cccccc" in deleted[0]
    assert "secret kubeadm-certs" in deleted[1]
    assert not [line for line in runner.lines() if "-o json " in line or line.endswith("-o json")]


@pytest.mark.parametrize(("state", "changed"), [("cleanup", True), ("absent", False)])
def test_without_a_cluster_check_mode_expects_the_token_of_init(tmp_path: Path, state: str, changed: bool) -> None:
    params = dict(PARAMS, state=state, kubeconfig=str(tmp_path / "admin.conf"))
    result = kubeadm_token.delete(kubectl_of(FakeRunner()), params, True)
    assert result == {"changed": changed, "deleted": []}


def test_cleanup_without_tokens_changes_nothing() -> None:
    runner = FakeRunner().on("get secrets", Result(0)).on("get secret kubeadm-certs", Result(0))
    result = kubeadm_token.delete(kubectl_of(runner), dict(PARAMS, state="cleanup"), False)
    assert result == {"changed": False, "deleted": []}


@pytest.mark.parametrize(
    ("token_id", "known", "deleted"), [("abcdef", True, ["abcdef"]), ("abcdef", False, []), ("", True, [])]
)
def test_absent(token_id: str, known: bool, deleted: list[str]) -> None:
    runner = FakeRunner().on("get secret", Result(0, "secret/x\n" if known else "")).on("delete")
    params = dict(PARAMS, state="absent", token_id=token_id)
    assert kubeadm_token.delete(kubectl_of(runner), params, False)["deleted"] == deleted
