# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognize a join that failed because the host could not reach the API endpoint."""

from __future__ import annotations

import re

from .._core.errors import QuorumError

# kubeadm's first request (discovery/token/token.go). Go's HTTP client quotes the URL only if there was no response.
_NO_RESPONSE = re.compile(r'failed to request the cluster-info ConfigMap: Get "https://([^/"]+)[^"]*": (?!tls:|x509:)')


def with_endpoint_advice(error: QuorumError, log: str) -> QuorumError:
    """Add advice to the error of a failed `kubeadm join` if its log shows that the endpoint was unreachable."""
    match = _NO_RESPONSE.search(log)
    if match is None:
        return error
    fix = (
        f"the API endpoint {match[1]} is unreachable from this host: check the load balancer, routes and firewalls "
        f"(in a cloud, use kube_api_endpoint, because kube_api_vip relies on ARP); then {error.fix}"
    )
    return QuorumError(error.code, error.problem, fix)
