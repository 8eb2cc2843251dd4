# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Secrets are patched directly, and kubectl repeats only what failed. tests/etcd/test_write_budget.py has the quota."""

from __future__ import annotations

import ssl

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption import rewrite
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

NAMES = [f"default/s{number}" for number in range(50)]
UNAVAILABLE = Result(1, "", 'failed calling webhook "w": connection refused')


@pytest.fixture(autouse=True)
def sent(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The direct requests, of which one fails."""
    names: list[str] = []

    def send(_https: object, name: str) -> bool:
        names.append(name)
        return name != "default/s7"

    monkeypatch.setattr(rewrite, "_send", send)
    monkeypatch.setattr(rewrite, "load_kubeconfig", lambda _text: ("", ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)))
    monkeypatch.setattr("time.sleep", lambda _seconds: None)
    return names


def patch(*results: Result) -> int:
    runner = FakeRunner().on("patch", *results)
    rewrite.Patcher(kubectl_of(runner), "https://api.invalid", "", 300).patch(NAMES)
    return len(runner.lines())


@pytest.mark.parametrize(
    "results", [[Result(0)], [UNAVAILABLE, Result(0)], [Result(1, "", "Error from server (NotFound): not found")]]
)
def test_transient_errors_and_deleted_secrets_are_tolerated(sent: list[str], results: list[Result]) -> None:
    assert patch(*results) == len(results)
    assert sorted(sent) == sorted(NAMES)


@pytest.mark.parametrize("stderr", ['admission webhook "w" denied the request: no', "policy 'w' denied request: no"])
def test_a_denial_is_not_retried(stderr: str) -> None:
    with pytest.raises(QuorumError, match=r"E2592 .*default/s7.* w: no"):
        patch(Result(1, "", stderr), Result(0))
