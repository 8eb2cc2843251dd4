# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A crash loop is distinguished from a component that is waiting for a dependency."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._components import verification


@pytest.mark.parametrize(
    ("restarts", "exit_code", "reason", "expected"),
    [
        (0, 1, "unknown flag: --nonsense", False),
        (1, 1, "unknown flag: --nonsense", True),
        (2, 1, "listen tcp 0.0.0.0:6443: bind: address already in use", False),
        (2, 255, "Error creating leases: context deadline exceeded", False),
        (2, 137, "", False),
        (3, 1, "connection refused", True),
    ],
)
def test_a_crash_loop(restarts: int, exit_code: int, reason: str, expected: bool) -> None:
    assert verification.is_crash_loop(restarts, exit_code, reason) is expected
