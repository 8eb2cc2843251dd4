# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A run does not silently discard what somebody added to containerd's configuration."""

from __future__ import annotations

import json
from collections.abc import Iterator

from ..host import containerd_edits, theirs
from ..kubeadm.host_state import COMPLETE
from ..plan.facts import mapping
from .common import Rule
from .context import BUILD, UPGRADE, Context
from .findings import Finding


def manual_changes(context: Context) -> Iterator[Finding]:
    """The first run on a cluster that was built otherwise has a check of its own, E1050.

    While a restore rebuilds all control planes, the containerd of workers is left as it is.
    """
    for host, own in context.found(context.inventory.nodes if context.purpose in (BUILD, UPGRADE) else ()):
        if context.purpose == BUILD and own.state == COMPLETE and not (own.managed and context.existing()):
            continue
        config = context.inventory.mapping("kube_containerd_config", host)
        lost = containerd_edits.dropped(mapping(own.theirs, "containerd_edits"), config)
        if lost:
            wrong = f"has manual changes that this run would remove: {', '.join(containerd_edits.names(lost))}"
            fix = f"move them to {containerd_edits.DROP_INS}, or merge `{json.dumps(lost)}` into kube_containerd_config"
            yield Finding("1090", theirs.CONTAINERD, "", wrong, fix, host)


RULES = (Rule("1090", manual_changes),)
