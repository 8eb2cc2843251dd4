# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare cluster.yml with a plain script: they alternately build the ha topology on fresh, identical nodes.

On the last cluster it also measures how long changed settings take.

python -m bench [--pairs 5]
"""

import argparse
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from bench.builds import (
    BuildError,
    Cost,
    by_empty_tasks,
    by_planning_only,
    by_playbook,
    by_script,
    changed_settings,
    images_of_a_cluster,
    pair_lines,
    summary,
    target_lines,
)
from tests.support.hosts.inventory import read_inventory
from tests.support.hosts.nodes import ROOT

TOPOLOGY = ("--topology", "ha", "--name", "bench")


def lab(verb: str) -> str:
    """Run a lab command and return its output."""
    command = [sys.executable, "-m", "lab", verb, *TOPOLOGY]
    done = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, timeout=3600, check=True)
    return done.stdout


def fresh() -> Path:
    """Recreate the nodes, and return the path of their inventory."""
    lab("down")
    lab("up")
    return Path(lab("inventory").strip().splitlines()[-1])


def compare(pairs: int, folder: Path) -> list[str]:
    """Measure `pairs` pairs in alternating order. The script gets the images that the first playbook run fetched."""
    builds: list[Cost] = []
    second: list[Cost] = []
    alone: list[Cost] = []
    looks: list[Cost] = []
    scripts: list[Cost] = []
    settings: list[str] = []
    images: dict[str, list[str]] = {}

    def playbook(number: int) -> None:
        inventory = fresh()
        builds.append(by_playbook(inventory, folder, f"playbook-{number}"))
        second.append(by_playbook(inventory, folder, f"second-{number}"))
        alone.append(by_empty_tasks(inventory, folder, f"alone-{number}", second[-1]))
        looks.append(by_planning_only(inventory, folder, f"look-{number}"))
        images.update(images or images_of_a_cluster(inventory))
        print(f"pair {number}: cluster.yml {builds[-1].seconds:.0f} s, again {second[-1].seconds:.0f} s", flush=True)
        if number == pairs:
            settings.extend(changed_settings(read_inventory(inventory), folder, second[-1]))

    def script(number: int) -> None:
        scripts.append(by_script(read_inventory(fresh()), folder, f"script-{number}", images))
        print(f"pair {number}: plain script {scripts[-1].seconds:.0f} s", flush=True)

    for number in range(1, pairs + 1):
        for build in (playbook, script) if number % 2 else (script, playbook):
            build(number)
    lab("down")
    return [
        *pair_lines(builds, scripts),
        *summary(builds, second, scripts, alone, looks),
        *settings,
        *target_lines(builds, scripts, second, alone),
    ]


def main() -> int:
    """Compare and print; exit status 1 if a build failed."""
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__)
    parser.add_argument("--pairs", type=int, default=int(os.environ.get("QUORUM_BENCH_PAIRS", "5")))
    arguments = parser.parse_args()
    folder = Path(tempfile.mkdtemp(prefix="quorum-bench-"))
    print(f"logs: {folder}", flush=True)
    try:
        lines = compare(arguments.pairs, folder)
    except BuildError as error:
        print(error, file=sys.stderr)
        return 1
    print("\n".join(f"figure: {line}" for line in lines))
    return 0


if __name__ == "__main__":
    sys.exit(main())
