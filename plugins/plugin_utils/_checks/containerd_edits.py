# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks for manual changes to containerd's configuration that a run would discard."""

import json
from collections.abc import Iterator

from ...module_utils._host.runtime import CONTAINERD
from ...module_utils._kubeadm.host_state import COMPLETE
from ...module_utils._runtime import containerd_edits
from .._plan import runtime_ownership, runtimes
from .context import BUILD, UPGRADE, Context, HostRule
from .findings import Finding


def check_manual_changes(context: Context) -> Iterator[Finding]:
    """Check that the run preserves manual changes. E1050 covers the first run on a cluster that another tool built.

    Workers are skipped while a restore rebuilds all control planes, because their containerd is not changed then.
    """
    for host, facts in context.found(context.inventory.nodes):
        if context.purpose == BUILD and facts.state == COMPLETE and not (facts.managed and context.existing()):
            continue
        if context.repair_only and not context.plan["hosts"][host]["sets_up_node"]:
            continue
        if runtime_ownership.unmanaged(context.inventory, host, facts):
            continue
        config = runtimes.containerd_config(context.inventory, host)
        lost = (
            containerd_edits.lost_settings(facts.existing_setup.containerd_edits, config)
            if facts.existing_setup
            else {}
        )
        if lost:
            problem = f"has manual changes that this run would remove: {', '.join(containerd_edits.names(lost))}"
            fix = f"move them to {containerd_edits.DROP_INS}, or merge `{json.dumps(lost)}` into kube_containerd_config"
            yield Finding("E1090", CONTAINERD.config, "", problem, fix, host)


HOST_RULES = (HostRule("E1090", check_manual_changes, runs_for={BUILD, UPGRADE}),)
