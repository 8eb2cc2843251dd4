#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Module quorum.kubernetes.kubeadm_repair."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_repair
short_description: Restore API objects that kubeadm installed and that were deleted
version_added: 0.1.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane. Restores CoreDNS, kube-proxy, the ConfigMaps C(kubeadm-config), C(kubelet-config) and
    C(cluster-info), and their RBAC objects, with the phases of C(kubeadm init).
  - Of CoreDNS and kube-proxy only the missing objects are created, so a customised Corefile or Deployment stays.
    ConfigMaps that exist keep their settings. The RBAC objects for joins that belong to the same phase as a missing one
    are reset to kubeadm's defaults.
  - C(kubelet-config) is restored from this host's kubelet. C(kubeadm-config) is restored from O(documents), with the
    version, endpoint, subnets and external etcd that this control plane runs with.
  - If the API server refuses C(admin.conf), the ClusterRoleBinding C(kubeadm:cluster-admins) is created with
    C(super-admin.conf), or else with a client certificate that the cluster's CA signs for ten minutes.
options:
  documents:
    description:
      - kubeadm's documents, as P(quorum.kubernetes.kubeadm_documents#filter) makes them for C(init).
      - An add-on that C(dns.disabled) or C(proxy.disabled) turns off is not restored.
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
        nodes stay turned off, unless another object of the phase C(bootstrap-token) is missing.
    type: bool
    default: false
attributes:
  check_mode:
    support: full
    description: Says what would be restored. If the API server refuses C(admin.conf), that is only the binding.
  diff_mode:
    support: full
    description: Names each object.
"""

EXAMPLES = r"""
- name: Restore what was deleted
  quorum.kubernetes.kubeadm_repair:
    documents: "{{ settings | quorum.kubernetes.kubeadm_documents(kind='init') }}"
"""

RETURN = r"""
restored:
  description: The objects that were restored, or would be.
  returned: success
  type: list
  elements: str
  sample: ["Deployment kube-system/coredns"]
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.disk import Disk
from ..module_utils.core.module import Json, changed, finish
from ..module_utils.core.runner import Runner, SubprocessRunner
from ..module_utils.kubeadm import cluster_objects, drift
from ..module_utils.kubeadm.cluster_objects import ADMIN_BINDING
from ..module_utils.kubeadm.repair import Repair


def run(params: Json, check_mode: bool, runner: Runner, disk: Disk) -> Json:
    """Restore what is missing and return the module's result."""
    wanted = drift.of_documents(params["documents"])
    repair = Repair(runner, disk, wanted)
    found = [ADMIN_BINDING] if repair.is_locked_out() else []
    if found and not check_mode:
        repair.restore_access()
    if not (found and check_mode):
        turned_off = cluster_objects.disabled(wanted.cluster)
        others = cluster_objects.to_restore(repair.missing(), turned_off, params["unmanaged_network"], params["joins"])
        if others and not check_mode:
            repair.restore(others)
        found += others
    names = [str(one) for one in found]
    return {**changed(names), "restored": names}


def main() -> None:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "documents": {"type": "list", "elements": "dict", "required": True},
            "unmanaged_network": {"type": "bool", "default": False},
            "joins": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
