# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Where kubeadm, the kubelet and this collection keep their files on a host."""

from __future__ import annotations

KUBERNETES = "/etc/kubernetes"
PKI = f"{KUBERNETES}/pki"
KUBEADM_SCRATCH = f"{KUBERNETES}/tmp"  # noqa: S108 - kubeadm's directory, not /tmp
KUBELET_CHECKPOINT = f"{KUBEADM_SCRATCH}/quorum-kubelet.json"
LAST_SETUP = "/run/quorum/host-setup.json"
KUBEADM_COPY_PREFIX = "kubeadm-backup-etcd-"  # the copies of the etcd data that kubeadm upgrade leaves
MANIFESTS = f"{KUBERNETES}/manifests"
ETCD_DATA = "/var/lib/etcd"
KUBELET = "/var/lib/kubelet"
STACKED_ETCD_PKI = f"{PKI}/etcd"
# External etcd's files are outside /etc/kubernetes, because kubeadm reset empties that directory.
# On a control plane, this directory holds the API server's etcd client certificate.
EXTERNAL_ETCD = "/etc/etcd"
EXTERNAL_ETCD_PKI = f"{EXTERNAL_ETCD}/pki"

KUBELET_CONF = f"{KUBERNETES}/kubelet.conf"
BOOTSTRAP_CONF = f"{KUBERNETES}/bootstrap-kubelet.conf"
ADMIN_CONF = f"{KUBERNETES}/admin.conf"
KUBELET_CONFIG = f"{KUBELET}/config.yaml"
KUBELET_FLAGS = f"{KUBELET}/kubeadm-flags.env"
KUBELET_INSTANCE_CONFIG = f"{KUBELET}/instance-config.yaml"
KUBELET_CERTIFICATE = f"{KUBELET}/pki/kubelet-client-current.pem"
CA_CERTIFICATE = f"{PKI}/ca.crt"
# The directory exists during a key rotation. The file has the certificates of all CAs that were replaced.
ROTATION = f"{PKI}/rotation"
ROTATION_JOURNAL = f"{ROTATION}/journal.json"
RETIRED_AUTHORITIES = f"{PKI}/retired-authorities.crt"
REVIVED_KEYS = f"{PKI}/revived-keys"  # fingerprints of rotated keys that a restore has brought back

# The directory of generated API server files, and the file with the fingerprints of all managed control plane files.
MANAGED_FILES = f"{KUBERNETES}/quorum"
AUTHENTICATION_CONFIG = f"{MANAGED_FILES}/authentication.json"
FILE_INDEX = f"{MANAGED_FILES}/files.json"

SNAPSHOT_TIMER = "/etc/systemd/system/quorum-etcd-snapshot.timer"
KUBELET_PERMISSIONS = "/etc/systemd/system/kubelet.service.d/file-permissions.conf"
KUBELET_MOUNTS = "/etc/systemd/system/kubelet.service.d/data-disks.conf"
CONTAINERD_SWAP = "/var/lib/quorum/containerd-swap"  # exists while an unmanaged containerd is being replaced
CONTAINERD_MOUNTS = "/etc/systemd/system/containerd.service.d/data-disks.conf"
TOOLS = "/usr/local/lib/quorum-tools"
RENEWAL_UNIT = "quorum-renew-certs"
RENEWAL_TIMER = f"/etc/systemd/system/{RENEWAL_UNIT}.timer"
ETCD_CHECKPOINT_NAME = "checkpoint.json"  # beside the settings of an external member
HOST_CHECKPOINT = "/var/lib/quorum/host-checkpoint.json"
PATCH_PROGRESS = "/var/lib/quorum/patch-progress.json"
ADOPTION_UNFINISHED = "/var/lib/quorum/adoption/unfinished"
RESTORE_UNFINISHED = "/var/lib/quorum/restore-unfinished"
REVOKED_LOCKS = "/var/lib/quorum/revoked-locks"
RUN_HISTORY = "/var/lib/quorum/runs.json"
JOIN_HOOK_PENDING = "/var/lib/quorum-after-join.pending"
BUNDLE_STORE = "/var/lib/quorum-bundle"
BUNDLE_BLOBS = f"{BUNDLE_STORE}/blobs"
BUNDLE_CATALOG = f"{BUNDLE_STORE}/catalog.json"

API_SERVER = "kube-apiserver"
COMPONENTS = (API_SERVER, "kube-controller-manager", "kube-scheduler")
ETCD_MANIFEST = "etcd.yaml"
API_SERVER_MANIFEST = f"{MANIFESTS}/{API_SERVER}.yaml"
COMPONENT_MANIFESTS = tuple(f"{name}.yaml" for name in COMPONENTS)
KUBEADM_MANIFESTS = (*COMPONENT_MANIFESTS, ETCD_MANIFEST)

CONTROL_PLANE_CONFS = tuple(f"{KUBERNETES}/{name}.conf" for name in ("admin", "controller-manager", "scheduler"))
SUPER_ADMIN_CONF = f"{KUBERNETES}/super-admin.conf"
KUBECONFIGS = (*CONTROL_PLANE_CONFS, SUPER_ADMIN_CONF, KUBELET_CONF)

# CA keys are not listed, because a cluster may keep them elsewhere ("external CA" in kubeadm's documentation).
WORKER_FILES = (KUBELET_CONF, CA_CERTIFICATE, KUBELET_CONFIG, KUBELET_CERTIFICATE)
# Leaf certificates, which kubeadm can regenerate from its CAs at any time.
LEAF_CERTIFICATES = ("apiserver", "apiserver-kubelet-client", "front-proxy-client")
LOCAL_ETCD_LEAF_CERTIFICATES = ("apiserver-etcd-client", "etcd/server", "etcd/peer", "etcd/healthcheck-client")
CONTROL_PLANE_FILES = (
    *WORKER_FILES,
    *CONTROL_PLANE_CONFS,
    *(f"{PKI}/{name}{suffix}" for name in LEAF_CERTIFICATES for suffix in (".crt", ".key")),
    *(f"{PKI}/{name}" for name in ("front-proxy-ca.crt", "sa.key", "sa.pub")),
)
LOCAL_ETCD_FILES = (
    f"{STACKED_ETCD_PKI}/ca.crt",
    *(f"{PKI}/{name}{suffix}" for name in LOCAL_ETCD_LEAF_CERTIFICATES for suffix in (".crt", ".key")),
)
ALL_FILES = tuple(
    dict.fromkeys(
        [
            *CONTROL_PLANE_FILES,
            *LOCAL_ETCD_FILES,
            BOOTSTRAP_CONF,
            SUPER_ADMIN_CONF,
            KUBELET_FLAGS,
            *(f"{PKI}/{name}.key" for name in ("ca", "front-proxy-ca", "etcd/ca")),
        ]
    )
)


def manifest(component: str) -> str:
    """The path of a static pod's manifest."""
    return f"{MANIFESTS}/{component}.yaml"
