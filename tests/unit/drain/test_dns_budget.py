# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The collection's budget for CoreDNS delays a drain, but only an administrator's budget can make it fail."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._drain import dns_budget
from ansible_collections.quorum.kubernetes.tests.unit.drain.test_drainer import TOO_MANY, FakeNode
from ansible_collections.quorum.kubernetes.tests.unit.fakes.objects import budget, items, pod

OWN = budget("own", {"matchLabels": dns_budget.POD_LABELS}, namespace="kube-system")
UNSCHEDULABLE = {"status": {"conditions": [{"type": "PodScheduled", "reason": "Unschedulable"}]}}


def blocked_node(replacement, *budgets):
    host = FakeNode(pod("dns", namespace="kube-system", labels=dns_budget.POD_LABELS))
    host.budgets = list(budgets)
    host.runner.on("kubectl create --raw -f", TOO_MANY).on("get pods", items(replacement))
    host.runner.on("delete pod dns", lambda *_unused: host.pods.clear() or Result(0))
    host.runner.on("delete quorum-coredns", lambda *_unused: host.budgets.remove(dns_budget.MANIFEST) or Result(0))
    return host


@pytest.mark.parametrize(("replacement", "timeout", "waits"), [(UNSCHEDULABLE, 300, 0), ({}, 300, 60), ({}, 40, 10)])
def test_the_drain_waits_only_while_a_replacement_may_start(replacement, timeout, waits):
    host = blocked_node(replacement, dns_budget.MANIFEST)
    assert host.drainer().preview()[2] == []
    assert host.drainer(timeout).drain() == ["kube-system/dns"]
    assert waits <= sum(host.clock.slept) <= waits + 10


@pytest.mark.parametrize("budgets", [[OWN], [OWN, dns_budget.MANIFEST]])
def test_an_administrators_budget_takes_precedence(budgets):
    host = blocked_node(UNSCHEDULABLE, *budgets)
    with pytest.raises(QuorumError, match="E2502"):
        host.drainer().drain()
    assert host.budgets == [OWN]
