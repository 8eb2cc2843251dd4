#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reconcile the Node objects of a restored cluster with its hosts."""

from __future__ import annotations

DOCUMENTATION = r"""
module: restore_nodes
short_description: Reconcile the Node objects of a restored cluster with its hosts (internal)
description:
  - Deletes the Node objects that a restore brought back for hosts that are gone. A Node whose kubelet accepts
    connections is kept.
  - Updates the addresses of nodes that have moved. A new kubelet would otherwise report the old one as the IP of its
    host network pods.
  - Removes the cordons and taints of the runs that were under way when the data was saved. A maintenance stays.
  - Lets all nodes renew their certificates again, if the data is from the middle of a CA rotation.
  - Runs on a control plane and uses its own API server, because the load balancers may not be set up yet.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  nodes:
    description: The nodes to keep. Maps each name to a list of the node's IP addresses.
    type: dict
    required: true
  restarted:
    description: Nodes whose kubelets have just started. The module waits until they are registered.
    type: list
    elements: str
    default: []
  bridges:
    description: The IP addresses of each node's CNI bridge, by node name.
    type: dict
    default: {}
  timeout:
    description: Seconds to wait for O(restarted).
    type: int
    default: 600
attributes:
  check_mode:
    support: full
    description: Reports what would be deleted.
  diff_mode:
    support: none
    description: Returns no diff.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - deleted: the Node objects that were deleted.
# - registered: the Node objects that remain.
# - stale_bridges: the nodes in `bridges` whose bridge is outside the pod CIDR of their Node object.
# - cni_daemon_set (if the DaemonSets can be listed): the `namespace/name` of the DaemonSet of the restored cluster's
#   CNI plugin, empty if it has none.

import contextlib
import ipaddress
import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import TypedDict, cast

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import node_changes
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._api.nodes import summary
from ..module_utils._api.schema import Node, NodeAddress
from ..module_utils._core import progress
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish, warn
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._core.threads import parallel
from ..module_utils._core.waiter import wait_until
from ..module_utils._drain import node_record
from ..module_utils._drain.eviction import CORDONED, MAINTENANCE, RUN, Cordon
from ..module_utils._facts import pod_network
from ..module_utils._host import tcp
from ..module_utils._kubeadm.cluster_facts import own_api_server
from ..module_utils._rotation import renewals

KUBELET_PORT = 10250
REQUEST_SECONDS = 30
DELETE_BATCH = 50  # kubectl limits its request rate, and each call has a fixed timeout

Connect = Callable[[str, int], str]


class Params(TypedDict):
    nodes: dict[str, list[str]]
    restarted: list[str]
    bridges: dict[str, list[str]]
    timeout: int


def departed(nodes: Mapping[str, Node], kept: Mapping[str, Sequence[str]], connect: Connect) -> list[str]:
    """The other nodes, if no kubelet listens on their address or one of `kept` has taken it over."""
    taken = {address for addresses in kept.values() for address in addresses}
    others = {name: summary(node)["internal_ip"] for name, node in nodes.items() if name not in kept}
    probes = {name: partial(connect, ip, KUBELET_PORT) for name, ip in others.items() if ip and ip not in taken}
    errors = parallel(probes, REQUEST_SECONDS).results
    return [name for name, ip in others.items() if ip in taken or errors.get(name)]


def new_addresses(node: Node, ips: Sequence[str]) -> list[NodeAddress]:
    """The node's status.addresses with these IPs, empty if it has not moved."""
    if not ips or summary(node)["internal_ip"] in ("", *ips):
        return []
    others = [one for one in node["status"]["addresses"] if one["type"] != "InternalIP"]
    return [*(NodeAddress(type="InternalIP", address=ip) for ip in ips if ip), *others]


def pod_cidr(node: Node) -> str:
    return node.get("spec", {}).get("podCIDR", "")


def has_stale_bridge(node: Node, addresses: Sequence[str]) -> bool:
    """A node that has joined since the backup may have had another pod CIDR than it has in the restored cluster."""
    if not (pod_cidr(node) and addresses):
        return False
    return not any(ipaddress.ip_address(address) in ipaddress.ip_network(pod_cidr(node)) for address in addresses)


def unregistered(names: Sequence[str], nodes: Mapping[str, Node]) -> list[str]:
    allocates_cidrs = any(map(pod_cidr, nodes.values()))
    return [
        f"node {name} has no pod CIDR" if name in nodes else f"node {name} is not registered"
        for name in names
        if name not in nodes or (allocates_cidrs and not pod_cidr(nodes[name]))
    ]


def release_renewals(kubectl: Kubectl) -> list[str]:
    """A restore ends a rotation. Admission webhooks may still be down, which must not stop it."""
    try:
        return renewals.release(kubectl)
    except QuorumError as error:
        fix = f"delete the ClusterRoleBinding {renewals.BINDING}, then run cluster.yml, which recreates it"
        warn(f"W2923 new nodes may be unable to renew their certificates: {error.problem}. Fix: {fix}")
        return []


@contextlib.contextmanager
def unless_rejected(consequence: str) -> Iterator[None]:
    """Only warn about a rejection by admission. A webhook's pods may be unable to start until the restore is over."""
    try:
        yield
    except QuorumError as error:
        if error.code != "E2015":
            raise
        warn(f"{consequence}: {error.problem}")


def delete(kubectl: Kubectl, names: list[str]) -> list[str]:
    """Return the deleted Nodes. The first goes alone, because each request may wait for a webhook's timeout."""
    done = 0
    with unless_rejected("Node objects of hosts that are gone remain; remove them later with kubectl delete node"):
        while batch := names[done : done + (DELETE_BATCH if done else 1)]:
            progress.report(f"Deleted {done} of {len(names)} Nodes of hosts that are gone")
            kubectl.delete("node", batch)
            done += len(batch)
    return names[:done]


def end_runs(kubectl: Kubectl, nodes: Iterable[Node]) -> bool:
    """Remove what a run had put on the Nodes when the data was saved. Return whether there was anything."""
    found = False
    with unless_rejected("Nodes keep the cordons and taints of an earlier run"):
        for node in nodes:
            name, purpose = node["metadata"]["name"], Cordon.of(node).purpose
            desired = node_changes.NodeSettings(name=name, schedulable=True if purpose == RUN else None)
            if change := node_changes.patch(node, desired):
                node_changes.apply(kubectl, desired, change)
                found = True
            if purpose == RUN:  # otherwise a later manual cordon would count as that run's
                kubectl.patch("node", name, {"metadata": {"annotations": {CORDONED: None}}}, kind="merge")
            if purpose != MAINTENANCE and node_record.RECORD in (node["metadata"].get("labels") or {}):
                node_record.Record().store(kubectl, name)
    return found


def run(params: Params, kubectl: Kubectl, check_mode: bool, connect: Connect = tcp.connect) -> Result:
    def read() -> dict[str, Node]:
        return {node["metadata"]["name"]: cast("Node", node) for node in kubectl.list("nodes", follow=True)}

    nodes = read()
    deleted = departed(nodes, params["nodes"], connect)
    moved = {name: new for name, node in nodes.items() if (new := new_addresses(node, params["nodes"].get(name, ())))}
    released = [] if check_mode else release_renewals(kubectl)
    ended = not check_mode and end_runs(kubectl, (node for name, node in nodes.items() if name not in deleted))
    if not check_mode:
        deleted = delete(kubectl, deleted)
        for name, addresses in moved.items():
            patch = json.dumps({"status": {"addresses": addresses}})
            with unless_rejected(f"the Node {name} keeps its old addresses until its kubelet updates them"):
                kubectl.checked(["patch", "node", name, "--subresource=status", "--type=merge", f"--patch={patch}"])
    fix = "check the kubelet's log on that host (journalctl -u kubelet), then run restore.yml again"
    nodes = wait_until(read, partial(unregistered, params["restarted"]), params["timeout"], "E2222", fix)
    stale = [name for name, node in nodes.items() if has_stale_bridge(node, params["bridges"].get(name, ()))]
    result: Result = {
        "changed": bool(deleted or moved or released or ended),
        "deleted": deleted,
        "registered": list(nodes),
        "stale_bridges": stale,
    }
    with contextlib.suppress(QuorumError):  # only the health gates need it, so it must not stop the restore
        result["cni_daemon_set"] = pod_network.cni_daemon_set(kubectl)
    if deleted:
        names = ", ".join(progress.summarize(deleted, "deleted-nodes"))
        result["warnings"] = [f"deleted the restored Node objects of hosts that are gone: {names}"]
    return result


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "nodes": {"type": "dict", "required": True},
            "restarted": {"type": "list", "elements": "str", "default": []},
            "bridges": {"type": "dict", "default": {}},
            "timeout": {"type": "int", "default": 600},
        },
        supports_check_mode=True,
    )
    runner = SubprocessRunner()
    finish(module, lambda: run(module.params, own_api_server(runner, Disk(), REQUEST_SECONDS), module.check_mode))


if __name__ == "__main__":
    main()
