# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare a cluster.yml without changes with that of an earlier commit, alternately on one highly available cluster.

python -m bench.unchanged [--commit 85662e7b] [--pairs 5]
"""

import argparse
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from statistics import median

import yaml

from bench.builds import BuildError, Cost, by_playbook
from tests.support.hosts import remote
from tests.support.hosts.inventory import read_inventory
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.released import install

TARGET = 1.1  # no slower than the release, within the noise of a shared machine
SET_VERSION = (
    "kubectl --kubeconfig /etc/kubernetes/admin.conf label nodes --overwrite"
    " --selector node-role.kubernetes.io/control-plane quorum.kubernetes/collection-version="
)


def measure(inventory: Path, folder: Path, commit: str, pairs: int) -> list[tuple[Cost, Cost]]:
    """Build the cluster with the earlier commit. Each pair has the cost of this tree's run, and of the earlier one."""
    earlier, control_plane = install(commit, folder), read_inventory(inventory).control_planes[0]

    def run(tree: Path, name: str) -> Cost:
        collections = folder if tree == earlier else None
        return by_playbook(inventory, folder, name, playbook=tree / "playbooks/cluster.yml", collections=collections)

    def rerun(tree: Path, number: int) -> Cost:
        # A run refuses a cluster that is labeled with a later version, and relabels one with an earlier version.
        remote.output(control_plane, SET_VERSION + yaml.safe_load((tree / "galaxy.yml").read_bytes())["version"])
        return run(tree, f"{commit if tree == earlier else 'current'}-{number}")

    run(earlier, "build")
    run(ROOT, "update")
    costs = [
        {tree: rerun(tree, number) for tree in ((ROOT, earlier) if number % 2 else (earlier, ROOT))}
        for number in range(pairs)
    ]
    return [(pair[ROOT], pair[earlier]) for pair in costs]


def summary(commit: str, pairs: Sequence[tuple[Cost, Cost]]) -> list[str]:
    if any(cost.changed for pair in pairs for cost in pair):
        raise BuildError("a run has changed the cluster, so the times cannot be compared")
    lines = [
        f"{now.seconds:.1f} s and {now.cpu_seconds:.0f} CPU-seconds; "
        f"{commit}: {then.seconds:.1f} s and {then.cpu_seconds:.0f} CPU-seconds"
        for now, then in pairs
    ]
    ratio = median(now.seconds / then.seconds for now, then in pairs)
    verdict = "met" if ratio <= TARGET else "not met"
    return [*lines, f"time of an unchanged run / {commit}: {ratio:.2f}, target at most {TARGET}: {verdict}"]


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.unchanged", description=__doc__)
    parser.add_argument("--commit", default="85662e7b")
    parser.add_argument("--pairs", type=int, default=5)
    arguments = parser.parse_args()
    lab, folder = Lab("ha", "bench"), Path(tempfile.mkdtemp(prefix="quorum-bench-"))
    print(f"logs: {folder}", flush=True)
    lab.renew()
    try:
        lines = summary(arguments.commit, measure(lab.inventory(), folder, arguments.commit, arguments.pairs))
    except BuildError as error:
        print(error, file=sys.stderr)
        return 1
    lab.down()
    print("\n".join(f"figure: {line}" for line in lines))
    return 0


if __name__ == "__main__":
    sys.exit(main())
