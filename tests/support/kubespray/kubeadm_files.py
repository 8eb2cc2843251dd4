# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The configuration that kubespray gives to kubeadm and the kubelet."""

from __future__ import annotations

import base64
import secrets
from dataclasses import dataclass, field

import yaml

from lab.sources import release_of
from tests.support.hosts.inventory import Host, Inventory
from tests.support.kubespray import etcd_files

Document = dict[str, object]

DOMAIN = "cluster.local"
SERVICE_CIDR, POD_CIDR, DNS_ADDRESS = "10.233.0.0/18", "10.233.64.0/18", "10.233.0.3"
PKI = "/etc/kubernetes/ssl"
_SOCKET = "unix:///var/run/containerd/containerd.sock"
_SCHEDULER_FILE = "/etc/kubernetes/kubescheduler-config.yaml"
_ENCRYPTION_FILE = f"{PKI}/secrets_encryption.yaml"
_KUBELET = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "clusterDNS": [DNS_ADDRESS]}
# The mixed spelling of booleans is kubespray's.
_COMMON_FLAGS = "bind-address=:: profiling=False"
_API_SERVER_FLAGS = f"""
allow-privileged=true anonymous-auth=True authorization-mode=Node,RBAC default-not-ready-toleration-seconds=300
default-unreachable-toleration-seconds=300 enable-aggregator-routing=False encryption-provider-config={_ENCRYPTION_FILE}
endpoint-reconciler-type=lease etcd-compaction-interval=5m0s event-ttl=1h0m0s request-timeout=1m0s storage-backend=etcd3
kubelet-preferred-address-types=InternalDNS,InternalIP,Hostname,ExternalDNS,ExternalIP service-account-lookup=True
service-cluster-ip-range={SERVICE_CIDR} service-node-port-range=30000-32767
"""
_CONTROLLER_MANAGER_FLAGS = f"""
cluster-cidr={POD_CIDR} configure-cloud-routes=false leader-elect-lease-duration=15s leader-elect-renew-deadline=10s
node-cidr-mask-size-ipv4=24 node-monitor-grace-period=40s node-monitor-period=5s service-cluster-ip-range={SERVICE_CIDR}
terminated-pod-gc-threshold=12500
"""
_SCHEDULER = {
    "apiVersion": "kubescheduler.config.k8s.io/v1",
    "kind": "KubeSchedulerConfiguration",
    "clientConnection": {"kubeconfig": "/etc/kubernetes/scheduler.conf"},
    "leaderElection": {"leaseDuration": "15s", "renewDeadline": "10s"},
}


@dataclass(frozen=True, repr=False)
class Credentials:
    """The secrets that all hosts of one cluster share."""

    token: str = field(default_factory=lambda: f"{secrets.token_hex(3)}.{secrets.token_hex(8)}")
    certificate_key: str = field(default_factory=secrets.token_hex)
    encryption_key: str = field(default_factory=lambda: base64.b64encode(secrets.token_hex(16).encode()).decode())


def files(inventory: Inventory, host: Host, credentials: Credentials) -> dict[str, str]:
    """The YAML files of a node, by path."""
    found: dict[str, list[object]] = {"/etc/kubernetes/kubelet-config.yaml": [_kubelet(host)]}
    registration: Document = {"name": host.name, "criSocket": _SOCKET}
    endpoint = f"{inventory.control_planes[0].address}:6443"
    token = {"apiServerEndpoint": endpoint, "token": credentials.token, "unsafeSkipCAVerification": True}
    join = _kubeadm("Join", nodeRegistration=registration, discovery={"bootstrapToken": token})
    if host in inventory.control_planes:
        taint = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}
        registration["taints"] = [] if host in inventory.group("kube_node") else [taint]
        local = {
            "localAPIEndpoint": {"advertiseAddress": host.address, "bindPort": 6443},
            "certificateKey": credentials.certificate_key,
        }
        cluster, forced = _cluster(inventory, host), host.variables["kube_kubelet_config"]
        found["/etc/kubernetes/kubeadm-config.yaml"] = [
            _kubeadm("Init", nodeRegistration=registration, bootstrapTokens=[{"token": credentials.token}], **local),
            cluster,
            _kubeadm("Upgrade", apply={"etcdUpgrade": False, "skipPhases": ["addon/coredns"]}),
            _kube_proxy(host),
            {**_KUBELET, **{key: forced[key] for key in ("failCgroupV1", "featureGates")}},
        ]
        images = {key: cluster[key] for key in ("kubernetesVersion", "etcd", "dns")}
        found["/etc/kubernetes/kubeadm-images.yaml"] = [_kubeadm("Cluster", **images)]
        found[_SCHEDULER_FILE], found[_ENCRYPTION_FILE] = [_SCHEDULER], [_encryption(credentials)]
        if host != inventory.control_planes[0]:
            found["/etc/kubernetes/kubeadm-controlplane.yaml"] = [{**join, "controlPlane": local}]
    else:
        found["/etc/kubernetes/kubeadm-client.conf"] = [{**join, "caCertPath": f"{PKI}/ca.crt"}]
    # kubespray's file has a space before this colon, which a parser must accept.
    return {
        path: yaml.safe_dump_all(documents).replace("containerRuntimeEndpoint:", "containerRuntimeEndpoint :")
        for path, documents in found.items()
    }


def _kubeadm(kind: str, /, **fields: object) -> Document:
    return {"apiVersion": "kubeadm.k8s.io/v1beta4", "kind": f"{kind}Configuration", **fields}


def _component(flags: str, volumes: dict[str, str]) -> Document:
    pairs = (flag.split("=") for flag in f"{_COMMON_FLAGS} {flags}".split())
    mounts = [{"name": name, "hostPath": path, "mountPath": path, "readOnly": True} for name, path in volumes.items()]
    return {"extraArgs": [{"name": name, "value": value} for name, value in pairs], "extraVolumes": mounts}


def _cluster(inventory: Inventory, host: Host) -> Document:
    """Each control plane's file names the host itself. The cluster stores that of the first one."""
    sans = ["kubernetes", "kubernetes.default", "kubernetes.default.svc", f"kubernetes.default.svc.{DOMAIN}"]
    sans += ["10.233.0.1", "localhost", "127.0.0.1", "::1"]
    sans += [one.address for one in inventory.control_planes] + [one.name for one in inventory.control_planes]
    etcd = {
        "endpoints": [f"https://{member.address}:2379" for member in inventory.etcd_hosts],
        "caFile": f"{etcd_files.PKI}/ca.pem",
        "certFile": f"{etcd_files.PKI}/node-{host.name}.pem",
        "keyFile": f"{etcd_files.PKI}/node-{host.name}-key.pem",
    }
    release = release_of(inventory.variable("kube_version"))
    api_server = _component(_API_SERVER_FLAGS, {"usr-share-ca-certificates": "/usr/share/ca-certificates"})
    return _kubeadm(
        "Cluster",
        clusterName=DOMAIN,
        kubernetesVersion=f"v{release.kubernetes}",
        controlPlaneEndpoint=f"{host.address}:6443",
        certificatesDir=PKI,
        networking={"dnsDomain": DOMAIN, "serviceSubnet": SERVICE_CIDR, "podSubnet": POD_CIDR},
        dns={"disabled": True, "imageRepository": "registry.k8s.io/coredns", "imageTag": f"v{release.coredns}"},
        etcd={"local": etcd_files.local(release.etcd)} if etcd_files.is_release_2_28(inventory) else {"external": etcd},
        apiServer={**api_server, "certSANs": sans},
        controllerManager=_component(_CONTROLLER_MANAGER_FLAGS, {}),
        scheduler=_component(f"config={_SCHEDULER_FILE}", {"kubescheduler-config": _SCHEDULER_FILE}),
    )


def _kube_proxy(host: Host) -> Document:
    timeouts = {"tcpCloseWaitTimeout": "1h0m0s", "tcpEstablishedTimeout": "24h0m0s"}
    return {
        "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
        "kind": "KubeProxyConfiguration",
        "clientConnection": {"burst": 10, "qps": 5, "contentType": "application/vnd.kubernetes.protobuf"},
        "configSyncPeriod": "15m0s",
        "conntrack": {**timeouts, **host.variables["kube_proxy_config"]["conntrack"]},
        "healthzBindAddress": "0.0.0.0:10256",
        "hostnameOverride": host.name,
        "iptables": {"masqueradeBit": 14, "syncPeriod": "30s"},
        "ipvs": {"excludeCIDRs": [], "scheduler": "rr", "syncPeriod": "30s"},
        "metricsBindAddress": "127.0.0.1:10249",
        "mode": "iptables",
        "nodePortAddresses": [],
        "oomScoreAdj": -999,
    }


def _kubelet(host: Host) -> Document:
    """The file that the kubelet reads. Most of it is missing from the cluster's ConfigMap."""
    reserved = {"ephemeral-storage": "500Mi", "pid": "1000"}
    forced = host.variables["kube_kubelet_config"]
    return {
        **_KUBELET,
        "address": host.address,
        "authentication": {
            "anonymous": {"enabled": False},
            "webhook": {"enabled": True},
            "x509": {"clientCAFile": f"{PKI}/ca.crt"},
        },
        "authorization": {"mode": "Webhook"},
        "cgroupDriver": "systemd",
        "clusterDomain": DOMAIN,
        "containerLogMaxFiles": 5,
        "containerLogMaxSize": "10Mi",
        "containerRuntimeEndpoint": _SOCKET,
        "eventRecordQPS": 50,
        "failSwapOn": True,
        "healthzBindAddress": "127.0.0.1",
        "healthzPort": 10248,
        "kubeReserved": {"cpu": "100m", "memory": "256Mi", **reserved},
        "kubeletCgroups": "/system.slice/kubelet.service",
        "maxParallelImagePulls": 1,
        "maxPods": 110,
        "nodeStatusUpdateFrequency": "10s",
        "podPidsLimit": -1,
        "protectKernelDefaults": True,
        "readOnlyPort": 0,
        "resolvConf": "/etc/resolv.conf",
        "rotateCertificates": True,
        "shutdownGracePeriod": "60s",
        "shutdownGracePeriodCriticalPods": "20s",
        "staticPodPath": "/etc/kubernetes/manifests",
        "systemReserved": {"cpu": "500m", "memory": "512Mi", **reserved},
        **{key: value for key, value in forced.items() if key != "mergeDefaultEvictionSettings"},
    }


def _encryption(credentials: Credentials) -> Document:
    providers = [{"secretbox": {"keys": [{"name": "key", "secret": credentials.encryption_key}]}}, {"identity": {}}]
    return {
        "apiVersion": "apiserver.config.k8s.io/v1",
        "kind": "EncryptionConfiguration",
        "resources": [{"resources": ["secrets"], "providers": providers}],
    }
