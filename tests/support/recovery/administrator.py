# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An administrator who does only what the playbooks print. It works on the model and on the lab alike."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import (
    HostAction,
    HostStep,
    Route,
    Run,
    SetVariable,
    Step,
)

from tests.support.recovery.model import FLAGS

MAX_STEPS = 30
RESTORE = Run("restore", {"kube_restore_backup": "FILE", "kube_confirm_restore": "kubernetes"})


class Message(NamedTuple):
    """An error or a warning. `hosts` are those that it is about."""

    code: str
    text: str
    routes: Sequence[Route] = ()
    hosts: Sequence[str] = ()


class Outcome(NamedTuple):
    errors: Sequence[Message] = ()
    warnings: Sequence[Message] = ()


class Site(Protocol):
    def do(self, step: Step) -> Outcome: ...

    def problems(self) -> list[str]: ...

    def is_lost(self) -> bool:
        """Whether no reachable host has a trace of the cluster, so that no playbook can know of it."""


class DeadEndError(AssertionError):
    """The advice does not lead to a healthy cluster."""


def recover(site: Site) -> None:
    """Run cluster.yml, and follow the first possible advice of each error, or else of a warning. Never backtrack."""
    agenda: list[Step] = [RESTORE if site.is_lost() else Run("cluster")]
    log: list[str] = []
    for _ in range(MAX_STEPS):
        step, *agenda = agenda
        errors, warnings = site.do(step)
        log += [str(step), *(f"    {message.text}" for message in errors)]
        if errors:
            agenda = _advice(errors)
            if not agenda:
                raise DeadEndError("\n".join([*log, "none of this advice can be followed"]))
            if not any(isinstance(one, Run) for one in agenda):
                agenda.append(step)
        elif not agenda:
            if not site.problems():
                return
            agenda = _advice(warnings) or [Run("cluster")]
    raise DeadEndError("\n".join([*log[:20], f"the advice goes in circles: {', '.join(site.problems())}"]))


def _advice(messages: Iterable[Message]) -> list[Step]:
    for message in messages:
        for route in (route for route in message.routes if all(map(_is_possible, route.steps))):
            return [
                one.action.of(*one.hosts or message.hosts) if isinstance(one, HostStep) else one for one in route.steps
            ]
    return []


def _is_possible(step: Step) -> bool:
    """Dead hosts stay dead, nobody interprets a diagnosis, and deleting the cluster is no way out."""
    if isinstance(step, HostStep):
        return step.action not in (HostAction.START, HostAction.CORRECT_ADDRESS)
    if isinstance(step, SetVariable):
        return step.name in ("kube_version", "kube_node_name", FLAGS)
    return step.playbook != "check" and (step.playbook == "reset") == bool(step.limit)
