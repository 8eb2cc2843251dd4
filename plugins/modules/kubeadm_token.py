#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_token
short_description: Create and delete bootstrap tokens
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Creates a token for C(kubeadm join), deletes one by its public ID, or deletes all that this collection created.
  - Runs on a control plane. The token is passed on standard input and never appears on a command line.
  - Set C(no_log) on a task that creates a token, because it returns the token.
extends_documentation_fragment:
  - quorum.kubernetes.kube_api
options:
  state:
    description:
      - V(present) creates a new token each time.
      - V(absent) deletes the token O(token_id), if it exists.
      - V(cleanup) deletes all tokens of this collection, the uploaded certificates, and the tokens that C(kubeadm)
        created for them.
    type: str
    choices: [present, absent, cleanup]
    default: present
  ttl:
    description: Lifetime of a new token, at most 30 minutes, as a number with C(s) or C(m).
    type: str
    default: 30m
  description:
    description: Text to add to the token's description, such as a run ID.
    type: str
    default: ''
  during_rotation:
    description:
      - Internal. Whether to create a token during a key rotation. The joining host then needs the steps C(admit) and
        C(enroll) of M(quorum.kubernetes.kube_rotation).
    type: bool
    default: false
  token_id:
    description: The public ID, the first six characters of a token.
    type: str
attributes:
  check_mode:
    support: full
    description: >-
      Creates nothing and returns no token. Without a cluster, V(cleanup) reports a change, because C(kubeadm init) will
      leave a token.
"""

EXAMPLES = r"""
- name: Create a token for the joins
  quorum.kubernetes.kubeadm_token:
    description: "{{ run_id }}"
  register: token
  no_log: true

- name: Delete all tokens of this collection
  quorum.kubernetes.kubeadm_token:
    state: cleanup
"""

RETURN = r"""
token:
  description: The token. Secret.
  returned: when state is present, not in check mode
  type: str
token_id:
  description: The token's public ID.
  returned: when state is present, not in check mode
  type: str
expires:
  description: The expiry time in RFC 3339 format, in UTC.
  returned: when state is present, not in check mode
  type: str
  sample: '2026-11-29T02:00:00Z'
ca_cert_hash:
  description: The hash of the cluster's CA certificate.
  returned: when state is present
  type: str
deleted:
  description: Public IDs of the tokens that were deleted, or would be in check mode.
  returned: when state is absent or cleanup
  type: list
  elements: str
"""

import os
import re
import time
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core import paths
from ..module_utils._core.advice import Route, Run, advise
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._kubeadm import disk_facts
from ..module_utils._lifecycle import tokens

MAX_TTL_SECONDS = 30 * 60
SECONDS_PER_UNIT = {"s": 1, "m": 60}


class Params(TypedDict):
    state: str
    ttl: str
    description: str
    token_id: str | None
    kubeconfig: str
    during_rotation: bool


def ttl_seconds(ttl: str) -> int:
    """Convert ``90s`` or ``30m`` to seconds. Raises QuorumError above 30 minutes."""
    match = re.fullmatch(r"(\d+)([sm])", ttl)
    if not match:
        raise QuorumError("E2153", f"ttl '{ttl}' must be a number followed by s or m, such as 30m")
    value = int(match.group(1)) * SECONDS_PER_UNIT[match.group(2)]
    if not 0 < value <= MAX_TTL_SECONDS:
        raise QuorumError("E2153", f"ttl '{ttl}' must be between 1s and 30m")
    return value


def create(kubectl: Kubectl, disk: Disk, params: Params, check_mode: bool, now: float) -> Result:
    lifetime = ttl_seconds(params["ttl"])
    if disk.exists(paths.ROTATION_JOURNAL) and not params["during_rotation"]:
        fix = advise(Run("cluster"), Route(Run("rotate"), when="to finish the rotation"))
        raise QuorumError("E2915", "only cluster.yml can join a node during a key rotation", fix)
    ca_cert_hash = disk_facts.ca_hash(disk.read(paths.CA_CERTIFICATE))
    if check_mode:
        return {"changed": True, "ca_cert_hash": ca_cert_hash}
    if not ca_cert_hash:
        raise QuorumError(
            "E2154", f"{paths.CA_CERTIFICATE} is missing or not a valid certificate", "run this task on a control plane"
        )
    token_id, secret = tokens.new_token()
    expires = tokens.expiration(now, lifetime)
    tokens.create(kubectl, tokens.token_object(token_id, secret, expires, tokens.describe(params["description"])))
    return {
        "changed": True,
        "token": f"{token_id}.{secret}",
        "token_id": token_id,
        "expires": expires,
        "ca_cert_hash": ca_cert_hash,
    }


def delete(kubectl: Kubectl, params: Params, check_mode: bool) -> Result:
    """Delete one token, or all tokens of this collection."""
    if check_mode and not os.path.exists(params["kubeconfig"]):
        # The cluster does not exist yet. kubeadm init always creates a token, so a cleanup will find one.
        return {"changed": params["state"] == "cleanup", "deleted": []}
    has_certificates = False
    if params["state"] == "absent":
        token_id = params["token_id"] or ""  # an explicit ID may also name a token that another tool created
        token_ids = [token_id] if tokens.exists(kubectl, token_id) else []
    else:
        token_ids = tokens.managed_ids(kubectl)
        has_certificates = tokens.certificates_uploaded(kubectl)
    if not check_mode:
        tokens.delete(kubectl, token_ids)
        if has_certificates:
            tokens.delete_certificates(kubectl)
    return {"changed": bool(token_ids or has_certificates), "deleted": token_ids}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent", "cleanup"], "default": "present"},
            "ttl": {"type": "str", "default": "30m"},
            "description": {"type": "str", "default": ""},
            "token_id": {"type": "str"},
            "during_rotation": {"type": "bool", "default": False},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
        },
        supports_check_mode=True,
    )
    kubectl = Kubectl(SubprocessRunner(), module.params["kubeconfig"])

    def create_or_delete() -> Result:
        if module.params["state"] == "present":
            return create(kubectl, Disk(), module.params, module.check_mode, time.time())
        return delete(kubectl, module.params, module.check_mode)

    finish(module, create_or_delete)


if __name__ == "__main__":
    main()
