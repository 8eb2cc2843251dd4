# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Runs the preflight checks of an adoption for adopt.yml --check, with an inventory that Ansible need not have read."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date

from ...module_utils._facts.model import HostFacts
from .._checks import report, scope
from .._checks.context import ADOPTED_HOSTS, BUILD, MAINTAIN, Context
from .._checks.findings import Finding, in_order
from .._inventory.model import Inventory, RawInventory
from .._inventory.reading import inventory_of
from .._plan import cluster, control_plane, identity, node_settings


def probes(inventory: Inventory) -> dict[str, dict[str, object]]:
    """For each host, the settings that decide which facts the preflight role gathers."""
    files = control_plane.paths_to_inspect(inventory)
    return {
        host: {
            "node_name": inventory.node_name(host),
            "endpoint": inventory.text("kube_api_endpoint"),
            "api_port": inventory.number("kube_api_port"),
            "resolver_file": node_settings.kubelet_config(inventory, host).get("resolvConf") or "",
            "files": files if inventory.is_control_plane(host) else [],
            "vip": inventory.text("kube_api_vip") if host in inventory.load_balancers else "",
        }
        for host in inventory.hosts
    }


def check(
    raw: RawInventory, gathered: Mapping[str, HostFacts], is_converted: bool, today: date, now: float
) -> report.Report:
    """The checks before the backup, and those of cluster.yml, which apply only to hosts in kubeadm's layout."""
    raw = replace(raw, groups={**raw.groups, ADOPTED_HOSTS: list(gathered)}, deferred={})
    findings: list[Finding] = []
    for operation, purpose in ((scope.ADOPT, MAINTAIN), *[(BUILD, BUILD)] * is_converted):
        checked = report.check_inventory(raw, today, operation)
        if checked.errors:
            return checked
        inventory = inventory_of(replace(raw, deferred=checked.deferred), today)
        facts = cluster.correct_states(inventory, gathered)
        lost = dict.fromkeys(set(inventory.hosts) - set(facts), "did not return its facts")
        context = Context(identity.as_joined(inventory, facts), facts, purpose, now, lost=lost)
        findings += [*checked.findings, *report.check_hosts(context).findings]
    return report.Report(tuple(in_order(findings)), ())
