# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The Lease that makes the cluster lock visible to the timers on all control planes.

Lock files on the control planes prevent concurrent playbook runs, even without an API server. A host that has just
rebooted, or that the run cannot reach, has no such file, so a playbook copies its lock into the Lease. A timer holds
the Lease and its host's lock file.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping
from typing import cast

from .._core.errors import QuorumError
from .._core.run_lock import Lock
from .._core.runner import Runner
from .kubectl import Kubectl, is_not_found, kubectl_error, parse_stream
from .pods import parse_time
from .schema import Lease

NAME = "quorum-cluster-lock"
LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"
HOLDER_ANNOTATION = "quorum.kubernetes/holder"
REQUEST_SECONDS = 5  # short, because playbooks also run while the API is down
ATTEMPTS = 5


def holder_of(lease: Lease) -> Lock | None:
    spec = lease.get("spec", {})
    run_id, renewed = spec.get("holderIdentity"), spec.get("renewTime")
    if not (run_id and renewed):
        return None
    who, since = lease["metadata"].get("annotations", {}).get(HOLDER_ANNOTATION, run_id), parse_time(renewed)
    return Lock(run_id, who, since, since + spec.get("leaseDurationSeconds", 0))


def client(runner: Runner) -> Kubectl:
    return Kubectl(runner, request_timeout=REQUEST_SECONDS, retry_seconds=REQUEST_SECONDS)


class LockLease:
    """The lock's Lease. Updates include the resourceVersion, so only one of two concurrent writers succeeds."""

    def __init__(self, kubectl: Kubectl, clock: Callable[[], float] = time.time) -> None:
        self._kubectl = kubectl
        self._clock = clock

    def take(self, lock: Lock, take_over: bool = True) -> Lock | None:
        """Acquire the Lease and return None, or return the holder that prevents it.

        With `take_over`, a playbook takes the Lease from another playbook: it holds the lock files, so the other one
        is stale. That happens after a killed run, and after a restore, because backups are taken under the lock.
        """
        spec = {
            "holderIdentity": lock.run_id,
            "renewTime": time.strftime("%Y-%m-%dT%H:%M:%S.000000Z", time.gmtime(lock.since)),
            "leaseDurationSeconds": max(1, round(lock.expires - lock.since)),
        }
        for _attempt in range(ATTEMPTS):
            lease = self._read()
            holder = holder_of(lease)
            is_stale = take_over and holder and not (holder.is_timer or lock.is_timer)
            if holder and holder.blocks(lock.run_id, self._clock()) and not is_stale:
                return holder
            if self._write(lease, spec, lock.who):
                return None
        raise QuorumError(
            "E2251",
            f"could not acquire the cluster lock: another process keeps updating the Lease {NAME}",
            "wait for other playbook runs and certificate renewals to finish, then run again",
        )

    def release(self, run_id: str) -> None:
        """Release the Lease if this run holds it."""
        lease = self._read()
        if lease.get("spec", {}).get("holderIdentity") == run_id:
            self._write(lease, {}, "")

    def _read(self) -> Lease:
        # --raw skips API discovery, which would multiply the timeout.
        arguments = ["get", "--raw", f"{LEASES}/{NAME}"]
        result = self._kubectl.run(arguments)
        if not (result.ok or is_not_found(result)):
            raise kubectl_error(arguments, result)
        return cast("Lease", parse_stream(result.stdout)[0] if result.ok else {})

    def _write(self, previous: Lease, spec: Mapping[str, object], who: str) -> bool:
        """False if the Lease has changed since `previous` was read."""
        version = previous.get("metadata", {}).get("resourceVersion", "")
        metadata = {"name": NAME, "resourceVersion": version, "annotations": {HOLDER_ANNOTATION: who}}
        lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": metadata, "spec": spec}
        arguments = ["replace", "--raw", f"{LEASES}/{NAME}"] if previous else ["create", "--raw", LEASES]
        result = self._kubectl.run([*arguments, "--validate=false", "-f", "-"], json.dumps(lease))
        if not (result.ok or "(Conflict)" in result.stderr or "(AlreadyExists)" in result.stderr):
            raise kubectl_error(arguments, result)
        return result.ok
