# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""With package removal, reset.yml returns the hosts to their original state, but for kernel settings and iptables."""

from __future__ import annotations

import json
from pathlib import Path

from tests.support.figures import Figure
from tests.support.hosts.inventory import Inventory
from tests.support.inspection import traces
from tests.support.runs.playbook import changed_tasks
from tests.support.sites.site import Site


def test_hosts_have_their_original_packages_and_files(
    inventory: Inventory, scenario_directory: Path, figure: Figure
) -> None:
    noted = json.loads((scenario_directory / "bare.json").read_text(encoding="utf-8"))
    bare = {host: frozenset(lines) for host, lines in noted.items()}
    assert bare.keys() == inventory.hosts.keys()
    packages = {host: sum(line.startswith("package ") for line in lines) for host, lines in bare.items()}
    assert all(packages.values())
    left = traces.differences(bare, traces.take_with_packages(list(inventory.hosts.values())))
    figure(f"packages as before: {packages}; hosts with differences: {len(left)}")
    assert left == {}, json.dumps(left)


def test_a_second_reset_finds_nothing_to_do(inventory: Inventory, scenario_directory: Path) -> None:
    site = Site("again", inventory, scenario_directory)
    arguments = ("--extra-vars=kube_confirm_reset=kubernetes", "--extra-vars=kube_reset_packages=true")
    outcome, errors = site.run("reset.yml", *arguments)
    assert errors == ""
    assert changed_tasks(site.last_log()) == []
    assert outcome.changed == {}
