# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options of the modules that run kubeadm init, join or upgrade."""


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  ignore_preflight_errors:
    description: Names of kubeadm preflight checks whose errors are shown as warnings.
    type: list
    elements: str
    default: []
"""
