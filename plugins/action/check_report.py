# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Action plugin of quorum.kubernetes.check_report: evaluates the results of check_info on the controller."""

import json
import os
import time
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import ClassVar, cast

import yaml
from ansible import constants
from ansible.module_utils.common.text.converters import to_text
from ansible.utils.display import Display

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result
from ..module_utils._kubeadm.drift import CONFIG_MAP_KEYS, Configuration
from ..plugin_utils._actions.controller_action import ControllerAction, read_inventory
from ..plugin_utils._checks.report import postponed
from ..plugin_utils._conditions import diagnosis, kubespray, model, prometheus, report, risks, settings, status
from ..plugin_utils._inventory.model import Inventory
from ..plugin_utils._output import check_page, output, support_bundle
from ..plugin_utils._sources import inventory_secrets
from ..plugin_utils._sources.ansible_types import TaskVars

INFO_VARIABLE = "__check_info"
COLORS = {model.ERROR: constants.COLOR_ERROR, model.WARNING: constants.COLOR_WARN, "ok": constants.COLOR_OK}


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {
        "accept": {"type": "list", "elements": "str", "default": []},
        "strict": {"type": "bool", "default": False},
        "json": {"type": "path", "default": ""},
        "html": {"type": "path", "default": ""},
        "metrics": {"type": "path", "default": ""},
        "support_bundle": {"type": "path", "default": ""},
    }

    def execute(self, task_vars: TaskVars) -> Result:
        """Print the problems, and fail if there is an error."""
        inventory = read_inventory(self, task_vars)
        results = {host: task_vars["hostvars"].raw_get(host).get(INFO_VARIABLE) or {} for host in inventory.hosts}
        result = self._report(inventory, results)
        if path := self.arguments["support_bundle"]:
            shares = support_bundle.shares(task_vars)
            logs = {host: (results[host]["logs"], shares[host]) for host in shares if "logs" in results.get(host, ())}
            document = result.get("report") or {"error": result["msg"]}
            try:
                support_bundle.write(path, document, logs, self._secrets(inventory, task_vars))
            except QuorumError as error:
                return {**result, "failed": True, "msg": str(error), "code": error.code}
            Display().display(f"Support bundle: {os.path.abspath(path)} (tar.gz). Review it before you share it.")
        return result

    def _secrets(self, inventory: Inventory, task_vars: TaskVars) -> Iterator[str]:
        hostvars = task_vars["hostvars"]
        hosts = [{**hostvars.raw_get(host), "hostvars": hostvars} for host in inventory.hosts]
        yield from inventory_secrets.of_inventory(inventory)
        yield from inventory_secrets.of_variables([task_vars, *hosts], self._templar)
        # From --ask-pass and --ask-become-pass.
        yield from map(to_text, filter(None, (self._play_context.password, self._play_context.become_pass)))

    def _report(self, inventory: Inventory, results: Mapping[str, object]) -> Result:
        cluster = model.cluster_of(inventory, cast("dict[str, model.CheckInfo]", results), time.time())
        stored = parse_stored(cluster.objects.stored_yaml)
        if cluster.kubespray:
            cluster = kubespray.as_observed(replace(cluster, stored_config=stored))
        elif cluster.facts:
            validation = output.report_findings(postponed(inventory), "the inventory", warnings=False)
            if validation["failed"]:
                return validation
            cluster = replace(cluster, stored_config=stored, desired_config=settings.desired_config(inventory, stored))
        accepted = [name for name in self.arguments["accept"] if name]
        result: Result = {}
        try:
            validate_names(accepted)
            problems = diagnosis.diagnose(cluster, accepted)
            document, name = report.document(cluster, problems, accepted), inventory.text("kube_cluster_name")
            rows = [
                (state, f"{label:<8}  {text}") for state, label, text in status.rows(document["status"], cluster.now)
            ]
            for state, line in (*report.lines(cluster, problems), *rows):
                output.show(line, COLORS.get(state), stderr=False)
            result = {"report": document, "older": cluster.objects.needs_upgrade and not cluster.kubespray}
            if self.arguments["json"]:
                output.write(self.arguments["json"], json.dumps(result["report"], indent=2) + "\n")
            if self.arguments["html"]:
                output.write(self.arguments["html"], check_page.render(cluster, problems, accepted, name))
            if self.arguments["metrics"]:
                output.write(self.arguments["metrics"], prometheus.render(document, name, cluster.now), atomic=True)
        except QuorumError as error:
            return {**result, "failed": True, "msg": str(error), "code": error.code}
        fatal = [problem for problem in problems if problem.fault.state == model.ERROR or self.arguments["strict"]]
        known = document["status"]["risks"] if self.arguments["strict"] else []
        if tally := ", ".join(filter(None, (report.tally(fatal), report.count(known, "risk") if known else ""))):
            result["msg"] = f"{tally}, printed above; nothing was changed."
        return {**result, "changed": False, "failed": bool(tally)}


def parse_stored(texts: Mapping[str, str]) -> Configuration:
    """Parse the YAML in kubeadm's ConfigMaps. Managed hosts have no YAML parser."""
    try:
        cluster, kubelet, proxy = (yaml.safe_load(texts.get(name, "")) or {} for name in CONFIG_MAP_KEYS)
    except yaml.YAMLError:  # broken by a manual edit
        return Configuration()
    return Configuration(cluster, kubelet, proxy)


def validate_names(names: Collection[str]) -> None:
    """Reject unknown condition names. A misspelt name would otherwise go unnoticed."""
    known = (*diagnosis.ORDER, *risks.NAMES)
    if unknown := [name for name in names if name not in known]:
        raise QuorumError("E2700", f"unknown condition {', '.join(unknown)}", f"use one of {', '.join(known)}")
