# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks and describes the cluster that `adoption_info` has surveyed. Does not connect to any host."""

import contextlib
import shlex
import time
import tomllib
from dataclasses import replace
from datetime import date
from typing import ClassVar

import yaml

from ..module_utils._adoption.survey import Survey
from ..module_utils._backup.sealed import MINIMUM_LENGTH
from ..module_utils._core.addresses import etcd_client_url
from ..module_utils._core.module import Result
from ..module_utils._facts import records
from ..module_utils._facts.model import HostFacts
from ..plugin_utils._actions.controller_action import (
    ControllerAction,
    read_inventory,
    read_raw_inventory,
    registered,
    unusable_hosts,
)
from ..plugin_utils._checks import reachability, report
from ..plugin_utils._checks.findings import Finding, in_order
from ..plugin_utils._inventory.model import Inventory
from ..plugin_utils._inventory.reading import inventory_of
from ..plugin_utils._kubespray import adopted_inventory, dry_run, obstacles
from ..plugin_utils._kubespray import report as adoption_report
from ..plugin_utils._kubespray.cluster import Cluster
from ..plugin_utils._kubespray.description import Description, describe
from ..plugin_utils._output import output
from ..plugin_utils._plan import documents
from ..plugin_utils._plan.sans import api_server_sans
from ..plugin_utils._sources.ansible_types import TaskVars

_REGISTERED, _FACTS = "__adopt_survey", "__preflight_info"
_CONNECTION = "__adopt_connection"
_CENSORED = "censored due to no log"  # what the ssh connection plugin puts in place of its error
_GROUPS = ("kube_control_plane", "kube_node", "etcd")


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {
        "directory": {"type": "path", "required": True},
        "described": {"type": "bool", "default": False},
        "allow_changes": {"type": "list", "elements": "str", "default": []},
        "preflight": {"type": "bool", "default": False},
    }

    def execute(self, task_vars: TaskVars) -> Result:
        surveys = dict(registered(task_vars, _REGISTERED, "survey"))
        groups = _GROUPS if task_vars["groups"].get(_GROUPS[0]) else ("all",)
        names = dict.fromkeys(str(host) for group in groups for host in task_vars["groups"].get(group, ()))
        if missing := [name for name in names if name not in surveys]:
            unusable = unusable_hosts(task_vars, _REGISTERED, missing) | unusable_hosts(task_vars, _CONNECTION, missing)
            others = [_not_surveyed(task_vars, name) for name in missing if name not in unusable]
            return _failure([*reachability.by_cause(unusable, dict.fromkeys(unusable, "E1320")), *others])
        cluster = Cluster({name: parsed(records.from_json(Survey, surveys[name])) for name in names})
        if self.arguments["preflight"]:
            return self._check(cluster, task_vars)
        if not (cluster.has_work or (self.arguments["described"] and not cluster.is_finalized)):
            return {
                "changed": False,
                "lines": ["This collection already manages the cluster. There is nothing to adopt."],
            }
        found = list(obstacles.of_hosts(cluster)) or (obstacles.of_cluster(cluster) if cluster.is_untouched else [])
        if found:
            return _failure(found)
        if self.arguments["described"]:
            return self._plan(cluster, read_inventory(self, task_vars))
        if not (self._task.check_mode and cluster.is_untouched):
            fix = "use the inventory that adopt.yml --check writes"
            return _failure([Finding("E1324", "inventory", "", "was not written by adopt.yml", fix)])
        return self._write(cluster, describe(cluster), task_vars)

    def _write(self, cluster: Cluster, description: Description, task_vars: TaskVars) -> Result:
        """The inventory is written even if it has errors, so that the user can correct them there."""
        directory, connections = self.arguments["directory"], _connections(description, task_vars)
        adopted_inventory.write(directory, adopted_inventory.render(description, connections))
        hosts_file = shlex.quote(f"{directory}/hosts.yml")
        lines = [
            *adoption_report.overview(cluster, date.today()),
            f"Review {directory}, set KUBE_BACKUP_PASSPHRASE (at least {MINIMUM_LENGTH} characters), then run:",
            f"  ansible-playbook -i {hosts_file} quorum.kubernetes.adopt",
        ]
        inventory = inventory_of(description.raw(connections), date.today())
        return {"changed": False, "lines": lines, "probes": _probes(cluster, inventory)}

    def _check(self, cluster: Cluster, task_vars: TaskVars) -> Result:
        """After the report, warnings would repeat what it calls urgent."""
        is_described, directory = self.arguments["described"], self.arguments["directory"]
        if is_described:
            raw = read_raw_inventory(self, task_vars)
        else:
            description = describe(cluster)
            raw = description.raw(_connections(description, task_vars))
        facts = {host: HostFacts.from_json(dict(one)) for host, one in registered(task_vars, _FACTS, "host")}
        checked = dry_run.check(raw, facts, not cluster.groups()["unfinished"], date.today(), time.time())
        result = output.report_findings(checked, "the preflight checks", warnings=is_described)
        if checked.errors and not is_described:
            command = f"ansible-playbook -i {shlex.quote(f'{directory}/hosts.yml')} quorum.kubernetes.adopt --check"
            result["msg"] = f"{result['msg']} Variables belong in the new inventory. To check it again: {command}"
        return result

    def _plan(self, cluster: Cluster, inventory: Inventory) -> Result:
        if cluster.version not in ("", inventory.text("kube_version").lstrip("v")):
            fix = f"set it to '{cluster.version}', and upgrade after the adoption"
            return _failure([Finding("E1324", "kube_version", "", "is not the cluster's version", fix)])
        if cluster.is_untouched:
            described = inventory_of(describe(cluster).raw(), date.today())
            if found := list(obstacles.of_inventory(inventory, described, self.arguments["allow_changes"])):
                return _failure(found)
        etcd = [etcd_client_url(inventory.declared_addresses(host)[0]) for host in inventory.etcd_hosts]
        sans = api_server_sans([], extra=inventory.strings("kube_cert_extra_sans"))
        plan = {
            "steps": cluster.groups(),
            "documents": documents.existing_cluster_documents(documents.settings(inventory, "", sans, etcd)),
            "containerd": {
                name: f"{host.containerd_version}-*"
                for name, host in cluster.nodes.items()
                if not inventory.has(name, "kube_containerd_version")
            },
            "etcd": {
                name: cluster.etcd_version if cluster.has_etcd_pods and host.running else host.etcd_version
                for name, host in cluster.hosts.items()
            },
            "from_kubespray": cluster.is_kubesprays,
            "localhost_port": inventory.number("kube_api_port") if inventory.flag("kube_api_on_localhost") else 0,
            "notes": adoption_report.notes(cluster),
        }
        result = {"changed": self._task.check_mode, "lines": adoption_report.announcement(cluster), "plan": plan}
        return {**result, "probes": _probes(cluster, inventory)} if self._task.check_mode else result


def _connections(description: Description, task_vars: TaskVars) -> dict[str, dict[str, object]]:
    hostvars = task_vars["hostvars"]
    return {
        host: {name: hostvars[host][name] for name in filter(adopted_inventory.CONNECTION.fullmatch, hostvars[host])}
        for host in description.host_variables
    }


def _probes(cluster: Cluster, inventory: Inventory) -> dict[str, dict[str, object]]:
    """It lists all surveyed hosts, because the checks read their surveys again."""
    return dry_run.probes(inventory) | {host: {} for host in cluster.hosts if host not in inventory.hosts}


def parsed(survey: Survey) -> Survey:
    """Add the files in YAML and TOML, for which hosts have no parser. Malformed ones are left out."""
    found = {}
    for path, text in survey.texts.items():
        with contextlib.suppress(ValueError, TypeError, yaml.YAMLError):
            if path == survey.kubelet_config_path:
                found[path] = dict(yaml.safe_load(text))
            elif path.endswith(".toml"):
                found[path] = tomllib.loads(text)
    return replace(survey, documents=found)


def _not_surveyed(task_vars: TaskVars, host: str) -> Finding:
    result = task_vars["hostvars"].raw_get(host).get(_REGISTERED) or {}
    reason = str(result.get("msg") or "").removeprefix("Task failed: ")
    if not reason:
        return Finding("E1320", "", "", "is not part of this run", "omit --limit", host)
    if _CENSORED in reason:
        fix = "check the network, ansible_host and ansible_port"
        return Finding("E1320", "", "", "is unreachable; the SSH error is printed above", fix, host)
    return Finding("E1320", "", "", f"was not inspected: {reason}", "make all hosts reachable", host)


def _failure(findings: list[Finding]) -> Result:
    return output.report_findings(report.Report(tuple(in_order(findings)), ()), "the cluster to adopt")
