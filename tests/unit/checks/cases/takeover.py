# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/takeover.py, including unmanaged clusters that can be adopted."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.quorum.kubernetes.plugins.module_utils._etcd import data_guard
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    args,
    both,
    changed,
    configured,
    fact,
    repaired,
    reset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, clusters, deployed, world

API = {"servers": ["10.0.0.11:6443", "cp2:6443"], "uses": [], "stats": False}
TO_API = {"servers": [], "uses": ["masters"], "stats": False}
STATS = {"servers": [], "uses": [], "stats": True}
WEB = {"servers": ["10.0.0.50:80"], "uses": [], "stats": False}


def by_hand(made: World | None = None) -> World:
    """A cluster that this collection has never seen."""
    made = deployed(made)
    for facts in made.facts.values():
        facts["theirs"] = {"managed": False, "networks": ["10-flannel.conflist"]}
    return made


def alone() -> World:
    """The same with one control plane."""
    return by_hand(world(1, 1))


def kubelets(**settings: Any) -> Change:
    """Settings in the ConfigMap of the kubelets, which say nothing of the hosts."""
    return lambda made: [
        one.update(kubelet_configuration=one["kubelet_configuration"] | settings) for one in clusters(made)
    ]


def edited(host: str, component: str, *arguments: str) -> Change:
    """Flags that were added to a manifest manually."""
    return lambda made: made.facts[host]["configuration"]["components"][component].extend(arguments)


def unprotected(made: World) -> None:
    """An etcd member as kubeadm sets it up."""
    made.facts["cp1"]["configuration"]["components"]["etcd"].remove(data_guard.MOUNT)


def own_balancers(made: World) -> None:
    """The load balancers stay unmanaged."""
    made.unset("kube_api_vip").group("load_balancer").set("kube_api_endpoint", "10.0.0.100:6443")
    made.set("kube_cert_extra_sans", ["lb1", "10.0.0.5", "lb2", "10.0.0.6"])


def flannel(**found: str) -> Change:
    """The flannel of the cluster."""
    return lambda made: [one.update(flannel=found) for one in clusters(made)]


def move_data(made: World) -> None:
    """etcd was restored into a new directory, as its documentation describes."""
    edited("cp2", "etcd", "--data-dir=/var/lib/etcd", "mount /var/lib/etcd-new at /var/lib/etcd")(made)


ALWAYS_PULL = edited("cp2", "kube-apiserver", "--enable-admission-plugins=NodeRestriction,AlwaysPullImages")
KEEP_PULL = args("enable-admission-plugins", value="NodeRestriction,AlwaysPullImages")
EVENT_TTL = args("event-ttl", value="2h")

WRONG = [
    Case(
        "W1075",
        both(
            value("kube_kubelet_config", {"shutdownGracePeriod": "2m"}),
            fact("w1", "configuration", "shutdown_limit", {"/usr/lib/systemd/logind.conf.d/unattended.conf": 30}),
        ),
        "w1 kube_kubelet_config",
        "sets InhibitDelayMaxSec to 30 s",
        deployed,
        fix=repaired,
    ),
    Case(
        "E1070",
        both(ALWAYS_PULL, value("kube_apiserver_extra_args", EVENT_TTL)),
        "cp2 static pod manifests",
        "AlwaysPullImages); this run would drop the changes to kube-apiserver",
        deployed,
        fix=value("kube_apiserver_extra_args", [*EVENT_TTL, *KEEP_PULL]),
    ),
    Case(
        "W1071",
        ALWAYS_PULL,
        "cp2 static pod manifests",
        "kube-apiserver: --enable-admission-plugins=NodeRestriction,AlwaysPullImages",
        deployed,
        fix=value("kube_apiserver_extra_args", KEEP_PULL),
    ),
    Case(
        "E1072",
        both(
            move_data,
            value("kube_cluster_configuration", {"etcd": {"local": {"extraArgs": args("log-level", value="warn")}}}),
        ),
        "cp2 etcd data",
        "is in /var/lib/etcd-new",
        deployed,
        fix=repaired,
    ),
    Case("W1073", move_data, "cp2 etcd data", "is in /var/lib/etcd-new", deployed, fix=repaired),
    Case(
        "W1074",
        configured("etcd", "local", {"dataDir": "/data/etcd"}),
        "etcd data",
        "is in /data/etcd",
        deployed,
        fix=repaired,
    ),
    Case(
        "E1050",
        configured("apiServer", "extraArgs", args("oidc-issuer-url", value="https://login.example.com")),
        "kube_apiserver_extra_args",
        "would remove: --oidc-issuer-url=https://login.example.com",
        by_hand,
        fix=value(
            "kube_apiserver_extra_args", args("oidc-issuer-url", "oidc-client-id", value="https://login.example.com")
        ),
    ),
    Case(
        "E1050",
        configured("apiServer", "extraArgs", args("enable-admission-plugins", value="AlwaysPullImages")),
        "kube_apiserver_extra_args",
        "would remove: --enable-admission-plugins",
        by_hand,
        fix=value("kube_apiserver_extra_args", args("enable-admission-plugins", value="AlwaysPullImages")),
    ),
    Case(
        "E1050",
        edited("cp2", "kube-scheduler", "--v=4", "--kubeconfig=/etc/kubernetes/scheduler.conf"),
        "cp2 kube_scheduler_extra_args",
        "would remove: --v=4.",
        by_hand,
        fix=value("kube_scheduler_extra_args", args("v", value="4")),
    ),
    Case(
        "E1050",
        configured("apiServer", "certSANs", ["api.example.com"]),
        "kube_cert_extra_sans",
        "would remove: api.example.com",
        by_hand,
        fix=value("kube_cert_extra_sans", ["api.example.com"]),
    ),
    Case(
        "E1050",
        kubelets(maxPods=250, clusterDNS=["169.254.20.10"], syncFrequency="0s"),
        "kube_kubelet_config",
        'would remove: clusterDNS: ["169.254.20.10"], maxPods: 250',
        by_hand,
        fix=value("kube_kubelet_config", {"maxPods": 250, "clusterDNS": ["169.254.20.10"]}),
    ),
    Case(
        "E1050",
        both(
            fact("w1", "theirs", "containerd", ["runtimes.nvidia", "mirrors.docker.io"]),
            fact("w1", "packages", {"containerd.io": {"version": "2.3.7-1", "status": "ii"}}),
        ),
        "w1 kube_containerd_config",
        "would remove: runtimes.nvidia, mirrors.docker.io",
        by_hand,
        fix=both(
            value("kube_containerd_config", {"plugins": {"x": {"containerd": {"runtimes": {"nvidia": {}}}}}}),
            value("kube_registry_mirrors", {"docker.io": ["https://mirror.example.com"]}),
        ),
    ),
    Case("W1051", unprotected, "cp1", "restarts etcd, so", alone, fix="it is no mistake"),
    Case(
        "E1052",
        fact("lb1", "theirs", {"haproxy": {"frontend k8s": TO_API, "backend masters": API, "listen web": WEB}}),
        "lb1 haproxy",
        "(listen web)",
        by_hand,
        fix=own_balancers,
    ),
    Case(
        "E1052",
        fact("lb2", "theirs", {"keepalived": {"vrrp_instance VI_1": ["10.0.0.100", "10.0.0.101"]}}),
        "lb2 keepalived",
        "(vrrp_instance VI_1)",
        by_hand,
        fix=own_balancers,
    ),
    Case(
        "E1053",
        fact("cp1", "theirs", "networks", ["00-multus.conf", "10-calico.conflist", "10-flannel.conflist"]),
        "kube_network_plugin",
        "differs from the cluster's CNI plugin, calico (10-calico.conflist)",
        by_hand,
    ),
    Case(
        "E1053",
        both(value("kube_network_plugin", "cilium"), fact("cp1", "theirs", "networks", ["10-flannel.conflist"])),
        "kube_network_plugin",
        "'cilium' differs from the cluster's CNI plugin, flannel",
        by_hand,
    ),
    Case("E1053", flannel(backend="host-gw"), "kube_network_plugin", "installed with the backend host-gw", by_hand),
    Case(
        "E1053",
        flannel(namespace="kube-system", backend="vxlan"),
        "kube_network_plugin",
        "installed with the namespace kube-system",
        by_hand,
    ),
    Case(
        "W1057",
        fact("w1", "versions", "kubelet", "1.36.3"),
        "w1 kubelet",
        "1.36.3 is older than the cluster",
        by_hand,
        fix=fact("w1", "versions", "kubelet", "1.37.1"),
    ),
    Case(
        "E1055",
        fact("w1", "theirs", {"distribution": "k3s"}),
        "w1",
        "runs k3s",
        fix=reset("w1"),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "a cluster that administrators built": by_hand,
    "a plain haproxy and keepalived for the API alone": lambda: changed(
        by_hand,
        fact(
            "lb1",
            "theirs",
            {
                "haproxy": {"frontend k8s": TO_API, "backend masters": API, "listen stats": STATS},
                "keepalived": {"vrrp_instance VI_1": ["10.0.0.100"]},
            },
        ),
    ),
    "a flannel of the official manifest": lambda: changed(
        by_hand, flannel(namespace="kube-flannel", backend="vxlan"), value("kube_network_policies", False)
    ),
    "Calico, of which the inventory says nothing": lambda: changed(
        by_hand, fact("cp1", "theirs", "networks", ["10-calico.conflist"]), value("kube_network_plugin", "none")
    ),
    "a package of containerd that was removed": lambda: changed(
        by_hand, fact("w1", "packages", {"containerd": {"version": "1.6.20~ds1-1+deb12u1", "status": "rc"}})
    ),
    "settings that mean the same": lambda: changed(
        by_hand,
        value("kube_apiserver_extra_args", args("event-ttl", value="2h")),
        configured("apiServer", "extraArgs", args("event-ttl", value="2h0m0s")),
        edited("cp1", "kube-apiserver", "--event-ttl=2h0m0s"),
    ),
}
