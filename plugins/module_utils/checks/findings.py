# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One problem in the inventory or on the hosts, as a line of text."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace

from ..inventory.codes import CATALOGUE, ERROR, WARNING
from ..inventory.model import ALWAYS

_HOSTS_NAMED = 3


@dataclass(frozen=True)
class Finding:
    """One problem.

    `code` is a key of the catalogue. `subject` is a variable, a group or something else, `seen` its value (never a
    secret). `wrong` says what is wrong with it, `fix` what to do. `host` is set if only one host has the problem,
    `file` if Ansible knows the file of the value. `blocks` says whether an error also stops a run on an existing
    cluster. `waived` is the reason why an error is only a warning in this run.
    """

    code: str
    subject: str
    seen: str
    wrong: str
    fix: str
    host: str = ""
    file: str = ""
    blocks: str = ALWAYS
    waived: str = ""

    @property
    def severity(self) -> str:
        """E stops the run, W warns."""
        return WARNING if self.waived else CATALOGUE[self.code].severity

    @property
    def override(self) -> str:
        """The variable that allows this, "" if there is none."""
        return CATALOGUE[self.code].override

    @property
    def place(self) -> str:
        """Host, subject and file, if they are known."""
        place = " ".join(part for part in (self.host, self.subject) if part)
        return f"{place} ({self.file})" if self.file else place

    def __str__(self) -> str:
        what = " ".join(part for part in (self.seen, self.wrong) if part)
        way_out = f", or set {self.override}: true" if self.override else ""
        if self.override == "kube_overwrite_manual_changes":  # E0915 refuses it in a file
            way_out = f", or run with -e {self.override}=true"
        line = f"{self.severity}{self.code} {self.place}: {what}. Fix: {self.fix}{way_out}. {self.waived}"
        return " ".join(line.split())


def in_order(findings: Iterable[Finding]) -> list[Finding]:
    """Errors first, then by place and code. The same finding on several hosts becomes one line."""
    merged = _merge(findings)
    return sorted(merged, key=lambda finding: (finding.severity != ERROR, finding.place, finding.code, finding.seen))


def _merge(findings: Iterable[Finding]) -> list[Finding]:
    """Join equal findings of several hosts. A value from one file is reported without hosts."""
    hosts: dict[Finding, dict[str, None]] = {}
    for finding in findings:
        hosts.setdefault(replace(finding, host=""), {})[finding.host] = None
    return [
        replace(
            finding, host=_together(list(names)) if len(names) == 1 or not (finding.subject and finding.file) else ""
        )
        for finding, names in hosts.items()
    ]


def _together(names: list[str]) -> str:
    if len(names) <= _HOSTS_NAMED:
        return ", ".join(name for name in names if name)
    return f"{', '.join(names[:_HOSTS_NAMED])} and {len(names) - _HOSTS_NAMED} more"
