#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_defrag
short_description: Compact and defragment etcd, and clear its NOSPACE alarm (internal)
description:
  - Each step first waits until all members are healthy. While the NOSPACE alarm is active, a quorum is enough.
  - The host does not need etcdctl, and the API server need not run.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.etcd
  - quorum.kubernetes.etcd.endpoints
options:
  step:
    description:
      - V(compact) discards all old revisions, and returns the members to defragment. It reports a change only if there
        are any, because API servers compact etcd regularly anyway.
      - V(defragment) moves leadership away from O(member), defragments it, and waits until it has caught up.
      - V(disarm) clears the NOSPACE alarm and verifies that writes succeed. It fails if a member is still full.
    type: str
    choices: [compact, defragment, disarm]
    required: true
  member:
    description: Name or ID of the member, for O(step=defragment).
    type: str
    default: ''
  force:
    description: Whether C(fragmented) also lists members with less than 10% or 8 MiB of unused space.
    type: bool
    default: false
  quota_bytes:
    description: The desired storage quota, for C(below_quota).
    type: int
    default: 0
  api_server_manifest:
    description: If this file exists, the module connects with the API server's etcd endpoints and client certificate.
    type: path
    default: /etc/kubernetes/manifests/kube-apiserver.yaml
  timeout:
    description: Seconds to wait for healthy members.
    type: float
    default: 120
attributes:
  check_mode:
    support: partial
    details: The space that a compaction would free is unknown.
    description: Reports the steps, based on the space that is unused now.
  diff_mode:
    support: full
    description: Shows the steps.
seealso:
  - module: quorum.kubernetes.kubeadm_etcd_quota
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - fragmented: the members to defragment, the leader last, in the format of etcd_info.
# - full: whether the NOSPACE alarm is active.
# - below_quota: if etcd is full, the names of the members that can safely restart to get `quota_bytes`, the leader
#   last.
# - sizes: the size of each member's database.

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core import paths
from ..module_utils._core.module import Result, changed, finish, require
from ..module_utils._etcd import options as etcd_options
from ..module_utils._etcd.defragmentation import Defragmenter, below_quota, is_fragmented, leader_last
from ..module_utils._etcd.membership import Membership
from ..module_utils._etcd.quota import MIB


class Params(etcd_options.Params):
    step: str
    member: str
    force: bool
    quota_bytes: int


def run(params: Params, defragmenter: Defragmenter) -> Result:
    steps = defragmenter.disarm() if params["step"] == "disarm" else []
    if params["step"] == "defragment":
        require(params, "member")
        steps = defragmenter.defragment(params["member"])
    view = defragmenter.compact() if params["step"] == "compact" else defragmenter.wait()
    is_full = bool(view.full_member_ids)
    due = [one for one in leader_last(view) if params["force"] or is_full or (one.view and is_fragmented(one.view))]
    return {
        **changed(["compact etcd"] if due and params["step"] == "compact" else steps),
        "fragmented": [member.as_dict() for member in due],
        "full": is_full,
        "below_quota": [member.name for member in below_quota(view, params["quota_bytes"])],
        "sizes": [f"{one.label}: {one.view.db_size / MIB:.0f} MiB" for one in view.members if one.view],
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            **etcd_options.ENDPOINTS,
            "step": {"type": "str", "choices": ["compact", "defragment", "disarm"], "required": True},
            "member": {"type": "str", "default": ""},
            "force": {"type": "bool", "default": False},
            "quota_bytes": {"type": "int", "default": 0},
            "api_server_manifest": {"type": "path", "default": paths.API_SERVER_MANIFEST},
            "timeout": {"type": "float", "default": 120},
        },
        supports_check_mode=True,
    )

    def connect_and_run() -> Result:
        endpoints, gateway = etcd_options.connection_of(module.params)
        membership = Membership(gateway, endpoints, module.params["timeout"], module.check_mode)
        return run(module.params, Defragmenter(membership))

    finish(module, connect_and_run)


if __name__ == "__main__":
    main()
