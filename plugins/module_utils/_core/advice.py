# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Advice as data: the ways out of a refusal. Messages are rendered from it, and tests follow it."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from typing import Union


@dataclass(frozen=True)
class Run:
    """Run a playbook with extra variables. A value that only the user knows is a placeholder, such as FILE."""

    playbook: str
    variables: Mapping[str, str] = field(default_factory=dict)
    limit: str = ""
    tags: str = ""

    def __str__(self) -> str:
        options = [word for name, value in self.variables.items() for word in ("-e", f"{name}={value}")]
        options += ["--tags", self.tags] if self.tags else []
        return "run " + shlex.join([f"{self.playbook}.yml", *options, *(["--limit", self.limit] if self.limit else [])])


def restore_backup(cluster_name: str = "CLUSTER", lost: Iterable[str] = (), keep_etcd: bool = False) -> Run:
    """Run restore.yml with its confirmations. `lost` are the hosts that will not return."""
    variables = {
        "kube_restore_backup": "FILE",
        "kube_confirm_restore": cluster_name,
        "kube_confirm_lost": ",".join(lost),
        "kube_restore_keep_etcd": "true" if keep_etcd else "",
    }
    return Run("restore", {name: value for name, value in variables.items() if value})


@dataclass(frozen=True)
class SetVariable:
    """Set a variable in the inventory, for one host or for all."""

    name: str
    value: str
    host: str = ""

    def __str__(self) -> str:
        return f"set {self.name} to '{self.value}'" + (f" for {self.host}" if self.host else "")


class HostAction(Enum):
    """What only the administrator can do."""

    START = "make {} reachable"
    REPLACE = "reinstall or replace {}"
    ADD_TO_INVENTORY = "add {} to the inventory"
    REMOVE_FROM_INVENTORY = "remove {} from the inventory"
    CORRECT_ADDRESS = "correct the address of {} in the inventory"
    PROMOTE = "move {} to kube_control_plane"
    DEMOTE = "move {} from kube_control_plane to kube_node"

    def of(self, *hosts: str) -> HostStep:
        return HostStep(self, hosts)


@dataclass(frozen=True)
class HostStep:
    """Without `hosts`, it applies to the host of its finding. Findings that differ only by host share one line."""

    action: HostAction
    hosts: Sequence[str]

    def __str__(self) -> str:
        return self.action.value.format(", ".join(self.hosts) or "the host")


Step = Union[Run, SetVariable, HostStep]


class Route:
    """Steps to take in order. `when` introduces them: "if its data is lost", "to return to the old keys"."""

    def __init__(self, *steps: Step, when: str = "") -> None:
        self.steps, self.when = steps, when

    def __str__(self) -> str:
        return ", ".join(filter(None, [self.when, ", then ".join(map(str, self.steps))]))


def release_pods(host: str = "HOST") -> Route:
    run = Run("maintenance", {"kube_maintenance_hosts": host, "kube_confirm_powered_off": host})
    return Route(run, when="only if you are sure that it is powered off")


def rebuild_node() -> Route:
    return Route(Run("cluster", {"kube_rebuild_hosts": "HOST"}), when="if its state is damaged, as after a power loss")


class Advice(str):
    """The text of a fix, with the alternative `routes` from which it was rendered."""

    routes: Sequence[Route] = ()


def advise(*routes: Route | Step) -> Advice:
    """Advice with these alternatives, the least destructive first. A single step is a route too."""
    alternatives = [route if isinstance(route, Route) else Route(route) for route in routes]
    advice = Advice("; or ".join(map(str, alternatives)))
    advice.routes = alternatives
    return advice


def routes_of(fix: str) -> Sequence[Route]:
    """The routes of a fix, none if it is plain text."""
    return fix.routes if isinstance(fix, Advice) else ()
