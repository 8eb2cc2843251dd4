# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: upgrade_path
short_description: List the upgrade steps between two Kubernetes versions (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Kubernetes is upgraded one minor version at a time. Lists the minor versions in between, and the target last.
  - The list is empty if the cluster has the target version already. A downgrade is an error.
options:
  _input:
    description: The version of the cluster, such as C(1.35.4).
    type: str
    required: true
  target:
    description: The target version.
    type: str
    required: true
"""

# Returns the versions in order.

from collections.abc import Callable

from ansible.errors import AnsibleFilterError

from ..module_utils._core import versions


def upgrade_path(current: object, target: object) -> list[str]:
    parsed = []
    for text in (current, target):
        version = versions.parse(text) if isinstance(text, str) else None
        if version is None:
            raise AnsibleFilterError(f"quorum.kubernetes.upgrade_path expects versions such as 1.37.1, got {text!r}")
        parsed.append(version)
    try:
        return versions.upgrade_path(*parsed)
    except ValueError as error:
        raise AnsibleFilterError(f"quorum.kubernetes.upgrade_path: {error}") from error


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"upgrade_path": upgrade_path}
