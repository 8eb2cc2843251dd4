# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Invalid values are read as the intended value or the default, so that the other checks can continue."""

from __future__ import annotations

from datetime import date

from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.model import RawInventory
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._inventory.reading import inventory_of


def test_an_invalid_value_reads_as_the_default() -> None:
    values: dict[str, object] = {
        "kube_api_port": "many",
        "kube_proxy_mode": "iptable",
        "kube_own": 1,
        "kube_swap_off": "no",
    }
    inventory = inventory_of(RawInventory({"kube_node": ["w1"]}, {"w1": values}), date.min)
    assert inventory.values == {"w1": {"kube_swap_off": False}}
    assert (inventory.number("kube_api_port"), inventory.text("kube_proxy_mode")) == (6443, "iptables")


def test_hosts_of_a_misspelled_group_count_in_the_intended_group() -> None:
    groups = {"kube_node": ["w1"], "kube-node": ["w1", "w2"], "kube_nodes": ["w3"]}
    values: dict[str, dict[str, object]] = {"w1": {"kube_own_groups": ["kube_nodes"]}}
    assert inventory_of(RawInventory(groups, values), date.min).nodes == ("w1", "w2")
