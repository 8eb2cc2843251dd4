# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure the playbooks on an empty cluster, at a tenth of its full size, and at full size. Fail on a missed target.

The cluster is kept with --keep or after a failure, and the next run continues with it and its figures. It can only
grow. Delete it with `make lab-down CLUSTER=bench-large`.
"""

import argparse
import json
import sys
import tempfile
from dataclasses import asdict
from pathlib import Path

from bench.large import objects
from bench.large.cluster import LAB, Cluster, install
from bench.large.figures import EMPTY, FULL, SIZES, TARGETS, TENTH, Figure, judge
from bench.large.objects import Json
from bench.large.steps import Step
from lab import build, sources
from lab.cache import CLUSTERS, write_file
from lab.errors import LabError
from lab.progress import step
from tools.collection_link import ROOT

STATE = CLUSTERS / LAB.name / "bench.json"
NODE_COUNTS = range(10 * objects.GROUP, objects.MAX_NODES + 1, 10 * objects.GROUP)


def parse(argv: list[str], state: Json) -> argparse.Namespace:
    """Parse the options for a cluster in this state. `sizes` becomes the number of Nodes by size, in order."""
    parser = argparse.ArgumentParser(prog="python -m bench.large", description=__doc__)
    parser.add_argument("--sizes", nargs="+", choices=SIZES, default=SIZES)
    parser.add_argument("--steps", nargs="*", choices=TARGETS, default=list(TARGETS), help="restore implies backup")
    parser.add_argument("--nodes", type=int, choices=NODE_COUNTS, default=state.get("full", 500), help="at full size")
    parser.add_argument("--checkout", type=Path, default=ROOT, help="run the playbooks of this checkout")
    parser.add_argument("--limit", type=float, default=1800, help="seconds after which a step is stopped")
    parser.add_argument("--keep", action="store_true", help="keep the cluster")
    options = parser.parse_args(argv)
    counts = {EMPTY: 0, TENTH: options.nodes // 10, FULL: options.nodes}
    options.sizes = {name: count for name, count in counts.items() if name in options.sizes}
    options.steps += ["backup"] * ("restore" in options.steps)
    options.checkout = options.checkout.resolve()
    if not (options.checkout / "playbooks/cluster.yml").is_file():
        parser.error(f"{options.checkout} is not a checkout of this collection")
    if state and (options.nodes != state["full"] or min(options.sizes.values()) < state["growing_to"]):
        parser.error(
            f"the kept cluster has {state['growing_to']} of {state['full']} Nodes; "
            f"adjust --sizes and --nodes, or run make lab-down CLUSTER={LAB.name}"
        )
    return options


def save(state: Json, **changes: object) -> None:
    """Update the state, and store it with the cluster."""
    state.update(changes)
    write_file(STATE, json.dumps(state, indent=1))


def measure(cluster: Cluster, size: str, options: argparse.Namespace, state: Json) -> list[str]:
    """Bring the cluster to a size, and run the steps. Return the lines of those that missed a target."""
    count, missed_lines = options.sizes[size], []
    cluster.roll_back()
    if state["size"] < count:
        save(state, growing_to=count)
        cluster.grow(range(state["size"], count))
        save(state, size=count)
    print(f"figure: {size}: {cluster.describe()}", flush=True)
    names = [name for name, (_, base) in TARGETS.items() if name in options.steps and (size, base) != (EMPTY, TENTH)]
    previous = Figure()
    for name in names:
        if previous.faults:
            cluster.roll_back()
        if name == "restore" and previous.error:
            continue
        with step(f"{name}, {size}", slow=True):
            log = cluster.folder / f"{size}-{name}.log"
            previous = Step(cluster, count, options.checkout, options.limit, log).measure(name)
        by_step = state["figures"].setdefault(str(options.checkout), {})
        by_size, restore = by_step.setdefault(name, {}), by_step.get("restore", {}).get(size)
        by_size[size] = asdict(previous)
        save(state)
        figures = {key: Figure(**one) for key, one in by_size.items()}
        line, missed = judge(name, size, figures, Figure(**restore) if restore else None)
        print(f"figure: {line}", flush=True)
        missed_lines += [line] * bool(missed)
    return missed_lines


def main(argv: list[str]) -> int:
    """Run the benchmark, and return its exit status."""
    state: Json = json.loads(STATE.read_text()) if STATE.exists() else {}
    options, logs = parse(argv, state), Path(tempfile.mkdtemp(prefix="quorum-bench-"))
    print(f"logs: {logs}", flush=True)
    build.programs(sources.kwok())
    if not state:
        install(options.nodes, logs)
        save(state, full=options.nodes, size=0, growing_to=0, figures={})
    cluster = Cluster(logs)
    missed = [line for size in options.sizes for line in measure(cluster, size, options, state)]
    if missed:
        print("\nMissed targets (the cluster is kept):", *missed, sep="\n  ")
    elif not options.keep:
        LAB.down()
    return int(bool(missed))


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except LabError as error:
        sys.exit(f"error: {error.seen}\n{error.fix}")
