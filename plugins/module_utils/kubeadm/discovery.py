# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognizes a join that failed because the host could not reach the API endpoint."""

from __future__ import annotations

import re

from ..core.errors import QuorumError

# kubeadm's first request (discovery/token/token.go). Go's HTTP client quotes the URL only if there was no response.
_NO_RESPONSE = re.compile(r'failed to request the cluster-info ConfigMap: Get "https://([^/"]+)[^"]*": (?!tls:|x509:)')


def explained(error: QuorumError, log: str) -> QuorumError:
    """The error of a failed `kubeadm join`, with advice on the endpoint if its log shows that it did not respond."""
    found = _NO_RESPONSE.search(log)
    if found is None:
        return error
    fix = (
        f"the API endpoint {found[1]} did not respond to this host: check the load balancer, routes and firewalls. "
        f"Most clouds do not deliver kube_api_vip, which moves by ARP; use kube_api_endpoint there. Then {error.fix}"
    )
    return QuorumError(error.code, error.seen, fix)
