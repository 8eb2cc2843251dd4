# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/flags.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.cases.constraints import (
    API,
    FILE,
    FLAGS,
    MANAGER,
    OIDC,
    line,
    of,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import CONF, KUBELET, Case, args, both, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

AUDIT = f"audit-policy-file={FILE} audit-log-path="

WRONG = [
    Case(
        "E0815",
        value("kube_apiserver_extra_args", args("etcd-servers")),
        "kube_apiserver_extra_args",
        "is managed by this",
    ),
    Case(
        "E0815",
        value("kube_apiserver_extra_args", args("secure-port")),
        "kube_apiserver_extra_args",
        "set kube_api_port",
    ),
    Case(
        "E0815",
        value("kube_controller_manager_extra_args", args("cluster-cidr")),
        "kube_controller",
        "set kube_pod_subnet",
    ),
    Case("E0815", value("kube_scheduler_extra_args", args("kubeconfig")), "kube_scheduler_extra_args", "remove it"),
    Case(
        "E0815",
        value("kube_kubelet_extra_args", args("node-ip"), "w1"),
        "w1 kube_kubelet_extra_args",
        "set kube_node_ip",
    ),
    Case(
        "E0816",
        value("kube_kubelet_extra_args", args("pod-infra-container-image")),
        "kube_kubelet_extra_args",
        "was removed in Kubernetes 1.35",
    ),
    Case(
        "E0816",
        value("kube_kubelet_extra_args", args("storage-driver-db")),
        "kube_kubelet_extra_args",
        "would not start",
    ),
    Case(
        "E0816",
        value("kube_kubelet_extra_args", args("event-storage-event-limit")),
        "kube_kubelet_extra_args",
        "Kubernetes 1.37",
    ),
    Case(
        "E0816",
        value("kube_controller_manager_extra_args", args("concurrent-service-syncs")),
        "kube_controller_manager_extra_args",
        "Kubernetes 1.37",
    ),
    Case(
        "E0816",
        value("kube_apiserver_extra_args", args("enable-admission-plugins", value="NodeRestriction,PodSecurityPolicy")),
        "kube_apiserver_extra_args",
        "admission plugin 'PodSecurityPolicy' does not exist",
    ),
    Case(
        "E0816",
        value(CONF, {"controllerManager": {"extraArgs": args("pod-eviction-timeout")}}),
        CONF,
        "the kube-controller-manager would not start",
    ),
    Case(
        "E0816",
        value("kube_apiserver_extra_args", args("audit-log-pat")),
        "kube_apiserver_extra_args",
        "Fix: remove it, or use audit-log-path",
        fix=value("kube_apiserver_extra_args", args("audit-log-path", value="-")),
    ),
    Case(
        "E0815",
        value(CONF, {"apiServer": {"extraArgs": args("service-cluster-ip-range")}}),
        CONF,
        "set kube_service_subnet",
    ),
    *(
        Case(
            "E0842",
            value("kube_controller_manager_extra_args", args(name, value=wrong)),
            "kube_controller_manager_extra_args",
            text,
            fix=value("kube_controller_manager_extra_args", args(name, value=right)),
        )
        for name, wrong, text, right in (
            ("node-monitor-grace-period", "40", "is not a duration, so the kube-controller-manager would", "40s"),
            ("profiling", "no", "Fix: set its value to true or false", "false"),
            ("concurrent-gc-syncs", "many", "is not a whole number", "20"),
        )
    ),
    Case(
        "E0815",
        both(
            value("kube_scheduler_extra_args", args("leader-elect-lease-duration")),
            value("kube_leader_election", {"leaseDuration": "60s"}),
        ),
        "kube_scheduler_extra_args",
        "set kube_leader_election",
    ),
    Case(
        "E0830",
        value(KUBELET, {"featureGates": {"NodeSwop": True}}),
        KUBELET,
        "Fix: remove it, or use NodeSwap",
        fix=value(KUBELET, {"featureGates": {"NodeSwap": True}}),
    ),
    Case("E0830", value(CONF, {"featureGates": {"NodeLocalCRISocket": True}}), CONF, "Kubernetes 1.37"),
    Case(
        "E0830",
        value("kube_kubelet_config", {"featureGates": {"SidecarContainers": True}}),
        "kube_kubelet_config",
        "the kubelet would not start",
    ),
    Case(
        "E0830",
        value("kube_proxy_config", {"featureGates": {"NFTablesProxyMode": False}}),
        "kube_proxy_config",
        "locked to true",
    ),
    Case(
        "E0830",
        value("kube_scheduler_extra_args", args("feature-gates", value="NodeSwap=true,SchedulerQueueingHints=true")),
        "kube_scheduler_extra_args",
        "feature gate 'SchedulerQueueingHints'",
    ),
    Case(
        "E0830",
        value("kube_apiserver_extra_args", args("feature-gates", value="GitRepoVolumeDriver=true")),
        "kube_apiserver_extra_args",
        "locked to false",
    ),
    Case(
        "E0835",
        value("kube_apiserver_extra_args", args("anonymous-auth", value="false")),
        "kube_apiserver_extra_args",
        "authentication-config",
    ),
    Case(
        "E0835",
        value("kube_apiserver_extra_args", args("authorization-mode", value="RBAC")),
        "kube_apiserver_extra_args",
        "use Node,RBAC",
        fix=value("kube_apiserver_extra_args", args("authorization-mode", value="Node,RBAC")),
    ),
    Case(
        "E0835",
        value(CONF, {"apiServer": {"extraArgs": args("bind-address", value="127.0.0.1")}}),
        CONF,
        "bind-address '127.0.0.1'",
    ),
    Case(
        "E0836",
        value("kube_apiserver_extra_args", args("audit-policy-file", value="/etc/kubernetes/audit.yml")),
        "kube_apiserver_extra_args",
        "apiServer.extraVolumes",
        fix=value(CONF, {"apiServer": {"extraVolumes": [{"name": "audit", "mountPath": "/etc/kubernetes/audit.yml"}]}}),
    ),
    *(
        Case("E0837", value("kube_kubelet_config", {key: setting}), "kube_kubelet_config", text)
        for key, setting, text in (
            ("staticPodPath", "/etc/kubelet.d", "is not /etc/kubernetes/manifests"),
            ("enableServer", False, "enableServer"),
            ("healthzPort", 0, "healthzPort"),
        )
    ),
    *(
        Case("W0838", value(KUBELET, {key: setting}), KUBELET, text, fix=value(KUBELET, {key: setting, **reserved}))
        for key, setting, text, reserved in (
            ("cpuManagerPolicy", "static", "set cpu in kubeReserved", {"reservedSystemCPUs": "0"}),
            ("enforceNodeAllocatable", ["system-reserved"], "set systemReservedCgroup", {"systemReservedCgroup": "/s"}),
        )
    ),
    Case(
        "W0838",
        both(
            value("kube_kubelet_config", {"cpuManagerPolicy": "static"}),
            value("kube_kubelet_extra_args", args("reserved-cpus", value="0"), "cp1", "cp2", "cp3", "w1"),
        ),
        "w2 kube_kubelet_config",
        "reservedSystemCPUs",
        fix=value(KUBELET, {"cpuManagerPolicy": "static", "kubeReserved": {"cpu": "100m"}}),
    ),
    Case(
        "E0913",
        value("kube_apiserver_extra_args", args("--v")),
        "kube_apiserver_extra_args",
        "change it to 'v'",
    ),
    Case("E0913", value("kube_kubelet_extra_args", args("v=4")), "kube_kubelet_extra_args", "without the value"),
    of("E0815", MANAGER, "allocate-node-cidrs=false", "flannel", "allocate-node-cidrs=true"),
    of("E0815", CONF, {"controllerManager": {"extraArgs": line("node-cidr-mask-size=25")}}, "kube_node_cidr_mask", {}),
    of("E0837", FLAGS, "cert-dir=/data/pki", "cert-dir", "cert-dir=/var/lib/kubelet/pki/"),
    of("E0837", FLAGS, "pod-manifest-path=/etc/kubelet.d", "pod-manifest-path", ""),
    of("E0837", FLAGS, "healthz-port=0", "healthz-port", ""),
    of("E0837", FLAGS, "register-node=false", "register-node", ""),
    of("W0858", FLAGS, "root-dir=/data/kubelet", "root-dir", "root-dir=/var/lib/kubelet"),
    of("E0842", FLAGS, "cpu-manager-policy=Static", "static", "cpu-manager-policy=none"),
    of("E0842", FLAGS, "system-reserved=cpu=1,memory=1GB", "a quantity", "system-reserved=cpu=1,memory=1G"),
    of("E0836", API, "tls-sni-cert-key=/etc/tls/a.crt,/etc/tls/a.key:a.example.com", "/etc/tls/a.key'", ""),
    of("E0836", API, "allow-metric-labels-manifest=/etc/labels.yml", "extraVolumes", ""),
    of("E0836", API, f"{AUDIT}/etc/kubernetes/pki/audit.log", "read-only", f"{AUDIT}-"),
    of("W0857", API, f"{AUDIT}/var/log/audit.log", "audit-log-path", f"{AUDIT}/dev/stdout"),
    of("W0857", API, "audit-log-path=-", "audit-policy-file", f"{AUDIT}-"),
    of("W0857", API, f"audit-policy-file={FILE}", "audit-webhook-config-file", f"{AUDIT}-"),
    Case(
        "W0857",
        value(API, line(f"kubelet-certificate-authority={FILE}")),
        API,
        "serverTLSBootstrap",
        fix=(value(KUBELET, {"serverTLSBootstrap": True}), value("kube_addons", ["metrics-server"])),
    ),
    of("E0842", API, "goaway-chance=1%", "set its value to 0.02", "goaway-chance=0.02"),
    of("E0842", FLAGS, "cpu-cfs-quota-period=100msec", "set its value to 1s.", "cpu-cfs-quota-period=1s"),
    of("E0842", API, "max-requests-inflight=400.0", "whole number", "max-requests-inflight=400"),
    of("E0842", API, "audit-log-maxage=08", "whole number", ""),
]

RIGHT: dict[str, Callable[[], World]] = {
    **{
        flag: lambda flag=flag: world().set(API, line(flag))
        for flag in (
            "goaway-chance=.001",
            "goaway-chance=1e-3",
            "goaway-chance=0.",
            "max-requests-inflight=1_000",
            "max-requests-inflight=0x400",
        )
    },
    "a float that Python prints with an exponent": lambda: world().set(KUBELET, {"memoryThrottlingFactor": 0.00001}),
    "reserved CPUs by flag": lambda: (
        world().set(KUBELET, {"cpuManagerPolicy": "static"}).set(FLAGS, line("reserved-cpus=0-1"))
    ),
    "a CA where Red Hat keeps them": lambda: world().set(API, line("peer-ca-file=/etc/pki/ca-trust/source/ca.crt")),
    "the static pod directory with a slash": lambda: world().set(
        KUBELET, {"staticPodPath": "/etc/kubernetes/manifests/"}
    ),
    "static pods of a worker": lambda: world().set(FLAGS, line("pod-manifest-path=/etc/kubelet.d"), "w1"),
    "managed flags with the values that they have anyway": lambda: world().set(
        CONF, {"controllerManager": {"extraArgs": line("node-cidr-mask-size=24 cluster-cidr=10.244.0.0/16")}}
    ),
    "a pod network with its own IPAM": lambda: (
        world().set("kube_network_plugin", "none").set(MANAGER, line("allocate-node-cidrs=false"))
    ),
    "flags that kubeadm leaves alone": lambda: world().set(
        "kube_apiserver_extra_args", [{"name": "v", "value": 4}, {"name": "etcd-prefix", "value": "/registry"}]
    ),
    "flags and feature gates that Kubernetes still has": lambda: (
        world()
        .set("kube_apiserver_extra_args", args("anonymous-auth", value="true") + args("bind-address", value="0.0.0.0"))
        .set("kube_kubelet_extra_args", args("housekeeping-interval", value="20s"))
        .set("kube_kubelet_config", {"featureGates": {"NodeSwap": True, "UserNamespacesSupport": True}})
        .set("kube_scheduler_extra_args", args("feature-gates", value="AllAlpha=false,kube:MemoryQoS=true"))
    ),
    "processors of their own for pods": lambda: world().set(
        KUBELET,
        {
            "cpuManagerPolicy": "static",
            "kubeReserved": {"cpu": "500m"},
            "enforceNodeAllocatable": ["pods", "kube-reserved"],
            "kubeReservedCgroup": "/kube.slice",
            "healthzPort": 10248,
        },
    ),
    "what is reserved by flags, which each host has of its own": lambda: (
        world()
        .set(KUBELET, {"cpuManagerPolicy": "static", "enforceNodeAllocatable": ["pods", "system-reserved"]})
        .set("kube_kubelet_extra_args", line("system-reserved=cpu=1 system-reserved-cgroup=/system.slice"))
        .set(
            "kube_kubelet_extra_args",
            args("kube-reserved", value="memory=1Gi,cpu=500m") + args("system-reserved-cgroup", value="/system.slice"),
            "w1",
        )
        .set(
            "kube_kubelet_extra_args",
            args("cpu-manager-policy", value="none") + args("enforce-node-allocatable", value="pods"),
            "w2",
        )
    ),
    "files that the API server can see": lambda: (
        world()
        .set(
            "kube_apiserver_extra_args",
            args("audit-policy-file", value="/etc/kubernetes/audit/policy.yml")
            + line(f"{OIDC} oidc-ca-file=/etc/kubernetes/pki/oidc.crt")
            + args("audit-log-path", value="/etc/kubernetes/audit/audit.log"),
        )
        .set(CONF, {"apiServer": {"extraVolumes": [{"name": "audit", "mountPath": "/etc/kubernetes/audit/"}]}})
    ),
    "flags in kubeadm's document that nothing else follows": lambda: world().set(
        CONF,
        {
            "controllerManager": {
                "extraArgs": [*args("leader-elect-lease-duration", value="60s"), *args("v", value="2")]
            }
        },
    ),
    "a feature gate that goes with the next release": lambda: (
        world().set("kube_version", "1.36.4").set("kube_kubelet_config", {"featureGates": {"SidecarContainers": True}})
    ),
}
