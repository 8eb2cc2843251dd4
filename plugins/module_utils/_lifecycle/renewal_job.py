# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The renewal timer's job: renew this control plane's expiring certificates while holding the cluster lock.

The job is stateless. It detects an interrupted renewal from certificates that are still due for renewal, or that were
written after the container that uses them started.
"""

from __future__ import annotations

import argparse
import contextlib
import signal
import sys
import time
from collections.abc import Callable, Iterator

from .._api import cluster_lock, pods
from .._components import kubelet
from .._core import long_command, paths, run_lock
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._core.runner import Runner, SubprocessRunner
from .._core.waiter import wait_until
from .._kubeadm import disk_facts
from .._pki import authorities, certificates, reissue
from .._pki.authority import Authority
from . import renewal, renewal_etcd

#: Certificates that expire within this many days are renewed even if the cluster is unhealthy.
URGENT_DAYS = 7
QUEUE_SECONDS = 2 * run_lock.TIMER_SECONDS
STEP_SECONDS = 150
#: The timeout if the API is down. etcd may lack quorum until the other hosts' timers run, up to five minutes later.
RECOVERY_SECONDS = 420
#: How long a restarted container must keep running.
SETTLE_SECONDS = 5
POLL_SECONDS = 2
RETRY_SECONDS = 10
CA_KEY = f"{authorities.BASES['ca']}.key"
FIX = "repair the cluster (check.yml has details), then run renew_certs.yml"


class PostponedError(Exception):
    """A playbook holds the cluster lock. The exception's argument identifies the holder."""


class Job:
    """One run of the timer. `clock` returns epoch seconds."""

    def __init__(
        self,
        runner: Runner,
        disk: Disk,
        clock: Callable[[], float] = time.time,
        sleep: Callable[[float], None] = time.sleep,
    ) -> None:
        self._runner = runner
        self._disk = disk
        self._clock = clock
        self._sleep = sleep
        self._certs = renewal.Certs(runner, disk, clock, sleep)
        self._kubectl = cluster_lock.client(runner)
        self._lease = cluster_lock.LockLease(self._kubectl, clock)
        self._file = run_lock.LockFile(disk.path(long_command.RUN_DIRECTORY))
        self._kubeadm = long_command.LongCommand(runner, disk.path(long_command.RUN_DIRECTORY))
        self._node = disk_facts.read(disk).node_name

    def run(self, days: int, configuration: dict[str, str]) -> str:
        """Renew if due, and return a log line. `configuration` has the lifetime and the key algorithm."""
        lifetime = renewal.lifetime(configuration.get(renewal.VALIDITY))
        due_days = certificates.renewal_days(days, lifetime)
        urgent_days = min(URGENT_DAYS, lifetime / 8 / certificates.DAY)
        deadline = self._clock() + QUEUE_SECONDS
        while not self._disk.exists(paths.ROTATION_JOURNAL):
            status = self._certs.status(due_days, only_signable=True)
            if not (status.renew or status.restart or self._expired_kubelet_certificate()):
                return "No control plane certificate is due for renewal."
            expiring = certificates.to_renew(status.certificates, urgent_days, status.now)
            is_urgent = bool(set(expiring) & set(status.renew) or self._expired_kubelet_certificate())
            try:
                # After an interruption, the API may be down until the renewal is finished.
                with self._turn(needs_lease=bool(status.renew) and not is_urgent) as has_lease:
                    self._check_kubelet()
                    if has_lease and not is_urgent:
                        self._wait(self._without_standby, STEP_SECONDS, "E2546")
                    return self._renew(due_days, configuration, STEP_SECONDS if has_lease else RECOVERY_SECONDS)
            except PostponedError as holder:
                # An urgent renewal waits, because a nightly playbook may hold the lock at every scheduled run.
                if not is_urgent or self._clock() > deadline:
                    return f"Postponed until the next scheduled run: {holder} holds the cluster lock."
            self._sleep(RETRY_SECONDS)
        return "Postponed until the key rotation has finished."

    def _renew(self, days: float, configuration: dict[str, str], timeout: int) -> str:
        before = self._certs.status(days, only_signable=True)
        renewed = list(before.renew)
        if before.renew:
            self._certs.renew(configuration)
        if expired := self._expired_kubelet_certificate():  # the kubelet exits, so no static pod starts
            ca = Authority(self._disk.read(paths.CA_CERTIFICATE), self._disk.read(CA_KEY))
            signed = reissue.sign(self._runner, ca, expired, self._node)
            reissue.replace_certificate(self._disk, paths.KUBELET_CERTIFICATE, signed)
            kubelet.restart(self._runner)
            renewed.append("kubelet-client")
        self._certs.restart(timeout, keep=certificates.RELOADING)
        renewal.verify_renewed(before, self._certs.status(0))
        self._wait(self._unverified, timeout, "E2545")
        expiry = certificates.format_date(certificates.next_expiry(self._disk))
        return (
            f"Renewed {', '.join(renewed)}. Next expiry: {expiry}." if renewed else "Finished an interrupted renewal."
        )

    def _expired_kubelet_certificate(self) -> str:
        can_sign = self._disk.exists(CA_KEY) and self._disk.exists(paths.API_SERVER_MANIFEST)
        return self._certs.expired_kubelet_certificate() if can_sign else ""

    def _check_kubelet(self) -> None:
        state = self._runner.run(["systemctl", "is-active", "kubelet.service"], timeout=30)
        # With an expired certificate, systemd restarts it in a loop.
        if not (state.ok or (state.stdout.strip() == "activating" and self._expired_kubelet_certificate())):
            raise QuorumError("E2546", "the kubelet is not running, so a stopped component would not restart", FIX)

    def _without_standby(self) -> list[str]:
        """Report replicated components whose last Ready replica is on this host. A failed renewal would stop it."""
        problems = []
        for name in (name for name in certificates.COMPONENTS if name not in certificates.RELOADING):
            replicas = self._kubectl.pods("kube-system", f"tier=control-plane,component={name}")
            if len(replicas) > 1 and [pods.node_name(pod) for pod in replicas if pods.is_ready(pod)] == [self._node]:
                problems.append(f"no other control plane has a Ready {name}")
        return problems

    def _unverified(self) -> list[str]:
        started = self._certs.start_times()
        # Require a minimum uptime, because a container in a crash loop also appears to be running briefly.
        settled = {name: since for name, since in started.items() if self._clock() - since >= SETTLE_SECONDS}
        crashing = certificates.missing_components(self._certs.status(0).certificates, settled)
        stale = [name for name in certificates.RELOADING if name in started and not self._certs.has_reloaded(name)]
        readyz = self._kubectl.raw("/readyz")
        return [
            *(f"{name} has not stayed running since its restart" for name in crashing),
            *(f"{name} does not serve its new certificate" for name in stale),
            *([] if readyz.ok else [f"the API is not ready: {readyz.reason()}"]),
        ]

    @contextlib.contextmanager
    def _turn(self, needs_lease: bool) -> Iterator[bool]:
        """Hold the Lease and this host's lock file. Yields False if the Lease is unavailable and not needed."""
        has_lease = True
        try:
            self._wait(self._take_lease, QUEUE_SECONDS, "E2544")
        except QuorumError:
            if needs_lease:
                raise
            has_lease = False
        lock = self._lock()
        try:
            holder = self._file.held()
            if holder and holder.blocks(lock.run_id, lock.since):
                raise PostponedError(holder.who)
            self._file.take(lock, holder)
            with self._kubeadm.sequence(STEP_SECONDS):
                yield has_lease
        finally:
            if self._file.held() == lock:
                self._file.release(lock.run_id)
            with contextlib.suppress(QuorumError):  # an unreleased Lease expires by itself
                self._lease.release(lock.run_id)

    def _take_lease(self) -> list[str]:
        holder = self._lease.take(self._lock())
        if holder and not holder.is_timer:
            raise PostponedError(holder.who)
        return [f"{holder.who} holds the cluster lock"] if holder else []

    def _lock(self) -> run_lock.Lock:
        now, who = self._clock(), f"the certificate renewal on {self._node}"
        return run_lock.Lock(run_lock.TIMER_PREFIX + self._node, who, now, now + run_lock.TIMER_SECONDS)

    def _wait(self, problems: Callable[[], list[str]], timeout: int, code: str) -> None:
        wait_until(problems, list, timeout, code, FIX, POLL_SECONDS, self._clock, self._sleep)


def main() -> None:
    """Entry point of the zip application."""
    parser = argparse.ArgumentParser(description="Renew this host's certificates if they are due.")
    parser.add_argument("--days", type=int, required=True)
    parser.add_argument("--validity", default="")
    parser.add_argument("--algorithm", default="")
    options = parser.parse_args()
    configuration = {renewal.VALIDITY: options.validity, renewal.ALGORITHM: options.algorithm}
    runner, disk = SubprocessRunner(), Disk()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the locks are released
    node, errors = disk_facts.read(disk).node_name, []
    steps: list[Callable[[], list[str]]] = [
        lambda: renewal_etcd.Job(runner, disk, options.days).run(node),
        lambda: [Job(runner, disk).run(options.days, configuration)],
    ]
    for step in steps:
        try:
            sys.stdout.writelines(f"{line}\n" for line in step())
        except QuorumError as error:  # the other certificates are still renewed
            errors.append(str(error))
        except KeyboardInterrupt as error:
            raise SystemExit("Interrupted. The next run finishes the renewal.") from error
    if errors:
        sys.stdout.flush()  # check.yml shows the last line
        raise SystemExit(" ".join(errors))
