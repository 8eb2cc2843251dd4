# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compares a host's systemd timer with its desired state."""

from ...module_utils._facts.model import HostFacts
from ...module_utils._facts.records import Unknown
from ...module_utils._host import timers


def differs(facts: HostFacts, name: str, desired: timers.Timer | None) -> bool:
    """Whether the timer has to be installed, repaired, or removed (if `desired` is None)."""
    if isinstance(facts.timers, Unknown):
        return desired is not None or "timers" in facts.failed
    if desired is None:
        return name in facts.timers
    return name not in facts.timers or not timers.matches(desired, facts.timers[name])
