"""Fixtures for the tests in this directory."""

import pytest


@pytest.fixture(autouse=True)
def here(monkeypatch: pytest.MonkeyPatch) -> None:
    """Restore the working directory after the test, because Ansible reads inventories relative to it."""
    monkeypatch.chdir(".")
