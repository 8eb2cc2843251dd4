# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The collection's exception type: an error code, a one-line message and a suggested fix."""

from __future__ import annotations

from .advice import routes_of


def one_line(text: str) -> str:
    """Collapse all whitespace into single spaces, so that a message never spans lines."""
    return " ".join(text.split())


class QuorumError(Exception):
    """A stable error code, a description of the problem (never a secret) and how to fix it.

    ``str()`` is one line: ``E2101 kubeadm init failed: port 6443 is in use. Fix: stop what uses it.``
    """

    def __init__(self, code: str, problem: str, fix: str = "") -> None:
        self.code = code
        self.problem = one_line(problem)
        self.fix = one_line(fix)
        self.routes = routes_of(fix)
        super().__init__(str(self))

    def __str__(self) -> str:
        sentence = self.problem if self.problem.endswith((".", "!", "?")) else self.problem + "."
        return f"{self.code} {sentence} Fix: {self.fix}" if self.fix else f"{self.code} {sentence}"
