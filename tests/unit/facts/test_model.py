# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""What a host answered reads as a record; what is missing or of another form reads as empty."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils.plan import facts
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import NOW, bare

ADDRESSES = [{"interface": "eth0", "address": "fd00::1", "prefix": 64, "mtu": 1500}]


def test_a_host_without_any_answer_reads_as_empty() -> None:
    assert facts.read({}) == facts.Facts()
    assert facts.read({"epoch": NOW}).epoch == NOW


def test_a_host_is_read_as_it_was_found() -> None:
    found = facts.read({**bare("w1", "10.0.0.21"), "addresses": ADDRESSES, "ports": {"22": {"process": "sshd"}}})
    assert (found.hostname, found.os_version, found.memory_mib, found.state) == ("w1", "12", 7900, facts.NONE)
    assert (found.ports["22"]["process"], found.disk["/var/lib/etcd"]["total_mib"]) == ("sshd", 50000)
    assert found.interface_of("FD00:0::1") == facts.Address("eth0", "fd00::1", 64, 1500)
    assert found.interface_of("fd00::2") is None


@pytest.mark.parametrize(
    "answer",
    [
        {"cpus": True},
        {"memory_mib": "7900"},
        {"addresses": "10.0.0.1"},
        {"kubeadm": ["none"]},
        {"kubeadm": {"role": "x"}},
    ],
    ids=str,
)
def test_an_answer_of_another_form_counts_as_none(answer: dict[str, object]) -> None:
    assert facts.read(answer) == facts.Facts()
