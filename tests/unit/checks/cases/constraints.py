# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/constraints.py."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    CONF,
    KUBELET,
    Case,
    both,
    changed,
    etcd_args,
    fact,
    unset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import Change, World, deployed, world

API = "kube_apiserver_extra_args"
MANAGER = "kube_controller_manager_extra_args"
SCHEDULER = "kube_scheduler_extra_args"
FLAGS = "kube_kubelet_extra_args"
PROXY = "kube_proxy_config"
FILE = "/etc/kubernetes/pki/file.yml"
DEFAULT_FILE = "/etc/default/kubelet"
AUDIT = f"audit-policy-file={FILE} audit-log-path=-"
OIDC = "oidc-issuer-url=https://id.example.com oidc-client-id=kubernetes"


def line(text: str) -> list[dict[str, str]]:
    """The flags of a command line without dashes."""
    return [dict(zip(("name", "value"), word.split("=", 1), strict=True)) for word in text.split()]


def of(code: str, variable: str, wrong: Any, text: str, right: Any, site: Callable[[], World] = world) -> Case:
    """A wrong value of a variable and the corrected one. Text stands for flags."""
    wrong, right = (line(one) if isinstance(one, str) else one for one in (wrong, right))
    return Case(code, value(variable, wrong), variable, text, site, value(variable, right))


def on_host(host: str, *flags: str) -> Change:
    """Put flags into /etc/default/kubelet."""
    return fact(host, "kubelet_extra_args", list(flags))


SOFT = {"evictionSoft": {"memory.available": "1Gi"}}
GRACE = {"evictionSoftGracePeriod": {"memory.available": "1m"}}

WRONG = [
    of("E0853", MANAGER, "cloud-provider=openstack", "cloud-provider 'openstack'", "cloud-provider=external"),
    of("E0853", FLAGS, "cloud-provider=aws", "cloud-provider 'aws'", "cloud-provider=external"),
    of("E0853", MANAGER, "cidr-allocator-type=CloudAllocator", "RangeAllocator", ""),
    of("E0853", API, "tls-min-version=1.2", "VersionTLS12", "tls-min-version=VersionTLS12"),
    of("E0853", SCHEDULER, "tls-cipher-suites=ECDHE-RSA-AES128-GCM-SHA256", "tls-cipher-suites", ""),
    of("E0853", API, "service-node-port-range=30000:32767", "port-range", "service-node-port-range=30000-32767"),
    of("E0853", API, "goaway-chance=0.5", "0 to 0.02", "goaway-chance=0.001"),
    of("E0853", API, f"{AUDIT} audit-log-maxage=-1", "minimum of 0", f"{AUDIT} audit-log-maxage=30"),
    of("E0853", API, f"{AUDIT} audit-log-format=text", "audit-log-format", f"{AUDIT} audit-log-format=json"),
    of("E0853", API, OIDC.replace("https", "http"), "oidc-issuer-url", OIDC),
    of("E0853", KUBELET, {"containerLogMaxFiles": 1}, "containerLogMaxFiles", {"containerLogMaxFiles": 2}),
    of("E0853", FLAGS, "container-log-max-files=1", "container-log-max-files", "container-log-max-files=2"),
    of("E0853", KUBELET, {"tlsMinVersion": "TLS1.2"}, "tlsMinVersion", {"tlsMinVersion": "VersionTLS12"}),
    of("E0853", KUBELET, {"kubeReserved": {"disk": "1Gi"}}, "ephemeral-storage", {"kubeReserved": {"pid": "100"}}),
    of("E0840", KUBELET, {"systemReserved": {"cpu": "500m", "memory": "512m"}}, "512Mi", {}),
    of("E0840", KUBELET, {"containerLogMaxSize": "100m"}, "100Mi", {"containerLogMaxSize": "100Mi"}),
    of("E0840", FLAGS, "kube-reserved=ephemeral-storage=900m", "900Mi", "kube-reserved=ephemeral-storage=900Mi"),
    of("W1177", KUBELET, {"kubeReserved": {"memory": "512"}}, "kubeReserved.memory", {}),
    of("W1177", KUBELET, {"evictionHard": {"nodefs.available": "10"}, "mergeDefaultEvictionSettings": True}, "10%", {}),
    of("E0853", KUBELET, {"evictionMinimumReclaim": {"memory.free": "1Gi"}}, "memory.free", {}),
    of("E0853", KUBELET, {"podLogsDir": "/data/logs/"}, "podLogsDir", {"podLogsDir": "/data/logs"}),
    of("E0853", KUBELET, {"crashLoopBackOff": {"maxContainerRestartPeriod": "10m"}}, "1 to 300", {}),
    of("E0853", FLAGS, "node-labels=disk=ssd,node-role.kubernetes.io/worker=", "kube_node_labels", "node-labels=a=b"),
    of("E0853", FLAGS, "node-labels=disk=a/b", "node-labels", "node-labels=disk=ssd"),
    of("E0853", PROXY, {"nodePortAddresses": ["10.0.0.1"]}, "nodePortAddresses", {"nodePortAddresses": ["primary"]}),
    of("E0853", PROXY, {"iptables": {"masqueradeBit": 32}}, "0 to 31", {}),
    of("E0853", CONF, etcd_args(tls_min_version="VersionTLS12"), "TLS1.2", etcd_args(tls_min_version="TLS1.2")),
    of("E0853", "kube_etcd_config", {"auto-compaction-mode": "hourly"}, "periodic", {}, external_etcd),
    of("E0854", API, f"authentication-config={FILE} {OIDC}", "authentication-config", OIDC),
    of("E0854", API, "oidc-issuer-url=https://id.example.com", "oidc-client-id", OIDC),
    of("E0854", API, "oidc-groups-claim=groups", "oidc-issuer-url", f"{OIDC} oidc-groups-claim=groups"),
    of("E0854", API, f"authorization-config={FILE} authorization-mode=Node,RBAC", "authorization-mode", ""),
    of("E0854", API, "authorization-mode=Node,RBAC,Webhook", "authorization-webhook-config-file", ""),
    of("E0854", API, f"authorization-webhook-config-file={FILE}", "Webhook", ""),
    of("E0854", API, "enable-admission-plugins=NodeRestriction,EventRateLimit", "admission-control-config-file", ""),
    of("E0854", API, "encryption-provider-config-automatic-reload=true", "encryption-provider-config", ""),
    of(
        "E0854", API, "enable-admission-plugins=NodeRestriction,Priority disable-admission-plugins=Priority", "Prio", ""
    ),
    of(
        "E0854",
        API,
        "disable-admission-plugins=NodeRestriction",
        "NodeRestriction",
        "disable-admission-plugins=NodeRestriction enable-admission-plugins=",
    ),
    of("E0854", API, "admission-control=NodeRestriction", "enable-admission-plugins", ""),
    of("E0854", KUBELET, {"imageGCHighThresholdPercent": 60, "imageGCLowThresholdPercent": 60}, "imageGCLow", {}),
    of("E0854", KUBELET, {"serializeImagePulls": True, "maxParallelImagePulls": 5}, "serializeImagePulls", {}),
    of("E0854", KUBELET, {"shutdownGracePeriod": "10s", "shutdownGracePeriodCriticalPods": "1m"}, "CriticalPods", {}),
    of("E0854", KUBELET, {"reservedSystemCPUs": "0", "kubeReservedCgroup": "/kube.slice"}, "kubeReservedCgroup", {}),
    of("E0854", PROXY, {"iptables": {"minSyncPeriod": "1m"}}, "iptables.syncPeriod", {}),
    Case(
        "E0854",
        both(
            value(KUBELET, {"imageGCLowThresholdPercent": 75}), value(FLAGS, line("image-gc-high-threshold=70"), "w1")
        ),
        "w1",
        "image-gc-high-threshold",
        fix=unset(FLAGS),
    ),
    # A running kubelet may have the missing half in /etc/default/kubelet. Of a new host that is known.
    of("W0855", KUBELET, {"imageGCHighThresholdPercent": 70}, "imageGCLowThresholdPercent", {}, deployed),
    of("W0855", KUBELET, SOFT, "evictionSoftGracePeriod", SOFT | GRACE, deployed),
    of("W0855", FLAGS, "eviction-soft=memory.available<1Gi", "eviction-soft", "", deployed),
    of("W0855", KUBELET, {"shutdownGracePeriodCriticalPods": "10s"}, "shutdownGracePeriod", {}, deployed),
    of("W0855", KUBELET, {"imageMaximumGCAge": "1m"}, "imageMinimumGCAge", {"imageMaximumGCAge": "1h"}, deployed),
    of("E0854", KUBELET, {"imageGCHighThresholdPercent": 70}, "imageGCLowThresholdPercent", {}),
    of("E0854", KUBELET, SOFT, "evictionSoftGracePeriod", SOFT | GRACE),
    Case("E0853", on_host("w1", "--cloud-provider=aws"), f"w1 {DEFAULT_FILE}", "cloud-provider", fix=on_host("w1")),
    Case("E0816", on_host("w1", "--network-plugin", "cni"), f"w1 {DEFAULT_FILE}", "network-plugin", fix=on_host("w1")),
    Case("E0816", on_host("w2", "--containerd=/c.sock"), f"w2 {DEFAULT_FILE}", "1.37", upgrading, on_host("w2")),
    of(
        "E0856",
        CONF,
        etcd_args(listen_metrics_urls="http://127.0.0.1:2381,http://10.0.0.11:2381"),
        "listen-metrics-urls",
        etcd_args(listen_metrics_urls="http://0.0.0.0:2381"),
    ),
    of("E0856", MANAGER, "bind-address=10.0.0.12", "cp2", "bind-address=0.0.0.0"),
    of("E0856", KUBELET, {"address": "10.0.0.21"}, "w1", {}),
    *(of("E0853", API, f"goaway-chance={text}", text, "goaway-chance=.02") for text in (".5", "1e-1", "+1")),
    of("E0853", FLAGS, "healthz-port=0x10000", "65535", ""),
]

RIGHT: dict[str, Callable[[], World]] = {
    "counts, zeros and a size in millibytes as the API prints it": lambda: world().set(
        KUBELET,
        {
            "kubeReserved": {"cpu": "100m", "pid": "100", "memory": "1181116006400m", "ephemeral-storage": "0"},
            "evictionMinimumReclaim": {"pid.available": "10", "nodefs.inodesFree": "1000", "nodefs.available": "1%"},
        },
    ),
    "OIDC, a webhook and hardened TLS": lambda: (
        world()
        .set("kube_encrypt_secrets", False)
        .set(
            API,
            line(
                f"{OIDC} oidc-groups-claim=groups authorization-mode=Node,RBAC,Webhook"
                f" authorization-webhook-config-file={FILE} tls-min-version=VersionTLS13"
                " tls-cipher-suites=TLS_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"
                " service-node-port-range=30000+2000 encryption-provider-config-automatic-reload=false"
            ),
        )
    ),
    "flags of an audit backend that is off": lambda: world().set(API, line("audit-log-format=text")),
    "a percentage of 0, which is also a duration": lambda: world().set(
        FLAGS, line("image-gc-low-threshold=0 image-gc-high-threshold=70")
    ),
    "a duration of 0, which is also a number": lambda: world().set(KUBELET, {"imageMaximumGCAge": "0"}),
    "kubelet settings at their limits": lambda: world().set(
        KUBELET,
        {
            "imageGCHighThresholdPercent": 1,
            "imageGCLowThresholdPercent": 0,
            "imageMinimumGCAge": "0s",
            "imageMaximumGCAge": "0s",
            "shutdownGracePeriod": "30s",
            "shutdownGracePeriodCriticalPods": "30s",
            "maxParallelImagePulls": 5,
            "tlsMinVersion": "",
            "evictionSoft": {"nodefs.available": "0%"},
        },
    ),
    "a kubelet flag that completes or overrides the document": lambda: (
        world()
        .set(KUBELET, {**SOFT, "containerLogMaxFiles": 1})
        .set(FLAGS, line("eviction-soft-grace-period=memory.available=1m container-log-max-files=3"))
    ),
    "labels that a kubelet may set": lambda: world().set(
        FLAGS,
        line(
            "node-labels=topology.kubernetes.io/zone=a,node.kubernetes.io/pool=,example.com/disk=ssd,gpu,not-k8s.io/a=b"
        ),
    ),
    "flags in /etc/default/kubelet": lambda: changed(world, on_host("w1", "--node-ip", "10.0.0.21", "--fail_swap_on")),
    "a host's own address in its own flags": lambda: world().set(FLAGS, line("address=10.0.0.21"), "w1"),
    "the address of the only control plane": lambda: deployed(world(1, 1).set(MANAGER, line("bind-address=10.0.0.11"))),
    "settings for a mode that kube-proxy is not in": lambda: world().set(PROXY, {"ipvs": {"minSyncPeriod": "1m"}}),
}
