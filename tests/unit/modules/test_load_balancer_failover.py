# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Only the holder of the virtual IP reports a change."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.modules import load_balancer_failover as module
from ansible_collections.quorum.kubernetes.tests.unit.network.test_failover import load_balancer, verbs, with_address


@pytest.mark.parametrize(("assigned", "moved"), [("10.0.0.10", ["10.0.0.10:8443"]), ("10.0.0.11", [])])
def test_check_mode_predicts_the_move(tmp_path, monkeypatch, assigned, moved):
    runner = with_address(assigned)
    monkeypatch.setattr(module, "SubprocessRunner", lambda: runner)
    monkeypatch.setattr(module, "Disk", lambda: load_balancer(tmp_path))
    monkeypatch.setattr(module.probes, "api_ready", lambda _: "")
    result = module.run(["10.0.0.12:8443"], check_mode=True)
    assert (result["changed"], result["moved"], verbs(runner)) == (bool(moved), moved, [])
