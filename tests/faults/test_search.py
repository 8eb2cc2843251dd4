# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whatever fault or flag a run gets, it follows the rules of tests/support/faults/rules.py.

The real playbooks, action plugins, checks and planner run on simulated hosts, with stacked and external etcd. The rules
cover lost hosts, the exit status, the final messages and the lock. To repeat a case:

    python -m tests.support.faults restore/external dies=cp2:host_config:1 -v

The cases:

- none: there is no fault; -v shows the name of each call
- dies=CALL, drops=CALL: the connection fails before the module and stays down, or fails once after it
- fails=CALL, crashes=CALL: the module returns an error code, or the host cannot run the module that gathers facts
- hangs=CALL: the call's deadline passes; a call without one is a violation
- down=HOST, down=HOST+fails: a host is down from the start, and the operation's main step succeeds or fails
- limit=, tags=, skip-tags=, start-at-task=, strategy=free: the run has that option

The limits:

- Interchangeable hosts count once. Early in a long run, each call gets only one of the faults that the run tolerates.
- Modules, SSH and the lock's background processes do not run, and a fault in mid-run does not alter other hosts' facts.
- No operation uses bundles, hooks, firewalls, a VIP or a backup repository.
- It replaces private parts of ansible-core, so a new minor version may need changes in inline.py.

Add a new operation to operations.py, and module results that roles read to hosts.py. A module counts as a change unless
rules.py lists it.
"""

import os
import random
import subprocess
import sys

import pytest

from tests.support.faults.operations import SCENARIOS
from tools.collection_link import ROOT

SEED = os.environ.get("SEED", "1")


def search(*arguments):
    argv = [sys.executable, "-m", "tests.support.faults", *arguments]
    result = subprocess.run(argv, cwd=ROOT, input="", capture_output=True, text=True, check=False)
    if result.returncode:
        pytest.fail(result.stdout + result.stderr, pytrace=False)
    print(result.stdout, end="")


@pytest.mark.parametrize("scenario", SCENARIOS)
def test_every_fault_is_handled(scenario):
    search(scenario)


@pytest.mark.parametrize("scenario", random.Random(SEED).sample(SCENARIOS, 3))
def test_a_sample_of_faults_is_handled(scenario):
    search(scenario, "--share=0.08", f"--seed={SEED}")
