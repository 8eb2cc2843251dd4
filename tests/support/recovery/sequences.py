# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The sequences of events that `make test-chaos` runs on the lab."""

from __future__ import annotations

import random
from dataclasses import replace
from typing import NamedTuple

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.advice import Run

from tests.support.recovery import events
from tests.support.recovery.model import LAYOUTS, STACKED, initial
from tests.support.recovery.search import Search

LENGTH = 5
_WEIGHTS = {"upgrade": 2, "rotate": 2, "restore": 2}  # there are many more events about hosts
#: Roughly the number of tasks that a run starts. A run that has fewer than the drawn number is not killed.
_TASKS = {"cluster": 35, "upgrade": 120, "rotate": 90, "restore": 60, "remove_node": 30, "backup": 15}


class Kill(NamedTuple):
    """Kill the run `seconds` after its output has had `count` lines that start with `text`."""

    count: int
    seconds: float = 0.0
    text: str = "TASK ["


Sequence = list[tuple[events.Event, Kill | None]]

#: Sequences that once were dead ends. Their names can be used as seeds.
NAMED = {
    "rotation": [("rotation", Kill(2, text="PLAY [Perform the stage switch]")), ("cp3 is replaced", None)],
    "upgrade": [
        ("upgrade", Kill(2, text="PLAY [Upgrade the control planes]")),
        ("cp3 is replaced", None),
        ("repair", None),
        ("upgrade", None),
        ("encryption", None),
        ("w1 is replaced", None),
        ("restore", None),
    ],
}


def of(seed: str) -> tuple[str, Sequence]:
    """The layout and the events. Only events that have an effect on the model are drawn."""
    if seed in NAMED:
        by_name = {event.name: event for event in events.possible(initial(STACKED))}
        return STACKED, [(by_name[name], kill) for name, kill in NAMED[seed]]
    layout, dice, search = LAYOUTS[int(seed) % len(LAYOUTS)], random.Random(int(seed)), Search()
    cluster, sequence = initial(layout), []
    while len(sequence) < LENGTH:
        # An operation comes first, so that the failures have something to meet.
        possible = [one for one in events.possible(cluster) if sequence or _playbook(one)]
        (event,) = dice.choices(possible, [_WEIGHTS.get(_playbook(one), 1) for one in possible])
        finished, *killed = (state for _name, state in search.outcomes(cluster, event))
        has_effect = any(replace(one, inventory=cluster.inventory) != cluster for one in (finished, *killed))
        if not (has_effect if _playbook(event) else finished != cluster):
            continue
        if killed and dice.random() < 0.6:
            fraction = dice.random()
            cluster = killed[int(fraction * len(killed))]
            sequence.append((event, Kill(8 + int(fraction * _TASKS[_playbook(event)]), round(dice.uniform(0, 3), 1))))
        else:
            cluster = finished
            sequence.append((event, None))
    return layout, sequence


def _playbook(event: events.Event) -> str:
    return next((step.playbook for step in event.steps if isinstance(step, Run)), "")
