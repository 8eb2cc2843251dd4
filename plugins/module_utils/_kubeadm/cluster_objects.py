# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The API objects that kubeadm init creates, which of them are missing, and which of those have to be restored."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

from .._api.kubectl import Kubectl
from .._api.ownership import kubeadm_addon_owner
from .._core.module import Json
from .drift import CONFIG_MAP_KEYS, KUBEADM_MAP, KUBELET_MAP

#: The phases of kubeadm init that create the objects.
KUBEADM_CONFIG, KUBELET_CONFIG = "upload-config kubeadm", "upload-config kubelet"
BOOTSTRAP_TOKEN = "bootstrap-token"  # noqa: S105 - the name of a phase
COREDNS, KUBE_PROXY = "addon coredns", "addon kube-proxy"
#: The key of each add-on in ClusterConfiguration.
ADDONS = {COREDNS: "dns", KUBE_PROXY: "proxy"}

#: The name of admin.conf's group, and also of the ClusterRoleBinding that authorizes that group.
ADMINS = "kubeadm:cluster-admins"
SYSTEM, PUBLIC = "kube-system", "kube-public"
_RBAC = "rbac.authorization.k8s.io/v1"
_WORKLOADS = ("Deployment", "DaemonSet")
_FORBIDDEN = re.compile(r"\(Forbidden\)| cannot \w+ resource ")


class ClusterObject(NamedTuple):
    """One API object. An `optional` one is needed only for joins, and may have been deleted to harden the cluster."""

    phase: str
    kind: str
    name: str
    namespace: str = ""
    optional: bool = False

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"

    @property
    def is_workload(self) -> bool:
        """Whether this is the Deployment or DaemonSet of an add-on."""
        return self.kind in _WORKLOADS

    @property
    def reference(self) -> dict[str, object]:
        """The minimal manifest that identifies the object to kubectl."""
        version = "apps/v1" if self.is_workload else _RBAC if "Role" in self.kind else "v1"
        metadata = {"name": self.name, **({"namespace": self.namespace} if self.namespace else {})}
        return {"apiVersion": version, "kind": self.kind, "metadata": metadata}


ADMIN_BINDING = ClusterObject("", "ClusterRoleBinding", ADMINS)
KUBEADM_CONFIG_MAP = ClusterObject(KUBEADM_CONFIG, "ConfigMap", KUBEADM_MAP, SYSTEM)
KUBELET_CONFIG_MAP = ClusterObject(KUBELET_CONFIG, "ConfigMap", KUBELET_MAP, SYSTEM)
CLUSTER_INFO = ClusterObject(BOOTSTRAP_TOKEN, "ConfigMap", "cluster-info", PUBLIC)
_PROXY_MAP = ClusterObject(KUBE_PROXY, "ConfigMap", "kube-proxy", SYSTEM)
_PROXY_DAEMON_SET = ClusterObject(KUBE_PROXY, "DaemonSet", "kube-proxy", SYSTEM)

#: In creation order: each workload follows the objects that its pods need.
OBJECTS = (
    KUBEADM_CONFIG_MAP,
    ClusterObject(KUBEADM_CONFIG, "Role", "kubeadm:nodes-kubeadm-config", SYSTEM),
    ClusterObject(KUBEADM_CONFIG, "RoleBinding", "kubeadm:nodes-kubeadm-config", SYSTEM),
    KUBELET_CONFIG_MAP,
    ClusterObject(KUBELET_CONFIG, "Role", "kubeadm:kubelet-config", SYSTEM),
    ClusterObject(KUBELET_CONFIG, "RoleBinding", "kubeadm:kubelet-config", SYSTEM),
    CLUSTER_INFO,
    ClusterObject(BOOTSTRAP_TOKEN, "Role", "kubeadm:bootstrap-signer-clusterinfo", PUBLIC),
    ClusterObject(BOOTSTRAP_TOKEN, "RoleBinding", "kubeadm:bootstrap-signer-clusterinfo", PUBLIC, optional=True),
    ClusterObject(BOOTSTRAP_TOKEN, "ClusterRole", "kubeadm:get-nodes"),
    ClusterObject(BOOTSTRAP_TOKEN, "ClusterRoleBinding", "kubeadm:get-nodes"),
    ClusterObject(BOOTSTRAP_TOKEN, "ClusterRoleBinding", "kubeadm:kubelet-bootstrap"),
    ClusterObject(BOOTSTRAP_TOKEN, "ClusterRoleBinding", "kubeadm:node-autoapprove-bootstrap", optional=True),
    ClusterObject(BOOTSTRAP_TOKEN, "ClusterRoleBinding", "kubeadm:node-autoapprove-certificate-rotation"),
    ClusterObject(KUBE_PROXY, "ServiceAccount", "kube-proxy", SYSTEM),
    ClusterObject(KUBE_PROXY, "ClusterRoleBinding", "kubeadm:node-proxier"),
    ClusterObject(KUBE_PROXY, "Role", "kube-proxy", SYSTEM),
    ClusterObject(KUBE_PROXY, "RoleBinding", "kube-proxy", SYSTEM),
    _PROXY_MAP,
    _PROXY_DAEMON_SET,
    ClusterObject(COREDNS, "ServiceAccount", "coredns", SYSTEM),
    ClusterObject(COREDNS, "ClusterRole", "system:coredns"),
    ClusterObject(COREDNS, "ClusterRoleBinding", "system:coredns"),
    ClusterObject(COREDNS, "ConfigMap", "coredns", SYSTEM),
    ClusterObject(COREDNS, "Service", "kube-dns", SYSTEM),
    ClusterObject(COREDNS, "Deployment", "coredns", SYSTEM),
)


def missing_objects(kubectl: Kubectl) -> list[str]:
    """The objects that do not exist; QuorumError if the query fails.

    If another tool such as Helm manages an add-on's workload, that add-on is skipped: its objects have other names.
    """
    items = kubectl.get_all([one.reference for one in OBJECTS], managed=True)
    by_key = {(item["kind"], item["metadata"].get("namespace", ""), item["metadata"]["name"]): item for item in items}
    present = {one: by_key.get((one.kind, one.namespace, one.name)) for one in OBJECTS}
    external_phases = {
        one.phase for one, item in present.items() if one.is_workload and item and kubeadm_addon_owner(item)
    }
    for one in (KUBEADM_CONFIG_MAP, KUBELET_CONFIG_MAP):
        if not ((present[one] or {}).get("data") or {}).get(CONFIG_MAP_KEYS[one.name]):
            present[one] = None
    return [str(one) for one, item in present.items() if item is None and one.phase not in external_phases]


def addon_workloads(kubectl: Kubectl) -> dict[str, Json]:
    """The existing workloads of CoreDNS and kube-proxy by phase, with their managedFields."""
    workloads = (one for one in OBJECTS if one.is_workload)
    return {
        one.phase: live for one in workloads if (live := kubectl.get(one.kind.lower(), one.name, SYSTEM, managed=True))
    }


def disabled_addon_phases(configuration: Mapping[str, object]) -> list[str]:
    """The phases of the add-ons that this ClusterConfiguration disables."""
    settings = {phase: configuration.get(key) for phase, key in ADDONS.items()}
    return [phase for phase, one in settings.items() if isinstance(one, Mapping) and one.get("disabled") is True]


def to_restore(
    absent: Collection[str], disabled_phases: Collection[str], unmanaged_network: bool, joins: bool = False
) -> list[ClusterObject]:
    """The `absent` objects that the cluster needs. `joins` is true if a node is about to join.

    Deleting both the DaemonSet and the ConfigMap is the usual way to remove kube-proxy for a CNI that replaces it. With
    an unmanaged CNI, kube-proxy is therefore not restored in that case.
    """
    proxy_removed = unmanaged_network and str(_PROXY_DAEMON_SET) in absent and str(_PROXY_MAP) in absent
    skipped_phases = {*disabled_phases, *([KUBE_PROXY] if proxy_removed else [])}
    candidates = [one for one in OBJECTS if str(one) in absent and one.phase not in skipped_phases]
    # A phase creates all of its objects, including the optional ones.
    phases = {one.phase for one in candidates if joins or not one.optional}
    return [one for one in candidates if one.phase in phases]


def is_forbidden(reasons: Iterable[str]) -> bool:
    """Whether one of these errors shows that admin.conf was authenticated but not authorized."""
    return any(map(_FORBIDDEN.search, reasons))
