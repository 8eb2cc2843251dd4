# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Read the files that kubeadm has written on a host."""

from __future__ import annotations

import re
from dataclasses import dataclass

from .._core import paths
from .._core.disk import Disk
from .._core.errors import QuorumError
from .._etcd import data_guard
from .._host.runtime import CONTAINERD, CRICTL_CONFIG, Runtime, by_socket
from .._pki import kubeconfigs, x509
from . import kubelet_config, pod_manifest
from .host_state import Observed

ETCD_UNITS = tuple(f"{directory}/systemd/system/etcd.service" for directory in ("/etc", "/usr/lib", "/lib"))

_RUNTIME_FLAG = re.compile(r"--container-runtime-endpoint=([^\s\"']+)")
_CRICTL_ENDPOINT = re.compile(r"^runtime-endpoint:\s*[\"']?([^\s\"']+)", re.MULTILINE)
_LOCAL_ETCD = re.compile(r"--etcd-servers=\S*https://(127\.0\.0\.1|\[::1\]):")


@dataclass(frozen=True)
class OnDisk:
    """The contents of kubeadm's files.

    `server` is the API endpoint that the kubelet uses, and `api` the host and port of the local API server.
    """

    observed: Observed
    ca_sha256: str | None = None
    node_name: str = ""
    server: str = ""
    cri_socket: str = ""
    api: tuple[str, str] | None = None
    runtime: Runtime = CONTAINERD


def read(disk: Disk) -> OnDisk:
    """Read this host's files; never raises."""
    kubelet_conf = disk.read(paths.KUBELET_CONF)
    api_manifest = disk.read(paths.API_SERVER_MANIFEST)
    retired = disk.read(data_guard.RETIRED_MANIFEST)
    etcd_manifest = disk.read(data_guard.MANIFEST) or retired
    # The path of the rotated client certificate depends on the kubelet's --cert-dir.
    certificate = kubeconfigs.certificate_path(kubelet_conf) or paths.KUBELET_CERTIFICATE
    files = {path for path in paths.ALL_FILES if disk.has_content(path)}
    files.discard(paths.KUBELET_CERTIFICATE)
    if disk.has_content(certificate):
        files.add(paths.KUBELET_CERTIFICATE)
    observed = Observed(
        files=frozenset(files),
        manifests=tuple(dict.fromkeys([*disk.names(paths.MANIFESTS), *[paths.ETCD_MANIFEST] * bool(retired)])),
        kubelet_conf_embedded=bool(kubeconfigs.certificate_data(kubelet_conf)),
        rotates_certificates=kubelet_config.read(disk).rotate_certificates,
        local_etcd=bool(_LOCAL_ETCD.search(api_manifest)) if "--etcd-servers=" in api_manifest else True,
        # Without an etcd manifest, data on a host with etcd.service belongs to external etcd and is ignored.
        etcd_data=data_guard.has_data(disk, etcd_manifest)
        and (bool(etcd_manifest) or not any(map(disk.exists, ETCD_UNITS))),
        data_loss=data_guard.data_problem(disk, etcd_manifest) if etcd_manifest else "",
    )
    return OnDisk(
        observed=observed,
        ca_sha256=ca_hash(disk.read(paths.CA_CERTIFICATE)),
        node_name=node_name(kubelet_conf, disk.read(certificate)),
        server=kubeconfigs.server(kubelet_conf),
        cri_socket=cri_socket(disk),
        api=pod_manifest.api_address(api_manifest),
        runtime=runtime(disk),
    )


def ca_hash(pem: str) -> str | None:
    """The hash of the host's CA for kubeadm join, None if there is no CA."""
    try:
        return x509.ca_cert_hash(pem)
    except QuorumError:
        return None


def node_name(kubelet_conf: str, certificate: str) -> str:
    """The kubelet's node name: from its certificate, or else from the context in kubelet.conf."""
    try:
        name = x509.node_name(certificate)
    except QuorumError:
        name = ""
    return name or kubeconfigs.node_name(kubelet_conf)


def cri_socket(disk: Disk) -> str:
    """The socket of the kubelet's container runtime. The file that sets it depends on the kubeadm version."""
    flag = _RUNTIME_FLAG.search(disk.read(paths.KUBELET_FLAGS))
    instance, shared = kubelet_config.read(disk, paths.KUBELET_INSTANCE_CONFIG), kubelet_config.read(disk)
    return flag[1] if flag else instance.runtime_endpoint or shared.runtime_endpoint


def runtime(disk: Disk) -> Runtime:
    """The runtime that has this host's pods: the kubelet's, or crictl's before a join and during a reset."""
    return by_socket(cri_socket(disk) or "".join(_CRICTL_ENDPOINT.findall(disk.read(CRICTL_CONFIG))))
