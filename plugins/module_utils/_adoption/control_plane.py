# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Gives the control plane kubeadm's paths and its new connection to etcd, and stores that configuration."""

from __future__ import annotations

from .._core import paths
from .._kubeadm import drift
from . import layout
from .machine import Machine


def regenerate(machine: Machine, desired: drift.Configuration) -> list[str]:
    """Replace the manifests that are still kubespray's, each with its own rollback. Return the components' names."""
    differing = drift.host_changes(machine.kubeadm.running(), drift.Configuration(), desired)
    names = [
        name for name in paths.COMPONENTS if name in differing or layout.PKI in machine.disk.read(paths.manifest(name))
    ]
    for name in names:
        machine.kubeadm.change(name, desired)
    return names


def store(machine: Machine, desired: drift.Configuration) -> None:
    """Replace kubeadm's ConfigMaps. With the new endpoint in them, cluster.yml moves everything else there."""
    for name in (drift.KUBELET_MAP, drift.KUBEADM_MAP):
        machine.kubeadm.change(name, desired)
