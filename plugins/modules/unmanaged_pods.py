#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module quorum.kubernetes.unmanaged_pods."""

from __future__ import annotations

DOCUMENTATION = r"""
module: unmanaged_pods
short_description: Copy the user's static pods and configuration files, and move the virtual IP that they hold
version_added: 1.2.0
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Internal to the playbooks, and not part of the stable interface.
options:
  step:
    description:
      - V(export) returns this control plane's files. They may be secret, so use C(no_log).
      - V(copy) writes the missing files on which all O(exports) agree.
      - V(restore) writes the missing files from a backup. A node that has joined gets no static pod.
      - V(verify) fails if nothing would serve O(endpoint) after V(restore).
      - V(move_endpoint) has another host take the endpoint's address over, if a static pod holds it here.
    type: str
    choices: [export, copy, restore, verify, move_endpoint]
    required: true
  exports:
    description: RV(export) of the other control planes.
    type: list
    elements: str
    default: []
  node_name:
    description: This host's node name.
    type: str
    default: ""
  node_ip:
    description: This host's node IP.
    type: str
    default: ""
  directory:
    description: Where M(quorum.kubernetes.cluster_restore) has unpacked the backup.
    type: path
    default: ""
  passphrase:
    description: Passphrase of the backup.
    type: str
    default: ""
  endpoint:
    description: The API endpoint, as C(host:port).
    type: str
    default: ""
attributes:
  check_mode:
    support: full
    description: Reports the files that it would write.
  diff_mode:
    support: full
    description: Names the files, without their content.
"""

EXAMPLES = r"""
- name: Move the virtual IP away before the API server restarts
  quorum.kubernetes.unmanaged_pods:
    step: move_endpoint
"""

RETURN = r"""
export:
  description: The files and their attributes, in base64.
  returned: for the step V(export)
  type: str
"""

import socket
from dataclasses import replace
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import backup_file, backup_secrets, backups, sealed
from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import Runner, SubprocessRunner
from ..module_utils._host_setup import probes
from ..module_utils._unmanaged import endpoint, pods, transfer


class Params(TypedDict):
    step: str
    exports: list[str]
    node_name: str
    node_ip: str
    directory: str
    passphrase: str
    endpoint: str


def from_backup(params: Params, runner: Runner, disk: Disk) -> list[transfer.Export]:
    """This node's own files, or else those of all others."""
    secrets = sealed.unseal(runner, backup_file.read_part(params["directory"], backups.SEALED), params["passphrase"])
    exports = backup_secrets.unmanaged_files(secrets)
    exports = [one for one in exports if one.identity.node == params["node_name"]] or exports
    if not disk.has_content(paths.API_SERVER_MANIFEST):
        return exports
    # A static pod that was removed since the backup could compete with its successor for the virtual IP.
    kubeadms = [f"{paths.MANIFESTS}/{name}" for name in paths.KUBEADM_MANIFESTS]
    kept = {*kubeadms, *pods.manifests(disk)}
    return [replace(one, needs={path: files for path, files in one.needs.items() if path in kept}) for one in exports]


def run(params: Params, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    step = params["step"]
    if step == "export":
        return {"changed": False, "export": transfer.export(runner, disk).encode()}
    if step == "move_endpoint":
        if not check_mode:
            endpoint.move(runner, disk, probes.api_ready)
        return {"changed": False}
    exports = map(transfer.Export.decode, params["exports"]) if step == "copy" else from_backup(params, runner, disk)
    sources, identity = list(exports), transfer.Identity(params["node_name"], params["node_ip"], socket.gethostname())
    plan = transfer.plan(sources, identity, disk.has_content, transfer.interfaces(disk))
    if step == "verify":
        endpoint.require_server(disk, endpoint.Endpoint.parse(f"https://{params['endpoint']}"), plan)
        return {"changed": False}
    if not check_mode:
        transfer.write(disk, sources, plan.files)
    warnings = [f"W2373 {problem}. Fix: if this node needs it, put it there yourself" for problem in plan.problems]
    return {**changed([f"write {path}" for path in plan.files]), "warnings": warnings}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "step": {
                "type": "str",
                "choices": ["export", "copy", "restore", "verify", "move_endpoint"],
                "required": True,
            },
            "exports": {"type": "list", "elements": "str", "default": [], "no_log": True},
            "node_name": {"type": "str", "default": ""},
            "node_ip": {"type": "str", "default": ""},
            "directory": {"type": "path", "default": ""},
            "passphrase": {"type": "str", "default": "", "no_log": True},
            "endpoint": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    finish(module, lambda: run(module.params, module.check_mode, SubprocessRunner(), Disk()))


if __name__ == "__main__":
    main()
