# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions of containers. The facts come from the container runtime, so they are available while the API is down."""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import chain

from ...module_utils._components.crashes import Crash
from ...module_utils._core.advice import rebuild_node
from ...module_utils._core.paths import COMPONENTS
from ...module_utils._host.apparmor import RESTRICTION
from . import dependents
from .machines import NODE_CAUSES, stopped_service
from .model import ERROR, WARNING, Cluster, Condition, Fault

SYSTEM_NAMESPACES = ("kube-system", "kube-flannel", "calico-system")
ETCD, COMPONENT, SYSTEM_POD, APPLICATION, DNS_LOOP = "etcd", "component", "system pod", "application", "DNS loop"
_FIX_SYSCTL = f"run cluster.yml, which sets {RESTRICTION} to 0"
_UPGRADE_CONTAINERD = "or upgrade containerd (to 2.3.8+ within 2.3, otherwise 2.4.3+) and reboot the node"


def _category(crash: Crash) -> str:
    if "plugin/loop" in crash["message"]:  # logged by CoreDNS before it exits
        return DNS_LOOP
    if crash["namespace"] not in SYSTEM_NAMESPACES:
        return APPLICATION
    return ETCD if crash["name"] == ETCD else COMPONENT if crash["name"] in COMPONENTS else SYSTEM_POD


def _crashes(cluster: Cluster, category: str) -> Iterator[tuple[str, Crash]]:
    for host, facts in cluster.facts_of(cluster.nodes):
        if facts.containers:
            yield from ((host, crash) for crash in facts.containers["exited"] if _category(crash) == category)


def crashed_containers(category: str, cluster: Cluster) -> Iterator[Fault]:
    """Crashed containers of one category. An application's crash is only a warning, and only after a restart."""
    for host, crash in _crashes(cluster, category):
        if category == APPLICATION and not crash["restarts"]:
            continue
        restarts = f", restarted {crash['restarts']} times" if crash["restarts"] > 1 else ""
        log = f": {crash['message']}" if crash["message"] else ""
        detail = f"pod {crash['pod']}, exit code {crash['exit_code']}{restarts}{log}"
        scope, state = (f" in namespace {crash['namespace']}", WARNING) if category == APPLICATION else ("", ERROR)
        problem = "crashed" if crash["exit_code"] else "keeps exiting without an error (CrashLoopBackOff)"
        can_cause = dependents.of_pod(crash["pod"]) if category == SYSTEM_POD else None
        yield Fault(f"container {crash['name']}{scope} {problem}", (host,), state, detail, can_cause=can_cause)


def unstarted_static_pods(names: Sequence[str], cluster: Cluster) -> Iterator[Fault]:
    """The static pods in `names` that have a manifest but no container."""
    for host, facts in cluster.facts_of(cluster.control_planes):
        if not facts.kubeadm or not facts.containers or facts.containers.get("error"):
            continue
        expected = {name.rpartition(".")[0] for name in facts.kubeadm.manifests}.intersection(names)
        present = {*facts.containers["running"], *(crash["name"] for crash in facts.containers["exited"])}
        pods = (facts.cluster and facts.cluster.static_pods) or {}
        for name in sorted(expected - present):
            detail = (name in pods and pods[name].error) or "the kubelet has not started a container for its manifest"
            yield Fault(
                f"{name} is not running", (host,), detail=detail, fix="check the kubelet's log: journalctl -u kubelet"
            )


def invalid_manifests(cluster: Cluster) -> Iterator[Fault]:
    """Static pod manifests that the kubelet rejects."""
    for host, facts in cluster.facts_of(cluster.nodes):
        for error in facts.manifest_errors or ():
            yield Fault("the kubelet cannot parse a static pod manifest", (host,), detail=error)


def dns_loops(cluster: Cluster) -> Iterator[Fault]:
    """CoreDNS containers that exit because their queries are forwarded back to them."""
    for host, crash in _crashes(cluster, DNS_LOOP):
        yield Fault(
            "CoreDNS detected a forwarding loop and exited", (host,), detail=crash["message"], cluster_wide=True
        )


def denied_signals(cluster: Cluster) -> Iterator[Fault]:
    """Nodes with containerd's old AppArmor profile: an error if processes have stacked labels, else a warning."""
    for host, facts in cluster.facts_of(cluster.nodes):
        apparmor = facts.apparmor or {}
        if apparmor.get("stacked"):
            message = f"the AppArmor profile of containerd {apparmor['containerd']} denies signals inside containers"
            detail = f"{apparmor['stacked']} processes have an AppArmor label stacked with unconfined"
            prefix = f"{_FIX_SYSCTL}, then " if apparmor["restricted"] else ""
            yield Fault(message, (host,), detail=detail, fix=f"{prefix}restart the node's pods; {_UPGRADE_CONTAINERD}")
        elif apparmor.get("restricted"):
            message = f"{RESTRICTION} is 1, so containerd {apparmor['containerd']} may deny signals inside containers"
            yield Fault(message, (host,), WARNING, harmless=True)


_NODE_SETUP_CAUSES = ("ContainerdRuns", "KubeletRuns", "ManifestsAreRead", "HostsAreNodes")
_FIX_READ_LOG = "read the container log on the host: crictl ps -a, then crictl logs ID"

CONDITIONS = (
    Condition(
        "ManifestsAreRead",  # the kubelet can parse all static pod manifests
        "The kubelet stops the static pod and does not restart it.",
        "correct the file in /etc/kubernetes/manifests, or run cluster.yml",
        invalid_manifests,
        ("DisksHaveRoom",),
    ),
    Condition(
        "EtcdRuns",
        "An etcd member is down, so fault tolerance is reduced.",
        f"{_FIX_READ_LOG}; for an etcd service, journalctl -u etcd",
        lambda cluster: chain(
            stopped_service("etcd", cluster), crashed_containers(ETCD, cluster), unstarted_static_pods((ETCD,), cluster)
        ),
        (*NODE_CAUSES, "ContainerdRuns", "ManifestsAreRead", "HostsAreNodes", "EtcdDataIsIntact"),
    ),
    Condition(
        "ComponentsRun",
        "A control plane component is down, so fault tolerance is reduced.",
        _FIX_READ_LOG,
        lambda cluster: chain(crashed_containers(COMPONENT, cluster), unstarted_static_pods(COMPONENTS, cluster)),
        (*NODE_CAUSES, *_NODE_SETUP_CAUSES, "EtcdRuns", "EtcdMembersWork", "EtcdHasQuorum"),
    ),
    Condition(
        "DnsHasNoLoop",
        "Pods cannot resolve Service names or external names.",
        "point resolvConf (kube_kubelet_config) or the Corefile's forward plugin at non-loopback name servers",
        dns_loops,
    ),
    Condition(
        "SystemPodsRun",
        "Other pods may lose networking or DNS while a system pod is down.",
        f"{_FIX_READ_LOG}; or for its node, {rebuild_node()}",
        partial(crashed_containers, SYSTEM_POD),
        (*NODE_CAUSES, "ContainerdRuns", "KubeletRuns", "ApiAnswers", "EndpointAnswers"),
    ),
    Condition(
        "ApplicationsRun",
        "A container in CrashLoopBackOff is unavailable, and its restart delay keeps growing.",
        "read the container log with kubectl logs --previous",
        partial(crashed_containers, APPLICATION),
        (*NODE_CAUSES, "ContainerdRuns", "KubeletRuns", "ApiAnswers", "DnsHasNoLoop", "DnsAnswers", "SystemPodsRun"),
    ),
    Condition(
        "ContainersCanSignal",
        "Applications whose processes signal each other, such as PostgreSQL, fail to start or to checkpoint.",
        f"{_FIX_SYSCTL}; {_UPGRADE_CONTAINERD}",
        denied_signals,
    ),
)
