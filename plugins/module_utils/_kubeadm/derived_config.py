# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reconstruct the immutable ClusterConfiguration settings from the files on a control plane.

This is the fallback when the ConfigMap kubeadm-config is missing or cannot be read.
"""

from __future__ import annotations

import re

from .._core import paths
from .._core.disk import Disk
from .._core.module import Json
from .._etcd import client as etcd_client
from .._pki import kubeconfigs
from . import kubelet_config, pod_manifest, trial

_IMAGE = re.compile(r"(\S+)/kube-apiserver:(v[^@]+)")
_CONTEXT = re.compile(r"^current-context: kubernetes-admin@(\S+)", re.MULTILINE)
_MASK = "node-cidr-mask-size"


def read(disk: Disk) -> Json:
    """A partial ClusterConfiguration. Settings that are not in the files are omitted."""
    manifest = disk.read(paths.API_SERVER_MANIFEST)
    api_server = pod_manifest.flags(manifest)
    controller = pod_manifest.flags(disk.read(paths.manifest("kube-controller-manager")))
    image = next(filter(None, map(_IMAGE.match, pod_manifest.images(manifest))), None)
    networking = {
        "podSubnet": controller.get("cluster-cidr"),
        "serviceSubnet": api_server.get("service-cluster-ip-range"),
        "dnsDomain": kubelet_config.read(disk).cluster_domain,
    }
    masks = [{"name": name, "value": value} for name, value in controller.items() if name.startswith(_MASK)]
    etcd = disk.read(paths.manifest("etcd"))
    return _without_empty(
        {
            "imageRepository": image and image[1],
            # kubeadm writes the + of a version as _ in the tag.
            "kubernetesVersion": _emulated_version(disk, api_server) or (image and image[2].replace("_", "+")),
            "clusterName": controller.get("cluster-name"),
            kubeconfigs.ENDPOINT: kubeconfigs.server(disk.read(paths.ADMIN_CONF)).partition("://")[2],
            "networking": _without_empty(networking),
            "controllerManager": masks and {"extraArgs": masks},
            "etcd": _local_etcd(etcd) if etcd else _external_etcd(manifest),
        }
    )


def cluster_names(disk: Disk) -> list[str]:
    """The cluster's name in this control plane's files. There are two if an extra argument overrides the flag."""
    flag = pod_manifest.flags(disk.read(paths.manifest("kube-controller-manager"))).get("cluster-name")
    return list(dict.fromkeys(filter(None, [*_CONTEXT.findall(disk.read(paths.ADMIN_CONF)), flag])))


def _emulated_version(disk: Disk, flags: dict[str, str]) -> str:
    """The cluster's version if the API server is in an upgrade trial, which gives it a newer image."""
    record = trial.read(disk) if trial.FLAG in flags else None
    return "v" + (record.previous or f"{record.emulated}.0") if record else ""


def _local_etcd(manifest: str) -> Json:
    tag = pod_manifest.first_image(manifest).partition("@")[0].rpartition("/")[2].partition(":")[2]
    return {"local": {"imageTag": tag}} if tag else {}


def _external_etcd(manifest: str) -> Json:
    connection = etcd_client.api_server_connection(manifest)
    if connection is None:
        return {}
    flags = pod_manifest.flags(manifest)
    files = {f"{name}File": flags.get(f"etcd-{name}file") for name in ("ca", "cert", "key")}
    return {"external": {"endpoints": connection[0], **files}}


def _without_empty(settings: Json) -> Json:
    return {name: value for name, value in settings.items() if value}
