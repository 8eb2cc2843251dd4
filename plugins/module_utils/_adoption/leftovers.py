# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes what nothing uses after the adoption: kubespray's etcd keys, join secrets, scripts and timer."""

from __future__ import annotations

import os
import posixpath

from .._core import paths
from . import layout
from .machine import Machine

_KUBEADM_INPUT = ("config.yaml", "images.yaml", "controlplane.yaml", "client.conf", "cert-controlplane.conf")
_PATHS = (
    layout.ETCD_PKI,
    f"{posixpath.dirname(layout.ETCD_PKI)}/openssl.conf",
    *(f"{layout.BINARIES}/{name}" for name in ("etcdctl.sh", "etcd-scripts", "k8s-certs-renew.sh")),
    *(f"{layout.UNITS}/{name}" for name in (layout.RENEWAL_TIMER, "k8s-certs-renew.service")),
)
# kubespray makes each host trust etcd's CA for all TLS connections. The command rebuilds the trust store.
_TRUST_ANCHORS = {
    "/usr/local/share/ca-certificates": ("update-ca-certificates", "--fresh"),
    "/etc/pki/ca-trust/source/anchors": ("update-ca-trust", "extract"),
}
# These belong to the user kube, who could gain root through them.
_DIRECTORIES = (paths.KUBERNETES, paths.MANIFESTS, paths.PKI, "/etc/cni", "/etc/cni/net.d", "/opt/cni", "/opt/cni/bin")


def remove(machine: Machine) -> None:
    disk = machine.disk
    for path in _PATHS:
        disk.clear(path)
    if disk.exists(paths.manifest("etcd")):
        disk.remove(layout.ETCD_BINARY)
    for name in _KUBEADM_INPUT:  # the prefix includes Ansible's backup copies
        disk.empty(paths.KUBERNETES, f"kubeadm-{name}")
    for directory in filter(disk.exists, _TRUST_ANCHORS):
        disk.remove(f"{directory}/etcd-ca.crt")
        machine.run(*_TRUST_ANCHORS[directory])
    for directory in filter(disk.exists, _DIRECTORIES):
        os.chown(disk.path(directory), 0, 0)
    machine.run("systemctl", "daemon-reload")
    disk.remove_if_empty(posixpath.dirname(layout.ETCD_PKI))
    disk.clear(layout.STATE)
    disk.remove_if_empty(posixpath.dirname(layout.STATE))
