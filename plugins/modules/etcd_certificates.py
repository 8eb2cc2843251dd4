#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_certificates
short_description: Generate keys and CSRs for etcd, and sign them on the host with the CA key (internal)
description:
  - With V(requested), generates the missing private keys on this host. Returns certificate signing requests (CSRs) for
    certificates that are missing, expire soon, or do not match their key, CA, SANs or usages.
  - With V(signed), signs the CSRs of all hosts with the CA key on this host. Creates the CA if there is none.
  - With V(shared), installs a copy of the CA on this host. Existing files stay.
  - Returns signed certificates, but does not write them. Never returns a private key.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  state:
    description: Whether to request certificates for this host, to sign the requests of all hosts, or to copy the CA.
    type: str
    choices: [requested, signed, shared]
    required: true
  directory:
    description: Directory of C(ca.crt), C(ca.key), and a C(.crt) and a C(.key) for each certificate.
    type: path
    default: /etc/etcd/pki
  owner:
    description: User that owns the keys.
    type: str
    default: root
  certificates:
    description: The certificates that this host needs, for V(requested).
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Base name of the certificate and key files.
        type: str
        required: true
      common_name:
        description: Common name (CN) of the certificate's subject.
        type: str
        required: true
      names:
        description: Subject alternative names (SANs), as DNS names and IP addresses.
        type: list
        elements: str
        default: []
      usages:
        description: Extended key usages, for client authentication, server authentication, or both.
        type: list
        elements: str
        choices: [client, server]
        required: true
      owner:
        description: User that owns the private key. By default O(owner).
        type: str
        default: ""
  renew_days:
    description: Renew certificates that expire within this many days.
    type: int
    default: 90
  plan:
    description: For V(signed), the result of the filter P(quorum.kubernetes.etcd_signing#filter).
    type: dict
  common_name:
    description: Common name of a new CA.
    type: str
    default: etcd-ca
  ca_certificate:
    description: For V(signed) and V(shared), the PEM certificate of a CA to install. An existing CA stays.
    type: str
    default: ""
  ca_key:
    description: The private key of O(ca_certificate), as PEM.
    type: str
    default: ""
  days:
    description: Validity of new certificates in days.
    type: int
    default: 365
attributes:
  check_mode:
    support: full
    description: Generates no keys and signs nothing.
  diff_mode:
    support: full
    description: Shows what is requested or signed, and why. Keys are never shown.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - ca: the CA certificate on this host, as PEM.
# - has_ca_key (when `state=requested`): whether the CA key is on this host.
# - ca_key_hash (when `state=requested`): the SHA-256 hash of the public part of that key. Empty if the key is missing
#   or unreadable.
# - is_rotating (when `state=requested`): whether this host takes part in an unfinished rotation of the etcd CA.
# - requests (when `state=requested`): the CSRs, each with the name, SANs and usages of its certificate.
# - certificates: certificates as PEM. `requested` returns this host's, and `signed` the new ones by host.

import os
import pwd
from functools import partial

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish, require
from ..module_utils._core.paths import EXTERNAL_ETCD_PKI
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._host import files as host_files
from ..module_utils._pki import authority
from ..module_utils._pki.external_etcd import CertificateSpec, Pki, Request, SigningPlan
from ..module_utils._rotation import stages

KEY_MODE = 0o600


def write_key(pki: Pki, name: str, owner: str) -> None:
    """Generate a private key that only its owner can read."""
    host_files.make_directory(pki.directory)
    path = pki.path(f"{name}.key")
    host_files.put(host_files.DesiredFile(path, pki.new_key(), KEY_MODE, owner), host_files.CurrentFile(path))


def secure_key(pki: Pki, name: str, owner: str, check_mode: bool) -> list[str]:
    """Set the owner and mode of an existing key. Return the changes."""
    path = pki.path(f"{name}.key")
    info, uid = os.stat(path), pwd.getpwnam(owner).pw_uid
    if (info.st_uid, info.st_mode & 0o7777) == (uid, KEY_MODE):
        return []
    if not check_mode:
        os.chown(path, uid, -1)
        os.chmod(path, KEY_MODE)
    return [f"make {path} readable only by {owner}"]


def request_certificates(module: AnsibleModule, pki: Pki) -> Result:
    """Generate missing keys. Return CSRs for the certificates that must be issued or renewed."""
    params, check_mode = module.params, module.check_mode
    changes, requests = [], []
    for entry in params["certificates"]:
        owner = entry["owner"] or params["owner"]
        spec = CertificateSpec(entry["name"], entry["common_name"], tuple(entry["names"]), tuple(entry["usages"]))
        has_key = os.path.exists(pki.path(f"{spec.name}.key"))
        if has_key:
            changes += secure_key(pki, spec.name, owner, check_mode)
        reason = pki.renewal_reason(spec, params["renew_days"])
        if not reason:
            continue
        changes.append(f"request the certificate {spec.name}: {reason}")
        if not has_key and not check_mode:
            write_key(pki, spec.name, owner)
        csr = "" if check_mode else pki.request(spec)
        requests.append(Request(name=spec.name, csr=csr, names=entry["names"], usages=entry["usages"]))
    journal = stages.read_journal(Disk())
    return {
        **changed(changes),
        "changes": changes,
        "ca": pki.read("ca.crt"),
        "has_ca_key": os.path.exists(pki.path("ca.key")),
        "ca_key_hash": pki.ca_key_hash(),
        "is_rotating": journal is not None and stages.ETCD_CA in journal.names,
        "requests": requests,
        "certificates": {entry["name"]: pki.read(f"{entry['name']}.crt") for entry in params["certificates"]},
    }


def create_ca(pki: Pki, common_name: str) -> None:
    """Create the CA: its key, then its certificate."""
    if not os.path.exists(pki.path("ca.key")):
        write_key(pki, "ca", "root")
    path = pki.path("ca.crt")
    host_files.put(host_files.DesiredFile(path, pki.new_ca(common_name), 0o644), host_files.CurrentFile(path))


def sign_requests(module: AnsibleModule, pki: Pki) -> Result:
    """Sign all CSRs in the plan."""
    params, check_mode = module.params, module.check_mode
    plan: SigningPlan = params["plan"] or SigningPlan()
    if plan.get("problem"):
        fix = "see the section on certificates in docs/etcd.md"
        raise QuorumError("E2321", f"the etcd certificates cannot be issued: {plan['problem']}", fix)
    changes, certificates = [], dict[str, dict[str, str]]()
    if not pki.read("ca.crt") and params["ca_certificate"]:
        provided = authority.normalize({"certificate": params["ca_certificate"], "key": params["ca_key"]})
        changes.append("install the provided CA")
        if not check_mode:
            authority.install(provided, pki.path("ca"))
    elif not pki.read("ca.crt"):
        changes.append(f"create the CA {params['common_name']}")
        if not check_mode:
            create_ca(pki, params["common_name"])
    for entry in plan.get("requests", ()):
        changes.append(f"sign {entry['name']} of {entry['host']}")
        if not check_mode:
            signed = pki.sign(entry["csr"], entry["usages"], entry["names"], params["days"])
            certificates.setdefault(entry["host"], {})[entry["name"]] = signed
    return {**changed(changes), "changes": changes, "ca": pki.read("ca.crt"), "certificates": certificates}


def copy_ca(module: AnsibleModule, pki: Pki) -> Result:
    """Write the certificate before the key, because a restore replaces only a key that has a certificate."""
    files = (("ca.crt", "ca_certificate", 0o644), ("ca.key", "ca_key", KEY_MODE))
    missing = [(pki.path(name), option, mode) for name, option, mode in files if not pki.read(name)]
    if not module.check_mode:
        require(module.params, "ca_certificate", "ca_key")
        for path, option, mode in missing:
            host_files.replace(path, module.params[option].encode(), partial(os.chmod, mode=mode))
    changes = [f"write {path}" for path, _option, _mode in missing]
    return {**changed(changes), "changes": changes, "ca": pki.read("ca.crt"), "certificates": {}}


def run(module: AnsibleModule, pki: Pki) -> Result:
    states = {"requested": request_certificates, "signed": sign_requests, "shared": copy_ca}
    return states[module.params["state"]](module, pki)


def main() -> None:
    certificate = {
        "name": {"type": "str", "required": True},
        "common_name": {"type": "str", "required": True},
        "names": {"type": "list", "elements": "str", "default": []},
        "usages": {"type": "list", "elements": "str", "choices": ["client", "server"], "required": True},
        "owner": {"type": "str", "default": ""},
    }
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["requested", "signed", "shared"], "required": True},
            "directory": {"type": "path", "default": EXTERNAL_ETCD_PKI},
            "owner": {"type": "str", "default": "root"},
            "certificates": {"type": "list", "elements": "dict", "options": certificate, "default": []},
            "renew_days": {"type": "int", "default": 90},
            "plan": {"type": "dict"},
            "common_name": {"type": "str", "default": "etcd-ca"},
            "ca_certificate": {"type": "str", "default": ""},
            "ca_key": {"type": "str", "default": "", "no_log": True},
            "days": {"type": "int", "default": 365},
        },
        supports_check_mode=True,
    )
    pki = Pki(SubprocessRunner(), module.params["directory"])
    finish(module, lambda: run(module, pki))


if __name__ == "__main__":
    main()
