#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

DOCUMENTATION = r"""
module: kube_rotation
short_description: Perform one step of a key rotation on a host (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Keeps the old keys, the new keys and the host's progress in C(/etc/kubernetes/pki/rotation).
  - A stage must finish on all hosts before the next one starts. M(quorum.kubernetes.kube_rotation_plan) ensures that.
  - The module restarts etcd and the API server without asking the other hosts. Take the host out of service first.
options:
  step:
    description:
      - V(inspect) returns the host's progress and the fingerprints of its keys.
      - V(request) saves the current keys, and generates a private key for each certificate that they have signed.
      - V(prepare) stores O(issued).
      - V(trust), V(switch), V(serve) and V(distrust) write the files of that stage, restart the components that read
        them, and wait until the host is healthy. Otherwise they restore the previous files.
      - V(verify) proves that the host's servers refuse the retired keys.
      - V(cleanup) deletes the retired keys.
      - V(abandon) exchanges the roles of the old and the new keys.
      - V(export) returns the cluster's old and new keys. Run it with C(no_log).
      - V(admit) stores O(old), O(issued) and O(journal) on a host that is about to join during a rotation.
      - V(enroll) follows the join and V(request). It stores the host's certificates, and restarts its kubelet.
    type: str
    choices:
      [inspect, request, prepare, trust, switch, serve, distrust, verify, cleanup, abandon, export, admit, enroll]
    required: true
  names:
    description: The keys to rotate. Used with V(request) and V(prepare).
    type: list
    elements: str
    choices: [encryption-key, service-account-key, ca, etcd-ca, front-proxy-ca]
    default: []
  rotation_id:
    description: Identifies the rotation. Used with V(prepare).
    type: str
  issued:
    description: This host's new keys and certificates from M(quorum.kubernetes.kube_rotation_keys).
    type: dict
  old:
    description: The old keys and certificates that this host lacks, from M(quorum.kubernetes.kube_rotation_keys).
    type: dict
  is_etcd_host:
    description: For V(admit), whether this host is a member of external etcd.
    type: bool
    default: false
  journal:
    description: The progress with which the host joins. Used with V(admit).
    type: dict
  resume_after:
    description: The last stage that an abandoned rotation skips. Used with V(abandon).
    type: str
    choices: [trust, serve, verify]
  scan_etcd:
    description:
      - Whether V(request), V(distrust) and V(verify) read all Secrets from etcd to check their encryption key.
      - One control plane must do so in each of these steps.
    type: bool
    default: true
  timeout:
    description: Seconds to wait for each component.
    type: int
    default: 300
attributes:
  check_mode:
    support: partial
    details: Every step except V(inspect) and V(export) only reports a change.
    description: Changes nothing.
  diff_mode:
    support: full
    description: Lists the files and the restarts, never a key.
seealso:
  - module: quorum.kubernetes.kube_rotation_cluster
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - host (for the step inspect): the input for kube_rotation_plan.
# - request (for the step request): the input for kube_rotation_keys. It contains no private key.
# - shared (for the step export): the old and the new keys, including the private ones.
# - proofs (for the step verify): what was proved.

from dataclasses import asdict, replace
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core import paths
from ..module_utils._core.disk import Disk
from ..module_utils._core.module import Result, changed, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._facts import records
from ..module_utils._host import network
from ..module_utils._rotation import joining, stages
from ..module_utils._rotation.components import Components
from ..module_utils._rotation.host import Host, inspect
from ..module_utils._rotation.openssl import OpenSsl
from ..module_utils._rotation.store import Generations, Store


class Params(TypedDict):
    step: str
    names: list[str]
    rotation_id: str
    issued: dict[str, list[str]]
    old: dict[str, list[str]]
    journal: dict[str, object]
    is_etcd_host: bool
    resume_after: str


def run(params: Params, check_mode: bool, host: Host) -> Result:
    if params["step"] == "inspect":
        addresses = [one["address"] for one in network.addresses(host.components.runner)]
        return {"changed": False, "host": asdict(replace(inspect(host.disk), addresses=addresses))}
    if params["step"] == "export":
        return {"changed": False, "shared": Store(host.disk).shared.to_json()}
    if check_mode:
        return changed([params["step"]])
    with Store(host.disk).locked():
        return change(params, host)


def change(params: Params, host: Host) -> Result:
    step = params["step"]
    if step == "request":
        request = joining.request(host) if stages.is_joining(host.disk) else host.request(params["names"])
        return {"changed": True, "request": asdict(request)}
    if step == stages.VERIFY:
        return {"changed": True, "proofs": host.verify()}
    keys = Generations.from_json(params["old"] or {}, params["issued"] or {})
    if step == stages.PREPARE:
        host.prepare(stages.Journal(params["rotation_id"], params["names"]), keys.new, keys.old)
    elif step == "admit":
        joining.admit(host.disk, records.from_json(stages.Journal, params["journal"]), keys, params["is_etcd_host"])
    elif step == "enroll":
        joining.enroll(host, keys)
    elif step == stages.ABANDON:
        host.abandon(params["resume_after"])
    elif step == stages.CLEANUP:
        host.clean_up()
    else:
        return changed(host.apply(step))
    return {"changed": True}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "step": {
                "type": "str",
                "choices": ["inspect", "request", *stages.STAGES, stages.ABANDON, "export", "admit", "enroll"],
                "required": True,
            },
            "names": {"type": "list", "elements": "str", "choices": list(stages.KEYS), "default": []},
            "rotation_id": {"type": "str"},
            "issued": {"type": "dict", "no_log": True},
            "old": {"type": "dict", "no_log": True},
            "is_etcd_host": {"type": "bool", "default": False},
            "journal": {"type": "dict"},
            "resume_after": {"type": "str", "choices": [stages.TRUST, stages.SERVE, stages.VERIFY]},
            "scan_etcd": {"type": "bool", "default": True},
            "timeout": {"type": "int", "default": 300},
        },
        required_if=[
            ("step", stages.PREPARE, ["rotation_id", "issued"]),
            ("step", stages.ABANDON, ["resume_after"]),
            ("step", "admit", ["old", "issued", "journal"]),
            ("step", "enroll", ["old", "issued"]),
        ],
        supports_check_mode=True,
    )
    runner, disk = SubprocessRunner(), Disk()
    components = Components(runner, disk, module.params["timeout"])
    host = Host(disk, OpenSsl(runner, paths.ROTATION), components, module.params["scan_etcd"])
    finish(module, lambda: run(module.params, module.check_mode, host))


if __name__ == "__main__":
    main()
