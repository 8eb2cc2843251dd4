# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure the controller's cost of an unchanged cluster.yml on many simulated hosts.

The baseline is Ansible running as many tasks without arguments on the same hosts.

python -m bench.scale [--hosts 50 --hosts 200]
"""

import argparse
import json
import os
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from bench import simulation
from bench.validator import Cost, run
from tools.collection_link import ROOT

SIZES = (50, 200, 1000)


@dataclass(frozen=True)
class Scale:
    """One run with so many hosts; `calls` are those of each host, and `tasks` those of most hosts."""

    hosts: int
    cost: Cost
    calls: list[int]
    tasks: int
    changes: int

    @property
    def good(self) -> bool:
        """Whether the run finished without changes. Otherwise its figures are invalid."""
        return self.cost.rc == 0 and not self.changes and len(self.calls) == self.hosts

    def __str__(self) -> str:
        return (
            f"{self.hosts:5} hosts: {self.cost.cpu / self.hosts:.2f} CPU-seconds of the controller a host,"
            f" {self.cost.seconds:.0f} s, {self.cost.mib:.0f} MiB,"
            f" {median(self.calls):.0f} calls to a host, {max(self.calls)} to the busiest, {self.changes} changes"
        )


def measure(folder: Path, hosts: int) -> Scale:
    """Run cluster.yml on a finished cluster of this size."""
    return _run(folder, ROOT / "playbooks" / "cluster.yml", simulation.write(folder, hosts), hosts)


def alone(folder: Path, cluster: Scale) -> Scale:
    """Run the baseline: as many tasks as `measure` ran in this directory, without the collection."""
    playbook = folder / "alone.yml"
    tasks = [{"ansible.builtin.ping": None}] * cluster.tasks
    playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]), encoding="utf-8")
    return _run(folder, playbook, folder / "inventory.ini", cluster.hosts)


def _run(folder: Path, playbook: Path, inventory: Path, hosts: int) -> Scale:
    counts = folder / f"{playbook.stem}.json"
    cost = run(
        playbook,
        inventory,
        folder,
        ANSIBLE_CONNECTION_PLUGINS=str(simulation.PLUGINS),
        ANSIBLE_CALLBACKS_ENABLED="quorum.kubernetes.cost",
        QUORUM_COST_FILE=str(counts),
    )
    counted = json.loads(counts.read_text(encoding="utf-8")) if counts.exists() else {}
    calls, results = ([*counted.get(name, {}).values()] for name in ("round_trips", "results"))
    return Scale(hosts, cost, calls, int(median(results or [0])), sum(counted.get("changed", {}).values()))


def main() -> int:
    """Measure each size and print its figures, or the output of an invalid run."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--hosts", type=int, action="append", help="a number of hosts, instead of 50, 200 and 1,000")
    for hosts in parser.parse_args().hosts or SIZES:
        with tempfile.TemporaryDirectory(prefix="quorum-bench-") as name:
            scale = measure(Path(name), hosts)
            floor = alone(Path(name), scale) if scale.good else scale
        if not floor.good:
            print(floor.cost.output, f"{hosts} hosts: exit status {floor.cost.rc}, {floor.changes} changes", sep="\n")
            return 1
        print(f"figure: {scale} (load of the machine {os.getloadavg()[0]:.1f})", flush=True)
        print(f"        Ansible alone, with {scale.tasks} tasks: {floor.cost.cpu / hosts:.2f} CPU-seconds", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
