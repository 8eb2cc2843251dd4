# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Marks an expectation as depending on the machine's speed. Only its failure gives a scenario a second attempt."""


class TimingError(AssertionError):
    """tools/gates.py looks for this name."""


def require_within(limit: float, *seconds: float) -> None:
    """Call it after a test's other assertions, so that it hides none of them."""
    if max(seconds) >= limit:
        raise TimingError(f"{max(seconds):.2f} s, with a limit of {limit:g} s")
