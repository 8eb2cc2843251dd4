# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs all checks and sorts their findings. A check that fails becomes a finding and does not stop the others."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import TypeVar

from ..inventory.codes import ERROR
from ..inventory.model import Inventory, RawInventory
from ..inventory.reading import inventory_of
from . import (
    addons,
    addresses,
    components,
    documents,
    endpoint_move,
    endpoints,
    etcd,
    firewalls,
    flags,
    groups,
    living_cluster,
    machines,
    name_servers,
    names,
    other_tools,
    ownership,
    pod_network,
    ranges,
    releases,
    secrecy,
    secrets,
    sources,
    taken_over,
    unknown,
)
from . import variables as checks_variables
from .common import Rule
from .context import Context
from .findings import Finding, in_order

SOURCE_RULES: tuple[Rule[RawInventory], ...] = sources.RULES
RAW_RULES: tuple[Rule[RawInventory], ...] = (
    *groups.RAW_RULES,
    *secrets.RAW_RULES,
    *checks_variables.RAW_RULES,
    *ownership.RAW_RULES,
)
RULES: tuple[Rule[Inventory], ...] = (
    *groups.RULES,
    *names.RULES,
    *ranges.RULES,
    *endpoints.RULES,
    *releases.RULES,
    *etcd.RULES,
    *secrets.RULES,
    *components.RULES,
    *documents.RULES,
    *flags.RULES,
    *checks_variables.RULES,
    *other_tools.RULES,
    *ownership.RULES,
    *addons.RULES,
)
HOST_RULES: tuple[Rule[Context], ...] = (
    *machines.RULES,
    *addresses.RULES,
    *name_servers.RULES,
    *firewalls.RULES,
    *living_cluster.RULES,
    *pod_network.RULES,
    *addons.HOST_RULES,
    *endpoint_move.RULES,
    *taken_over.RULES,
    *unknown.RULES,
)

Subject = TypeVar("Subject")

_MISREAD = "0919"


@dataclass(frozen=True)
class Report:
    """The findings in order, and those that a variable allows."""

    findings: tuple[Finding, ...]
    allowed: tuple[Finding, ...]

    @property
    def errors(self) -> tuple[Finding, ...]:
        """Findings that stop the run."""
        return tuple(finding for finding in self.findings if finding.severity == ERROR)

    @property
    def lines(self) -> list[str]:
        """A line for each finding."""
        return [str(finding) for finding in self.findings]

    @property
    def allowed_lines(self) -> list[str]:
        """A line for each allowed finding, with the variable that allows it."""
        return [f"{finding.code} {finding.place} is allowed by {finding.override}" for finding in self.allowed]


def ask(rules: Sequence[Rule[Subject]], subject: Subject) -> list[Finding]:
    """All findings of the rules."""
    found: list[Finding] = []
    for rule in rules:
        try:
            found.extend(rule.check(subject))
        except Exception as error:  # one broken check must not hide what the others find
            found.append(_broken_off(rule.code, error))
    return found


def _broken_off(code: str, error: Exception) -> Finding:
    wrong = f"failed with {type(error).__name__}, a defect of this collection; the other checks continued"
    return Finding("0999", f"check {code}", "", wrong, "report it with your inventory, without its secrets")


def report(inventory: Inventory, findings: Iterable[Finding]) -> Report:
    """The report of these findings."""
    ordered = in_order(secrecy.hide(findings, inventory))
    allowed = [finding for finding in ordered if finding.override and inventory.flag(finding.override)]
    return Report(tuple(finding for finding in ordered if finding not in allowed), tuple(allowed))


def check_inventory(raw: RawInventory, today: date) -> Report:
    """Check the inventory alone. If a part of it is missing, only that is reported."""
    inventory = inventory_of(raw, today)
    unread = ask(SOURCE_RULES, raw)
    if unread:
        return report(inventory, unread)
    found = ask(RAW_RULES, raw) + ask(RULES, inventory)
    # What is wrong also in quotes has to be changed anyway.
    wrong = {finding.subject for finding in found if finding.code != _MISREAD and finding.severity == ERROR}
    return report(inventory, [one for one in found if one.code != _MISREAD or one.subject not in wrong])


def check_hosts(context: Context) -> Report:
    """Check the hosts, and what the inventory would change in a living cluster."""
    return report(context.inventory, ask(HOST_RULES, context))
