# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Failures that take minutes with a real restic. tests/etcd/test_repository.py has the others."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._backup import remote_backups, restic
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

REPOSITORY = restic.Repository("rest:https://backup.example.com/", "x" * 12)


@pytest.mark.parametrize(
    "result",
    [
        Result(0, "", "unable to remove <snapshot/be67831825> from the repository"),
        Result(1, "", "unable to create lock in backend: repository is already locked by PID 7 on cp2"),
    ],
)
def test_denied_deletion_and_lasting_lock_are_errors(result: Result, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(restic, "LOCK_SECONDS", -1)
    with pytest.raises(QuorumError, match="E2369"):
        restic.Restic(FakeRunner().on("forget", result), REPOSITORY).write(["forget"], "E2369")


def test_retention_is_skipped_while_another_host_uploads(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(restic, "LOCK_SECONDS", -1)
    monkeypatch.setattr(restic, "RETRY_SECONDS", 0)
    runner = FakeRunner().on("forget", Result(1, "", "repository is already locked")).on("unlock", Result(0))
    runner.on("snapshots", Result(0, "[]"))
    repository = restic.Repository(REPOSITORY.url, REPOSITORY.password, keep={"last": 1})
    assert remote_backups.apply_retention(restic.Restic(runner, repository), "k8s", ["ca"]) is False


def test_unreadable_repository_is_not_created_again() -> None:
    runner = FakeRunner().on("cat config", Result(1, "", "Fatal: unable to open config file: Stat: Access Denied."))
    with pytest.raises(QuorumError, match="E2367"):
        restic.Restic(runner, REPOSITORY).initialize()
    assert len(runner.lines()) == 1


@pytest.mark.parametrize(
    "text", ["", "[]", '{"keep": 3}', '{"url": "rest:https://me:hunter2@example.com/", "password": "123456789012"}']
)
def test_invalid_settings_are_refused_without_their_values(text: str) -> None:
    with pytest.raises(QuorumError, match=r"E2371 (?!.*hunter2)"):
        restic.Repository.from_json(text)


@pytest.mark.parametrize(
    ("keep", "flags"),
    [
        ({"hourly": 0, "daily": "7", "weekly": None}, ["--keep-daily=7"]),
        ({"monthly": -1, "yearly": "unlimited"}, ["--keep-monthly=2147483647", "--keep-yearly=2147483647"]),
    ],
)
def test_unused_and_unlimited_retention_periods(keep: dict[str, int], flags: list[str]) -> None:
    repository = restic.Repository(REPOSITORY.url, REPOSITORY.password, keep=keep)
    assert restic.Repository.from_json(repository.to_json()).retention_flags() == flags
