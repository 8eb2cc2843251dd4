# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Recognizes the rejections and warnings of admission control in the output of kubectl and kubeadm, and in events."""

from __future__ import annotations

import re
from typing import NamedTuple

from .._core.errors import QuorumError
from .._core.log_lines import sanitized
from .._core.runner import Result

WEBHOOK = "admission webhook"
POLICY = "admission policy"
QUOTA = "ResourceQuota"
LIMIT_RANGE = "LimitRange"
POD_SECURITY = "Pod Security"
MAX_DETAIL = 400

_UNAVAILABLE = r'failed calling webhook "([^"]+)": (?:failed to call webhook: )?(.*)'
#: The groups are the name and the detail. A webhook or policy can say anything, so they come first.
_PATTERNS = (
    (WEBHOOK, r'(?s)admission webhook "([^"]+)" denied the request:?(.*?)(?:\nError from server|\nTo see the stack|$)'),
    (WEBHOOK, _UNAVAILABLE),
    (POLICY, r"[Pp]olicy '([^']+)'(?: with binding '[^']+')? denied request: (.*)"),
    (POLICY, r'policy "([^"]+)"(?: with binding "[^"]+")? denied request: (.*)'),
    (POD_SECURITY, r'violates PodSecurity "([^"]+)": (.*)'),
    (QUOTA, r"(?:exceeded|failed|status unknown for) quota: ([^\s,:]+)[,:] (.*)"),
    (QUOTA, r"()(insufficient quota to .*)"),
    (LIMIT_RANGE, r"is forbidden: \[?()((?:m\w+imum \S+ usage|\S+ max limit to request ratio) per .*)"),
)
_INSPECT = {
    WEBHOOK: "validatingwebhookconfigurations,mutatingwebhookconfigurations",
    POLICY: "validatingadmissionpolicybindings",
    QUOTA: "resourcequotas -A",
    LIMIT_RANGE: "limitranges -A",
    POD_SECURITY: "namespaces -L pod-security.kubernetes.io/enforce",
}
#: kubectl prints these itself, in the format of the server's warnings.
_CLIENT_WARNINGS = ("deleting cluster-scoped resources", "Immediate deletion", "Detected changes to resource")
#: Validation, not admission, reports these about upstream manifests.
_SCHEMA_WARNINGS = ("unrecognized format", "spec.template.", "spec.SessionAffinity")


class Rejection(NamedTuple):
    """What rejected a request. `unavailable` means that a fail-closed webhook could not be called, which may pass."""

    kind: str
    name: str  # "" if the API server does not report it
    detail: str
    unavailable: bool = False

    def __str__(self) -> str:
        subject = f"{self.kind} {self.name}".strip()
        return f"{subject}{', which is unavailable' if self.unavailable else ''}: {self.detail}"

    @property
    def fix(self) -> str:
        action = "restore the webhook's backend" if self.unavailable else f"make the {self.kind} settings allow it"
        return f"{action} (kubectl get {_INSPECT[self.kind]}), then run again"

    def error(self, subject: str) -> QuorumError:
        return RejectedError(subject, self)


class RejectedError(QuorumError):
    def __init__(self, subject: str, cause: Rejection) -> None:
        super().__init__("E2015", f"{subject} was rejected by {cause}", cause.fix)
        self.cause = cause


def rejection(result: Result) -> Rejection | None:
    """The rejection that made a command fail, if there is one."""
    return None if result.ok else rejection_in(re.sub(r"(?m)^Warning: .*", "", result.stderr))


def rejection_in(message: str) -> Rejection | None:
    """The rejection in an error message, an event or a condition, if there is one."""
    for kind, pattern in _PATTERNS:
        if match := re.search(pattern, message):
            return Rejection(kind, match[1], sanitized(match[2], MAX_DETAIL), pattern == _UNAVAILABLE)
    return None


def warnings(result: Result) -> list[str]:
    """The API server's warnings in the output of kubectl."""
    found = re.findall(r"(?m)^Warning: (.*)", result.stderr)
    return [sanitized(one, MAX_DETAIL) for one in found if not one.startswith(_CLIENT_WARNINGS + _SCHEMA_WARNINGS)]
