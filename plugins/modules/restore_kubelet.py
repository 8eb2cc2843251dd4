#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: restore_kubelet
short_description: Reconnect a worker to a cluster that was restored with earlier keys (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - With V(restored), installs the restored CA on a worker and restarts the kubelet. Containers keep running. If the
    kubelet needs a new client certificate and O(certificate) is empty, it only returns C(unsigned).
  - Also restarts the kubelet if pods have tokens of another service account key, so that it requests new ones.
  - With V(signed), issues that client certificate on a control plane. Private keys never leave their host.
options:
  state:
    description: Whether to update this worker, or to sign the certificate of another host.
    type: str
    choices: [restored, signed]
    default: restored
  ca:
    description: For V(restored), the CA certificate from M(quorum.kubernetes.restore_keys).
    type: str
    default: ""
  token_key_ids:
    description: For V(restored), the key IDs from M(quorum.kubernetes.restore_keys).
    type: list
    elements: str
    default: []
  related_ca_hashes:
    description: Hashes of the CAs that this cluster has used. A worker with another CA is left alone.
    type: list
    elements: str
    default: []
  certificate:
    description: For V(signed), the worker's C(unsigned). For V(restored), the resulting C(certificate).
    type: str
    default: ""
  node_name:
    description: For V(signed), the worker's node name.
    type: str
    default: ""
attributes:
  check_mode:
    support: none
    description: The task is skipped.
  diff_mode:
    support: full
    description: Lists the changes.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - unsigned (when a new certificate is needed): the kubelet's client certificate, which the restored CA has to sign.
# - certificate (when `state=signed`): the new client certificate.

import contextlib
import glob
import os
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup.backup_keys import CA, KUBELET_SERVING, end_rotation
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish, require
from ..module_utils._core.runner import Runner, SubprocessRunner, run_checked
from ..module_utils._core.temporary import private_directory, private_file
from ..module_utils._kubeadm import disk_facts
from ..module_utils._pki import authorities, key_ids, reissue, x509
from ..module_utils._pki.authority import Authority

#: Exists from the first change until the kubelet has restarted, so that the next run finishes an interrupted one.
UNFINISHED = f"{paths.KUBELET}/pki/restore-unfinished"
TOKENS = f"{paths.KUBELET}/pods/*/volumes/kubernetes.io~projected/*/token"


class Params(TypedDict):
    state: str
    ca: str
    token_key_ids: list[str]
    related_ca_hashes: list[str]
    certificate: str
    node_name: str


def key_ids_in_use(disk: Disk) -> set[str]:
    """The IDs of the keys that signed the service account tokens of this node's pods."""
    found = set()
    for path in filter(os.path.isfile, glob.glob(disk.path(TOKENS))):
        with contextlib.suppress(OSError), open(path, "rb") as token:
            found.add(key_ids.of_token(token.read(512)))
    return found - {""}


def replace_ca(disk: Disk, ca: str, certificate: str) -> None:
    current = reissue.certificate_in(disk, paths.KUBELET_CONF)
    if x509.ca_cert_hashes(current) != x509.ca_cert_hashes(certificate):
        raise QuorumError("E2902", "the kubelet changed its key during the restore", "run restore.yml again")
    reissue.write(disk, UNFINISHED, "Run restore.yml again.\n")
    authorities.retire(disk, x509.certificates(ca + disk.read(CA.public)))
    if certificate:
        reissue.replace_certificate(disk, paths.KUBELET_CONF, certificate)
    reissue.replace_ca(disk, paths.KUBELET_CONF, ca)
    disk.remove(KUBELET_SERVING)  # the kubelet requests another, whose SANs an approver checks
    reissue.write(disk, CA.public, ca)


def has_retired_signer(runner: Runner, disk: Disk) -> bool:
    """Whether the kubelet's certificate is from another CA of this cluster than the one that it trusts.

    A control plane that was not restored yet may have signed it. An administrator's separate signer does not count.
    """
    certificate = reissue.certificate_in(disk, paths.KUBELET_CONF)
    retired = x509.certificates(disk.read(paths.RETIRED_AUTHORITIES))
    if not retired or reissue.is_signed_by(runner, certificate, disk.path(CA.public)):
        return False
    # One at a time: the CAs have the same subject, and openssl may try only the first that matches.
    with private_directory() as directory, contextlib.ExitStack() as stack:
        files = (stack.enter_context(private_file(directory, "", pem)) for pem in retired)
        return any(reissue.is_signed_by(runner, certificate, path) for path in files)


def restore(params: Params, runner: Runner, disk: Disk) -> Result:
    require(params, "ca")
    current, restored = disk_facts.ca_hash(disk.read(CA.public)), x509.ca_cert_hash(params["ca"])
    if current not in (restored, *params["related_ca_hashes"]):
        return changed([])
    steps = []
    if (
        current != restored
        or disk.exists(paths.ROTATION)
        or disk.exists(UNFINISHED)
        or has_retired_signer(runner, disk)
    ):
        unsigned = reissue.certificate_in(disk, paths.KUBELET_CONF)
        if unsigned and not params["certificate"]:
            return {"changed": False, "unsigned": unsigned}
        replace_ca(disk, params["ca"], params["certificate"])
        steps = ["replace the CA and the kubelet's certificates", *end_rotation(disk)]
    if steps or key_ids_in_use(disk) - set(params["token_key_ids"]):
        fix = "check the kubelet's log: journalctl -u kubelet"
        run_checked(runner, ["systemctl", "try-restart", "kubelet"], "E2360", fix, timeout=120)
        disk.remove(UNFINISHED)
        steps.append("restart the kubelet")
    return changed(steps)


def run(params: Params, runner: Runner, disk: Disk) -> Result:
    if params["state"] == "restored":
        return restore(params, runner, disk)
    require(params, "certificate", "node_name")
    ca = Authority(disk.read(CA.public), disk.read(CA.private))
    return {"changed": True, "certificate": reissue.sign(runner, ca, params["certificate"], params["node_name"])}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["restored", "signed"], "default": "restored"},
            "ca": {"type": "str", "default": ""},
            "token_key_ids": {"type": "list", "elements": "str", "default": [], "no_log": False},
            "related_ca_hashes": {"type": "list", "elements": "str", "default": []},
            "certificate": {"type": "str", "default": ""},
            "node_name": {"type": "str", "default": ""},
        },
    )
    finish(module, lambda: run(module.params, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
