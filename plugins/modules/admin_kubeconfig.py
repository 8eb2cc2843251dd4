# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: admin_kubeconfig
short_description: Fetch the admin kubeconfig to the controller (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Copies C(/etc/kubernetes/admin.conf) from a control plane to a file on the controller, with mode 0600.
  - The task result never contains the file's content.
  - The file is added to the C(.gitignore) in its directory. If git tracks it, or if it belongs to another cluster, it
    is left alone with a warning. That of an earlier cluster at the same endpoint is kept under another name.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  path:
    description: The file on the controller. A missing directory is created.
    type: path
    required: true
  state:
    description: V(absent) deletes the file if its CA is in O(related_ca_hashes), and does not connect to the host.
    type: str
    choices: [present, absent]
    default: present
  server:
    description: The API endpoint to write into the copy, as C(host:port). Required with O(state=present).
    type: str
  related_ca_hashes:
    description: Hashes of the cluster's current and retired CAs.
    type: list
    elements: str
    default: []
  identity:
    description:
      - Identifies the host's kubeconfig. Pass the C(cluster.admin) value from M(quorum.kubernetes.kubeadm_info).
      - If the local copy is up to date, the task is skipped without connecting to the host.
    type: str
    default: ''
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `exists`: whether the file gives access to this cluster. Outside check mode, the host must have `admin.conf`.
