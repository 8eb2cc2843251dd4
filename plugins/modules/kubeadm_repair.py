#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_repair
short_description: Restore deleted API objects that kubeadm installed (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane. Restores CoreDNS, kube-proxy, the ConfigMaps C(kubeadm-config), C(kubelet-config) and
    C(cluster-info), and their RBAC objects, with the phases of C(kubeadm init).
  - For CoreDNS and kube-proxy only the missing objects are created, so a customized Corefile or Deployment is
    preserved. Existing ConfigMaps keep their settings. If an RBAC object for joins is missing, the others of the same
    kubeadm phase are reset to their defaults.
  - C(kubelet-config) is restored from this host's kubelet configuration. C(kubeadm-config) is restored from
    O(documents), with this control plane's current version, endpoint, subnets and external etcd.
  - If C(admin.conf) is not authorized, the ClusterRoleBinding C(kubeadm:cluster-admins) is created with
    C(super-admin.conf), or else with a ten-minute client certificate signed by the cluster's CA.
options:
  documents:
    description:
      - The kubeadm configuration from P(quorum.kubernetes.kubeadm_documents#filter) with C(kind=init).
      - An add-on that is disabled with C(dns.disabled) or C(proxy.disabled) is not restored.
    type: list
    elements: dict
    required: true
  unmanaged_network:
    description:
      - Whether the CNI may replace kube-proxy. Then kube-proxy is not restored if both its DaemonSet and its ConfigMap
        are missing.
    type: bool
    default: false
  joins:
    description:
      - Whether a node is about to join. Otherwise anonymous access to C(cluster-info) and automatic approval of new
        nodes stay disabled, unless another object of the C(bootstrap-token) phase is missing.
    type: bool
    default: false
  version:
    description:
      - Update C(kubeadm-config) after a restore has rolled it back. It gets this Kubernetes version, and those flags,
        volumes and SANs of O(documents) that this control plane already runs with.
    type: str
    default: ""
  upgrade_addons:
    description: Whether to upgrade CoreDNS and kube-proxy to O(version). All control planes must run that version.
    type: bool
    default: false
attributes:
  check_mode:
    support: full
    description: Reports what would be restored. If C(admin.conf) is unauthorized, reports only the ClusterRoleBinding.
  diff_mode:
    support: full
    description: Lists the restored objects.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `restored`: the objects that were restored.

from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._kubeadm import cluster_objects, drift
from ..module_utils._kubeadm.cluster_objects import ADMIN_BINDING
from ..module_utils._kubeadm.documents import Document
from ..module_utils._lifecycle.repair import Repair


class Params(TypedDict):
    documents: list[Document]
    unmanaged_network: bool
    joins: bool
    version: str
    upgrade_addons: bool


def run(params: Params, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    desired = drift.desired_configuration(params["documents"])
    repair = Repair(runner, disk, desired)
    restored = [ADMIN_BINDING] if repair.is_locked_out() else []
    if restored and not check_mode:
        repair.restore_access()
    if not (restored and check_mode):
        if params["version"] and repair.refresh(params["version"], params["upgrade_addons"], check_mode):
            restored.append(cluster_objects.KUBEADM_CONFIG_MAP)
        disabled = cluster_objects.disabled_addon_phases(desired.cluster)
        missing = cluster_objects.to_restore(repair.missing(), disabled, params["unmanaged_network"], params["joins"])
        if missing and not check_mode:
            repair.restore(missing)
        restored += missing
    names = [str(ref) for ref in restored]
    return {**changed(names), "restored": names}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "documents": {"type": "list", "elements": "dict", "required": True},
            "unmanaged_network": {"type": "bool", "default": False},
            "joins": {"type": "bool", "default": False},
            "version": {"type": "str", "default": ""},
            "upgrade_addons": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
