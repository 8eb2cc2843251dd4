# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: registry_logins
short_description: Encode the credentials and certificates of private registries (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Converts C(kube_registries) for P(quorum.kubernetes.containerd_hosts_files#filter) and
    M(quorum.kubernetes.host_setup). The result contains secrets.
options:
  _input:
    description: C(username), C(password), C(ca), C(client_cert) and C(client_key) for each registry host.
    type: dict
    required: true
"""

# Returns the registries, each with `name`, `auth`, `ca` and `client`.

from collections.abc import Callable, Mapping
from dataclasses import asdict

from ansible.errors import AnsibleFilterError

from ..module_utils._runtime import registry_access


def registry_logins(registries: object) -> list[dict[str, str]]:
    if not isinstance(registries, Mapping) or not all(isinstance(entry, Mapping) for entry in registries.values()):
        raise AnsibleFilterError("quorum.kubernetes.registry_logins expects a dict that maps registries to dicts")
    return [asdict(access) for access in registry_access.parse(registries)]


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"registry_logins": registry_logins}
