# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Interrupt cluster.yml when a condition becomes true on a node, and resume it with the next run."""

from __future__ import annotations

import os
import shlex
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from tests.support.hosts import remote
from tests.support.hosts.inventory import Host, Inventory, part, read_inventory
from tests.support.hosts.nodes import Lab
from tests.support.runs.playbook import Outcome, PlaybookRun, changed_tasks
from tests.support.waiting import WaitTimeoutError

MOMENT_TIMEOUT = 420.0  # seconds for a condition to become true
RUN_TIMEOUT = 600.0  # seconds for one whole run
AFTER_RESTART = 90.0  # seconds before a run is terminated after its node has restarted

FIRST = ("lb1", "lb2", "cp1")
SECOND = (*FIRST, "cp2")
THIRD = (*SECOND, "cp3")
FOURTH = (*THIRD, "w1")
ALL = (*FOURTH, "w2")

ETCD_MANIFEST = "[ -e /etc/kubernetes/manifests/etcd.yaml ]"
ETCD_STARTED = "[ -e /var/lib/etcd/member ]"
INIT_IS_OVER = "[ -e /etc/kubernetes/manifests/kube-scheduler.yaml ] && ! pgrep -x kubeadm"
WAITS_FOR_ITS_TURN = "[ -e /etc/kubernetes/scheduler.conf ]"
PULLING = 'for p in $(pgrep -x crictl); do grep -qz pull "/proc/$p/cmdline" && exit 0; done; false'


@dataclass(frozen=True)
class Point:
    """An interruption point.

    The run covers `hosts`, and is interrupted when the shell condition `when` holds on `node`. `strike` is TERM or KILL
    for the playbook and its workers, or RESTART to power-cycle the node. `make test-long` runs the `usual` points, and
    `make test-resume-all` all of them. With `together`, the run installs all hosts, so they join concurrently.
    """

    name: str
    hosts: tuple[str, ...]
    node: str
    when: str
    strike: str
    usual: bool = True
    together: bool = False

    @property
    def before(self) -> tuple[str, ...]:
        """The hosts that must form a cluster before the run; none if the run initializes it."""
        return () if self.node == "cp1" or self.together else self.hosts[:-1]


POINTS = (
    Point("KILL-while-dpkg-works-on-the-first-control-plane", FIRST, "cp1", "pgrep -x dpkg", "KILL", usual=False),
    Point("KILL-when-init-has-written-the-manifest-of-etcd", FIRST, "cp1", ETCD_MANIFEST, "KILL"),
    Point("RESTART-when-init-has-started-etcd", FIRST, "cp1", ETCD_STARTED, "RESTART"),
    Point("TERM-after-init-and-before-the-network", FIRST, "cp1", INIT_IS_OVER, "TERM"),
    Point("KILL-when-a-join-has-added-the-etcd-member", SECOND, "cp2", ETCD_MANIFEST, "KILL"),
    Point("RESTART-when-a-join-has-started-etcd", THIRD, "cp3", ETCD_STARTED, "RESTART"),
    Point("KILL-while-a-join-waits-for-its-turn", THIRD, "cp3", WAITS_FOR_ITS_TURN, "KILL", together=True),
    Point("RESTART-of-an-awaited-learner", THIRD, "cp2", ETCD_MANIFEST, "RESTART", usual=False, together=True),
    Point("RESTART-while-dpkg-works-on-a-worker", FOURTH, "w1", "pgrep -x dpkg", "RESTART"),
    Point("TERM-while-images-are-pulled-on-a-worker", ALL, "w2", PULLING, "TERM"),
    Point("KILL-while-a-worker-joins", ALL, "w2", "[ -e /etc/kubernetes/bootstrap-kubelet.conf ]", "KILL", usual=False),
)


def chosen(names: str) -> list[Point]:
    """Select points: "" for the usual ones, "all", or comma-separated names. Unknown names raise an error."""
    if names == "all":
        return list(POINTS)
    if not names:
        return [point for point in POINTS if point.usual]
    known = {point.name: point for point in POINTS}
    return [known[name.strip()] for name in names.split(",")]


class Moment:
    """Polls a condition on a node, over a connection that is opened in advance.

    `every` is the polling interval. It and `timeout` are in seconds.
    """

    def __init__(self, host: Host, condition: str, *, every: float = 0.05, timeout: float = MOMENT_TIMEOUT) -> None:
        remote.output(host, "true")
        loop = f"until {{ {condition}; }} >/dev/null 2>&1; do sleep {every:g}; done"
        sudo = f"sudo -n -- timeout {timeout:g} sh -c {shlex.quote(loop)}"
        self._process = subprocess.Popen([*remote.ssh_command(host, shared=False), sudo], stdin=subprocess.DEVNULL)

    def wait(self, run: PlaybookRun) -> float:
        """Return the seconds until the condition held. Raises WaitTimeoutError if the run or the polling ends first."""
        begin = time.monotonic()
        while self._process.poll() is None:
            if not run.running:
                self.close()
                raise WaitTimeoutError(f"the run ended before the moment came: {run.tail()}")
            time.sleep(0.02)
        if self._process.returncode:
            raise WaitTimeoutError(f"the moment did not come (exit status {self._process.returncode}): {run.tail()}")
        return time.monotonic() - begin

    def close(self) -> None:
        """Stop watching."""
        if self._process.poll() is None:
            self._process.kill()
            self._process.wait()


class Harness:
    """Runs the playbooks on parts of one lab cluster and keeps their logs."""

    def __init__(self, inventory: Inventory, lab: Lab, logs: Path) -> None:
        self.inventory = inventory
        self._lab = lab
        self._logs = logs
        self._number = 0
        self._last = logs  # the log of the last run
        self._whole: tuple[str, ...] = ()  # the hosts that are known to be a converged cluster
        self._state = "fresh"  # fresh, whole, or unknown during a test

    def start(self, playbook: str, hosts: tuple[str, ...], *arguments: str) -> PlaybookRun:
        """Start a playbook on some hosts."""
        self._number += 1
        log = self._logs / f"resume-{self._number:02d}-{playbook.removesuffix('.yml')}.log"
        self._last = log
        return PlaybookRun(part(self.inventory, hosts).path, playbook, log, *arguments)

    def complete(self, playbook: str, hosts: tuple[str, ...], *arguments: str) -> Outcome:
        """Run a playbook, which must succeed."""
        with self.start(playbook, hosts, *arguments) as run:
            outcome = run.wait(RUN_TIMEOUT)
            if outcome.rc:
                raise AssertionError(f"{playbook} on {', '.join(hosts)} failed: {run.tail()}")
        return outcome

    def prepare(self, point: Point) -> None:
        """Set up the point's initial state: clean hosts, or a cluster of its `before` hosts.

        After a failed point the nodes are recreated, so that the next one is independent.
        """
        if self._state == "unknown" or (self._state == "whole" and self._whole != (point.before or point.hosts)):
            self._renew()
        if point.before and self._whole != point.before:
            self.complete("cluster.yml", point.before)
        elif not point.before and self._state == "whole":
            self.complete("reset.yml", self._whole, "-e", "kube_confirm_reset=kubernetes")
        self._state, self._whole = "unknown", ()

    def finish(self, point: Point) -> None:
        """Record that a point's hosts form a healthy cluster."""
        self._state, self._whole = "whole", point.hosts

    def strike(self, point: Point) -> float:
        """Start the run, interrupt it at the point, and return the elapsed seconds."""
        host = self.inventory.hosts[point.node]
        moment = Moment(host, point.when)
        try:
            with self.start("cluster.yml", point.hosts) as run:
                seconds = moment.wait(run)
                if point.strike == "RESTART":
                    self._restart(point.node, run)
                else:
                    run.end(signal.Signals[f"SIG{point.strike}"])
        finally:
            moment.close()
        return seconds

    def changes(self) -> str:
        """The changes that the last completed run reported."""
        return "\n".join(changed_tasks(self._last.read_text(encoding="utf-8", errors="replace")))

    def _renew(self) -> None:
        """Recreate nodes whose state is unknown."""
        for host in self.inventory.hosts.values():
            remote.forget(host)
        self._lab.renew()
        self.inventory = read_inventory(self.inventory.path)
        self._state, self._whole = "fresh", ()

    def _restart(self, node: str, run: PlaybookRun) -> None:
        """Power-cycle the node. The run is terminated unless it fails by itself."""
        remote.forget(self.inventory.hosts[node])
        self._lab.node("kill", node)
        self._lab.node("start", node)
        try:
            run.wait(AFTER_RESTART)
        except WaitTimeoutError:
            run.end(signal.SIGTERM)


def points_from_environment() -> list[Point]:
    """The points that QUORUM_RESUME_POINTS selects."""
    return chosen(os.environ.get("QUORUM_RESUME_POINTS", ""))
