# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""QuorumError formats as one line with a fix."""

from __future__ import annotations

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError


def test_an_error_is_one_line_with_its_fix() -> None:
    assert str(QuorumError("E1", "a\n  b", "do\nthis")) == "E1 a b. Fix: do this"


def test_error_without_a_fix() -> None:
    assert str(QuorumError("E1", "it is broken.")) == "E1 it is broken."
