# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inject faults into one operation on simulated hosts, and print the rules that its runs violate."""

from __future__ import annotations

import argparse
import gc
import os
import random
import shlex
import shutil
import sys
import tempfile
from fnmatch import fnmatchcase
from pathlib import Path

from tests.support.faults.operations import OPERATIONS, SCENARIOS
from tests.support.faults.rules import Run
from tools.collection_link import ROOT

COMMAND = "python -m tests.support.faults"


def _options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(COMMAND, description=__doc__)
    parser.add_argument("scenario", choices=SCENARIOS, metavar="SCENARIO", help=", ".join(SCENARIOS))
    parser.add_argument("cases", nargs="*", default=["*"], help="patterns, such as 'dies=cp2:*', 'limit=*' or none")
    parser.add_argument("--collection", type=os.path.abspath, help="another checkout to test")
    parser.add_argument("--share", type=float, default=1, help="the fraction of the cases to run")
    parser.add_argument("--seed", default="1", help="selects that fraction")
    parser.add_argument("-v", "--verbose", action="store_true", help="print each run's output and module calls")
    return parser.parse_args()


def _enter(scratch: Path, checkout: Path) -> None:
    """Configure Ansible, which reads its settings on import."""
    link, home = scratch / "ansible_collections/quorum/kubernetes", scratch / "home"
    link.parent.mkdir(parents=True)
    link.symlink_to(checkout)
    home.mkdir()
    os.chdir(home)
    os.umask(0o077)
    sys.path.insert(0, str(checkout))  # its simulated facts match its checks
    for name in [name for name in os.environ if name.startswith(("ANSIBLE_", "KUBE_"))]:
        del os.environ[name]
    os.environ.update(
        HOME=str(home),
        LC_ALL="C.UTF-8",
        ANSIBLE_CONFIG=str(checkout / "ansible.cfg"),
        ANSIBLE_COLLECTIONS_PATH=str(scratch),
        ANSIBLE_CONNECTION_PLUGINS=str(ROOT / "bench/connection"),
        ANSIBLE_NOCOLOR="true",
    )


def _search(options: argparse.Namespace, scratch: Path) -> int:
    _enter(scratch, Path(options.collection or ROOT))
    from tests.support.faults import inline

    inline.install()
    from tests.support.faults.search import Search

    def is_wanted(case: str) -> bool:
        is_drawn = random.Random(f"{options.seed} {options.scenario} {case}").random() < options.share
        return is_drawn and any(fnmatchcase(case, pattern) for pattern in options.cases)

    def report(run: Run, violations: list[str]) -> None:
        lines = []
        if options.verbose and is_wanted(run.case):
            calls = (f"{call.fault:8}{call} {call.point}" for call in run.calls)
            lines += [run.output, *calls, f"{run.case}: exit status {run.status}"]
        if violations:
            other = ["--collection", options.collection] if options.collection else []
            lines += [f"{COMMAND} {shlex.join([options.scenario, run.case, '-v', *other])}"]
            lines += [f"    {violation}" for violation in violations]
        print("".join(f"{line}\n" for line in lines), end="", file=sys.__stdout__, flush=True)
        with (scratch / "verdicts").open("a") as stream:
            stream.write("F" if violations else "." if is_wanted(run.case) or options.share < 1 else "")

    name, layout = options.scenario.split("/")
    search = Search(OPERATIONS[name], layout, is_wanted, report)
    search.record()
    if options.cases != ["none"] and (search.reference.status == 0 or not search.operation.goal):
        search.explore()
    verdicts = (scratch / "verdicts").read_text()
    seconds = sum(os.times()[:4])
    print(f"{options.scenario}: {len(verdicts)} runs, {verdicts.count('F')} with violations, {seconds:.0f} s of CPU")
    return int("F" in verdicts or not verdicts)


if __name__ == "__main__":
    gc.set_threshold(100_000)
    directory = Path(tempfile.mkdtemp(prefix="faults-"))  # a TemporaryDirectory would be deleted by the first fork
    try:
        sys.exit(_search(_options(), directory))
    finally:
        shutil.rmtree(directory)
