# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The API probe's report: failures and gaps."""

from __future__ import annotations

import time

import pytest

from tests.support.clients.probe import Attempt, refusal, summarise


def _ticks(errors: dict[int, str], count: int = 20) -> list[Attempt]:
    """One attempt every 0.1 s, each of 0.02 s."""
    return [Attempt(n / 10, n / 10 + 0.02, errors.get(n, "")) for n in range(count)]


def test_all_requests_succeeded() -> None:
    report = summarise(_ticks({}), 0.0, 1.9)
    assert (report.failed, report.sent) == (0, 20)
    assert report.longest_gap == pytest.approx(0.1)


def test_gap_runs_from_response_to_response() -> None:
    report = summarise(_ticks({5: "refused", 6: "refused", 7: "reset"}), 0.0, 1.9)
    assert (report.failed, report.sent) == (3, 20)
    assert report.longest_gap == pytest.approx(0.4)
    assert report.errors == ("refused", "reset")
    first, *_more = report.moments
    assert str(report).startswith(
        f"failed/sent 3/20, longest gap 0.40 s at {report.gap_began} (refused, reset, {first}"
    )


def test_failures_within_a_second_share_one_timestamp() -> None:
    begin = time.monotonic()
    report = summarise([Attempt(begin, begin + 0.01, "reset"), Attempt(begin, begin + 0.02, "reset")], begin, begin + 1)
    earliest, latest = time.time() - 2, time.time()
    assert report.moments[0] in {time.strftime("%H:%M:%S", time.gmtime(at)) for at in (earliest, latest - 1, latest)}
    assert len(report.moments) == 1


def test_interval_that_ends_in_failures_counts_to_its_end() -> None:
    report = summarise(_ticks(dict.fromkeys(range(10, 20), "refused")), 0.0, 3.0)
    assert report.longest_gap == pytest.approx(3.0 - 0.92)


def test_the_longest_gap_is_reported_with_its_start_time(monkeypatch):
    monkeypatch.setattr(time, "time", lambda: time.monotonic() + 3600.5)
    assert summarise([Attempt(at, at) for at in (1, 2, 9, 10)], 0, 10).gap_began == "01:00:02"


def test_no_response_at_all_is_one_gap() -> None:
    assert summarise([], 1.0, 4.0).longest_gap == pytest.approx(3.0)


def test_attempts_outside_the_interval_do_not_count() -> None:
    report = summarise(_ticks({0: "refused", 19: "refused"}), 0.5, 1.5)
    assert (report.failed, report.sent) == (0, 11)


@pytest.mark.parametrize(
    ("body", "told"),
    [
        ("[+]ping ok\n[-]etcd-readiness failed: reason withheld\n[-]shutdown failed: gone\nreadyz check failed\n", 2),
        ('{"kind":"Status","code":500}\n', 0),
        ("", 0),
    ],
)
def test_a_refusal_names_the_checks_that_failed(body: str, told: int) -> None:
    assert refusal(500, body).split() == ["HTTP", "500", *["etcd-readiness", "shutdown"][:told]]
