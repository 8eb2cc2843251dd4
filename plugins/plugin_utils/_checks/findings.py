# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A finding is one problem in the inventory or on a host. It is printed as one line."""

from collections.abc import Iterable
from dataclasses import asdict, dataclass, replace

from .._inventory import codes
from .._inventory.codes import ERROR, OVERWRITE, WARNING
from .._inventory.model import ALWAYS

_MAX_HOSTS_LISTED = 3


@dataclass(frozen=True)
class Finding:
    """One problem.

    `subject` is usually a variable or a group, `observed` its value (never a secret). `problem` says what is wrong,
    and `fix` what to do. `host` is set if the problem is specific to a host, and `file` if Ansible knows where the
    value is defined. `blocks` says whether an error also stops a run on an existing cluster. `downgrade_reason`
    says why an error is only a warning in this run.
    """

    code: str
    subject: str
    observed: str
    problem: str
    fix: str
    host: str = ""
    file: str = ""
    blocks: str = ALWAYS
    downgrade_reason: str = ""

    @property
    def severity(self) -> str:
        """E (error) stops the run; W (warning) does not."""
        return WARNING if self.downgrade_reason else codes.severity(self.code)

    @property
    def override(self) -> str:
        """The variable that allows this finding, "" if there is none."""
        return codes.override(self.code)

    @property
    def place(self) -> str:
        """The host, subject and file, as far as they are known."""
        place = " ".join(part for part in (self.host, self.subject) if part)
        return f"{place} ({self.file})" if self.file else place

    def to_json(self) -> dict[str, str]:
        """The fields as plain strings: Ansible does not serialize `Advice`."""
        return asdict(replace(self, fix=str(self.fix)))

    def __str__(self) -> str:
        problem = " ".join(part for part in (self.observed, self.problem) if part)
        alternative = f", or set {self.override}: true" if self.override else ""
        if self.override == OVERWRITE:  # E0915 rejects it in a file
            alternative = f", or run with -e {self.override}=true"
        label = self.severity + codes.number(self.code)
        line = f"{label} {self.place}: {problem}. Fix: {self.fix}{alternative}. {self.downgrade_reason}"
        return " ".join(line.split())


def in_order(findings: Iterable[Finding]) -> list[Finding]:
    """Sort by severity, place and code. Identical findings on several hosts are merged."""
    return sorted(
        _merge(findings), key=lambda one: (one.severity != ERROR, one.place, codes.number(one.code), one.observed)
    )


def _merge(findings: Iterable[Finding]) -> list[Finding]:
    """Merge findings that differ only by host. If the value comes from one file, no hosts are listed."""
    hosts: dict[Finding, dict[str, None]] = {}
    for finding in findings:
        hosts.setdefault(replace(finding, host=""), {})[finding.host] = None
    return [
        replace(
            finding, host=_host_list(list(names)) if len(names) == 1 or not (finding.subject and finding.file) else ""
        )
        for finding, names in hosts.items()
    ]


def _host_list(names: list[str]) -> str:
    if len(names) <= _MAX_HOSTS_LISTED:
        return ", ".join(name for name in names if name)
    return f"{', '.join(names[:_MAX_HOSTS_LISTED])} and {len(names) - _MAX_HOSTS_LISTED} more"
