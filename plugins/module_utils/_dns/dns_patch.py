# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Preserves CoreDNS's resources and Corefile during `kubeadm upgrade`, which replaces the whole Deployment.

The patch is derived from the cluster, so it does not matter which control plane upgrades the add-ons.
"""

from __future__ import annotations

import json
import os

from .._api.health import COREDNS
from .._api.kubectl import Kubectl
from .._core.disk import Disk
from .._drain.dns_budget import NAMESPACE
from .._etcd.data_guard import PATCHES
from . import coredns, corefile

_TARGET = "corednsdeployment"
PATH = f"{PATCHES}/{_TARGET}-quorum+strategic.json"


def write(kubectl: Kubectl, disk: Disk) -> None:
    """Write the patch, unless the resources are kubeadm's, or an administrator's patch sets them."""
    disk.remove(PATH)
    if any("resources" in disk.read(f"{PATCHES}/{name}") for name in disk.names(PATCHES) if name.startswith(_TARGET)):
        return
    deployment = kubectl.workload("deployment", COREDNS, NAMESPACE)
    resources = coredns.resources_of(deployment) if deployment else ""
    if resources and coredns.fingerprint(coredns.RESOURCES, resources) != coredns.DEFAULT:
        os.makedirs(disk.path(PATCHES), exist_ok=True)
        with open(disk.path(PATH), "w") as stream:
            json.dump(coredns.deployment_patch({coredns.RESOURCES: resources}), stream)


def protect_corefile(kubectl: Kubectl) -> None:
    """Make kubeadm keep an edited Corefile. The change stays, so an interrupted run has nothing to put back."""
    text = ((kubectl.config_map(COREDNS, NAMESPACE) or {}).get("data") or {}).get(coredns.COREFILE, "")
    if (protected := corefile.protected(text)) != text:
        kubectl.patch("configmap", COREDNS, {"data": {coredns.COREFILE: protected}}, NAMESPACE)
