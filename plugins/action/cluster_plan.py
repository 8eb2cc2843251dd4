# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks what `kubeadm_info` found on all hosts and plans what each of them has to do. Asks no host."""

from __future__ import annotations

import time
from datetime import date
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils.checks import report, scope
from ..module_utils.checks.context import BUILD, MAINTAIN, RESTORE, UPGRADE, Context
from ..module_utils.inventory import reading
from ..module_utils.plan import cluster
from ..module_utils.plan import facts as plan_facts
from ..plugin_utils import inventory_reader, say

INFO = "__preflight_info"
"""The register with each host's result of `kubeadm_info`."""


class ActionModule(ActionBase):
    """The action `quorum.kubernetes.cluster_plan`."""

    TRANSFERS_FILES = False
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Check the hosts and the living cluster; return the plan if there is no error."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        variables = task_vars or {}
        _validation, arguments = self.validate_argument_spec(
            {"purpose": {"type": "str", "choices": [BUILD, UPGRADE, MAINTAIN, RESTORE], "default": BUILD}}
        )
        inventory = reading.inventory_of(inventory_reader.read(variables, self._templar, self._loader), date.today())
        found = {
            host: plan_facts.read(info) for host in inventory.hosts if (info := _info_of(variables["hostvars"], host))
        }
        facts = cluster.correct_states(inventory, found)
        # With --limit nobody knows which hosts the play would have.
        asked = inventory.hosts if variables.get("ansible_limit") else variables["ansible_play_hosts_all"]
        unasked = frozenset(inventory.hosts).difference(asked)
        context = Context(inventory, facts, arguments["purpose"], time.time(), unasked)
        checked = report.check_hosts(context)
        result.update(say.outcome(checked, "what was found on the hosts"))
        if not result["failed"]:
            result["plan"] = cluster.make(scope.plannable(context), facts, arguments["purpose"] == BUILD)
            result["plan"]["restore_only"] = checked.restore_only
        return result


def _info_of(hostvars: Any, host: str) -> dict[str, Any]:
    registered = hostvars.raw_get(host).get(INFO)
    info = registered.get("host") if isinstance(registered, dict) else None
    return dict(info) if isinstance(info, dict) else {}
