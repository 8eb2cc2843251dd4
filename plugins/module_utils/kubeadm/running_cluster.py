# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The settings of ClusterConfiguration that cluster.yml does not change, from the files of a control plane.

They stand in for the ConfigMap kubeadm-config while that is deleted or cannot be read.
"""

from __future__ import annotations

import re

from ..core import paths
from ..core.disk import Disk
from ..core.module import Json
from ..etcd import client as etcd_client
from . import kubeconfigs

_FLAG = re.compile(r"^\s*- [\"']?--([\w-]+)=([^\s\"']+)", re.MULTILINE)
_IMAGE = re.compile(r"^[ -]*image: [\"']?(\S+)/kube-apiserver:(v[^\s\"'@]+)", re.MULTILINE)
_DOMAIN = re.compile(r"^clusterDomain: [\"']?([\w.-]+)", re.MULTILINE)
_MASK = "node-cidr-mask-size"


def read(disk: Disk) -> Json:
    """A partial ClusterConfiguration. What the files do not tell is left out."""
    manifest = disk.read(paths.API_SERVER_MANIFEST)
    api_server = dict(_FLAG.findall(manifest))
    controller = dict(_FLAG.findall(disk.read(paths.manifest("kube-controller-manager"))))
    image, domain = _IMAGE.search(manifest), _DOMAIN.search(disk.read(paths.KUBELET_CONFIG))
    networking = {
        "podSubnet": controller.get("cluster-cidr"),
        "serviceSubnet": api_server.get("service-cluster-ip-range"),
        "dnsDomain": domain and domain[1],
    }
    masks = [{"name": name, "value": value} for name, value in controller.items() if name.startswith(_MASK)]
    return _known(
        {
            "imageRepository": image and image[1],
            # kubeadm writes the + of a version as _ in the tag.
            "kubernetesVersion": image and image[2].replace("_", "+"),
            "clusterName": controller.get("cluster-name"),
            kubeconfigs.ENDPOINT: kubeconfigs.server(disk.read(paths.ADMIN_CONF)).partition("://")[2],
            "networking": _known(networking),
            "controllerManager": masks and {"extraArgs": masks},
            "etcd": None if disk.filled(paths.manifest("etcd")) else _external_etcd(manifest),
        }
    )


def _external_etcd(manifest: str) -> Json:
    connection = etcd_client.api_server_connection(manifest)
    if connection is None:
        return {}
    flags = dict(_FLAG.findall(manifest))
    files = {f"{name}File": flags.get(f"etcd-{name}file") for name in ("ca", "cert", "key")}
    return {"external": {"endpoints": connection[0], **files}}


def _known(settings: Json) -> Json:
    return {name: value for name, value in settings.items() if value}
