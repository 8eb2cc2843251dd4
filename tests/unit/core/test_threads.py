# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A failing or hanging probe does not block the others."""

import time

from ansible_collections.quorum.kubernetes.plugins.module_utils._core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.threads import parallel


def test_failures_and_timeouts_are_reported() -> None:
    jobs = {"a": lambda: 1 / 0, "b": lambda: time.sleep(5), "c": lambda: 3, "d": lambda: None}
    results, failed, late = parallel(jobs, 1)
    assert results == {"a": None, "b": None, "c": 3, "d": None}
    assert failed == {"a": "ZeroDivisionError: division by zero", "b": "timed out after 1 s"}
    assert late == ["b"]


def test_secrets_are_redacted_in_reasons() -> None:
    def refused() -> None:
        raise QuorumError("E2012", "https://me:hunter2@proxy refused", "a fix")

    assert parallel({"a": refused}, 5).failed == {"a": "https://me:…@proxy refused"}


def test_only_a_share_of_the_jobs_runs_at_once():
    running = []

    def job():
        running.append(None)
        time.sleep(0.2)
        count = len(running)
        running.pop()
        return count

    assert max(parallel(dict.fromkeys("abcdef", job), 30, share=0.3).results.values()) == 2
