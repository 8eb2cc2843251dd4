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
DELEGATED = "__preflight_delegated"
"""The register of the loop over the hosts that --limit leaves out."""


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
        delegated = _delegated(variables)
        # Without a cluster, the hosts that --limit leaves out would have to build one first.
        if not cluster.existing_control_planes(inventory, delegated):
            delegated = {}
        facts = cluster.correct_states(inventory, found | delegated)
        in_play = set(variables["ansible_play_hosts_all"])
        silent = (host for host in inventory.hosts if host in in_play and host not in found)
        lost = {host: _failure_of(variables["hostvars"], host) for host in silent}
        # With --limit nobody knows which hosts the play would have.
        asked = inventory.hosts if variables.get("ansible_limit") else variables["ansible_play_hosts_all"]
        unasked = frozenset(inventory.hosts).difference(asked)
        context = Context(inventory, facts, arguments["purpose"], time.time(), unasked, lost, frozenset(delegated))
        checked = report.check_hosts(context)
        result.update(say.outcome(checked, "what was found on the hosts"))
        if not result["failed"]:
            builds = arguments["purpose"] == BUILD
            result["plan"] = cluster.make(scope.plannable(context), facts, builds, context.delegates)
            result["plan"]["restore_only"] = checked.restore_only
        return result


def _delegated(variables: dict[str, Any]) -> dict[str, plan_facts.Facts]:
    results = (variables.get(DELEGATED) or {}).get("results") or []
    return {str(one["item"]): plan_facts.read(dict(one["host"])) for one in results if one.get("host")}


def _failure_of(hostvars: Any, host: str) -> str:
    registered = hostvars.raw_get(host).get(INFO) or {}
    return "is unreachable" if registered.get("unreachable") else "failed to report its facts"


def _info_of(hostvars: Any, host: str) -> dict[str, Any]:
    registered = hostvars.raw_get(host).get(INFO)
    info = registered.get("host") if isinstance(registered, dict) else None
    return dict(info) if isinstance(info, dict) else {}
