# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option of the modules that use a restic repository."""


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  repository:
    description:
      - The settings of a restic repository, as a JSON string. C(url) corresponds to C(kube_backup_repository). The keys
        C(password), C(environment), C(ca_cert), C(ssh_key), C(known_hosts) and C(keep) correspond to the variables
        C(kube_backup_repository_KEY).
      - The option is a string because Ansible would mask each value of a C(no_log) dictionary throughout the result.
    type: str
    default: ""
"""
