# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decides which hosts reset.yml wipes. Does not connect to any host."""

import time
from typing import ClassVar, cast

from ..module_utils._core.module import Json, Result
from ..module_utils._facts.model import HostFacts
from ..plugin_utils._actions.controller_action import ControllerAction, read_inventory, registered, unusable_hosts
from ..plugin_utils._checks import reachability, report, reset
from ..plugin_utils._checks.context import MAINTAIN, Context
from ..plugin_utils._checks.findings import in_order
from ..plugin_utils._output import output
from ..plugin_utils._plan import authorities
from ..plugin_utils._sources.ansible_types import TaskVars

INFO_VARIABLE = "__reset_info"
DELEGATED_VARIABLE = "__reset_delegated"
DELEGATE = "__reset_delegate"  # the variable of that loop


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {"confirmation": {"type": "str", "default": ""}}

    def execute(self, task_vars: TaskVars) -> Result:
        items: list[Json] = cast("Json", task_vars.get(DELEGATED_VARIABLE) or {}).get("results") or []
        gathered = {str(info[DELEGATE]): info["host"] for info in items if info.get("host")}
        gathered.update(registered(task_vars, INFO_VARIABLE, "host"))
        facts = {host: HostFacts.from_json(dict(one)) for host, one in gathered.items()}
        unreachable = dict(registered(task_vars, INFO_VARIABLE, "unreachable"))
        hosts = [host for host in task_vars["ansible_play_hosts"] if host not in unreachable]
        lost = {host: "is unreachable" for host in task_vars["ansible_play_hosts_all"] if host not in hosts}
        unusable = unusable_hosts(task_vars, INFO_VARIABLE, lost)
        context = Context(read_inventory(self, task_vars), facts, MAINTAIN, time.time(), lost=lost)
        findings = list(reachability.by_cause(unusable, {} if hosts else dict.fromkeys(unusable, "E1015")))
        if hosts or not unusable:
            findings += reset.refusals(context, hosts, self.arguments["confirmation"])
        result = output.report_findings(report.Report(tuple(in_order(findings)), ()), "the preflight checks")
        if result["failed"]:
            return result
        own = {host: facts[host] for host in context.membership.nodes}
        cas = authorities.of_cluster(own, next(iter(context.membership.control_planes), ""))
        return {"changed": False, "hosts": hosts, "summary": reset.summary(context, hosts), "related_ca_hashes": cas}
