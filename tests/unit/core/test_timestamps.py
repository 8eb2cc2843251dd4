# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""RFC 3339 timestamps as the API server, a Lease and the container runtime write them."""

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core import log_lines


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("2001-09-09T01:46:40Z", 1e9),
        ("2001-09-09T01:46:40.500000Z", 1e9 + 0.5),
        ("2001-09-09T01:46:40.5Z", 1e9 + 0.5),
        ("2001-09-09T02:46:40.250000000+01:00", 1e9 + 0.25),
        ("2001-09-08T22:16:40-03:30", 1e9),
        ("0001-01-01T00:00:00Z", -62135596800),  # Go's zero time
    ],
)
def test_a_timestamp_is_converted(text: str, expected: float) -> None:
    assert log_lines.epoch(text) == expected


@pytest.mark.parametrize("text", ["", "2001-09-09", "2001-09-09T01:46:40", "2001-13-09T01:46:40Z"])
def test_other_text_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"RFC 3339|month"):
        log_lines.epoch(text)
