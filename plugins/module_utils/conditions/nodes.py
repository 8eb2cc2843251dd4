# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions that the API server tells of: nodes, and pods that do not start."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain

from ..core import versions
from ..core.module import Json
from ..core.paths import KUBEADM_MANIFESTS
from ..kubeadm.host_state import NONE, PARTIAL
from .machines import BROKEN_NODE, NODE_SERVICES
from .model import ERROR, WARNING, Cluster, Condition, Fault

COMPONENT_NAMES = tuple(name.partition(".")[0] for name in KUBEADM_MANIFESTS)
_AHEAD = "install kubelet {} there again, and see what upgraded it (apt-mark hold kubelet keeps it)"
#: All pods need these.
NEEDED = ("kube-system/coredns", "kube-system/kube-proxy")


def api_view(cluster: Cluster) -> Json:
    """The cluster's objects as the first API server knows them that answers; empty if none does."""
    views = [found for _host, found in cluster.asked(cluster.control_planes, "cluster")]
    waiting = next((view["waiting"] for view in views if view.get("waiting")), ())
    return next(({**view["objects"], "waiting": waiting} for view in views if view["objects"]), {})


def sick_nodes(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that are not Ready, lack something, or are missing in the cluster."""
    known = {node["name"]: node for node in api_view(cluster).get("nodes", ())}
    for name, node in known.items():
        hosts = cluster.named(name)
        who = "the node" if hosts else f"the node {name}"
        if not node["ready"]:
            yield Fault(f"{who} is not Ready", hosts, detail=node["reason"])
        elif node["pressure"]:
            yield Fault(f"{who} is short of something", hosts, detail="; ".join(node["pressure"]))
    for host in cluster.nodes if known else ():
        if cluster.names.get(host, host) not in known:
            yield Fault("the cluster does not know this node", (host,), fix="restart its kubelet, which registers it")


def mixed_versions(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that an upgrade has left behind, or that are ahead of the control planes, which must come first."""
    hosts: dict[str, tuple[str, ...]] = {}
    for node in api_view(cluster).get("nodes", ()):
        hosts[node["version"]] = hosts.get(node["version"], ()) + cluster.named(node["name"])
    order = {version: versions.parse(version) or versions.Version(0, 0, 0) for version in hosts}
    leading = [version for version, found in hosts.items() if not set(found).isdisjoint(cluster.control_planes)]
    newest = max(leading or hosts, key=lambda version: order[version], default="")
    for version, found in hosts.items():
        if order[version] > order[newest]:
            seen = f"Kubernetes {version} runs there, which is newer than {newest} of the control planes"
            yield Fault(seen, found, WARNING, fix=_AHEAD.format(newest))
        elif version != newest:
            yield Fault(f"Kubernetes {version} runs there, and {newest} on other nodes", found, WARNING)


def unfinished(cluster: Cluster) -> Iterator[Fault]:
    """Hosts on which kubeadm has not run, or has left something out."""
    for host, found in cluster.asked(cluster.nodes, "kubeadm"):
        if found["state"] == NONE:
            yield Fault("kubeadm has not run on this host", (host,))
        elif found["state"] == PARTIAL:
            yield Fault("the host is not a whole node", (host,), detail="; ".join(found["reasons"]))
        # The kubelet reads every file there, and runs only one of two pods with the same name.
        copies = [name for name in found["unknown_manifests"] if name.startswith(COMPONENT_NAMES)]
        others = [name for name in found["unknown_manifests"] if name not in copies]
        if copies:
            seen = f"the kubelet may run {', '.join(copies)} instead of the manifest of which it is a copy"
            yield Fault(seen, (host,), fix="move it to another directory than /etc/kubernetes/manifests")
        if others:
            seen = f"the kubelet also runs the manifest {', '.join(others)}, which is not kubeadm's"
            fix = "remove it from /etc/kubernetes/manifests, unless somebody put it there on purpose"
            yield Fault(seen, (host,), WARNING, fix=fix, harmless=True)


def copies(cluster: Cluster) -> Iterator[Fault]:
    """Machines that were copied, and still take themselves for the same one."""
    ids: dict[str, list[str]] = {}
    for host, machine in cluster.asked(cluster.nodes, "machine"):
        ids.setdefault(machine.get("machine_id") or host, []).append(host)
    for hosts in ids.values():
        if len(hosts) > 1:
            fix = "remove /etc/machine-id and run systemd-machine-id-setup on all but one of them"
            seen = "the hosts have the same machine id, and may get the same addresses"
            yield Fault(seen, tuple(hosts), WARNING, fix=fix, harmless=True)


def leaving_apis(cluster: Cluster) -> Iterator[Fault]:
    """APIs in use that are gone after the upgrade that the inventory asks for. Each API server counts its clients."""
    views = (found["objects"] or {} for _host, found in cluster.asked(cluster.control_planes, "cluster"))
    apis = sorted({api for view in views for api in view.get("leaving", ())})
    if apis:
        yield Fault(f"clients use {', '.join(apis)}, which the wanted version no longer serves", state=WARNING)


def closed(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that somebody has taken out of service."""
    for node in api_view(cluster).get("nodes", ()):
        if node["unschedulable"]:
            hosts = cluster.named(node["name"])
            yield Fault(f"the node{'' if hosts else ' ' + node['name']} takes no new pods", hosts, WARNING)


def waiting_pods(cluster: Cluster) -> Iterator[Fault]:
    """Pods that do not start, or do not get ready. The system's own matter to all others."""
    for pod in api_view(cluster).get("waiting", ()):
        state = ERROR if pod["pod"].startswith("kube-") else WARNING
        seen = f"{'a' if pod['owned'] else 'the'} pod {'of ' * pod['owned']}{pod['pod']} "
        seen += "runs and is not ready" if pod.get("runs") else "does not start"
        hosts = cluster.named(pod["node"])
        yield Fault(seen, hosts, state, pod["said"], () if hosts else cluster.nodes, everywhere=pod["pod"] in NEEDED)
    for seen in api_view(cluster).get("nowhere", ()):
        yield Fault(seen, everywhere=True, fix="kubectl -n kube-system edit it, or run cluster.yml")


# Without these nothing in the cluster is renewed.
_CONTROL = ("EtcdMembersWork", "WebhooksAnswer", "ControllersWork")

CONDITIONS = (
    Condition(
        "HostsAreNodes",
        "What is missing there does not work, or does not come back after a reboot.",
        "run cluster.yml, which finishes what was interrupted",
        lambda cluster: chain(unfinished(cluster), copies(cluster)),
        ("DisksHaveRoom", "DisksMounted"),
    ),
    Condition(
        "VersionsAgree",
        "An upgrade was not finished. What is new works on some nodes only, and the next upgrade is refused.",
        "run upgrade.yml again, which does what is left",
        mixed_versions,
    ),
    Condition(
        "ApisStay",
        "After the upgrade these clients fail.",
        "change the manifests and programs that use them to the newer API before the upgrade",
        leaving_apis,
    ),
    Condition(
        "NodesTakePods",
        "The other nodes have to take all pods.",
        "run maintenance.yml with --tags end when the work on the host is done, or kubectl uncordon",
        closed,
    ),
    Condition(
        "PodsStart",
        "What these pods should do is not done.",
        "kubectl describe pod shows what they wait for",
        waiting_pods,
        (
            *BROKEN_NODE,
            *NODE_SERVICES,
            *_CONTROL,
            "ComponentsRun",
            "ApiServersAreReady",
            "NodesAreReady",
            "NodesTakePods",
            "KernelForwards",
        ),
    ),
    Condition(
        "NodesAreReady",
        "A node that is not Ready takes no pods, and after five minutes its pods are started elsewhere.",
        "kubectl describe node and journalctl -u kubelet on that host say more",
        sick_nodes,
        (
            *BROKEN_NODE,
            *NODE_SERVICES,
            *_CONTROL,
            "ApiServersAreReady",
            "EndpointAnswers",
            "AddressIsHeld",
            "HostsAreNodes",
        ),
    ),
)
