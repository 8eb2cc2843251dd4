# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""TRANSITION: types that host/ and etcd/ will declare."""

from __future__ import annotations

from typing import TypedDict


class DataFacts(TypedDict):
    has_data: bool
    copies: dict[str, int]


class MemberStatus(TypedDict):
    id: str
    name: str
    peer_urls: list[str]
    is_learner: bool
    healthy: bool
    version: str | None


class ClusterStatus(TypedDict):
    members: list[MemberStatus]
    agreement: bool
    cluster_id: str | None
