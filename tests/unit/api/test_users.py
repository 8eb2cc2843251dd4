# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Grants and signing failures. tests/control_plane issues real certificates."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._api import users
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner, kubectl_of

GRANT = users.Grant("quorum-user:alice:01", "view", "", 600, 1000)


def test_grant_is_replaced_after_half_of_its_lifetime() -> None:
    assert [GRANT.satisfies(GRANT, now) for now in (699, 700)] == [True, False]


def test_binding_without_annotations_is_not_expired() -> None:
    assert not users.grant_of({"metadata": {"name": GRANT.username}, "roleRef": {"name": "view"}}).has_expired(1e10)


def test_unsigned_request_is_deleted() -> None:
    runner = FakeRunner().on("kubectl")
    with pytest.raises(QuorumError, match="E2653"):
        users.sign(kubectl_of(runner), GRANT, "request", 0)
    assert f"delete csr {GRANT.username}" in runner.lines()[-1]
