# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Surveys of a small kubespray cluster, and ways to vary it."""

import copy
from dataclasses import replace

import yaml
from ansible_collections.quorum.kubernetes.plugins.action.adoption_plan import parsed
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption import layout
from ansible_collections.quorum.kubernetes.plugins.module_utils._adoption.survey import ClusterSurvey, Survey
from ansible_collections.quorum.kubernetes.plugins.module_utils._kubeadm import drift
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._kubespray.cluster import Cluster

from tools.collection_link import ROOT

ADDRESSES = {"cp1": "10.0.0.1", "cp2": "10.0.0.2", "cp3": "10.0.0.3", "w1": "10.0.0.4", "w2": "10.0.0.5"}
SERVERS = ("cp1", "cp2", "cp3")
SCHEDULER_FILE, KEY_FILE = "/etc/kubernetes/kubescheduler-config.yaml", "/etc/kubernetes/pki/secrets_encryption.yaml"
CONTAINERD = (ROOT / "tests/support/kubespray/containerd.toml").read_text().replace("@pause@", "3.10.2")
KUBELET = {
    "kind": "KubeletConfiguration",
    "authentication": {"x509": {"clientCAFile": "/etc/kubernetes/ssl/ca.crt"}},
    "clusterDNS": ["169.254.25.10"],
    "kubeReserved": {"cpu": "100m", "memory": "256Mi"},
    "resolvConf": "/etc/resolv.conf",
}


def args(text):
    return {"extraArgs": [dict(zip(("name", "value"), flag.split("="), strict=True)) for flag in text.split()]}


STORED = {
    "clusterName": "cluster.local",
    "kubernetesVersion": "v1.36.3",
    "controlPlaneEndpoint": "10.0.0.1:6443",
    "imageRepository": "registry.k8s.io",
    "certificatesDir": layout.PKI,
    "networking": {"dnsDomain": "cluster.local", "serviceSubnet": "10.233.0.0/18", "podSubnet": "10.233.64.0/18"},
    "etcd": {"external": {"endpoints": [f"https://{ADDRESSES[name]}:2379" for name in SERVERS]}},
    "apiServer": {
        **args(f"profiling=False encryption-provider-config={layout.PKI}/secrets_encryption.yaml"),
        "certSANs": ["kubernetes", "10.233.0.1", "localhost", "api.example.com"],
    },
    "controllerManager": args("allocate-node-cidrs=false cluster-cidr=10.233.64.0/18 leader-elect-lease-duration=15s"),
    "scheduler": {
        **args(f"config={SCHEDULER_FILE}"),
        "extraVolumes": [{"name": "config", "hostPath": SCHEDULER_FILE, "mountPath": SCHEDULER_FILE, "readOnly": True}],
    },
}
PROXY = {
    "mode": "ipvs",
    "hostnameOverride": "cp1",
    "conntrack": {"maxPerCore": 0, "min": None, "udpTimeout": "0s"},
    "ipvs": {"strictARP": True, "excludeCIDRs": []},
}


def node_texts(name):
    return {
        layout.KUBELET_UNIT: "[Service]\nExecStart=/usr/local/bin/kubelet\n",
        layout.KUBELET_ENVIRONMENT: f'KUBELET_ARGS="--v=2 \\\n--node-ip={ADDRESSES[name]} --config=/x"\nPATH=/bin\n',
        layout.KUBELET_CONFIG: yaml.safe_dump({**KUBELET, "address": ADDRESSES[name]}),
        layout.CONTAINERD_UNIT: "[Service]\nExecStart=/usr/local/bin/containerd\nLimitNOFILE=1048576\n",
        "/etc/containerd/config.toml": CONTAINERD,
        "/etc/containerd/cri-base.json": "{}",
    }


def etcd_environment(address):
    settings = "DATA_DIR=/var/lib/etcd ELECTION_TIMEOUT=5000 PROXY=off QUOTA_BACKEND_BYTES=4294967296 MAX_WALS=5"
    settings += " EXPERIMENTAL_INITIAL_CORRUPT_CHECK=True EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL=5s"
    return "".join(
        f"ETCD_{one}\n" for one in [*settings.split(), f"INITIAL_ADVERTISE_PEER_URLS=https://{address}:2380"]
    )


def cluster():
    taints = {name: [{"key": "node-role.kubernetes.io/control-plane"}] for name in ("cp1", "cp2")}
    members = [{"peer_urls": [f"https://{ADDRESSES[name]}:2380"]} for name in SERVERS]
    api = ClusterSurvey(
        drift.Configuration(copy.deepcopy(STORED), {}, PROXY),
        [{"name": name, "ready": True, "version": "1.36.3", "taints": taints.get(name, [])} for name in ADDRESSES],
        {"members": members, "agreement": True, "reasons": [], "versions": ["3.6.10"]},
        ["calico-node", "coredns", "kube-proxy"],
    )
    hosts = {}
    for name, address in ADDRESSES.items():
        host = Survey(["node", "proxy"], node_name=name, has_pki_link=True, containerd_version="2.3.7")
        texts = node_texts(name)
        if name in SERVERS:
            texts[layout.ETCD_ENVIRONMENT] = etcd_environment(address)
            pods = {one: drift.component_settings(STORED, one) for one in list(drift.COMPONENTS)[1:]}
            pods["kube-apiserver"] += [f"--advertise-address={address}", "--secure-port=6443"]
            host = replace(host, pending=["node", "etcd"], running=drift.Running(pods, [name]), cluster=api)
            host = replace(host, has_etcd_ca_key=True, files={SCHEDULER_FILE: "{}", KEY_FILE: "secret: hunter2"})
        hosts[name] = parsed(replace(host, texts=texts))
    return Cluster(hosts)


def changed(base, *names, texts=(), flags=(), **fields):
    """The cluster with further files, further API server flags or other fields on these hosts."""
    hosts = copy.deepcopy(dict(base.hosts))
    for name in names:
        if flags:
            hosts[name].running.components["kube-apiserver"] += flags
        hosts[name] = parsed(replace(hosts[name], texts={**hosts[name].texts, **dict(texts)}, **fields))
    return Cluster(hosts)


def with_kubelet(base, name, **fields):
    return changed(base, name, texts={layout.KUBELET_CONFIG: yaml.safe_dump({**KUBELET, **fields})})
