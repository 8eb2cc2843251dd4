# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

DOCUMENTATION = r"""
name: ca_cert_hash
short_description: Compute the CA certificate hash for kubeadm join
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Returns the SHA-256 of the SubjectPublicKeyInfo of the first certificate in a PEM text, the form that
    C(kubeadm join) takes as C(caCertHashes).
  - Works for RSA and EC keys, without a cryptography library.
options:
  _input:
    description: The CA certificate, PEM encoded.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the hash of a CA
  ansible.builtin.debug:
    msg: "{{ lookup('ansible.builtin.file', 'ca.crt') | quorum.kubernetes.ca_cert_hash }}"
"""

RETURN = r"""
_value:
  description: C(sha256:) followed by 64 hexadecimal digits.
  type: str
"""

from collections.abc import Callable

from ansible.errors import AnsibleFilterError

from ..module_utils._core.errors import QuorumError
from ..module_utils._pki import x509


def ca_cert_hash(pem: object) -> str:
    if not isinstance(pem, str):
        raise AnsibleFilterError(f"quorum.kubernetes.ca_cert_hash expects a PEM string, got {type(pem).__name__}")
    try:
        return x509.ca_cert_hash(pem)
    except QuorumError as error:
        raise AnsibleFilterError(f"quorum.kubernetes.ca_cert_hash: {error}") from error


class FilterModule:
    def filters(self) -> dict[str, Callable[..., object]]:
        return {"ca_cert_hash": ca_cert_hash}
