# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Cases of _checks/existing_cluster.py."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.quorum.kubernetes.tests.unit.checks.changes import (
    Case,
    both,
    changed,
    configured,
    fact,
    grouped,
    joins,
    repaired,
    reset,
    value,
)
from ansible_collections.quorum.kubernetes.tests.unit.checks.sites import external_etcd, upgrading
from ansible_collections.quorum.kubernetes.tests.unit.checks.world import (
    CA,
    OTHER_CA,
    World,
    clusters,
    deployed,
    node,
)


def unlisted_member(made):
    cluster = next(clusters(made))
    cluster["nodes"].append(node("cp9", "1.37.1", ready=False))
    cluster["etcd"]["members"].append({"name": "cp9", "healthy": False})


WRONG = [
    Case("E1361", unlisted_member, "etcd", "add cp9 to the inventory", deployed, repaired),
    Case(
        "E0605",
        configured("etcd", {"external": {}}),
        "etcd",
        "from external to stacked etcd",
        deployed,
        fix=repaired,
    ),
    Case(
        "E0605",
        configured("etcd", {"external": {"endpoints": ["https://10.0.0.11:2379", "https://10.0.0.12:2379"]}}),
        "etcd",
        "outside kubeadm",
        deployed,
        fix="a new cluster is built on other hosts",
    ),
    Case(
        "W1056",
        configured(
            "etcd", {"external": {"caFile": "/etc/kubernetes/pki/etcd/ca.crt", "endpoints": ["https://e1:2379"]}}
        ),
        "etcd",
        "runs on e1",
        deployed,
        fix="it is no mistake",
    ),
    Case(
        "E0605",
        lambda w: w.group("etcd", "etcd1", "etcd2", "etcd3").set("kube_etcd_version", "3.7.1"),
        "etcd",
        "from stacked to external etcd",
        deployed,
        fix=grouped("etcd"),
    ),
    Case(
        "E1007",
        both(fact("cp1", "kubeadm", "ca_sha256", OTHER_CA), fact("cp1", "authorities", {"related": [CA]})),
        "cp1",
        "reset.yml --limit cp1",
        deployed,
        fix=repaired,
    ),
    Case(
        "E1007",
        lambda w: w.facts["w1"]["kubeadm"].update(state="complete", role="worker", ca_sha256=OTHER_CA),
        "w1",
        "restore.yml",
        fix=reset("w1"),
    ),
    Case(
        "E1013",
        lambda w: [c.update(api_ready=False, nodes=[], cluster_configuration=None) for c in clusters(w)],
        "cluster",
        "exists on cp1, cp2, cp3, but no API server",
        deployed,
        fix=repaired,
    ),
    Case(
        "E1014",
        both(
            fact("cp1", "kubeadm", {"state": "partial", "role": "control_plane", "reasons": ["admin.conf is missing"]}),
            fact("cp2", "kubeadm", {"state": "partial", "role": "control_plane"}),
        ),
        "cp1, cp2",
        "no control plane is fully set up (cp1: admin.conf is missing; cp2: not finished)",
        fix=reset("cp1", "cp2"),
    ),
    Case(
        "E1014",
        fact("cp1", "kubeadm", {"state": "partial", "role": "control_plane", "data_loss": "has no data"}),
        "cp1",
        "restore.yml",
        fix=reset("cp1"),
    ),
    Case(
        "E1031",
        lambda w: [c.update(uid="ab"[place == 1]) for place, c in enumerate(clusters(w))],
        "control planes",
        "cp1 and cp3; cp2. Fix: if nothing on cp2 is needed, run reset.yml --limit cp2, then run cluster.yml.",
        deployed,
        fix=repaired,
    ),
    Case(
        "E1032",
        fact("cp2", "unmounted", ["/var/lib"]),
        "cp2 etcd data",
        "mount /var/lib and run again",
        fix=repaired,
    ),
    Case(
        "E1032",
        lambda w: [w.set("kube_etcd_data_directory", "/data/etcd"), w.facts["etcd1"].update(unmounted=["/data/etcd"])],
        "etcd1 etcd data",
        "/data/etcd",
        external_etcd,
        fix=repaired,
    ),
    Case(
        "W1033",
        fact(
            "cp2", "kubeadm", {"state": "partial", "role": "control_plane", "data_loss": "has no data", "ca_sha256": CA}
        ),
        "cp2 etcd member",
        "has no data",
        deployed,
        fix="it tells what the run does, and asks for nothing",
    ),
    Case(
        "E1020",
        configured("networking", "podSubnet", "10.200.0.0/16"),
        "kube_pod_subnet",
        "(10.200.0.0/16)",
        deployed,
    ),
    Case(
        "E1021",
        configured("networking", "serviceSubnet", "10.112.0.0/12"),
        "kube_service_subnet",
        "immutable",
        deployed,
    ),
    Case("E1022", value("kube_dns_domain", "other.local"), "kube_dns_domain", "(cluster.local)", deployed),
    Case("E1029", value("kube_node_cidr_mask", 25), "kube_node_cidr_mask", "(24)", deployed),
    Case(
        "W1025",
        configured("imageRepository", "registry.example.com/k8s"),
        "kube_image_repository",
        "imageRepository, registry.example.com/k8s",
        deployed,
        fix=value("kube_image_repository", "registry.example.com/k8s"),
    ),
    Case(
        "E1026",
        value("kube_api_port", 7443),
        "kube_api_port",
        "running API server on cp1",
        deployed,
        fix=value("kube_api_port", 6443),
    ),
    Case(
        "E1028",
        fact("w1", "kubeadm", "cri_socket", "unix:///var/run/cri-dockerd.sock"),
        "w1 container runtime",
        "unix:///run/containerd/containerd.sock",
        deployed,
        fix=repaired,
    ),
    Case(
        "W1027",
        lambda w: next(clusters(w))["nodes"].append(node("w9", "1.37.1")),
        "cluster",
        "not in the inventory: w9",
        deployed,
        fix=(joins("w9"), repaired),
    ),
    Case(
        "W1027",
        lambda w: next(clusters(w))["nodes"].append(node("w9", "1.36.4")),
        "cluster",
        "not in the inventory: w9",
        upgrading,
        fix=(joins("w9", state="complete", role="worker", ca_sha256=CA), repaired),
    ),
]

RIGHT: dict[str, Callable[[], World]] = {
    "containerd's socket under kubeadm's own name for it": lambda: changed(
        deployed, fact("w1", "kubeadm", "cri_socket", "unix:///var/run/containerd/containerd.sock")
    ),
    "a new worker": lambda: changed(deployed, joins("w9")),
    "looking after a cluster whose API is gone": lambda: changed(
        deployed,
        lambda made: [
            cluster.update(api_ready=False, nodes=[], cluster_configuration=None) for cluster in clusters(made)
        ],
        lambda made: setattr(made, "purpose", "maintain"),
    ),
    "the old endpoint kept": lambda: changed(deployed, value("kube_api_endpoint", "10.0.0.100:6443")),
}
