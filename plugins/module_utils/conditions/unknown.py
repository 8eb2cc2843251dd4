# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions of the check itself and of what kubeadm installed: every probe returned a result, no object is missing."""

from __future__ import annotations

from collections.abc import Iterator

from ..kubeadm import cluster_objects
from .machines import BROKEN_NODE
from .model import ERROR, WARNING, Cluster, Condition, Fault

#: What control planes ask their API server, by the name of the fact.
QUERIES = {
    "objects": "nodes and system workloads",
    "missing": "kubeadm's objects",
    "waiting": "pods and events",
    "refused": "pod admission",
    "unenforced": "NetworkPolicies",
    "service": "the Service",
}
_FORBIDDEN = f"run cluster.yml, which restores the {cluster_objects.ADMIN_BINDING} if it was deleted"


def failed_probes(cluster: Cluster) -> Iterator[Fault]:
    """Probes and API queries without a result. It is an error if a part of the cluster's state is unknown to all."""
    views = dict(cluster.asked(cluster.control_planes, "cluster"))
    for host, failed in cluster.asked(cluster.hosts, "failed"):
        # ApiServersAreReady reports an API server that is not ready, and HostsAnswer the probes that timed out.
        queries = [name for name in QUERIES if name in failed and not views.get(host, {}).get("api")]
        if queries:
            unknown = any(all(view.get(name) is None for view in views.values()) for name in queries)
            seen = f"API queries failed, so these are unknown: {', '.join(QUERIES[name] for name in queries)}"
            fix = _FORBIDDEN if cluster_objects.is_forbidden(failed[name] for name in queries) else ""
            yield Fault(seen, (host,), ERROR if unknown else WARNING, failed[queries[0]], fix=fix)
        for name, reason in failed.items():
            if name not in QUERIES and name not in cluster.facts[host].get("late", ()):
                yield Fault(f"the probe '{name}' failed", (host,), WARNING, reason)
    for host, view in views.items():
        etcd = view.get("etcd") or {}
        if view.get("api") == "" and etcd.get("members") == []:
            yield Fault("the etcd members could not be listed", (host,), WARNING, "; ".join(etcd.get("reasons") or ()))


def deleted_objects(cluster: Cluster) -> Iterator[Fault]:
    """kubeadm's objects that do not exist. Without some, DNS or Services fail; without the others, joins do."""
    views = (found.get("missing") for _host, found in cluster.asked(cluster.control_planes, "cluster"))
    absent = next((names for names in views if names is not None), ())
    found = cluster_objects.to_restore(absent, cluster.disabled, cluster.unmanaged_network)
    # The Role of kube-proxy only lets joining nodes read its ConfigMap.
    urgent = [one for one in found if one.phase in cluster_objects.ADDONS and not one.kind.startswith("Role")]
    others = [one for one in found if one not in urgent and not one.optional]
    if urgent:
        yield Fault(f"missing: {', '.join(map(str, urgent))}", everywhere=True)
    if others:
        yield Fault(f"missing: {', '.join(map(str, others))}", state=WARNING, harmless=True)


CONDITIONS = (
    Condition(
        "ProbesSucceed",
        "What could not be inspected may be broken, and no other condition reports it.",
        "correct the cause, and run this check again",
        failed_probes,
        (
            *BROKEN_NODE,
            "HostsAreNodes",
            "ContainerdRuns",
            "KubeletRuns",
            "HaproxyRuns",
            "EtcdHasQuorum",
            "EtcdMembersWork",
            "EtcdRuns",
            "ComponentsRun",
            "ApiServersAreReady",
            "WebhooksAnswer",
        ),
    ),
    Condition(
        "KubeadmObjectsExist",
        "Pods need CoreDNS and kube-proxy to reach Services. Joins and upgrades need kubeadm's ConfigMaps and RBAC.",
        "run cluster.yml, which restores them; if you removed an add-on on purpose, set dns.disabled or proxy.disabled"
        " in kube_cluster_configuration",
        deleted_objects,
    ),
)
