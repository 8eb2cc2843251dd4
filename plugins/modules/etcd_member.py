#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_member
short_description: Add, promote and remove etcd members and move leadership, without risking quorum
description:
  - Reconfigures one member through the healthy members of the cluster.
  - Checks before every step that it is safe for quorum, and fails with the reason if it is not.
  - Transfers leadership before it removes the leader. The host does not need etcdctl.
author: quorum.kubernetes contributors (@quorum-kubernetes)
extends_documentation_fragment:
  - quorum.kubernetes.etcd
  - quorum.kubernetes.etcd.endpoints
options:
  state:
    description:
      - With V(learner) the member is added as a learner, which does not vote, unless it already exists.
      - With V(voter) a learner is promoted as soon as it has caught up with the leader.
      - With V(absent) all members with this name, ID or one of these peer URLs are removed, including learners and
        unstarted members.
      - With V(follower) another member becomes the leader, unless this one is the only voting member.
    type: str
    choices: [learner, voter, absent, follower]
    required: true
  name:
    description: Name of the member.
    type: str
    default: ""
  id:
    description: ID of the member in hexadecimal.
    type: str
    default: ""
  peer_urls:
    description: Peer URLs of the member. Required for V(learner). An unstarted member has no name, only peer URLs.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds to wait for each step.
    type: float
    default: 60
attributes:
  check_mode:
    support: full
    description: Checks quorum and reports what would be done.
  diff_mode:
    support: full
    description: Shows the steps.
"""

EXAMPLES = r"""
- name: Remove the member that a failed join left behind
  quorum.kubernetes.etcd_member:
    name: cp2
    peer_urls: ["https://10.0.0.12:2380"]
    state: absent

- name: Transfer leadership before this member restarts
  quorum.kubernetes.etcd_member:
    name: cp1
    state: follower
"""

RETURN = r"""
steps:
  description: The steps that were taken, or would be taken in check mode.
  returned: success
  type: list
  elements: str
  sample: ["move leadership from cp1 to cp2", "remove cp1"]
members:
  description: The members afterwards, each with C(id), C(name), C(peer_urls), C(client_urls), C(is_learner),
    C(is_leader) and C(healthy). Other keys can change in any version.
  returned: success
  type: list
  elements: dict
"""


from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.module import Result, changed, finish, require
from ..module_utils._etcd import options as etcd_options
from ..module_utils._etcd.membership import Membership


def run(module: AnsibleModule, membership: Membership) -> Result:
    params = module.params
    if params["state"] == "learner":
        require(params, "name", "peer_urls")
        change = membership.add_learner(params["name"], *params["peer_urls"])
    else:
        identifiers = [value for value in (params["id"], params["name"], *params["peer_urls"]) if value]
        if not identifiers:
            require(params, "name")
        operations = {"voter": membership.promote, "absent": membership.remove, "follower": membership.follow}
        change = operations[params["state"]](*identifiers)
    members = change.view.as_dict()["members"]
    return {**changed(change.steps), "steps": list(change.steps), "members": members}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **etcd_options.CONNECTION,
            **etcd_options.ENDPOINTS,
            "state": {"type": "str", "choices": ["learner", "voter", "absent", "follower"], "required": True},
            "name": {"type": "str", "default": ""},
            "id": {"type": "str", "default": ""},
            "peer_urls": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "float", "default": 60},
        },
        supports_check_mode=True,
    )
    membership = etcd_options.membership_of(module.params, module.params["endpoints"], module.check_mode)
    finish(module, lambda: run(module, membership))


if __name__ == "__main__":
    main()
