# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: etcd_initial_cluster
short_description: Format a list of etcd members as the value of --initial-cluster (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Turns a list of members into C(name=https://address:2380,...), in the order given.
options:
  _input:
    description: The members, each with C(name) and either C(peer_url) or C(address).
    type: list
    elements: dict
    required: true
"""

# Returns the members, comma separated.

from collections.abc import Callable

from ansible.errors import AnsibleFilterError

from ..module_utils._core.errors import QuorumError
from ..module_utils._etcd.bootstrap import initial_cluster


def etcd_initial_cluster(members: object) -> str:
    if not isinstance(members, (list, tuple)) or not all(isinstance(member, dict) for member in members):
        raise AnsibleFilterError("quorum.kubernetes.etcd_initial_cluster expects a list of dicts")
    try:
        return initial_cluster(members)
    except QuorumError as error:
        raise AnsibleFilterError(f"quorum.kubernetes.etcd_initial_cluster: {error}") from error


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"etcd_initial_cluster": etcd_initial_cluster}
