# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whatever fault or flag a run gets, it follows the rules of tests/support/faults/rules.py."""

import os
import random
import subprocess
import sys

import pytest
from ansible.release import __version__

from tests.support.faults.operations import SCENARIOS
from tools.collection_link import ROOT

SEED = os.environ.get("SEED", "1")

pytestmark = pytest.mark.skipif(not __version__.startswith("2.19."), reason="it patches ansible-core 2.19")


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
