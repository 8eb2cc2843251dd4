# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The plan of restore.yml: which hosts take part in each phase."""

from collections.abc import Mapping
from typing import TypedDict

from ...module_utils._core import versions
from ...module_utils._facts.model import HostFacts
from ...module_utils._kubeadm.host_state import COMPLETE, NONE
from ...module_utils._lifecycle.cleanup import BRIDGE
from .._inventory.model import Inventory
from .model import Plan


class Restore(TypedDict):
    """`phases` has the hosts of each phase. `operation_steps.restore` makes groups of them."""

    phases: dict[str, list[str]]
    members: list[dict[str, str]]  # name and address of the restored stacked etcd members
    lost: list[str]
    ca_cert_hash: str  # of the running cluster, or the one that the workers of a lost cluster trust
    can_keep_etcd: bool
    version: str  # the Kubernetes version that will serve the restored data
    nodes: dict[str, list[str]]  # the IPs of the nodes whose Node objects stay, by name
    restarted: list[str]  # the nodes whose kubelets restart, and so register if the backup lacks them
    reconnecting: list[str]  # the workers that cluster.yml cannot rejoin, because it plans before there is an API
    bridges: dict[str, list[str]]  # the IPs of each node's CNI bridge
    endpoint: str  # the API endpoint, if the user's load balancer or static pods serve it


def unfinished(inventory: Inventory, facts: Mapping[str, HostFacts]) -> list[str]:
    """The control planes of an unfinished restore. One that a later, finished restore left out only has to rejoin."""
    found = {host: facts[host] for host in inventory.control_planes if host in facts}
    is_serving = any(one.api_ready and not one.restoring for one in found.values())
    return [host for host, one in found.items() if one.restoring and (one.state == COMPLETE or not is_serving)]


def make(inventory: Inventory, facts: Mapping[str, HostFacts], plan: Plan) -> Restore:
    """The restore. The checks have made sure that all control planes and etcd hosts that are not lost have facts."""
    phases, hosts = _phases(inventory, facts, plan), plan["hosts"]
    joined = [host for host in phases["workers"] if facts[host].state == COMPLETE]
    ca_hashes = (plan["ca_cert_hash"], *(one.ca_sha256 for one in facts.values()))
    return {
        "phases": phases,
        "members": [{"name": hosts[one]["node_name"], "address": hosts[one]["node_ip"]} for one in phases["stacked"]],
        "lost": list(inventory.confirmed_lost),
        "ca_cert_hash": next(filter(None, ca_hashes), ""),
        "can_keep_etcd": plan["etcd"]["external"] and (not plan["initialized"] or _is_rebuilding(inventory, facts)),
        "version": _newest_version([facts[host] for host in phases["start"]]) or plan["versions"]["kubernetes"],
        "nodes": _remaining_nodes(inventory, facts, plan),
        "restarted": [inventory.node_name(host) for host in phases["start"]],
        "reconnecting": [] if phases["start"] else [inventory.node_name(host) for host in joined],
        "endpoint": "" if inventory.load_balancers else inventory.text("kube_api_endpoint"),
        "bridges": {
            inventory.node_name(host): [one.address for one in facts[host].addresses or () if one.interface == BRIDGE]
            for host in (*phases["start"], *phases["workers"])
        },
    }


def _is_rebuilding(inventory: Inventory, facts: Mapping[str, HostFacts]) -> bool:
    """Whether control planes have yet to join, as after an interrupted restore that kept etcd and so left no marker."""
    is_rotating = any(one.rotation and one.rotation.is_midway for one in facts.values())
    return not is_rotating and any(facts[host].state != COMPLETE for host in inventory.control_planes)


def _phases(inventory: Inventory, facts: Mapping[str, HostFacts], plan: Plan) -> dict[str, list[str]]:
    """Complete control planes are restored in place, or else the first one alone. cluster.yml joins the others."""
    control_planes, etcd_hosts, exists = list(inventory.control_planes), list(inventory.etcd_hosts), plan["initialized"]
    restored = [host for host in control_planes if facts[host].state == COMPLETE] or [plan["first_control_plane"]]
    started = [host for host in restored if exists or facts[host].data_loss]
    workers = [host for host in inventory.workers if host in facts and facts[host].state != NONE]
    # cluster.yml replaces such a member before it checks etcd's health.
    has_blank_member = any((data := facts[host].etcd_data) and not data["has_data"] for host in etcd_hosts)

    def must_stop(one: HostFacts) -> bool:
        if exists and plan["restore_keep_etcd"]:  # neither keys nor data change, so nothing has to stop
            return False
        return one.state != NONE and bool(exists or one.data_loss or one.manifests)

    return {
        "servers": control_planes + etcd_hosts,
        "control_planes": control_planes,
        "kept_etcd": etcd_hosts[:1] if plan["restore_keep_etcd"] and not has_blank_member else [],
        "stop": [host for host in control_planes if must_stop(facts[host])],
        "pki": [] if exists else restored,
        "stacked": [] if plan["etcd"]["external"] else restored,
        "external": [] if plan["restore_keep_etcd"] else etcd_hosts,
        "start": started,
        "workers": workers,
        "finish" if started else "finish_after_init": control_planes + workers,
    }


def _newest_version(servers: list[HostFacts]) -> str:
    """kubeadm counts, because an upgrade installs it before the API server, and the kubelet only afterwards."""
    found = (versions.parse((one.versions or {}).get(name, "")) for one in servers for name in ("kubeadm", "kubelet"))
    return str(max(filter(None, found), default=""))


def _remaining_nodes(inventory: Inventory, facts: Mapping[str, HostFacts], plan: Plan) -> dict[str, list[str]]:
    """The inventory's nodes, and the workers that the cluster has now, unless those already are the backup's."""
    first = facts[plan["first_control_plane"]]
    current = () if first.restoring else first.cluster_nodes
    return {
        **{node["name"]: [node["internal_ip"]] for node in current if "control-plane" not in node["roles"]},
        **{inventory.node_name(host): plan["hosts"][host]["node_ips"] for host in inventory.nodes},
    }
