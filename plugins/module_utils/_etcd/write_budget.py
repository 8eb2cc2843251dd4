# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pace a bulk rewrite so that no etcd member reaches its storage quota.

The quota applies to the database file. Each write adds a revision to it, and the pages of the old revision can be
reused only after a compaction. A compaction needs space too, because it copies the pages that it changes. So writes may
use only a part of the headroom between two compactions.
"""

from __future__ import annotations

from .._core import progress
from .._core.errors import QuorumError
from .._core.waiter import wait_until
from . import quota
from .client import is_compacted
from .defragmentation import Defragmenter, leader_last
from .members import ClusterView, EndpointStatus
from .membership import Membership

#: This share of the quota is left to the cluster's own writes.
RESERVED_PERCENT = 2
#: A write also copies the values that share its page, and sizes are updated only by the next commit.
AMPLIFICATION = 8
#: API servers compact a revision after five to ten minutes.
API_SERVER_COMPACTION_SECONDS = 720
FIX = "run defrag.yml; if that frees too little, delete objects or raise kube_etcd_quota_mib; then run again"


class WriteBudget:
    """Without `may_compact`, it waits for the API servers' periodic compaction instead."""

    def __init__(self, membership: Membership, may_compact: bool) -> None:
        self._membership, self._may_compact = membership, may_compact
        self._uncompacted = 0

    def available(self, smallest: int) -> int:
        """How many bytes the next batch may write. Raises QuorumError unless a value of `smallest` bytes fits."""
        view = self._observe()
        if 2 * self._uncompacted > _headroom(view):
            view = Defragmenter(self._membership).compact() if self._may_compact else self._await_compaction(view)
            self._uncompacted = 0
        require_space(view, AMPLIFICATION * smallest)
        return _headroom(view) // AMPLIFICATION

    def spend(self, size: int) -> None:
        self._uncompacted += size

    def _observe(self) -> ClusterView:
        def problems(view: ClusterView) -> list[str]:
            return [] if leader_last(view) else [view.error or "no etcd member serves requests"]

        etcd, fix = self._membership, "run check.yml, repair etcd, then run again"
        return wait_until(etcd.observe, problems, etcd.timeout, "E2307", fix, 1, etcd.clock, etcd.sleep)

    def _await_compaction(self, start: ClusterView) -> ClusterView:
        etcd, revision = self._membership, max(status.revision for status in start.views) - 1

        def problems(view: ClusterView) -> list[str]:
            is_half_empty = all(2 * status.db_size_in_use < _quota(status) for status in view.views)
            if is_half_empty or is_compacted(etcd.gateway, leader_last(view)[0].client_urls[0], revision):
                return []
            progress.report("Waiting up to ten minutes for the API servers to compact etcd")
            return ["etcd was not compacted, and further writes could fill it"]

        timeout = API_SERVER_COMPACTION_SECONDS
        return wait_until(self._observe, problems, timeout, "E2595", FIX, 10, etcd.clock, etcd.sleep)


def require_space(view: ClusterView, needed: int = 0) -> None:
    """Raise QuorumError if etcd is full, or a member is closer to its quota than `needed` bytes or the reserve."""
    if view.full_member_ids:
        raise QuorumError("E2595", "etcd has a NOSPACE alarm, and rejects writes", FIX)
    for label, status in ((member.label, member.view) for member in view.members if member.view):
        size, limit = status.db_size, _quota(status)
        if limit - size < max(needed, limit * RESERVED_PERCENT // 100):
            usage = f"uses {size // quota.MIB} MiB of its {limit // quota.MIB} MiB quota"
            raise QuorumError("E2595", f"the etcd member {label} {usage}, so rewriting Secrets could fill it", FIX)


def _headroom(view: ClusterView) -> int:
    return min(_quota(status) - status.db_size for status in view.views)


def _quota(status: EndpointStatus) -> int:
    """If the quota is unknown, the next multiple of the default is assumed. Negative is unlimited."""
    if status.db_size_quota < 0:
        return 2 * status.db_size + quota.DEFAULT
    return status.db_size_quota or (status.db_size // quota.DEFAULT + 1) * quota.DEFAULT
