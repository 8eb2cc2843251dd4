# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The keys that can be rotated, the stages of a rotation, and each host's record of its progress.

A stage starts only when all hosts have finished the previous one, so hosts are never more than one stage apart.
Hosts in adjacent stages accept each other's credentials. Abandoning a rotation is a rotation too: the old and the new
keys exchange roles.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError

ENCRYPTION, SERVICE_ACCOUNT = "encryption-key", "service-account-key"
CA, ETCD_CA, FRONT_PROXY_CA = AUTHORITIES = ("ca", "etcd-ca", "front-proxy-ca")
KEYS = (ENCRYPTION, SERVICE_ACCOUNT, *AUTHORITIES)
ALL = "all"

PREPARE, TRUST, SWITCH, SERVE, DISTRUST, VERIFY, CLEANUP = STAGES = (
    "prepare",
    "trust",
    "switch",
    "serve",
    "distrust",
    "verify",
    "cleanup",
)
ABANDON = "abandon"
#: What each stage does, with placeholders for the keys that are `kept` and `dropped`.
PURPOSES = {
    PREPARE: "back up the cluster, and generate the new keys",
    TRUST: "trust the {kept} keys beside the {dropped} ones",
    SWITCH: "sign, encrypt and authenticate with the {kept} keys",
    SERVE: "move system pods, tokens and serving certificates to the {kept} keys",
    DISTRUST: "stop trusting the {dropped} keys",
    VERIFY: "prove that the {dropped} keys are refused",
    CLEANUP: "back up the cluster, and delete the {dropped} keys",
}

ETCD, KUBELET = "etcd", "kubelet"
API_SERVER, CONTROLLER_MANAGER, SCHEDULER = paths.COMPONENTS
# The components that read a key only when they start, in at least one supported version.
_READERS = {
    ENCRYPTION: (),
    SERVICE_ACCOUNT: (API_SERVER, CONTROLLER_MANAGER),
    CA: (*paths.COMPONENTS, KUBELET),
    ETCD_CA: (ETCD, API_SERVER),
    FRONT_PROXY_CA: (API_SERVER,),
}


@dataclass(frozen=True)
class Journal:
    """One host's progress. It contains no secret."""

    rotation_id: str = ""
    names: Sequence[str] = ()  # of the keys
    finished: str = PREPARE  # the last stage that the host finished
    interrupted: bool = False  # the host has started the next stage
    abandoned: bool = False
    switched_at: float = 0.0  # since when all new pods get the kept keys; only on the delegate
    joining: bool = False  # the host joins during the rotation, and has not stored its own certificates yet

    def has_finished(self, stage: str) -> bool:
        return is_at_least(self.finished, stage)

    def has_started(self, stage: str) -> bool:
        return self.has_finished(stage) or (self.interrupted and self.next_stage == stage)

    @property
    def is_midway(self) -> bool:
        """Whether all hosts need a journal. Before and after, some may not have written it, or have deleted it."""
        return self.joining or (self.has_started(TRUST) and not self.has_finished(VERIFY))

    @property
    def next_stage(self) -> str:
        return next(stage for stage in stages_of(self.names) if not self.has_finished(stage))


def is_at_least(stage: str, other: str) -> bool:
    return STAGES.index(stage) >= STAGES.index(other)


def affects_pods(names: Collection[str]) -> bool:
    """Whether pods and users depend on one of these keys."""
    return CA in names or SERVICE_ACCOUNT in names


def participants(
    names: Collection[str], etcd_hosts: Sequence[str], control_planes: Sequence[str], workers: Sequence[str]
) -> list[str]:
    """The hosts that use these keys, in rollout order."""
    hosts = [*(etcd_hosts if ETCD_CA in names else ()), *control_planes, *(workers if affects_pods(names) else ())]
    return list(dict.fromkeys(hosts))


def stages_of(names: Collection[str]) -> list[str]:
    return [stage for stage in STAGES if stage != SERVE or affects_pods(names)]


def restarts(names: Collection[str], stage: str, components: Collection[str]) -> list[str]:
    """Which of a host's components restart in a stage, in the order in which they stop."""
    readers = {reader for name in names for reader in _READERS[name]}
    by_stage = {
        TRUST: readers,
        # etcd rereads its own certificates at each handshake. Pods need a minute to notice their renewed tokens.
        SWITCH: readers - {ETCD} | ({KUBELET} if SERVICE_ACCOUNT in names else set()),
        SERVE: {KUBELET},  # this also renews the token files of all pods; API servers reload their certificate
        DISTRUST: readers,
    }
    due = by_stage.get(stage, set()).intersection(components)
    if API_SERVER in due:
        due.add(KUBELET)  # resets its restart back-off, and makes it reconnect at once
    return [name for name in (SCHEDULER, CONTROLLER_MANAGER, API_SERVER, ETCD, KUBELET) if name in due]


def status(journals: Collection[Journal]) -> str:
    """Where a rotation stands, according to one or more hosts."""
    slowest = min(journals, key=lambda journal: STAGES.index(journal.finished))
    state = "being abandoned" if any(journal.abandoned for journal in journals) else "in progress"
    return f"the rotation of {', '.join(slowest.names)} is {state}, at the stage '{slowest.next_stage}'"


def read_journal(disk: Disk) -> Journal | None:
    """This host's journal, None if it takes part in no rotation."""
    if not disk.exists(paths.ROTATION_JOURNAL):
        return None
    try:
        journal = Journal(**json.loads(disk.read(paths.ROTATION_JOURNAL)))
        if journal.finished in STAGES[:-1] and set(journal.names) <= set(KEYS):
            return journal
    except (ValueError, TypeError):
        pass
    raise QuorumError(
        "E2910", f"{paths.ROTATION_JOURNAL} is corrupt", "copy it from the host that is least advanced in the rotation"
    )


def is_joining(disk: Disk) -> bool:
    journal = read_journal(disk)
    return journal is not None and journal.joining
