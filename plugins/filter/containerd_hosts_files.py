# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: containerd_hosts_files
short_description: Generate containerd's hosts.toml files for mirrors and private registries (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Turns registries and their mirrors into the C(hosts.toml) files that containerd reads, one for each registry.
options:
  _input:
    description: A list of mirror URLs for each registry host, in the order in which they are tried.
    type: dict
    required: true
  folder:
    description: containerd's directory for these files.
    type: str
    default: /etc/containerd/certs.d
  logins:
    description: Private registries, from P(quorum.kubernetes.registry_logins#filter).
    type: list
    elements: dict
    default: []
"""

# Returns the files, each with `path` and `content`. Those with credentials or certificates also have `mode`.

from collections.abc import Callable, Mapping, Sequence

from ansible.errors import AnsibleFilterError

from ..module_utils._runtime import registry_mirrors
from ..module_utils._runtime.registry_access import Access


def containerd_hosts_files(
    registries: object, folder: str = "/etc/containerd/certs.d", logins: Sequence[Mapping[str, str]] = ()
) -> list[dict[str, str]]:
    if not isinstance(registries, Mapping) or not all(isinstance(urls, (list, tuple)) for urls in registries.values()):
        raise AnsibleFilterError(
            "quorum.kubernetes.containerd_hosts_files expects a dict that maps registries to URL lists"
        )
    return registry_mirrors.hosts_files(registries, folder, [Access(**login) for login in logins])


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"containerd_hosts_files": containerd_hosts_files}
