#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubelet_certificate
short_description: Renew a kubelet's client certificate after it has expired (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - A kubelet rotates its client certificate only while it is valid, and does not start with an expired one.
  - The renewal needs no API server, and private keys never leave their host.
seealso:
  - module: quorum.kubernetes.kubeadm_certs
options:
  state:
    description:
      - V(signed) issues the new certificate on a control plane, for the same node and key. It is valid for a year.
      - V(installed) installs it on the node and restarts the kubelet. Containers keep running.
    type: str
    choices: [signed, installed]
    required: true
  certificate:
    description: For V(signed), the expired certificate. For V(installed), the resulting C(certificate).
    type: str
    required: true
  node:
    description: For V(signed), the node's name. The certificate then only supplies the public key, whoever signed it.
    type: str
    default: ""
attributes:
  check_mode:
    support: full
    description: Verifies that the certificate can be renewed, and returns it unchanged.
  diff_mode:
    support: full
    description: Lists the changes.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns `certificate` (when `state=signed`): the new client certificate.

import time
from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup.backup_keys import CA
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._pki import authorities, reissue, x509
from ..module_utils._pki.authority import Authority


def sign(certificate: str, check_mode: bool, runner: Runner, disk: Disk, node: str = "") -> Result:
    """The node is not trusted, so the name in its certificate counts only because this CA has signed it before."""
    if not node and reissue.is_signed_by(runner, certificate, disk.path(CA.public)):
        node = x509.node_name(certificate)
    if not node:
        problem = "the expired certificate is not a kubelet certificate of this cluster's CA"
        fix = "issue a new one as described in 'Kubelet client certificate rotation fails' on kubernetes.io"
        raise QuorumError("E2547", problem, fix)
    if not disk.exists(CA.private):
        fix = f"issue {paths.KUBELET_CERTIFICATE} of {node} with your PKI, and restart its kubelet"
        raise QuorumError("E2547", authorities.no_key([CA.name]), fix)
    ca = Authority(disk.read(CA.public), disk.read(CA.private))
    if x509.not_after(ca.certificate) <= time.time():
        fix = "check this host's clock, then follow 'Manual Rotation of CA Certificates' on kubernetes.io"
        raise QuorumError("E2547", f"the CA {CA.public} has expired too", fix)
    return {"changed": False, "certificate": certificate if check_mode else reissue.sign(runner, ca, certificate, node)}


def install(certificate: str, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    current = reissue.certificate_in(disk, paths.KUBELET_CERTIFICATE)
    if x509.ca_cert_hashes(current) != [x509.ca_cert_hash(certificate)]:
        raise QuorumError("E2547", "the new certificate does not match the kubelet's key", "run renew_certs.yml again")
    if not check_mode:
        reissue.replace_certificate(disk, paths.KUBELET_CERTIFICATE, certificate)
        fix = "check the kubelet's log: journalctl -u kubelet"
        run_checked(runner, ["systemctl", "restart", "kubelet"], "E2360", fix, timeout=120)
    return changed(["renew kubelet-client", "restart the kubelet"])


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["signed", "installed"], "required": True},
            "certificate": {"type": "str", "required": True},
            "node": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    step = partial(sign, node=module.params["node"]) if module.params["state"] == "signed" else install
    finish(module, lambda: step(module.params["certificate"], module.check_mode, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
