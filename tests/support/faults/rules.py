# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The record of a run, and the rules that it must follow whatever went wrong."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from tests.support.faults.operations import Operation

#: The connection drops before the module and stays down, or drops once after it. The module fails with a code, or the
#: host cannot run any module, or it hangs.
DIES, DROPS, FAILS, CRASHES, HANGS = "dies", "drops", "fails", "crashes", "hangs"

_ON_NAMED_HOSTS = ("maintenance", "remove_node")  # other hosts are no part of what was asked for

# A call that matches neither pattern counts as a change, so a new module is covered without an entry.
_READS = re.compile(
    r"\w+_(info|plan)|kube_(health|removal|upgrade_sources|lock.*)|sealed_files|setup|slurp|stat|find|restore_keys"
    r"|kube_rotation\.(inspect|export)|kubeadm_certs\.reported|kube_drain\.(admitted|recovered)"
)
_UNDOES = re.compile(
    r"kube_drain\.(schedulable|steered)|load_balancer_server\.ready|kubeadm_token\.cleanup|adoption_step\.recover"
)


@dataclass
class Call:
    """One module call."""

    action: str  # the module, and its step or state
    host: str  # where it runs
    owner: str  # the host of the task, which differs if it is delegated
    task: str
    source: str  # the task's file
    step: int  # the calls of one task in one batch are concurrent, and share this number
    batch: int
    arguments: dict
    is_check: bool
    ignores_failure: bool
    is_locked: bool
    point: str = ""  # its name in a case; empty if an earlier call stands for it
    fault: str = ""
    has_deadline: bool = True

    def __str__(self) -> str:
        return f"{self.action} on {self.host} ({self.task})"

    @property
    def has_run(self) -> bool:
        return self.fault in ("", DROPS)

    @property
    def gathers(self) -> bool:
        return self.action in ("kubeadm_info", "check_info", "adoption_info") and "control_plane/" not in self.source

    @property
    def writes(self) -> bool:
        if self.action == "open_backup":
            return bool(self.arguments["namespaces"]) and not self.is_check
        return not (self.is_check or (_READS.fullmatch(self.action) and "pending" not in self.arguments))

    @property
    def only_downloads(self) -> bool:
        if self.action == "host_setup":
            return not any(one["name"].startswith("kube") for one in self.arguments["packages"]["packages"])
        is_prepared = self.arguments.get("prepare_only") or self.arguments.get("part") == "image"
        return bool(is_prepared) or self.action in ("container_images", "containerd_swap.prepare", "host_bundle")

    @property
    def undoes(self) -> bool:
        """Whether it rolls back, returns a host to service, or deletes a temporary copy of a backup."""
        deletes_copy = self.action == "file.absent" and self.source.endswith(("/clean.yml", "/fetch.yml"))
        return bool(_UNDOES.fullmatch(self.action)) or deletes_copy or self.source.endswith("kubelet_rollback.yml")

    @property
    def is_tolerated(self) -> bool:
        """Whether the operation may go on after this call's fault."""
        tries_next_host = self.action.startswith("user_kubeconfig") or self.source == "reset/tasks/members.yml"
        if self.gathers or tries_next_host or self.action == "kube_lock.absent":
            return True
        if self.fault == FAILS:
            return self.ignores_failure
        return self.arguments.get("skip_unavailable", False) or self.arguments.get("required") is False


@dataclass
class Run:
    case: str = "none"
    calls: list[Call] = field(default_factory=list)
    tasks: list[tuple[int, str]] = field(default_factory=list)  # the batch and name of each started task
    tags: set[str] = field(default_factory=set)
    broken: dict[str, str] = field(default_factory=dict)  # the lasting fault of each host
    locks: set[str] = field(default_factory=set)
    excluded: set[str] = field(default_factory=set)  # by --limit
    has_flags: bool = False
    status: int = 0
    output: str = ""

    @property
    def changes(self) -> list[Call]:
        return [call for call in self.calls if call.writes and call.has_run]

    @property
    def faults(self) -> list[Call]:
        return [call for call in self.calls if call.fault]


def violations(operation: Operation, reference: Run, run: Run) -> Iterator[str]:
    """`reference` is the same operation without faults and flags."""
    if run.has_flags and not run.tasks and run.status == 0:
        return  # Ansible ran no task of the collection
    if hung := next((call for call in run.faults if not call.has_deadline), None):
        yield f"no deadline: {hung}"
        return
    if run.status not in (0, 2, 4):
        yield f"unknown exit status: {run.status}"
    yield from _messages(run)
    yield from _lock(operation, run)
    yield from _taints(run)
    if not operation.goal and run.case not in ("tags=list", "tags=rehearse"):  # they need no confirmation
        if run.changes or run.status != 2:
            yield f"not refused without confirmation: status {run.status}, {len(run.changes)} changes"
    elif fatal := next((call for call in run.faults if not call.is_tolerated), None):
        yield from _stopped(operation, run, fatal)
    else:
        yield from _finished_or_refused(operation, reference, run)
    lost = {call.host for call in run.faults if call.gathers}
    if run.status and lost and {call.host for call in run.faults} <= {*operation.expendable} and "+" not in run.case:
        yield f"cannot drain or remove an unavailable host: status {run.status}"


def _messages(run: Run) -> Iterator[str]:
    if run.changes and "nothing was changed" in run.output.lower():
        yield f'untrue "nothing was changed": {run.changes[0]}'
    if run.status == 2 and "Next steps" in run.output:
        yield "next steps after a failure"
    if found := re.search(r".{,80}(is undefined|has no attribute|Traceback|Unexpected Exception).{,60}", run.output):
        yield f"internal error: {found[0].strip()}"


def _lock(operation: Operation, run: Run) -> Iterator[str]:
    # On a lost host, the lock expires.
    lost = {call.host for call in run.faults if call.fault != FAILS or call.action == "kube_lock.absent"}
    if held := run.locks - lost:
        yield f"lock not released: {', '.join(sorted(held))}"
    if operation.playbook != "kubeconfig" and (call := next((one for one in run.changes if not one.is_locked), None)):
        yield f"change without the lock: {call}"


def _taints(run: Run) -> Iterator[str]:
    calls = [call for call in run.calls if "pending" in call.arguments]
    last = next((call for call in reversed(calls) if call.has_run), None)
    if last and last.arguments["pending"] and last.host not in run.broken:
        yield f"taints remain after {last}"


def _stopped(operation: Operation, run: Run, fatal: Call) -> Iterator[str]:
    def finishes_batch(call: Call) -> bool:
        are_workers = call.owner != fatal.owner and call.owner[0] == fatal.owner[0] == "w"
        return fatal.fault == FAILS and are_workers and call.batch == fatal.batch

    def ends_rollback(call: Call) -> bool:
        restored = {one.host for one in run.changes if one.action == "kubelet_checkpoint.restored"}
        return call.action == "kubelet_checkpoint.failed" and call.host in restored

    # A broken worker must not block the recovery of the control plane, nor a damaged host the reset of the others.
    recovers_worker = fatal.owner[0] == "w" and fatal.action.startswith(("restore_kubelet", "kubelet_certificate"))
    is_resetting = fatal.writes or any(
        call.action == "kubeadm_reset" for call in run.calls if call.batch == fatal.batch
    )
    is_isolated = fatal.fault == FAILS and (recovers_worker or (operation.playbook == "reset" and is_resetting))
    after = (call for call in run.changes if call.step > fatal.step and (call.owner == fatal.owner or not is_isolated))
    if later := [call for call in after if not (call.undoes or ends_rollback(call) or finishes_batch(call))]:
        yield f"change after a fault: {later[0]} and {len(later) - 1} more, after {fatal}"
    if run.status != 2:
        yield f"status {run.status} after a fault: {fatal}"
    if fatal.fault != FAILS and not re.search(rf"(UNREACHABLE|FAILED|\b[EW]\d{{4}}) .*\b{fatal.host}\b", run.output):
        yield f"lost host not named: {fatal}"


def _finished_or_refused(operation: Operation, reference: Run, run: Run) -> Iterator[str]:
    def reached(one: Run) -> set[str]:
        return {call.owner for call in one.calls if call.action == operation.goal and not (call.fault or call.is_check)}

    faulty = {call.host for call in run.faults}
    skipped = {call.host for call in run.faults if call.gathers} - {*operation.expendable} - reached(run)
    remaining = reached(reference) - reached(run) - skipped - run.excluded
    is_done = bool(reached(reference)) and not remaining if operation.is_per_host else bool(reached(run))
    if run.case in ("tags=plan", "tags=inventory", "tags=list", "tags=rehearse"):  # these ask for a report instead
        if lasting := [call for call in run.changes if run.case != "tags=rehearse" or "/fetch.yml" not in call.source]:
            yield f"change in a preview: {lasting[0]}"
    elif run.case == "tags=download":
        if begun := [call for call in run.changes if not call.only_downloads]:
            yield f"a download begins the upgrade: {begun[0]}"
    elif run.status in (0, 4) and not (is_done or _postpones_cluster_settings(operation, run)):
        yield f"status {run.status} although not done: no {operation.goal}"
    elif run.status == 0 and skipped and operation.playbook not in _ON_NAMED_HOSTS:
        yield f"status 0 without a host: {', '.join(sorted(skipped))}"
    elif run.status == 4 and not faulty:
        yield "status 4 although all hosts are reachable"
    elif run.status == 2 and run.case == "none":
        yield "fails without a fault"
    elif run.status == 2 and run.changes and all(call.step < run.changes[0].step for call in run.faults):
        yield f"refused after a change: {run.changes[0]}"


def _postpones_cluster_settings(operation: Operation, run: Run) -> bool:
    """With --limit on workers, cluster.yml applies their own settings, and warns that the cluster's must wait."""
    return operation.goal == "kubeadm_config" and run.case == "limit=w1" and "W1016" in run.output
