"""Settings and fixtures of all unit tests."""

import gc
import hashlib
import os

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._host import files
from hypothesis import settings

# Hypothesis' own profile for CI has fixed seeds and no time limits.
settings.load_profile("ci")

# With Python's default, the garbage collector scans the objects of thousands of collected tests again and again.
gc.set_threshold(100_000)


def pytest_collection_modifyitems(items):
    """Start with the tests that wait for real timeouts, so that the linters use the CPU meanwhile."""
    items.sort(key=lambda item: item.path.parent.name not in ("actions", "output", "roles", "support"))


@pytest.fixture
def root_owns_files(monkeypatch):
    """Let an ordinary user test code that writes files for root."""
    monkeypatch.setattr(os, "chown", lambda *_arguments, **_options: None)
    monkeypatch.setattr(files, "_name_or_id", lambda _find, _number: "root")


@pytest.fixture
def quick_password_hash(monkeypatch):
    """Run PBKDF2 with a thousandth of its iterations."""
    real = hashlib.pbkdf2_hmac
    monkeypatch.setattr(hashlib, "pbkdf2_hmac", lambda name, key, salt, count: real(name, key, salt, count // 1000))
