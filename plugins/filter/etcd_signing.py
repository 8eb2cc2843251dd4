# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: etcd_signing
short_description: Choose the host that signs the certificate signing requests for etcd (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Takes each host's result of M(quorum.kubernetes.etcd_certificates), and returns the signing host and all requests.
  - A host with the CA key signs. A CA is created on the first candidate only if no host has a CA certificate yet.
options:
  _input:
    description: The results of that module with C(state=requested), by host name.
    type: dict
    required: true
  candidates:
    description: Hosts that may hold the CA key, in order.
    type: list
    elements: str
    required: true
"""

# Returns the signing `host`, the `requests`, the flag `new_ca`, the current `ca`, any `problem`, and the `recipients`,
# which are the candidates that need a copy of the CA key.

from collections.abc import Callable

from ansible.errors import AnsibleFilterError

from ..module_utils._pki.external_etcd import SigningPlan, signing_plan


def etcd_signing(reports: object, candidates: object) -> SigningPlan:
    if not isinstance(reports, dict) or not all(isinstance(report, dict) for report in reports.values()):
        raise AnsibleFilterError("quorum.kubernetes.etcd_signing expects a dict of results by host")
    if not isinstance(candidates, (list, tuple)):
        raise AnsibleFilterError("quorum.kubernetes.etcd_signing expects a list of hosts as candidates")
    return signing_plan(reports, list(candidates))


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"etcd_signing": etcd_signing}
