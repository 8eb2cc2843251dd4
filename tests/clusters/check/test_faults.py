# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Inject and repair one fault at a time. check.yml must report each one first, and nothing after its repair."""

from __future__ import annotations

import os
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.failures.faults import FAULTS, Fault
from tests.support.figures import Figure
from tests.support.hosts import remote
from tests.support.hosts.inventory import Inventory, tool
from tests.support.hosts.nodes import ROOT, Lab
from tests.support.timing import require_within
from tests.support.waiting import PATIENCE, wait_until

LONGEST = 30.0  # seconds that a check may take, also when hosts are dead
HEALED = 300.0
HEALTHY = "Healthy:"
TIMELINE = "quorum.kubernetes.timeline"

Check = Callable[..., tuple[str, float]]


@pytest.fixture(scope="module")
def check(inventory: Inventory) -> Check:
    """Runs check.yml, and returns its output and duration."""

    def run(*options: str) -> tuple[str, float]:
        argv = [tool("ansible-playbook"), "-i", str(inventory.path), *options, str(ROOT / "playbooks/check.yml")]
        # Molecule sets another callback and forces colors. Both change the first line.
        environment = {**os.environ, "ANSIBLE_STDOUT_CALLBACK": TIMELINE, "ANSIBLE_FORCE_COLOR": "0"}
        environment["ANSIBLE_CONFIG"] = str(ROOT / "ansible.cfg")
        begin = time.monotonic()
        done = subprocess.run(argv, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=300, check=False)
        return done.stdout or done.stderr[-500:], time.monotonic() - begin

    return run


@pytest.fixture
def injected(request: pytest.FixtureRequest, inventory: Inventory, lab: Lab, check: Check) -> Iterator[Fault]:
    """Inject the fault. After its repair, check.yml must report a healthy cluster."""
    fault = FAULTS[request.param]
    words = {name: host.address for name, host in inventory.hosts.items()}

    def do(script: str) -> None:
        for name in fault.hosts.split():
            if script in ("kill", "start"):
                lab.node(script, name)
            else:
                for word, address in words.items():
                    script = script.replace(f"{{{word}}}", address)
                remote.output(inventory.hosts[name], script)

    do(fault.causes)
    try:
        time.sleep(fault.seconds)
        yield fault
    finally:
        do(fault.heals)
        wait_until(lambda: "" if (text := check()[0]).startswith(HEALTHY) else text, timeout=HEALED, what=HEALTHY)


def test_a_healthy_cluster_has_no_findings(check: Check) -> None:
    assert check()[0].startswith(HEALTHY)


@pytest.mark.parametrize("injected", FAULTS, indirect=True, ids=lambda name: name.replace(" ", "-"))
def test_the_first_line_names_the_cause(
    request: pytest.FixtureRequest, injected: Fault, check: Check, figure: Figure, tmp_path: Path
) -> None:
    late = tmp_path / "late.ini"
    late.write_text("w2 ansible_python_interpreter=/opt/late/python\n", encoding="utf-8")
    options = [f"-i{late}"] if injected.option == "late" else [injected.option] if injected.option else []
    text, seconds = check(*options)
    line = text.splitlines()[0]
    figure(f"{request.node.callspec.id.replace('-', ' ')} | {line} | {seconds:.0f} s")
    assert injected.condition in line, text
    assert injected.said in line, text
    require_within(LONGEST * PATIENCE, seconds)
