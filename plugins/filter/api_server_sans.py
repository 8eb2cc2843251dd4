# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: api_server_sans
short_description: List the SANs for the API server certificates (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Lists every name and address by which clients may reach an API server, in a stable order, without duplicates and
    with addresses in their canonical form.
  - kubeadm itself adds the node's name and address, C(kubernetes) and the first Service IP.
options:
  _input:
    description: The control planes, each with C(name) and C(address).
    type: list
    elements: dict
    required: true
  endpoint:
    description: The API endpoint as C(host:port).
    type: str
    default: ''
  vip:
    description: The virtual IP (VIP) of the load balancers.
    type: str
    default: ''
  load_balancers:
    description: The load balancers, each with C(name) and C(address).
    type: list
    elements: dict
    default: []
  extra:
    description: Additional names and addresses.
    type: list
    elements: str
    default: []
"""

# Returns the subject alternative names (SANs).

from collections.abc import Callable, Sequence

from ansible.errors import AnsibleFilterError

from ..plugin_utils._plan import sans


def api_server_sans(
    control_planes: Sequence[sans.Host],
    endpoint: str = "",
    vip: str = "",
    load_balancers: Sequence[sans.Host] = (),
    extra: Sequence[str] = (),
) -> list[str]:
    for name, value in (("control planes", control_planes), ("load_balancers", load_balancers)):
        if not isinstance(value, (list, tuple)) or not all(isinstance(host, dict) for host in value):
            raise AnsibleFilterError(f"quorum.kubernetes.api_server_sans expects a list of dicts as {name}")
    return sans.api_server_sans(control_planes, endpoint, vip, load_balancers, extra)


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"api_server_sans": api_server_sans}
