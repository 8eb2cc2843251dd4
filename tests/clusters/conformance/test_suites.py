# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kubernetes' conformance tests and kubeadm's e2e tests pass. docs/testing.md says how to rerun some of them.

A test that fails is repeated once. If it passes then, it is counted separately and named with its first error. A
skipped test fails the run, unless EXPECTED in tests/support/clients/conformance.py lists it. So does a listed test that
fails with another error.
"""

from __future__ import annotations

import os
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from pathlib import Path

import pytest

from lab import cluster, e2e
from lab.sources import release_of
from tests.support.clients.conformance import NETPOL, PARTS, Part, Suites
from tests.support.clients.kube_api import KubeApi
from tests.support.figures import Figure
from tests.support.hosts import air_gap, remote
from tests.support.hosts.inventory import Inventory, kubeconfig_path
from tests.support.hosts.nodes import ROOT

FOCUS = os.environ.get("QUORUM_CONFORMANCE_FOCUS", "")
# A focus may match tests of any part, and must match at least one.
SELECTIONS: dict[str, Sequence[Part]] = {"focus": PARTS} if FOCUS else {part.name: [part] for part in PARTS}


@pytest.fixture(scope="module")
def suites(inventory: Inventory, api: KubeApi) -> Iterator[Suites]:
    """The suites of the cluster's version. They are disruptive, so only a lab cluster is accepted."""
    target = cluster.load(inventory.path.resolve().parent.name)
    release = release_of(api.get("/version")["gitVersion"].removeprefix("v"))
    binaries = e2e.binaries(release)
    directory = ROOT / "build" / "conformance" / time.strftime("%Y%m%d-%H%M%S")
    directory.mkdir(parents=True)
    with ExitStack() as stack:
        if not cluster.is_public(target.name):
            pulls = " && ".join(f"crictl pull {image}" for image in e2e.publish(release))
            stack.enter_context(air_gap.closed(target, inventory.kubernetes_hosts))
            remote.on_all(inventory.group("kube_node"), pulls, timeout=600)
        yield Suites(binaries, kubeconfig_path(inventory).resolve(), directory)


@pytest.mark.parametrize("selection", SELECTIONS)
def test_upstream_tests_pass(selection: str, suites: Suites, inventory: Inventory, figure: Figure) -> None:
    figure(f"{selection}: kube_hardening is {inventory.variable('kube_hardening', 'none')}; see {suites.directory}")
    started, problems = 0, []
    for part in SELECTIONS[selection]:
        report = suites.run(part, *([f"--focus={FOCUS}"] if FOCUS else []))
        for line in report.summary():
            figure(f"{part.name}{' (focus)' if FOCUS else ''}: {line}")
        started += len(report.results)
        problems += report.problems() + ([] if FOCUS else report.differences(suites.listed(part)))
    assert not problems, "\n".join(problems)
    assert started, "no test matches the focus"


@pytest.mark.skipif(bool(FOCUS), reason="a focus selects among the conformance tests")
def test_upstream_network_policy_tests_pass(suites: Suites, figure: Figure) -> None:
    has_sctp = "SCTP" in Path("/proc/net/protocols").read_text(encoding="utf-8")  # the nodes share this kernel
    figure(f"{NETPOL.name}: the SCTP tests {'are included' if has_sctp else 'cannot run: the kernel has no SCTP'}")
    report = suites.run(NETPOL, "--focus= Netpol ", *([] if has_sctp else ["--skip=SCTPConnectivity"]))
    for line in report.summary():
        figure(f"{NETPOL.name}: {line}")
    assert not report.problems(), "\n".join(report.problems())
    assert report.results
