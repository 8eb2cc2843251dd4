# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Identifies a cluster across CA rotations."""

from collections.abc import Mapping

from ...module_utils._facts.model import HostFacts


def related(facts: Mapping[str, HostFacts], ca_hash: str | None) -> list[str]:
    """The hashes of all CAs that the cluster with this CA has used. A host that joined later knows only some."""
    by_host = (host.authorities.related for host in facts.values() if host.authorities)
    return sorted({one for hashes in by_host if ca_hash in hashes for one in hashes})


def of_cluster(facts: Mapping[str, HostFacts], first_control_plane: str) -> list[str]:
    """Like `related`, for the CA of the first control plane, or else of the first host that has one."""
    hashes = (facts[host].ca_sha256 for host in (first_control_plane, *facts) if host in facts)
    return related(facts, next(filter(None, hashes), None))
