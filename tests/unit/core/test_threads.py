# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""No question keeps the others from being answered."""

import time

from ansible_collections.quorum.kubernetes.plugins.module_utils.core.errors import QuorumError
from ansible_collections.quorum.kubernetes.plugins.module_utils.core.threads import parallel


def test_a_probe_that_raises_or_hangs_has_its_reason() -> None:
    jobs = {"a": lambda: 1 / 0, "b": lambda: time.sleep(5), "c": lambda: 3, "d": lambda: None}
    results, failed, late = parallel(jobs, 1)
    assert results == {"a": None, "b": None, "c": 3, "d": None}
    assert failed == {"a": "ZeroDivisionError: division by zero", "b": "timed out after 1 s"}
    assert late == ["b"]


def test_a_reason_has_no_secret() -> None:
    def refused() -> None:
        raise QuorumError("E2012", "https://me:hunter2@proxy refused", "a fix")

    assert parallel({"a": refused}, 5).failed == {"a": "https://me:…@proxy refused"}
