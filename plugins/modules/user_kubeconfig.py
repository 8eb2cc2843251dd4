#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: user_kubeconfig
short_description: Issue, list and revoke personal kubeconfigs (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Runs on a control plane, and writes a kubeconfig with a short-lived client certificate on the controller.
  - The private key is generated on the controller and never leaves it.
  - A user has one kubeconfig. Issuing a new one revokes the previous one.
options:
  state:
    description:
      - V(present) issues a kubeconfig, unless the file gives the same access and has over half of its lifetime left.
      - V(absent) deletes the user's RBAC binding and the file. V(listed) changes nothing.
    type: str
    choices: [present, absent, listed]
    default: listed
  user:
    description: The person's name. With O(state=listed) it is optional, and filters the list.
    type: str
    default: ''
  role:
    description: The ClusterRole to grant. Required with O(state=present).
    type: str
    default: ''
  namespace:
    description: The namespace in which the role applies. If empty, it applies cluster-wide.
    type: str
    default: ''
  lifetime:
    description: Validity of the certificate in minutes, hours or days, from V(10m) to V(365d).
    type: str
    default: 24h
  path:
    description: The file on the controller. Required with O(state=present). A missing directory is created.
    type: str
    default: ''
  cluster:
    description: The cluster's name in the kubeconfig.
    type: str
    default: kubernetes
  expected_cluster:
    description: If set, the module fails on a control plane of a cluster with another name.
    type: str
    default: ''
  server:
    description: The C(host:port) in the kubeconfig. If empty, it is the cluster's API endpoint.
    type: str
    default: ''
  kubeconfig:
    description: The admin kubeconfig on the host.
    type: path
    default: /etc/kubernetes/admin.conf
  timeout:
    description: Seconds to wait for the signed certificate.
    type: int
    default: 60
  request:
    description: The certificate request in PEM format. Set by the action plugin.
    type: str
    default: ''
  username:
    description: The common name in O(request). Set by the action plugin.
    type: str
    default: ''
  current_username:
    description: The username in the existing file. Set by the action plugin.
    type: str
    default: ''
attributes:
  check_mode:
    support: full
    description: Reports what would be issued and revoked.
  diff_mode:
    support: full
    description: Shows the access that is granted and revoked, never the file.
  action:
    support: full
    description: The action plugin generates the key and writes the file.
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - users: the kubeconfigs, with `user`, `username`, `role`, `namespace`, `lifetime` and `expires`.
# - report: the changes and the kubeconfigs as lines of text.

import time
from dataclasses import asdict, replace
from typing import TypedDict
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._api import users
from ..module_utils._api.kubectl import Kubectl
from ..module_utils._core import paths
from ..module_utils._core.addresses import server_url
from ..module_utils._core.disk import Disk
from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result, changed, finish, require
from ..module_utils._core.run_lock import format_time
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._distro import kubespray
from ..module_utils._kubeadm import derived_config, pod_manifest
from ..module_utils._pki import authorities, kubeconfigs, x509

RETRY_SECONDS = 5  # short, because the playbook tries the next control plane


class Params(TypedDict):
    state: str
    user: str
    role: str
    namespace: str
    lifetime: str
    kubeconfig: str
    timeout: int
    request: str
    username: str
    current_username: str
    expected_cluster: str


def servers(admin_conf: str, manifest: str) -> tuple[str, str]:
    """The URL of this host's API server, and the URL for users, who cannot reach a node-local haproxy."""
    endpoint, api = kubeconfigs.server(admin_conf), pod_manifest.api_address(manifest)
    local = server_url(*api) if api else endpoint
    return local, local if urlsplit(endpoint).hostname in ("localhost", "127.0.0.1", "::1") else endpoint


def desired_grant(params: Params) -> users.Grant:
    require(params, "role", "request", "username")
    lifetime = users.lifetime_seconds(params["lifetime"])
    if lifetime is None:
        raise QuorumError(
            "E2651", f"{params['lifetime']!r} is not a valid lifetime", "use a duration from 10m to 365d, such as 8h"
        )
    return users.Grant(params["username"], params["role"], params["namespace"], lifetime)


def describe(grant: users.Grant, now: float) -> str:
    expiry = format_time(grant.expires) if grant.expires else "at an unknown time"
    return f"{grant}, {'expired' if grant.has_expired(now) else 'expires'} {expiry} ({grant.username})"


def reconcile(params: Params, check_mode: bool, kubectl: Kubectl, now: float) -> tuple[Result, str]:
    """Return the module's result, and the certificate if one was issued."""
    state, user = params["state"], params["user"]
    grants = users.grants(kubectl)
    obsolete = [one for one in grants if one.user == user and state != "listed"]
    steps, certificate = [], ""
    if state == "present":
        desired = desired_grant(params)
        users.check_references(kubectl, desired)
        current = [one for one in obsolete if one.username == params["current_username"]]
        if current and current[0].satisfies(desired, now):
            obsolete.remove(current[0])
        else:
            steps.append(f"issue {desired}")
            obsolete += [one for one in grants if one.user != user and one.has_expired(now)]
            if not check_mode:
                certificate = users.sign(kubectl, desired, params["request"], params["timeout"])
                grants.append(replace(desired, expires=int(x509.not_after(certificate))))
                users.bind(kubectl, grants[-1])
    for grant in obsolete:
        steps.append(f"revoke {grant}")
        if not check_mode:
            users.revoke(kubectl, grant)
            grants.remove(grant)
    shown = [one for one in grants if state != "listed" or user in ("", one.user)]
    result = {
        **changed(steps),
        "users": [{"user": one.user, **asdict(one)} for one in shown],
        "report": [*steps, *(describe(one, now) for one in shown)],
        "warnings": [f"{user} has no kubeconfig, so nothing was revoked"] if state == "absent" and not obsolete else [],
    }
    return result, certificate


def run(params: Params, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    """Run the module. The action plugin builds the kubeconfig from the result's `parts` key, then removes that key."""
    admin_conf = disk.read(params["kubeconfig"])
    if not admin_conf:
        raise QuorumError(
            "E2650",
            f"{params['kubeconfig']} is missing",
            "run this on a control plane; if there is no cluster yet, run cluster.yml first",
        )
    expected, names = params.get("expected_cluster"), derived_config.cluster_names(disk)
    if expected and names and expected not in names and not kubespray.state(disk):
        problem = f"this control plane belongs to the cluster {names[0]}, not to {expected}"
        raise QuorumError("E1023", problem, "correct its address in the inventory, or use that cluster's inventory")
    local, public = servers(admin_conf, disk.read(paths.API_SERVER_MANIFEST))
    kubectl = Kubectl(runner, params["kubeconfig"], local, retry_seconds=RETRY_SECONDS)
    try:
        result, certificate = reconcile(params, check_mode, kubectl, time.time())
    except QuorumError as error:
        # A missing key is not refused in advance, because another control plane or an external signer may sign.
        if error.code != "E2653" or "ca" not in authorities.without_key(disk):
            raise
        problem = f"{authorities.no_key(['ca'])}, and no other signer issued the user's certificate"
        raise QuorumError(error.code, problem, "issue it with your PKI, or use OIDC") from error
    return {**result, "parts": {"server": public, "ca": kubeconfigs.ca_data(admin_conf), "certificate": certificate}}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "absent", "listed"], "default": "listed"},
            "user": {"type": "str", "default": ""},
            "role": {"type": "str", "default": ""},
            "namespace": {"type": "str", "default": ""},
            "lifetime": {"type": "str", "default": "24h"},
            "path": {"type": "str", "default": ""},
            "cluster": {"type": "str", "default": "kubernetes"},
            "expected_cluster": {"type": "str", "default": ""},
            "server": {"type": "str", "default": ""},
            "kubeconfig": {"type": "path", "default": "/etc/kubernetes/admin.conf"},
            "timeout": {"type": "int", "default": 60},
            "request": {"type": "str", "default": ""},
            "username": {"type": "str", "default": ""},
            "current_username": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
