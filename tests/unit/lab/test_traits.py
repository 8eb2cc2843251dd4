# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The choice of traits, and the inventories that they give."""

import subprocess
from ipaddress import IPv4Network
from itertools import combinations

import pytest

from lab import inventory, traits
from lab.errors import LabError
from lab.topology import TOPOLOGIES


def cluster(names):
    networks = IPv4Network("10.77.0.0/24"), IPv4Network("10.77.1.0/24")
    return inventory.Cluster("t", TOPOLOGIES["small"], networks[0], traits.parse(names), networks[1])


def test_the_fewest_possible_clusters_cover_every_compatible_pair():
    sets = traits.covering_sets()
    covered = {pair for chosen in sets for pair in combinations(chosen, 2)}
    assert covered == set(filter(traits.are_compatible, combinations(traits.TRAITS.values(), 2)))
    assert len(sets) == 4  # two slots with two traits each


@pytest.mark.parametrize("names", ["names,unknown", "bastion,management-network", "ordinary,myhostname"])
def test_unknown_and_conflicting_traits_are_refused(names):
    with pytest.raises(LabError):
        traits.parse(names)


@pytest.mark.parametrize("trait", traits.ALL.values(), ids=traits.ALL)
def test_the_scripts_are_valid(trait):
    script = f"{trait.prepare}\n{trait.setup}\n{trait.boot}\n"
    assert subprocess.run(["sh", "-n"], input=script, text=True, check=False).returncode == 0


@pytest.mark.parametrize(
    ("names", "variables"),
    [
        ("second-interface", "ansible_host=10.77.0.31"),
        ("names", "ansible_host=w1.lab.test lab_address=10.77.0.31"),
        ("management-network", "ansible_host=10.77.1.31 kube_node_ip=10.77.0.31 lab_address=10.77.0.31"),
    ],
)
def test_the_inventory_says_how_to_reach_a_host(names, variables):
    assert f"w1  {variables}" in inventory.render_ini(cluster(names)).splitlines()


def test_ssh_reaches_the_other_nodes_through_the_first(tmp_path):
    (tmp_path / "config").write_text(inventory.render_ssh_config(cluster("names,bastion")))

    def settings(host):
        text = subprocess.check_output(["ssh", "-G", "-F", tmp_path / "config", host], text=True)
        return dict(line.split(" ", 1) for line in text.splitlines())

    assert "proxycommand" not in settings("cp1.lab.test")
    assert settings("w1.lab.test")["hostname"] == "10.77.0.31"
    assert "admin@10.77.0.21" in settings("w1.lab.test")["proxycommand"]
