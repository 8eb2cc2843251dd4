# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kube_stop_after: the time after which upgrade.yml and patch.yml start no further host."""

import re
from datetime import datetime, timedelta

from ...module_utils._core.module import Json
from ...module_utils._kubeadm.documents import seconds

VARIABLE = "kube_stop_after"
MAX_SECONDS = 30 * 24 * 3600
_TIME_OF_DAY = re.compile(r"([01]?[0-9]|2[0-3]):([0-5][0-9])")
_DATE_AND_TIME = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}[ T][0-9]{2}:.+")


def epoch(text: str, now: float) -> float | None:
    """A duration counts from `now`. None if invalid.

    A time of day is its nearest local occurrence, so that a retry after the deadline gets no further day.
    """
    if found := _TIME_OF_DAY.fullmatch(text):
        today = datetime.fromtimestamp(now).replace(hour=int(found[1]), minute=int(found[2]), second=0, microsecond=0)
        occurrences = ((today + timedelta(days=days)).timestamp() for days in (-1, 0, 1))
        return min(occurrences, key=lambda one: abs(one - now))
    if _DATE_AND_TIME.fullmatch(text):
        try:
            return datetime.fromisoformat(text).timestamp()
        except ValueError:
            return None
    duration = seconds(text) if text[-1:].isalpha() else None
    return now + duration if duration is not None and duration <= MAX_SECONDS else None


def plan(text: str, now: float, earlier: Json) -> Json:
    """Each step of a route plans again, and keeps the `earlier` result."""
    if earlier.get("setting") == text:
        return earlier
    found = epoch(text, now)
    return {"setting": text, "epoch": found, "time": f"{datetime.fromtimestamp(found):%F %R}"} if found else {}
