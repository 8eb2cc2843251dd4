# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run Kubernetes' own test suites with ginkgo, and judge its JSON reports."""

from __future__ import annotations

import json
import os
import subprocess
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml

from lab.process import run

PASSED, PASSED_AGAIN = "passed", "passed at a second attempt"


@dataclass(frozen=True)
class Expected:
    """Why a test does not pass. It is excused only in this state, and with `evidence` in its message."""

    state: str
    evidence: str
    reason: str


_KUBEADM = "[sig-cluster-lifecycle] [area-kubeadm]"
#: No test is excluded. These run too, and are never counted as passed unless they pass.
EXPECTED = {
    "[sig-node] ImageVolume should succeed with pod and pull policy of Always [LinuxOnly] "
    "[MinimumKubeletVersion:1.35] [Conformance]": Expected(
        "failed", "Debian GNU/Linux", "it expects Alpine's os-release in the volume, and the stand-in has Debian's"
    ),
    f"{_KUBEADM} bootstrap token should exist and be properly configured": Expected(
        "failed", "At least one bootstrap token", "cluster.yml deletes the bootstrap token after the joins"
    ),
    f"{_KUBEADM} cluster-info ConfigMap should exist and be properly configured": Expected(
        "failed", "jws-kubeconfig-", "cluster-info has a signature only while a bootstrap token exists"
    ),
    f"{_KUBEADM} kubeadm-certs [copy-certs] should exist and be properly configured": Expected(
        "failed", '"kubeadm-certs" not found', "cluster.yml deletes the Secret with the CA keys after the joins"
    ),
    f"{_KUBEADM} networking [setup-networking] dual-stack podSubnet "
    "should be properly configured if specified in kubeadm-config": Expected(
        "skipped", "not dual-stack", "the cluster has IPv4 only"
    ),
}


@dataclass(frozen=True)
class Part:
    """One run of ginkgo."""

    name: str
    suite: str
    labels: str = ""
    processes: int = 1


KUBEADM = Part("kubeadm", "e2e_kubeadm.test")
PARALLEL = Part("parallel", "e2e.test", "Conformance && !Serial", processes=8)
SERIAL = Part("serial", "e2e.test", "Conformance && Serial")
PARTS = (KUBEADM, PARALLEL, SERIAL)
NETPOL = Part("netpol", "e2e.test", processes=3)


@dataclass(frozen=True)
class Result:
    """One test. `message` is that of its last attempt that did not pass."""

    name: str
    state: str
    message: str

    @property
    def excuse(self) -> str:
        """The reason from EXPECTED, if it applies."""
        expected = EXPECTED.get(self.name)
        return (
            expected.reason if expected and expected.state == self.state and expected.evidence in self.message else ""
        )

    @property
    def verdict(self) -> str:
        return f"{self.state} as expected" if self.excuse else self.state

    def __str__(self) -> str:
        return f"{self.verdict}: {self.name}: {self.excuse or ' '.join(self.message.split())[:300]}"


@dataclass(frozen=True)
class Report:
    """The tests that started, and errors outside of tests, such as a failed setup or an interruption."""

    results: Sequence[Result]
    errors: Sequence[str]
    seconds: float

    def problems(self) -> list[str]:
        failed = [one for one in self.results if one.state not in (PASSED, PASSED_AGAIN) and not one.excuse]
        return [*self.errors, *map(str, failed)]

    def differences(self, listed: Sequence[str]) -> list[str]:
        """How the tests that started differ from a list."""
        wanted, started = Counter(listed), Counter(one.name for one in self.results)
        missing = [f"not run: {name}" for name in wanted - started]
        return missing + [f"not listed: {name}" for name in started - wanted]

    def summary(self) -> list[str]:
        """The counts, then each test that did not pass at its first attempt."""
        counts = [f"{count} {verdict}" for verdict, count in Counter(one.verdict for one in self.results).most_common()]
        total = f"{len(self.results)} tests in {self.seconds:.0f} s"
        return [", ".join([total, *counts]), *(str(one) for one in self.results if one.state != PASSED)]


def read_report(path: Path) -> Report:
    (suite,) = json.loads(path.read_text(encoding="utf-8"))
    results, errors = [], list(suite["SpecialSuiteFailureReasons"] or ())
    for spec in suite["SpecReports"] or ():
        failures = [one["Failure"] for one in (*spec.get("AdditionalFailures", ()), spec) if "Failure" in one]
        state, message = spec["State"], failures[-1]["Message"] if failures else ""
        if spec["LeafNodeType"] != "It":
            errors += [f"{spec['LeafNodeType']} {state}: {message}"] if state != PASSED else []
        elif spec["NumAttempts"]:  # 0 if it was filtered out, or if the suite stopped before it
            name = " ".join([*(spec["ContainerHierarchyTexts"] or ()), spec["LeafNodeText"]])
            results.append(
                Result(name, PASSED_AGAIN if state == PASSED and spec["NumAttempts"] > 1 else state, message)
            )
    return Report(results, errors, suite["RunTime"] / 1e9)


@dataclass(frozen=True)
class Suites:
    """The suites for one cluster. Each part writes PART.log, PART.json and PART.xml (JUnit) to `directory`."""

    binaries: Mapping[str, Path]
    kubeconfig: Path
    directory: Path

    def listed(self, part: Part) -> list[str]:
        """The tests that a part must run: its share of upstream's conformance.yaml, or kubeadm's whole suite."""
        suite = [str(self.binaries[part.suite]), f"--kubeconfig={self.kubeconfig}"]
        if part == KUBEADM:
            return [line.partition(": ")[2] for line in run([*suite, "--list-tests"]).splitlines() if ".go:" in line]
        names = [test["codename"] for test in yaml.safe_load(run([*suite, "--list-conformance-tests"]))]
        return [name for name in names if ("[Serial]" in name) == (part == SERIAL)]

    def run(self, part: Part, *options: str) -> Report:
        """Run a part with further ginkgo options. The exit status is ignored: some tests are expected to fail."""
        log, report = (self.directory / f"{part.name}.{suffix}" for suffix in ("log", "json"))
        argv = [
            *(
                str(self.binaries["ginkgo"]),
                "--no-color",
                "-v",
                "--silence-skips",
                "--timeout=1h",
                "--flake-attempts=2",
            ),
            *(f"--procs={part.processes}", f"--label-filter={part.labels}", f"--output-dir={self.directory}"),
            *(f"--json-report={report.name}", f"--junit-report={part.name}.xml", *options),
            *(str(self.binaries[part.suite]), "--", "--provider=skeleton", f"--kubeconfig={self.kubeconfig}"),
            f"--kubectl-path={self.binaries['kubectl']}",
        ]
        environment = {**os.environ, "NO_PROXY": "*", "KUBECACHEDIR": str(self.kubeconfig.parent / "kubectl-cache")}
        with log.open("x", encoding="utf-8") as stream:
            subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=stream, stderr=stream, env=environment, check=False)
        assert report.is_file(), f"ginkgo wrote no report: see {log}"
        return read_report(report)
