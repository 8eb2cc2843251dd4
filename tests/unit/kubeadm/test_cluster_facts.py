# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Querying a control plane's local API server and etcd, including when they are unreachable."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import cluster_facts, host_state
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeClock
from ansible_collections.quorum.kubernetes.tests.unit.pki.test_x509 import EC

MEMBERS = (
    {"name": "cp1", "peer_urls": ["https://10.0.0.11:2380"], "is_learner": False},
    {"name": "cp2", "peer_urls": ["https://10.0.0.12:2380"], "is_learner": True},
    {"name": "", "peer_urls": ["https://[fd00::3]:2380"], "is_learner": False},
)


@pytest.mark.parametrize(
    ("name", "address", "member"),
    [
        ("cp1", "10.0.0.11", host_state.MEMBER_VOTER),
        ("cp2", "10.0.0.12", host_state.MEMBER_LEARNER),
        ("cp3", "fd00::3", host_state.MEMBER_UNSTARTED),
        ("cp4", "10.0.0.1", host_state.MEMBER_ABSENT),
    ],
)
def test_this_hosts_member(name: str, address: str, member: str) -> None:
    assert cluster_facts.local_membership(list(MEMBERS), name, address) == member


def test_without_a_response_the_member_is_unknown() -> None:
    assert cluster_facts.local_membership([], "cp1", "10.0.0.11") == host_state.MEMBER_UNKNOWN


def test_the_wait_for_a_starting_api_server_is_bounded() -> None:
    clock, answers = FakeClock(), iter(["refused", "refused", ""])
    assert cluster_facts.await_api(lambda: next(answers), 10, clock, clock.sleep)
    assert not cluster_facts.await_api(lambda: "refused", 2, clock, clock.sleep)
    assert sum(clock.slept) == pytest.approx(3.0)


def test_a_refused_connection_is_a_reason(tmp_path: Path) -> None:
    path = tmp_path / "ca.crt"
    path.write_text(EC)
    assert "refused" in cluster_facts.readyz("127.0.0.1", "1", str(path))
    assert cluster_facts.readyz("127.0.0.1", "1", str(tmp_path / "none"))
