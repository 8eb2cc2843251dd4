#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module quorum.kubernetes.unmanaged_pods."""

from __future__ import annotations

DOCUMENTATION = r"""
module: unmanaged_pods
short_description: Copy the user's static pods and configuration files, and move their virtual IP (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Internal to the playbooks.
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
    description: C(export) of the other control planes.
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
    description: The API endpoint, as C(host:port). Empty if the collection's load balancers serve it.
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
# Not part of the stable interface.
"""

# Returns `export` (for the step `export`): the files and their attributes, in base64.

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
from ..module_utils._unmanaged import endpoint, transfer


class Params(TypedDict):
    step: str
    exports: list[str]
    node_name: str
    node_ip: str
    directory: str
    passphrase: str
    endpoint: str


def from_backup(
    exports: list[transfer.Export], host: transfer.Identity, api: endpoint.Endpoint, disk: Disk
) -> transfer.Plan:
    """Plan with this node's own files, or else with those of all others."""
    sources = [one for one in exports if one.identity.node == host.node] or exports
    missing = {path for one in sources for path in one.needs if path in one.files and not disk.has_content(path)}
    obsolete = missing.intersection(path for one in sources for path in endpoint.obsolete_manifests(one, api))
    # A static pod that was removed since the backup could compete with its successor for the virtual IP.
    skipped = missing if disk.has_content(paths.API_SERVER_MANIFEST) else obsolete
    sources = [replace(one, needs={key: one.needs[key] for key in one.needs.keys() - skipped}) for one in sources]
    files, problems = transfer.plan(sources, host, disk.has_content, transfer.interfaces(disk))
    problems += [
        f"the static pod {path} was not restored: it serves a former API endpoint" for path in sorted(obsolete)
    ]
    return transfer.Plan(files, problems + transfer.former_addresses(exports, host, files))


def run(params: Params, check_mode: bool, runner: Runner, disk: Disk) -> Result:
    step = params["step"]
    if step == "export":
        return {"changed": False, "export": transfer.export(runner, disk).encode()}
    if step == "move_endpoint":
        if not check_mode:
            endpoint.move(runner, disk, probes.api_ready)
        return {"changed": False}
    host = transfer.Identity(params["node_name"], params["node_ip"], socket.gethostname())
    api = endpoint.Endpoint.parse(f"https://{params['endpoint']}")
    if step == "copy":
        sources = list(map(transfer.Export.decode, params["exports"]))
        plan = transfer.plan(sources, host, disk.has_content, transfer.interfaces(disk))
    else:
        archive = backup_file.read_part(params["directory"], backups.SEALED)
        sources = backup_secrets.unmanaged_files(sealed.unseal(runner, archive, params["passphrase"]))
        plan = from_backup(sources, host, api, disk)
    if step == "verify":
        endpoint.require_server(disk, api, plan)
        return {"changed": False}
    if not check_mode:
        transfer.write(disk, sources, plan.files)
    warnings = [f"W2373 {problem}. Fix: review it, and write what this node needs" for problem in plan.problems]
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
