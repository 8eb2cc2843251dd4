# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Handing over the virtual IP."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.host import failover
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner


def test_keepalived_starts_again_if_no_peer_takes_over() -> None:
    runner = FakeRunner().on("systemctl")
    with pytest.raises(QuorumError, match="E2805"):
        failover.leave(runner, lambda: "no route to host", timeout=0)
    assert [call.argv[1] for call in runner.calls] == ["stop", "start"]
