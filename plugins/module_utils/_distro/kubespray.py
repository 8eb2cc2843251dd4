# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognize a host that kubespray manages, and locate the files that it keeps in other places than kubeadm."""

from __future__ import annotations

import os
import re

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from . import os_family
from .package_manager import HEADER

MANAGED, ADOPTING = "managed", "adopting"

KUBELET_ENVIRONMENT = f"{paths.KUBERNETES}/kubelet.env"
KUBELET_CONFIG = f"{paths.KUBERNETES}/kubelet-config.yaml"
KUBELET_UNIT = "/etc/systemd/system/kubelet.service"
ETCD_ENVIRONMENT = "/etc/etcd.env"
ETCD_UNIT = "/etc/systemd/system/etcd.service"
ETCD_PKI = "/etc/ssl/etcd/ssl"
NGINX_PROXY = "nginx-proxy.yml"
#: The kubeadm package's drop-in, which replaces the kubelet's command line.
KUBEADM_DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf"

_READS_ENVIRONMENT = re.compile(rf"^EnvironmentFile=-?{re.escape(ETCD_ENVIRONMENT)}\s*$", re.MULTILINE)


def state(disk: Disk) -> str:
    """MANAGED, ADOPTING, or "" for a host that is not kubespray's."""
    if disk.exists(paths.ADOPTION_UNFINISHED):
        return ADOPTING
    return MANAGED if runs_kubelet(disk) or runs_etcd(disk) else ""


def runs_kubelet(disk: Disk) -> bool:
    """Whether the kubelet runs from kubespray's files. They are leftovers on a node that cluster.yml has taken over."""
    if not (disk.exists(KUBELET_ENVIRONMENT) and disk.exists(KUBELET_UNIT)):
        return False
    repository = disk.read(os_family.of_host(disk).repository_file("kubernetes"))
    return not (disk.exists(KUBEADM_DROP_IN) and HEADER in repository.splitlines())


def runs_etcd(disk: Disk) -> bool:
    return disk.exists(ETCD_ENVIRONMENT) and bool(_READS_ENVIRONMENT.search(disk.read(ETCD_UNIT)))


def kubelet_config_path(disk: Disk) -> str:
    """The configuration file that the kubelet reads. On kubespray's nodes, kubeadm's file exists but is unused."""
    return KUBELET_CONFIG if runs_kubelet(disk) and disk.exists(KUBELET_CONFIG) else paths.KUBELET_CONFIG


def in_pki(disk: Disk, path: str) -> str:
    """The path of a file in kubespray's certificate directory through the link pki, which a restored host has."""
    linked = re.sub(f"^{paths.KUBERNETES}/ssl/", f"{paths.PKI}/", path)
    return linked if state(disk) and os.path.realpath(disk.path(linked)) == os.path.realpath(disk.path(path)) else path


def etcd_ca(disk: Disk, directory: str) -> dict[str, str]:
    """The content of kubespray's etcd CA, by the paths that it would have in `directory`.

    Empty if this host lacks the key, or if `directory` already has one.
    """
    files = {f"{directory}/ca.crt": "ca.pem", f"{directory}/ca.key": "ca-key.pem"}
    if not state(disk) or all(map(disk.has_content, files)):
        return {}
    texts = {path: disk.read(f"{ETCD_PKI}/{name}") for path, name in files.items()}
    return texts if all(texts.values()) else {}


def refuse_backup_from_before_adoption(disk: Disk, configuration: str) -> None:
    """Raise QuorumError if a backup's kubeadm configuration has kubespray's etcd, but this control plane does not."""
    manifest = disk.read(paths.API_SERVER_MANIFEST)
    if ETCD_PKI in configuration and manifest and ETCD_PKI not in manifest:
        problem = "the backup is from before the adoption, and its kubeadm-config does not fit this control plane"
        fix = "use a later backup, or run reset.yml -e kube_reset_keep_snapshots=true and restore onto the empty hosts"
        raise QuorumError("E2973", problem, fix)
