# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Credentials are found by the name of their key, and nothing else is."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory import credentials


@pytest.mark.parametrize(
    "value",
    [
        {"auth": {"username": "me", "password": "hunter2"}},
        {"auth": {"auth": "hunter2"}},
        [{"header": {"Authorization": ["hunter2"]}}],
        {"identitytoken": "hunter2"},
        [{"name": "AWS_SECRET_ACCESS_KEY", "value": "hunter2"}],
    ],
    ids=repr,
)
def test_a_credential_is_found_and_masked(value: object) -> None:
    assert list(credentials.find(value)) == ["hunter2"]
    assert str(credentials.masked(value)) == str(value).replace("hunter2", credentials.HIDDEN)


@pytest.mark.parametrize(
    "value",
    [
        {"authorization": {"mode": "Webhook"}},
        {"authorization": "Webhook"},
        [{"name": "enable-bootstrap-token-auth", "value": "true"}],
        {"secret": False, "password": None},
        "https://auth:5000/token",
    ],
    ids=repr,
)
def test_other_values_stay(value: object) -> None:
    assert list(credentials.find(value)) == []
    assert credentials.masked(value) == value
