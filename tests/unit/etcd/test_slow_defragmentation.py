# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A defragmentation that fails after minutes points to the liveness probe."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.defragmentation import Defragmenter
from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd.membership import Membership
from ansible_collections.quorum.kubernetes.tests.unit.fakes.etcd import FakeEtcd


@pytest.mark.parametrize(("seconds", "names_probe"), [(1, False), (150, True)])
def test_only_a_late_failure_names_the_probe(seconds: int, names_probe: bool) -> None:
    etcd = FakeEtcd("a", "b", "c")
    etcd.unanswered.append(False)
    membership = Membership(etcd, etcd.endpoints, clock=lambda: 0 if etcd.unanswered else seconds)
    with pytest.raises(QuorumError, match="E2301") as error:
        Defragmenter(membership).defragment("b")
    assert ("liveness probe" in error.value.fix) is names_probe
