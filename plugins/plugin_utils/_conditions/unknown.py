# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Conditions for facts that could not be gathered (failed probes), and for deleted kubeadm objects."""

from collections.abc import Callable, Iterator

from ...module_utils._facts.health_model import ClusterHealth
from ...module_utils._facts.records import Unknown
from ...module_utils._kubeadm import cluster_objects
from .machines import NODE_CAUSES
from .model import ERROR, WARNING, Cluster, Condition, Fault

#: The API queries of a control plane by probe name: what is queried, and a getter for the result.
QUERIES: dict[str, tuple[str, Callable[[ClusterHealth], object]]] = {
    "objects": ("nodes and system workloads", lambda view: view.objects),
    "missing": ("kubeadm's objects", lambda view: view.missing),
    "pod_problems": ("pods and events", lambda view: view.pod_problems),
    "blocking_webhook": ("pod admission", lambda view: view.blocking_webhook),
    "only_ping": ("the CoreDNS pods", lambda view: view.only_ping),
    "unenforced": ("NetworkPolicies", lambda view: view.unenforced_policy),
    "service": ("the Service", lambda view: view.service),
}
#: What the other probes check. A probe that is not listed is reported by its name, such as "certificates".
_PROBE_SUBJECTS = {
    "addresses": "the host's IP addresses",
    "api": "the API server",
    "apparmor": "the AppArmor labels of containers",
    "backup": "the latest backup",
    "configuration": "the control plane configuration",
    "connections": "the conntrack table",
    "containerd_edits": "containerd's configuration",
    "disk": "free disk space",
    "dns": "the cluster DNS",
    "endpoint": "the API endpoint",
    "etcd_log": "etcd's log",
    "external_dns": "external name resolution",
    "forwarding": "IP forwarding",
    "haproxy_servers": "HAProxy's backend servers",
    "ingress_nginx": "whether ingress-nginx runs",
    "kubelet": "the kubelet",
    "machine": "swap and the machine ID",
    "manifests": "the static pod manifests",
    "overlay": "the flannel network",
    "pod": "pod connectivity",
    "reboot_reason": "whether a reboot is pending",
    "runs": "the history of runs",
    "runtime_versions": "the available containerd versions",
    "services": "the systemd services",
    "signing_key": "the service account signing key",
    "slow_writes": "etcd's disk latency",
    "snapshots": "the scheduled etcd snapshots",
    "static_pods": "the static pods",
    "unmanaged_cni": "how the CNI plugin was installed",
    "unmounted": "the mounted file systems",
    "upload": "the backup repository",
    "users": "the personal kubeconfigs",
}
_FIX_FORBIDDEN = f"run cluster.yml, which restores the {cluster_objects.ADMIN_BINDING} if it was deleted"


def failed_probes(cluster: Cluster) -> Iterator[Fault]:
    """Probes and API queries without a result. A query that no control plane could run is an error."""
    views = cluster.views
    failed_everywhere = {
        name
        for name, (_subject, get) in QUERIES.items()
        if all(isinstance(get(one), Unknown) for one in views.values())
    }
    for host, facts in cluster.facts_of(cluster.hosts):
        # Other conditions report an unready API server (ApiServersAreReady) and probes that timed out (HostsAnswer).
        queries = [name for name in QUERIES if name in facts.failed and not (facts.cluster and facts.cluster.api_error)]
        if queries:
            message = f"API queries failed for: {', '.join(QUERIES[name][0] for name in queries)}"
            fix = _FIX_FORBIDDEN if cluster_objects.is_forbidden(facts.failed[name] for name in queries) else ""
            state = WARNING if failed_everywhere.isdisjoint(queries) else ERROR
            yield Fault(message, (host,), state, facts.failed[queries[0]], fix=fix)
        for name, reason in facts.failed.items():
            needs_api = name in ("ingress_nginx", "users") and facts.cluster and (facts.cluster.api_error or queries)
            if name not in QUERIES and name not in facts.timed_out and not needs_api:
                yield Fault(f"could not check {_PROBE_SUBJECTS.get(name, name)}", (host,), WARNING, reason)
    for host, view in views.items():
        etcd = view.etcd
        if view.api_error == "" and (etcd is None or (etcd and not etcd["members"])):
            reasons = etcd["reasons"] if etcd else ()
            yield Fault("the etcd members could not be listed", (host,), WARNING, "; ".join(reasons))


def deleted_objects(cluster: Cluster) -> Iterator[Fault]:
    """kubeadm's objects that do not exist. DNS and Services depend on some of them, and joins on the rest."""
    absent = next((view.missing for view in cluster.views.values() if not isinstance(view.missing, Unknown)), ())
    deleted = cluster_objects.to_restore(absent, cluster.disabled_addons, cluster.unmanaged_network)
    # The kube-proxy Role only lets joining nodes read its ConfigMap.
    addons = [one for one in deleted if one.phase in cluster_objects.ADDONS and not one.kind.startswith("Role")]
    join_objects = [one for one in deleted if one not in addons and not one.optional]
    if addons:
        yield Fault(f"CoreDNS or kube-proxy resources are missing: {', '.join(map(str, addons))}", cluster_wide=True)
    if join_objects:
        yield Fault(
            f"resources that kubeadm join needs are missing: {', '.join(map(str, join_objects))}",
            state=WARNING,
            harmless=True,
        )


CONDITIONS = (
    Condition(
        "ProbesSucceed",
        "The report is incomplete: a component that could not be inspected may be broken.",
        "fix the reported error, and run check.yml again",
        failed_probes,
        (
            *NODE_CAUSES,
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
        "run cluster.yml to restore them; if you removed an add-on on purpose, set dns.disabled or proxy.disabled"
        " in kube_cluster_configuration",
        deleted_objects,
    ),
)
