# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Additional subject alternative names (SANs) for the API server certificates.

kubeadm itself adds the node's name and address, the host of controlPlaneEndpoint, ``kubernetes*`` and the first Service
IP. These SANs cover every other route to the API. The node-local load balancer, for example, needs 127.0.0.1.
"""

from collections.abc import Sequence
from typing import TypedDict

from ...module_utils._core.addresses import canonical

_LOCALHOST = "localhost"


class Host(TypedDict, total=False):
    name: str
    address: str


def api_server_sans(
    control_planes: Sequence[Host],
    endpoint: str = "",
    vip: str = "",
    load_balancers: Sequence[Host] = (),
    extra: Sequence[str] = (),
    previous_sans: Sequence[str] = (),
) -> list[str]:
    """The SANs in a stable order, without duplicates, and with IP addresses in canonical form.

    `endpoint` is ``host:port``, or an IPv6 address with or without brackets. `previous_sans`
    has the SANs of previous endpoints (see `endpoint_sans`).
    """
    names = [endpoint_host(endpoint), vip]
    for host in [*control_planes, *load_balancers]:
        names += [host.get("name", ""), host.get("address", "")]
    names += [*previous_sans, _LOCALHOST, "127.0.0.1", *extra]
    return list(dict.fromkeys(canonical(name) for name in names if name))


def endpoint_sans(stored: Sequence[str]) -> list[str]:
    """The stored certSANs that belong to the current endpoint or to a previous one.

    They are never removed, because a kubeconfig may still use them. `api_server_sans` puts them before localhost, and
    kube_cert_extra_sans after it. A list without localhost was written by another tool, so nothing is returned for it.
    """
    return list(stored[: stored.index(_LOCALHOST)]) if _LOCALHOST in stored else []


def endpoint_host(endpoint: str) -> str:
    """The host part of ``host:port``, ``[v6]:port``, a bare host or a bare IPv6 address."""
    if endpoint.startswith("["):
        return endpoint[1:].split("]")[0]
    return endpoint.split(":")[0] if endpoint.count(":") == 1 else endpoint
