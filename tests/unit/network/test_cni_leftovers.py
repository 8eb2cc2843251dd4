# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The leftovers of CNI plugins are distinguished from those of other software."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.runner import Result
from ansible_collections.quorum.kubernetes.plugins.module_utils._network import cni_leftovers
from ansible_collections.quorum.kubernetes.tests.unit.fakes.runner import FakeRunner

FIRST, MAIN = "0:\tfrom all lookup local\n", "32766:\tfrom all lookup main\n"
MOVED = "100:\tfrom all lookup local proto kernel\n"
TO_PROXY = "9:\tfrom all fwmark 0x200/0xf00 lookup 2004\n"


@pytest.mark.parametrize(
    ("shown", "expected"),
    [
        (FIRST + MAIN, []),
        (FIRST + "9:\tfrom 10.0.0.0/8 lookup 2004\n" + MOVED + MAIN, []),
        (
            TO_PROXY + MOVED + MAIN,
            ["add pref 0 table local", "delete pref 100 table local", "delete pref 9 table 2004"],
        ),
    ],
    ids=["untouched", "rules of others", "Cilium"],
)
def test_local_routing_rule_is_restored(shown: str, expected: list[str]) -> None:
    runner = FakeRunner().on("ip -4 rule show", Result(0, shown))
    assert [" ".join(command) for command in cni_leftovers.removals(runner)] == [
        f"ip -4 rule {one}" for one in expected
    ]


def test_similar_names_do_not_match() -> None:
    names = ["lxcbr0", "lxc0123456789ab", "calico-docs", "cali0123456789a", "weave", "cilium_net", "veth1"]
    assert cni_leftovers.matching(names, "interfaces") == [names[1], names[3], "weave", "cilium_net"]


def test_ip_sets_of_ipvs_mode_are_found_in_both_families() -> None:
    names = ["KUBE-CLUSTER-IP", "KUBE-IPVS-IPS", "KUBE-6-LOAD-BALANCER-SOURCE-CID", "KUBE-6-NODE-PORT-TCP"]
    assert cni_leftovers.matching([*names, "KUBE-ADMINS"], "ip_sets") == names
