#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kube_removal
short_description: Plan the removal of hosts from a running cluster (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane that is not being removed. Returns the order of removal and the steps that each host needs.
  - An unreachable host counts as failed if its node is NotReady or its Lease expires, which takes up to 40 seconds to
    detect. All other hosts are drained.
  - Fails if no healthy control plane would remain, or if a step would endanger etcd's quorum. When a healthy control
    plane is removed, another one that is in maintenance counts as down.
  - Fails if a Ready node has a bound local volume, unless its host is in O(confirm_stranded_data).
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  hosts:
    description: Inventory names of the hosts to remove.
    type: list
    elements: str
    required: true
  host_plans:
    description: The per-host plans (C(plan.hosts)) that M(quorum.kubernetes.cluster_plan) returned.
    type: dict
    required: true
  local_etcd:
    description: Whether the cluster uses stacked etcd.
    type: bool
    default: true
  confirm_stranded_data:
    description: Inventory names of the hosts that may be removed although they have such a volume.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    support: full
    description: Changes nothing in any mode.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - removals: the steps for each host, in the order of removal. `kind` is `worker`, `dead_control_plane`,
#   `control_plane` or `nothing`. `drain`, `member`, `reset` and `node` say whether the drain, etcd member removal,
#   reset and Node deletion run. `name` is the name of the node, `peer_urls` has the peer URL of its etcd member, and
#   `balancers` lists the hosts that still run HAProxy at that step.
# - lines: a line for each bound local volume of the nodes that are drained.
# - next: next steps for the administrator after the removal.

from collections.abc import Sequence
from dataclasses import asdict
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import heartbeats, nodes
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core import paths, progress
from ..module_utils._core.advice import Route, Run, advise
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._drain import stranded_volumes
from ..module_utils._drain.eviction import MAINTENANCE, Cordon
from ..module_utils._etcd import client as etcd_client
from ..module_utils._etcd.quorum import ControlPlane, MemberView
from ..module_utils._kubeadm import cluster_facts, disk_facts, host_state
from ..module_utils._lifecycle import removal_plan

UNREACHABLE_STATE = "unknown"


class PlannedHost(TypedDict):
    """The keys of a host's plan that this module reads."""

    state: str
    roles: list[str]
    node_name: str
    node_ip: str
    must_rejoin: bool


def etcd_members(disk: Disk) -> list[MemberView]:
    """The etcd members, queried at the endpoints in the API server's manifest."""
    connection = etcd_client.api_server_connection(disk.read(paths.API_SERVER_MANIFEST))
    if connection is None:
        raise QuorumError("E2520", "this host has no API server", "run this task on a control plane")
    endpoints, credentials = connection
    view = etcd_client.query_cluster(etcd_client.HttpGateway(credentials), endpoints)
    if not view.members:
        raise QuorumError("E2301", view.error, "check the etcd log on each member's host")
    return view.for_quorum()


def host_to_remove(host: str, entry: PlannedHost) -> removal_plan.HostToRemove:
    return removal_plan.HostToRemove(
        host=host,
        name=entry["node_name"],
        address=entry["node_ip"],
        reachable=entry["state"] != UNREACHABLE_STATE,
        installed=entry["state"] not in (UNREACHABLE_STATE, host_state.NONE),
        control_plane="control_plane" in entry["roles"],
    )


def balancers(host: str, removed: list[str], planned: dict[str, PlannedHost]) -> list[str]:
    """The hosts that may run HAProxy when `host` is removed: load balancers and joined nodes.

    Other hosts that are removed in the same run are excluded, because they may already have been reset.
    """
    return [
        name
        for name, entry in planned.items()
        if entry["state"] == host_state.COMPLETE
        or ("load_balancer" in entry["roles"] and entry["state"] != UNREACHABLE_STATE)
        if name == host or name not in removed
    ]


def next_steps(removed: list[str], planned: dict[str, PlannedHost]) -> list[str]:
    rejoining = [host for host in removed if planned[host].get("must_rejoin")]
    leaving = ", ".join(host for host in removed if host not in rejoining)
    steps = [f"remove {leaving} from the inventory, then run cluster.yml"] if leaving else []
    if rejoining:
        steps.append(f"run cluster.yml to join {', '.join(rejoining)} with the new role or name")
    if unreachable := ", ".join(host for host in removed if planned[host]["state"] == UNREACHABLE_STATE):
        steps.append(f"wipe {unreachable} before it is powered on again, or now if it runs: it has the cluster's keys")
    return steps


def stranded_data(
    found: Sequence[stranded_volumes.Stranded], host_of: dict[str, str], removed: list[str], confirmed: Sequence[str]
) -> list[str]:
    """The plan's lines. Raises QuorumError if a host that is not `confirmed` has a local volume."""
    confirmed = [host.strip() for host in confirmed if host.strip() in removed]
    if unconfirmed := [one for one in found if host_of[one.node] not in confirmed]:
        listed = "; ".join(progress.summarize(list(map(str, unconfirmed)), "stranded-volumes"))
        hosts = ",".join(sorted({*confirmed, *(host_of[one.node] for one in unconfirmed)}))
        run = Run("remove_node", {"kube_remove_hosts": ",".join(removed), "kube_confirm_stranded_data": hosts})
        fix = f"move the data and delete these claims; or {advise(Route(run, when='to leave it on the disk'))}"
        raise QuorumError("E2522", f"no remaining node can mount these local volumes: {listed}", fix)
    return progress.summarize([f"stranded: {one}" for one in found], "stranded-volumes", 20)


def plan(
    removed: list[str],
    planned: dict[str, PlannedHost],
    kubectl: Kubectl,
    etcd: list[MemberView],
    port: str,
    confirmed: Sequence[str] = (),
) -> Result:
    """Plan the removal of all hosts. `port` is the API servers' port."""
    objects = kubectl.nodes()
    summaries = [nodes.summary(node) for node in objects]
    in_maintenance = [node["metadata"]["name"] for node in objects if Cordon.of(node).purpose == MAINTENANCE]
    names = {entry["node_name"]: host for host, entry in planned.items()}
    hosts = {host: host_to_remove(host, planned[host]) for host in removed}
    unreachable = {host.name for host in hosts.values() if not host.reachable}
    # A control plane that is cut off from etcd has no working API server, so its kubelet may be unable to report.
    unreachable |= {host.name for host in hosts.values()} & {one.name for one in etcd if not one.responds}
    # The node of a host that has just failed is still Ready, but its pods would never terminate in a drain.
    expired = heartbeats.expired(kubectl, {node["name"] for node in summaries if node["ready"]} & unreachable)
    for node in summaries:
        node["ready"] = node["ready"] and node["name"] not in expired
    control_planes = [
        ControlPlane(node["name"], node["ready"] and not cluster_facts.readyz(node["internal_ip"], port))
        for node in summaries
        if nodes.CONTROL_PLANE_ROLE in node["roles"]
    ]
    removals = {
        removal.host: {
            **asdict(removal),
            "name": hosts[removal.host].name,
            "peer_urls": [hosts[removal.host].peer_url] if hosts[removal.host].address else [],
            "balancers": balancers(removal.host, removed, planned),
        }
        for removal in removal_plan.plan(list(hosts.values()), summaries, etcd, control_planes, in_maintenance, names)
    }
    live = {hosts[host].name for host, removal in removals.items() if removal["drain"]}
    found = stranded_volumes.find(kubectl, objects, {host.name for host in hosts.values()}) if live else []
    lines = stranded_data([one for one in found if one.node in live], names, removed, confirmed)
    return {"changed": False, "removals": removals, "lines": lines, "next": next_steps(removed, planned)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "hosts": {"type": "list", "elements": "str", "required": True},
            "host_plans": {"type": "dict", "required": True},
            "local_etcd": {"type": "bool", "default": True},
            "confirm_stranded_data": {"type": "list", "elements": "str", "default": []},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    kubectl = Kubectl(SubprocessRunner(), module.params["kubeconfig"])

    def plan_removal() -> Result:
        on_disk = disk_facts.read(Disk())
        if on_disk.api is None:
            raise QuorumError("E2520", "this host has no API server", "run this task on a control plane")
        members = etcd_members(Disk()) if module.params["local_etcd"] else []
        confirmed = module.params["confirm_stranded_data"]
        return plan(module.params["hosts"], module.params["host_plans"], kubectl, members, on_disk.api[1], confirmed)

    finish(module, plan_removal)


if __name__ == "__main__":
    main()
