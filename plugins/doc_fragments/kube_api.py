# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options of the modules that use the Kubernetes API."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  kubeconfig:
    description: Path of the admin kubeconfig on the host.
    type: path
    default: /etc/kubernetes/admin.conf
"""

    EVICTION = r"""
options:
  empty_dir:
    description: Whether to evict pods with emptyDir volumes, whose data is then lost.
    type: bool
    default: true
  unmanaged:
    description: Whether to evict pods that have no controller to recreate them.
    type: bool
    default: false
"""
