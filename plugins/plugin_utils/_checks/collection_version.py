# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps an older version of this collection from reverting the settings of a newer one."""

from collections.abc import Iterator

from ...module_utils._api.collection_version import CURRENT, recorded
from .context import BUILD, MAINTAIN, UPGRADE, Context, HostRule
from .findings import Finding
from .scope import AFTER_RESTORE


def check_collection_version(context: Context) -> Iterator[Finding]:
    """Compare the minor versions: a patch release adds no settings. A restore may always rejoin its nodes."""
    first = context.first_control_plane()
    if first is None or (context.operation == AFTER_RESTORE and any(context.joining())):
        return
    newest = recorded(first.cluster_nodes)
    if newest[:2] > CURRENT[:2]:
        problem = f"is managed by quorum.kubernetes {newest}; this controller's older version could revert its settings"
        yield Finding("E1342", "cluster", "", problem, f"install quorum.kubernetes {newest} or later")


HOST_RULES = (HostRule("E1342", check_collection_version, runs_for={BUILD, UPGRADE, MAINTAIN}),)
