# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The HTTP proxy settings for downloads on a host."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping
from urllib.parse import urlsplit


def environment(proxy: Mapping[str, str], urls: Iterable[str]) -> dict[str, str]:
    """The environment variables with which apt and Python download these URLs; {} without a proxy.

    `proxy` has http_proxy, https_proxy and no_proxy. Neither apt nor Python supports CIDRs in no_proxy, so the IP
    addresses of URLs inside such a CIDR are added one by one.
    """
    if not proxy:
        return {}
    no_proxy = proxy["no_proxy"].split(",")
    hosts = sorted({urlsplit(url).hostname or "" for url in urls})
    return {
        **proxy,
        "no_proxy": ",".join(no_proxy + [host for host in hosts if any(_is_in_cidr(host, cidr) for cidr in no_proxy)]),
    }


def _is_in_cidr(host: str, network: str) -> bool:
    try:
        return ipaddress.ip_address(host) in ipaddress.ip_network(network, strict=False)
    except ValueError:  # one of them is a host name
        return False
