# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks of hosts that missed a restore or a part of a key rotation."""

from collections.abc import Iterator

from ...module_utils._facts.records import Unknown
from ...module_utils._rotation.stale import Journals
from .._plan import rotation
from .context import BUILD, MAINTAIN, UPGRADE, Context, HostRule
from .findings import Finding
from .scope import ROTATE

STALE = "E1223"


def check_journals(context: Context) -> Iterator[Finding]:
    """A restore ends the rotation on all hosts, and rotate.yml makes this check before each stage."""
    if context.operation == ROTATE:
        return
    inventory, facts = context.inventory, context.facts
    journals = Journals(
        inventory.etcd_hosts,
        inventory.control_planes,
        inventory.workers,
        by_host={host: one.rotation for host, one in facts.items() if not isinstance(one.rotation, Unknown)},
        unjoined=rotation.unjoined(inventory, facts),
        unhealthy=[host for host, one in facts.items() if not one.api_ready],
    )
    stale = journals.stale()
    for host, problem in stale.items():
        yield Finding(STALE, "", "", problem, journals.advice(stale), host)


HOST_RULES = (HostRule(STALE, check_journals, runs_for={BUILD, UPGRADE, MAINTAIN}),)
