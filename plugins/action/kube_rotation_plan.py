# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plans the next stage of a key rotation from what the hosts have reported. Does not connect to any host."""

from collections.abc import Iterator, Mapping
from typing import ClassVar

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result
from ..module_utils._facts import records
from ..module_utils._facts.model import HostFacts
from ..module_utils._kubeadm.host_state import NONE, PARTIAL
from ..module_utils._pki import authority
from ..module_utils._rotation import planner
from ..module_utils._rotation.host import Inspection, fingerprint
from ..module_utils._rotation.stages import ETCD
from ..plugin_utils._actions.controller_action import ControllerAction, planned_inventory, registered, unusable_hosts
from ..plugin_utils._inventory import access
from ..plugin_utils._inventory.model import Inventory, split_list
from ..plugin_utils._plan import predicates, rotation, unmanaged
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(ControllerAction):
    ARGUMENT_SPEC: ClassVar = {
        "names": {"type": "str", "default": ""},
        "confirmed": {"type": "bool", "default": False},
        "abandon": {"type": "bool", "default": False},
        "jwks_pause": {"type": "str", "choices": ["auto", "always", "never"], "default": "never"},
    }

    def execute(self, task_vars: TaskVars) -> Result:
        inventory, arguments = planned_inventory(self, task_vars), self.arguments
        facts = {host: HostFacts.from_json(one) for host, one in registered(task_vars, "__preflight_info", "host")}
        hosts = {
            host: records.from_json(Inspection, one) for host, one in registered(task_vars, "__rotate_host", "host")
        }
        # Load balancers are not in the play. One that --limit excludes has no result, and may well work.
        results = {
            host: task_vars["hostvars"].raw_get(host).get("__preflight_info") for host in inventory.load_balancers
        }
        for host, result in results.items():
            if not isinstance(result, dict):
                facts[host] = HostFacts()
            elif result.get("host"):
                facts[host] = HostFacts.from_json(result["host"])
        cluster = cluster_of(inventory, facts, hosts)
        entries = inventory.mapping(authority.VARIABLE).items()
        supplied = {name: fingerprint(authority.normalize(entry).certificate) for name, entry in entries}
        order = planner.Order(
            split_list(arguments["names"]),
            arguments["confirmed"],
            arguments["abandon"],
            supplied,
            arguments["jwks_pause"],
            inventory.text("kube_backup_repository"),
        )
        try:
            plan = planner.next_step(cluster, order)
        except QuorumError as error:
            if access.corrected_fix(error.routes, unusable_hosts(task_vars, "__preflight_info", inventory.hosts)):
                raise QuorumError(error.code, error.problem, "resolve W1011 above, then run again") from None
            raise
        lines = planner.describe(cluster, order, plan)
        return {
            "changed": self._task.check_mode and plan.stage not in planner.PAUSES,
            "plan": records.to_json(plan),
            "lines": lines,
            "warnings": planner.warnings(cluster, order, plan),
        }


def cluster_of(
    inventory: Inventory, facts: Mapping[str, HostFacts], hosts: Mapping[str, Inspection]
) -> planner.Cluster:
    nodes = next((one.cluster_nodes for one in facts.values() if one.cluster_nodes), ())
    by_name = {inventory.node_name(host): host for host in inventory.nodes}
    members = [member for one in facts.values() for member in one.etcd_members]
    down = sorted({by_name.get(one["name"], one["name"]) for one in members if one["name"] and not one["healthy"]})
    known = {by_name.get(node["name"]) for node in nodes}.union(down)
    is_managed = inventory.etcd_hosts or any(ETCD in report.components for report in hosts.values())
    blank, lost = _failed_balancers(inventory, facts)
    endpoint = unmanaged.endpoint_addresses(inventory, facts)
    holders = [host for host, report in hosts.items() if endpoint.intersection(report.addresses)]
    return planner.Cluster(
        control_planes=sorted(inventory.control_planes, key=lambda host: host in holders),
        etcd_hosts=inventory.etcd_hosts,
        workers=inventory.workers,
        hosts=hosts,
        unlisted_nodes=predicates.unknown_nodes((node["name"] for node in nodes), set(by_name)),
        unhealthy={
            **{by_name.get(node["name"], node["name"]): "is NotReady" for node in nodes if not node["ready"]},
            **dict(_problems(facts, by_name)),
        },
        broken=[host for host in rotation.unjoined(inventory, facts) if host in known or facts[host].state == PARTIAL],
        down_members=down if is_managed else (),
        blank_balancers=blank,
        lost_balancers=lost,
    )


def _failed_balancers(inventory: Inventory, facts: Mapping[str, HostFacts]) -> tuple[list[str], list[str]]:
    """The blank load balancers and those without facts, unless another one is set up."""
    found = {host: facts[host].load_balancer for host in inventory.load_balancers if host in facts}
    blank = [host for host, balancer in found.items() if balancer and not balancer["binds"]]
    if len(blank) < len(found):
        return [], []
    return blank, [host for host in inventory.load_balancers if host not in found]


def _problems(facts: Mapping[str, HostFacts], by_name: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    for host, one in ((host, one) for host, one in facts.items() if one.state != NONE):
        if one.state == PARTIAL:
            yield host, f"is incomplete ({one.reasons[0]})"
        elif one.running_config.unverified:
            yield host, "has an unfinished change from cluster.yml"
        elif one.cluster and not (one.api_ready and one.cluster_nodes):
            yield host, "has an API server that is not ready"
        for member in (member for member in one.etcd_members if not member["healthy"]):
            yield by_name.get(member["name"], member["name"] or member["id"]), "is an unhealthy etcd member"
