# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

import pytest
from ansible_collections.quorum.kubernetes.plugins.filter.worker_batches import worker_batches

ZONES = dict(zip("abcde", "xyxyx"))


@pytest.mark.parametrize(
    ("hosts", "zones", "size", "one_by_one", "expected"),
    [
        ("abcde", {}, "2", 0, "ab cd e"),
        ("abcde", ZONES, "1", 0, "a b c d e"),
        ("abcde", ZONES, "10%", 0, "a b c d e"),
        ("abcde", ZONES, "50%", 0, "ac e bd"),
        ("bde", ZONES, "2", 0, "e bd"),
        ("abcdef", ZONES, "100%", 2, "a b f ce d"),
        ("", ZONES, "invalid", 1, ""),
    ],
)
def test_a_batch_stays_within_one_zone(hosts, zones, size, one_by_one, expected):
    batches = worker_batches(list(hosts), {"zones": zones, "upgrade_batch": size}, one_by_one)
    assert list(map("".join, batches)) == expected.split()
