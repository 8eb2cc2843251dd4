# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The JSON of kubeadm_info becomes typed facts, and facts that are missing are unknown."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.model import Address, Flannel, HostFacts
from ansible_collections.quorum.kubernetes.plugins.module_utils._facts.records import NOT_REPORTED, Unknown
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import NOW, bare

ADDRESSES = [{"interface": "eth0", "address": "fd00::1", "prefix": 64, "mtu": 1500}]


def test_missing_facts_are_unknown() -> None:
    assert HostFacts.from_json({}) == HostFacts()
    facts = HostFacts.from_json({"epoch": NOW, "ports": None, "failed": {"ports": "timed out", "machine": "denied"}})
    assert (facts.epoch, facts.disk) == (NOW, NOT_REPORTED)
    assert (facts.ports, facts.machine) == (Unknown("timed out"), Unknown("denied"))


def test_a_host_is_read() -> None:
    facts = HostFacts.from_json({**bare("w1", "10.0.0.21"), "addresses": ADDRESSES})
    assert facts.machine
    assert facts.disk
    assert (facts.hostname, facts.machine["memory_mib"], facts.state, facts.ports) == ("w1", 7900, "none", {})
    assert facts.disk["/var/lib/etcd"]["total_mib"] == 50000
    assert facts.interface_of("FD00:0::1") == Address("eth0", "fd00::1", 64, 1500)
    assert facts.interface_of("fd00::2") is None


@pytest.mark.parametrize(
    ("cluster", "flannel"),
    [
        ({"api_ready": True, "flannel": {"backend": "vxlan"}}, Flannel(backend="vxlan")),
        ({"api_ready": True, "flannel": {}}, None),
        ({"api_ready": True, "flannel": {}, "failed": {"flannel": "forbidden"}}, Unknown("forbidden")),
        ({"api_ready": False, "flannel": {}}, Unknown("api_ready is false")),
    ],
)
def test_absent_differs_from_unknown(cluster: dict[str, object], flannel: object) -> None:
    facts = HostFacts.from_json({"cluster": cluster}).cluster
    assert facts is not None
    assert facts.flannel == flannel
