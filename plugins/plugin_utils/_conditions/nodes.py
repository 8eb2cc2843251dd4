# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions of nodes and pods: readiness, versions, incomplete joins, and pods that do not start."""

from collections.abc import Iterator
from itertools import chain

from ...module_utils._api.nodes import OUT_OF_SERVICE, PENDING_TAINT
from ...module_utils._core import versions
from ...module_utils._core.advice import rebuild_node
from ...module_utils._core.paths import KUBEADM_MANIFESTS, MANIFESTS
from ...module_utils._drain.eviction import RUN
from ...module_utils._kubeadm.host_state import COMPLETE, NONE, PARTIAL, lacks_only_kubelet_files
from .._plan import predicates
from . import dependents, trial
from .machines import NODE_CAUSES, NODE_SERVICES
from .model import ERROR, WARNING, Cluster, Condition, Fault

COMPONENT_NAMES = tuple(name.partition(".")[0] for name in KUBEADM_MANIFESTS)
#: All other pods depend on these workloads.
ESSENTIAL = ("kube-system/coredns", "kube-system/kube-proxy")
_DESCRIBE_POD = "check the pod's events with kubectl describe pod"


def unhealthy_nodes(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that are NotReady, under resource pressure, or not registered."""
    for node in cluster.objects.nodes:
        hosts = cluster.host_of(node["name"])
        subject = "the node" if hosts else f"node {node['name']}"
        if not node["ready"]:
            yield Fault(f"{subject} is NotReady", hosts, detail=node["reason"])
        elif node["pressure"]:
            yield Fault(
                f"{subject} is under resource pressure",
                hosts,
                detail="; ".join(node["pressure"]),
                fix="free up memory, disk space or process IDs on the node; kubectl describe node shows which is low",
            )
    names = {host: cluster.node_names.get(host, host) for host in cluster.nodes}
    for host in predicates.unregistered_hosts(names, {node["name"] for node in cluster.objects.nodes}):
        yield Fault("the host has no Node object", (host,), fix="restart its kubelet, which registers the node")


def mixed_versions(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that an upgrade has left behind, and nodes that are newer than the control plane."""
    yield from trial.interrupted(cluster)
    by_version: dict[str, tuple[str, ...]] = {}
    for node in cluster.objects.nodes:
        by_version[node["version"]] = by_version.get(node["version"], ()) + cluster.host_of(node["name"])
    parsed = {version: versions.parse(version) or versions.Version(0, 0, 0) for version in by_version}
    control_plane_versions = [
        version for version, hosts in by_version.items() if not set(hosts).isdisjoint(cluster.control_planes)
    ]
    newest = max(control_plane_versions or by_version, key=lambda version: parsed[version], default="")
    for version, hosts in by_version.items():
        if parsed[version] > parsed[newest]:
            fix = f"reinstall kubelet {newest}, find out what upgraded it, and run cluster.yml to hold it again"
            yield Fault(f"kubelet {version} is newer than the control plane ({newest})", hosts, WARNING, fix=fix)
        elif version != newest:
            message = f"kubelet {version} is older than the kubelet on other nodes ({newest})"
            yield Fault(message, hosts, WARNING, can_cause=dependents.only(["InventoryAgrees"]))


def incomplete_nodes(cluster: Cluster) -> Iterator[Fault]:
    """Hosts on which kubeadm has not run or finished, and static pod manifests that kubeadm did not write."""
    for host, facts in cluster.facts_of(cluster.nodes):
        if not (kubeadm := facts.kubeadm):
            continue
        if kubeadm.state == NONE:
            yield Fault("kubeadm has not run on this host", (host,), fix="run cluster.yml to join it to the cluster")
        elif kubeadm.state == PARTIAL:
            fix = str(rebuild_node()) if lacks_only_kubelet_files(kubeadm.reasons) else ""
            yield Fault("the node is only partly set up", (host,), detail="; ".join(kubeadm.reasons), fix=fix)
        # The kubelet reads every file in the directory, and runs only one of two pods with the same name.
        copies = [name for name in kubeadm.unknown_manifests if name.startswith(COMPONENT_NAMES)]
        if copies:
            message = f"the kubelet may run {', '.join(copies)} instead of the original manifest"
            yield Fault(message, (host,), fix="move the copy out of /etc/kubernetes/manifests")
        stray = predicates.stray_manifests(kubeadm, bool(cluster.kubespray), cluster.inventory)
        if unmanaged := [name for name in stray if name not in copies]:
            message = f"the kubelet runs the manifest {', '.join(unmanaged)}, which kubeadm does not manage"
            fix = "remove the file from /etc/kubernetes/manifests if you do not need this static pod"
            yield Fault(message, (host,), WARNING, fix=fix, harmless=True)


def missing_static_pods(cluster: Cluster) -> Iterator[Fault]:
    """Control planes that lack a static pod of most of their peers, or one that may serve the API endpoint."""
    manifests = {
        host: [name for name in facts.kubeadm.unknown_manifests if not name.startswith(KUBEADM_MANIFESTS)]
        for host, facts in cluster.facts_of(cluster.control_planes)
        if facts.kubeadm and facts.kubeadm.state == COMPLETE
    }
    for name in sorted({name for names in manifests.values() for name in names}):
        having = [host for host in manifests if name in manifests[host]]
        lacking = tuple(host for host in manifests if host not in having)
        if lacking and (len(having) >= len(lacking) or predicates.API_PROXY.search(name)):
            fix = f"if it belongs on every control plane node, copy it from {having[0]} and check its interface name"
            yield Fault(
                f"the static pod {MANIFESTS}/{name} of {', '.join(having)} is missing", lacking, WARNING, fix=fix
            )


def duplicate_machine_ids(cluster: Cluster) -> Iterator[Fault]:
    """Cloned machines that still share a machine ID."""
    hosts_by_id: dict[str, list[str]] = {}
    for host, facts in cluster.facts_of(cluster.nodes):
        if facts.machine and facts.machine["machine_id"]:
            hosts_by_id.setdefault(facts.machine["machine_id"], []).append(host)
    for hosts in hosts_by_id.values():
        if len(hosts) > 1:
            fix = f"on all but one of these hosts, {predicates.MACHINE_ID_FIX}"
            message = "the hosts have the same machine ID, so they may be assigned the same addresses"
            yield Fault(message, tuple(hosts), WARNING, fix=fix, harmless=True)


def removed_apis(cluster: Cluster) -> Iterator[Fault]:
    """APIs in use that the desired version removes. Each API server counts only its own requests."""
    apis = sorted({api for view in cluster.views.values() if view.objects for api in view.objects.removed_apis})
    if apis:
        yield Fault(f"clients use {', '.join(apis)}, which the target version no longer serves", state=WARNING)


def cordoned_nodes(cluster: Cluster) -> Iterator[Fault]:
    """Nodes that are cordoned, or that a run has marked for its drain."""
    resume = "unless it is still running, run that playbook again (patch.yml, upgrade.yml or the one that was stopped)"
    for node in cluster.objects.nodes:
        hosts = cluster.host_of(node["name"])
        subject = "the node" if hosts else f"node {node['name']}"
        if node["ready"] and any(OUT_OF_SERVICE.items() <= one.items() for one in node.get("taints", ())):
            fix = f"run maintenance.yml -e kube_maintenance_hosts={hosts[0] if hosts else 'HOST'} --tags end"
            yield Fault(f"{subject} is back, but still has the taint {OUT_OF_SERVICE['key']}", hosts, WARNING, fix=fix)
        elif node["unschedulable"]:
            why, fix = (" by an unfinished run", resume) if node.get("drained_for") == RUN else ("", "")
            yield Fault(f"{subject} is cordoned{why}", hosts, WARNING, fix=fix, can_cause=_blames_a_cordon)
        elif PENDING_TAINT in node.get("taints", ()):
            yield Fault(
                f"{subject} has the taint {PENDING_TAINT['key']} of an unfinished run", hosts, WARNING, fix=resume
            )


def _blames_a_cordon(_condition: str, effect: Fault) -> bool:
    return "were unschedulable" in effect.detail  # the scheduler's words


def stuck_pods(cluster: Cluster) -> Iterator[Fault]:
    """Pods that do not start or do not become ready. System pods are errors, and others warnings."""
    views = cluster.views.values()
    problems = next((view.pod_problems for view in views if view.pod_problems), ())
    for pod in problems if any(view.objects for view in views) else ():
        name, hosts = pod["pod"], cluster.host_of(pod["node"])
        subject = f"a pod of {name}" if pod["owned"] else f"pod {name}"
        message = f"{subject} is running but not ready" if pod.get("running") else f"{subject} does not start"
        state = ERROR if name.startswith("kube-") else WARNING
        suspects, can_cause = () if hosts else cluster.nodes, dependents.of_pod(name) if state == ERROR else None
        fix = "" if hosts else _DESCRIBE_POD
        yield Fault(message, hosts, state, pod["message"], suspects, name in ESSENTIAL, fix, can_cause=can_cause)
    for message in cluster.objects.scaled_to_zero:
        yield Fault(
            message, cluster_wide=True, fix="fix its replicas or nodeSelector with kubectl edit, or run cluster.yml"
        )


# If one of these conditions fails, object statuses are no longer updated.
_STATUS_CAUSES = ("EtcdMembersWork", "WebhooksAnswer", "ControllersWork")

CONDITIONS = (
    Condition(
        "HostsAreNodes",  # kubeadm has fully set up every node
        "Components of a partly configured node may not run, or may not start again after a reboot.",
        "run cluster.yml, which completes an interrupted setup",
        lambda cluster: chain(incomplete_nodes(cluster), missing_static_pods(cluster), duplicate_machine_ids(cluster)),
        ("DisksHaveRoom", "DisksMounted", "EtcdDataIsIntact"),
    ),
    Condition(
        "VersionsAgree",
        "An upgrade is unfinished. New features work only on some nodes, and the next upgrade is refused.",
        "run upgrade.yml again, which upgrades the remaining nodes",
        mixed_versions,
    ),
    Condition(
        "ApisStay",  # the target version removes no API that is in use
        "These clients will fail after the upgrade.",
        "migrate their manifests and code to the replacement API before you upgrade",
        removed_apis,
    ),
    Condition(
        "NodesTakePods",  # no node is cordoned
        "No new pods are scheduled on this node, so the other nodes carry its load.",
        "run maintenance.yml -e kube_maintenance_hosts=HOST --tags end when the maintenance is done; "
        "for a worker, kubectl uncordon is enough",
        cordoned_nodes,
    ),
    Condition(
        "PodsStart",
        "The workload is unavailable or runs with fewer replicas.",
        f"{_DESCRIBE_POD}; or for its node, {rebuild_node()}",
        stuck_pods,
        (
            *NODE_CAUSES,
            *NODE_SERVICES,
            *_STATUS_CAUSES,
            "ComponentsRun",
            "ApiServersAreReady",
            "NodesAreReady",
            "NodesTakePods",
            "KernelForwards",
        ),
    ),
    Condition(
        "NodesAreReady",
        "No pods are scheduled on a NotReady node, and its pods are evicted after five minutes.",
        f"check kubectl describe node, and journalctl -u kubelet on the host; or {rebuild_node()}",
        unhealthy_nodes,
        (
            *NODE_CAUSES,
            *NODE_SERVICES,
            *_STATUS_CAUSES,
            "ApiServersAreReady",
            "EndpointAnswers",
            "AddressIsHeld",
            "HostsAreNodes",
        ),
    ),
)
