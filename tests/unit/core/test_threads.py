# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""No question keeps the others from being answered."""

import time

from ansible_collections.quorum.kubernetes.plugins.module_utils.core.threads import parallel


def test_a_question_that_raises_or_hangs_is_an_empty_answer() -> None:
    answers = parallel({"a": lambda: 1 / 0, "b": lambda: time.sleep(3), "c": lambda: 3}, 0.1)
    assert answers == {"a": None, "b": None, "c": 3}
