# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""kube_stop_after."""

from datetime import datetime

import pytest
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._plan import deadline
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import world

NOW = datetime(2027, 1, 4, 22, 0, 30).timestamp()


@pytest.mark.parametrize(
    ("text", "time"),
    [
        ("90m", "2027-01-04 23:30"),
        ("1h30m", "2027-01-04 23:30"),
        ("22:30", "2027-01-04 22:30"),
        ("6:05", "2027-01-05 06:05"),
        ("22:00", "2027-01-04 22:00"),
        ("10:01", "2027-01-04 10:01"),
        ("10:00", "2027-01-05 10:00"),
        ("2027-01-05 22:00", "2027-01-05 22:00"),
        ("2027-01-03T05:30", "2027-01-03 05:30"),
    ],
)
def test_a_duration_a_date_or_the_nearest_time_of_day(text, time):
    assert deadline.plan(text, NOW, {})["time"] == time


def test_a_retry_after_midnight_does_not_open_another_window():
    assert deadline.epoch("23:30", datetime(2027, 1, 5, 0, 10).timestamp()) == datetime(2027, 1, 4, 23, 30).timestamp()


def test_later_plans_of_a_run_keep_the_deadline():
    first = deadline.plan("90m", NOW, {})
    assert (deadline.plan("90m", NOW + 600, first), deadline.plan("", NOW, first)) == (first, {})


@pytest.mark.parametrize(
    "value",
    [
        1350,
        "90",
        0,
        1.5,
        "-5m",
        "24:00",
        "22:60",
        "2d",
        "soon",
        "99999999999999h",
        True,
        "2027-01-05",
        "2027-02-30 05:30",
    ],
)
def test_an_invalid_value_is_refused(value):
    (error,) = world().set(deadline.VARIABLE, value).check().errors
    assert deadline.VARIABLE in str(error)
