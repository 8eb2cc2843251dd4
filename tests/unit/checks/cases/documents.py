# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/documents.py."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import CONF, KUBELET, Case, args, both, value
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import World, world

PROXY = "kube_proxy_config"
FLAGS = {"extraArgs": args("v", value="4")}


def of(variable: str, code: str, wrong: dict[str, Any], text: str, right: dict[str, Any]) -> Case:
    """An invalid configuration, and the result of following the advice."""
    return Case(code, value(variable, wrong), variable, text, fix=value(variable, right))


def elsewhere(wrong: dict[str, Any], text: str, right: Callable[[], World] = world) -> Case:
    """A kubeadm setting that belongs in a variable."""
    return Case("E0831", value(CONF, wrong), CONF, text, right, fix=value(CONF, {}))


WRONG = [
    of(
        CONF, "E0709", {"encryptionAlgorithm": "rsa-2048"}, "change it to RSA-2048", {"encryptionAlgorithm": "RSA-2048"}
    ),
    of(CONF, "E0710", {"certificateValidityPeriod": "1 year"}, "duration", {"certificateValidityPeriod": "8760h"}),
    of(
        "kube_timeouts",
        "E0828",
        {"kubernetesApiCall": "2m"},
        "rename it to kubernetesAPICall",
        {"kubernetesAPICall": "2m"},
    ),
    of("kube_timeouts", "E0828", {"discovery": 300}, "must be a duration", {"discovery": "5m"}),
    elsewhere({"networking": {"podSubnet": "10.1.0.0/16"}}, "remove it and set kube_pod_subnet"),
    elsewhere({"controlPlaneEndpoint": "x:1"}, "set kube_api_endpoint"),
    elsewhere({"etcd": {"local": {"dataDir": "/data"}}}, "dataDir must be /var/lib/etcd"),
    elsewhere({"certificatesDir": "/pki"}, "certificatesDir must be /etc/kubernetes/pki"),
    elsewhere({"etcd": {"external": {"endpoints": ["http://192.0.2.31:2379"]}}}, "into the group etcd"),
    of(CONF, "E0840", {"apiServer": {"certSANs": "k8s.example.com"}}, "certSANs must be a list", {}),
    Case(
        "W0852",
        both(value(CONF, {"scheduler": {"extraArgs": []}}), value("kube_scheduler_extra_args", FLAGS["extraArgs"])),
        CONF,
        "scheduler.extraArgs",
        fix=value(CONF, {}),
    ),
    elsewhere({"etcd": {"local": {"imageTag": "3.7.0-0"}}}, "kube_etcd_config", external_etcd),
    Case(
        "E0831",
        both(value(CONF, {"scheduler": FLAGS}), value("kube_leader_election", {"leaseDuration": "30s"})),
        CONF,
        "scheduler.extraArgs would replace the flags set by kube_leader_election",
        fix=both(value(CONF, {}), value("kube_scheduler_extra_args", FLAGS["extraArgs"])),
    ),
    # Unknown settings
    of(
        CONF,
        "E0839",
        {"apiserver": {}},
        "apiserver is not a field of ClusterConfiguration. Fix: rename it to apiServer.",
        {},
    ),
    of(
        CONF,
        "E0839",
        {"apiserver": {"timeoutForControlPlane": "4m"}},
        "HealthCheck in kube_timeouts",
        {"apiServer": {}},
    ),
    of(CONF, "E0839", {"apiServer": {"extraArgs": [{"nam": "v"}]}}, "extraArgs[0].nam is not", {"apiServer": FLAGS}),
    of(CONF, "E0839", {"podSubnet": "10.1.0.0/16"}, "Fix: set kube_pod_subnet", {}),
    of(CONF, "E0839", {"networking": {"podsubnet": "10.1.0.0/16"}}, "Fix: set kube_pod_subnet", {}),
    of(CONF, "E0839", {"maxPods": 50}, "Fix: set maxPods in kube_kubelet_config", {}),
    of(CONF, "E0839", {"useHyperKubeImage": True}, "Fix: remove it", {}),
    of(KUBELET, "E0839", {"max_pods": 50}, "Fix: rename it to maxPods", {"maxPods": 50}),
    of(PROXY, "E0839", {"ipvs": {"strictArp": True}}, "Fix: rename it to strictARP", {"ipvs": {"strictARP": True}}),
    # Values of the wrong type
    of(CONF, "E0840", {"apiServer": {"extraArgs": {"v": "4"}}}, "use a list of {name, value}", {"apiServer": FLAGS}),
    of(
        CONF,
        "E0840",
        {"scheduler": {"extraArgs": [{"name": "v", "value": 4}]}},
        "must be text, not the number",
        {"scheduler": FLAGS},
    ),
    of(CONF, "E0840", {"dns": ["v1.14.6"]}, "must be a dict, not the list", {"dns": {"imageTag": "v1.14.6"}}),
    of(KUBELET, "E0840", {"maxPods": "50"}, "Fix: remove the quotes", {"maxPods": 50}),
    of(KUBELET, "E0840", {"syncFrequency": 40}, "must be a duration, not the number 40", {"syncFrequency": "40s"}),
    of(KUBELET, "E0840", {"syncFrequency": None}, "must be a duration, not null", {"syncFrequency": "40s"}),
    of(
        KUBELET, "E0840", {"clusterDNS": "10.96.0.10"}, "Fix: change it to [10.96.0.10]", {"clusterDNS": ["10.96.0.10"]}
    ),
    of(KUBELET, "E0840", {"systemReserved": {"cpu": 1}}, "Fix: add quotes", {"systemReserved": {"cpu": "1"}}),
    of(KUBELET, "E0840", {"kubeReserved": {"memory": "1GB"}}, "must be a quantity", {"kubeReserved": {"memory": "1G"}}),
    of(
        KUBELET,
        "E0840",
        {"reservedMemory": [{"limits": {"memory": "1GB"}}]},
        "reservedMemory[0].limits.memory must",
        {},
    ),
    of(KUBELET, "E0840", {"authentication": {"anonymous": False}}, "Fix: use the form {enabled}", {}),
    of(PROXY, "E0840", {"conntrack": {"min": "0"}}, "conntrack.min must be a whole number", {"conntrack": {"min": 0}}),
    # Values that are not among the choices
    of(CONF, "E0841", {"apiVersion": "kubeadm.k8s.io/v1beta3"}, "change it to kubeadm.k8s.io/v1beta4", {}),
    of(KUBELET, "E0841", {"topologyManagerScope": "Pod"}, "change it to pod", {"topologyManagerScope": "pod"}),
    of(
        KUBELET,
        "E0841",
        {"enforceNodeAllocatable": ["all"]},
        "change it to a supported value",
        {"enforceNodeAllocatable": ["pods"]},
    ),
    of(
        PROXY,
        "E0841",
        {"detectLocalMode": "clusterCIDR"},
        "change it to ClusterCIDR",
        {"detectLocalMode": "ClusterCIDR"},
    ),
    of(KUBELET, "E0840", {"cpuCFSQuotaPeriod": "100msec"}, "such as 1s.", {"cpuCFSQuotaPeriod": "1s"}),
]

RIGHT: dict[str, Callable[[], World]] = {
    "certSANs in kubeadm's configuration": lambda: world().set(CONF, {"apiServer": {"certSANs": ["k8s.example.com"]}}),
    "extraArgs that repeat the variable": lambda: (
        world()
        .set("kube_apiserver_extra_args", FLAGS["extraArgs"])
        .set(CONF, {"apiServer": {"extraArgs": [*args("profiling", value="false"), *FLAGS["extraArgs"]]}})
    ),
    "extraArgs beside a mask of a family that the cluster does not have": lambda: (
        world().set("kube_node_cidr_mask_ipv6", 80).set(CONF, {"controllerManager": FLAGS})
    ),
    "timeouts": lambda: world().set("kube_timeouts", {"kubernetesAPICall": "2m30s", "tlsBootstrap": "1h"}),
    "the kubelet's document as kubeadm keeps it": lambda: world().set(
        KUBELET,
        {
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "kind": "KubeletConfiguration",
            "authentication": {"anonymous": {"enabled": False}, "webhook": {"cacheTTL": "0s", "enabled": True}},
            "cgroupDriver": "systemd",
            "clusterDNS": ["10.96.0.10"],
            "cpuManagerReconcilePeriod": "0s",
            "crashLoopBackOff": {},
            "healthzPort": 10248,
            "imageMaximumGCAge": "0s",
            "logging": {"flushFrequency": 0, "options": {"json": {"infoBufferSize": "0"}}, "verbosity": 0},
            "memorySwap": {},
            "shutdownGracePeriod": "0s",
        },
    ),
    "kube-proxy's document as kubeadm keeps it": lambda: world().set(
        PROXY,
        {
            "clientConnection": {"burst": 0, "kubeconfig": "/var/lib/kube-proxy/kubeconfig.conf", "qps": 0},
            "conntrack": {"maxPerCore": None, "min": None, "tcpCloseWaitTimeout": None},
            "detectLocalMode": "",
            "iptables": {"localhostNodePorts": None, "masqueradeAll": False, "minSyncPeriod": "0s"},
            "nodePortAddresses": None,
            "winkernel": {"enableDSR": False, "sourceVip": ""},
        },
    ),
    "settings of kubeadm that have no variable": lambda: world().set(
        CONF,
        {
            "apiServer": {**FLAGS, "extraEnvs": [{"name": "GOMAXPROCS", "value": "2"}]},
            "caCertificateValidityPeriod": "175200h",
            "certificatesDir": "/etc/kubernetes/pki",
            "dns": {"imageTag": "v1.14.6"},
            "etcd": {"local": {"dataDir": "/var/lib/etcd", "serverCertSANs": ["etcd.example.com"]}},
        },
    ),
    "what the kubelet reads from text": lambda: world().set(
        KUBELET,
        {
            "containerLogMaxSize": "20Mi",
            "evictionHard": {"memory.available": "5%", "nodefs.available": "1Gi"},
            "mergeDefaultEvictionSettings": True,
            "evictionSoftGracePeriod": {"memory.available": "1m30s"},
            "systemReserved": {"cpu": "0.5", "memory": "512Mi", "pid": "1000"},
        },
    ),
    "a version that nobody has tried": lambda: (
        world().set("kube_version", "1.99.0").set("kube_allow_untested_version", True).set(KUBELET, {"newField": 1})
    ),
}
