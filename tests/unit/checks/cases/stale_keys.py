# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cases of _checks/stale_keys.py."""

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import Case, fact, reset
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import deployed

JOURNAL = {"rotation_id": "1", "names": ["ca"], "finished": "switch"}


def restored():
    made = deployed()
    for facts in made.facts.values():
        facts["rotation"] = None
    return made


WRONG = [
    Case("E1223", fact("w1", "rotation", JOURNAL), "w1", "reset.yml --limit w1", restored, reset("w1")),
    Case("E1223", fact("cp2", "rotation", JOURNAL), "cp2", "replace cp2", restored, reset("cp2")),
]

RIGHT = {}
