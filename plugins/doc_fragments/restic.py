# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option of the modules that use a restic repository."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  repository:
    description:
      - A restic repository, as JSON text. The key C(url) has the value of C(kube_backup_repository). The keys
        C(password), C(environment), C(ca_cert), C(ssh_key), C(known_hosts) and C(keep) have the values of
        C(kube_backup_repository_KEY).
      - It is text, because Ansible would mask every value of a secret dictionary wherever it occurs in the result.
    type: str
    default: ""
"""
