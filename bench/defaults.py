# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare what a default installation costs with that of an earlier commit, alternately on fresh nodes.

python -m bench.defaults [--commit 85662e7b] [--pairs 3]
"""

import argparse
import json
import sys
import tempfile
import time
from pathlib import Path
from statistics import median
from typing import NamedTuple

from bench.builds import BuildError, Cost, by_playbook
from lab.images import FLANNEL_CNI_PLUGIN_IMAGE, FLANNEL_IMAGE
from tests.support.hosts import remote
from tests.support.hosts.inventory import read_inventory
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.sites.released import install

MAX_RATIO, MAX_MORE_MIB = 1.15, 100
IDLE_SECONDS = 20
#: The mirror lacks the earlier commit's default images.
IMAGES = {"kube_flannel_image": FLANNEL_IMAGE, "kube_flannel_cni_plugin_image": FLANNEL_CNI_PLUGIN_IMAGE}
# CoreDNS is left out, because the scheduler decides whether a worker has it.
MEMORY = """
ps -eo pid,comm | awk 'NR > 1 && $2 != "coredns" {print "/proc/" $1 "/smaps_rollup"}' | xargs cat 2>/dev/null |
  awk '/^Pss:/ {sum += $2} END {print int(sum / 1024)}'
"""


class Installation(NamedTuple):
    cost: Cost
    worker_mib: int

    def __str__(self) -> str:
        cost = self.cost
        return (
            f"{cost.seconds:.0f} s, {cost.cpu_seconds:.0f} CPU-seconds, {cost.round_trips:.0f} round trips, "
            f"{self.worker_mib} MiB on an idle worker"
        )


def measure(lab: Lab, folder: Path, name: str, tree: Path) -> Installation:
    lab.renew()
    playbook, collections = tree / "playbooks/cluster.yml", None if tree == ROOT else folder
    images = f"--extra-vars={json.dumps(IMAGES)}"
    cost = by_playbook(lab.inventory(), folder, name, images, playbook=playbook, collections=collections)
    time.sleep(IDLE_SECONDS)
    sizes = remote.on_all(read_inventory(lab.inventory()).group("kube_node"), MEMORY)
    return Installation(cost, min(map(int, sizes.values())))


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench.defaults", description=__doc__)
    parser.add_argument("--commit", default="85662e7b")
    parser.add_argument("--pairs", type=int, default=3)
    arguments = parser.parse_args()
    lab, folder = Lab("ha", "bench"), Path(tempfile.mkdtemp(prefix="quorum-bench-"))
    print(f"logs: {folder}", flush=True)
    trees = [("current", ROOT), (arguments.commit, install(arguments.commit, folder))]
    pairs = []
    try:
        for number in range(arguments.pairs):
            order = reversed(trees) if number % 2 else trees
            found = {name: measure(lab, folder, f"{name}-{number}", tree) for name, tree in order}
            pairs.append((found["current"], found[arguments.commit]))
            print(f"figure: {pairs[-1][0]}; {arguments.commit}: {pairs[-1][1]}", flush=True)
    except BuildError as error:
        print(error, file=sys.stderr)
        return 1
    lab.down()
    ratio = median(now.cost.seconds / then.cost.seconds for now, then in pairs)
    more = median(now.worker_mib - then.worker_mib for now, then in pairs)
    print(f"figure: time of an installation / {arguments.commit}: {ratio:.2f}, target at most {MAX_RATIO}")
    print(f"figure: an idle worker needs {more:.0f} MiB more, target at most {MAX_MORE_MIB}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
