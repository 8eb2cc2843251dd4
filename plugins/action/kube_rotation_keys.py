# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Generates the new keys of a rotation for the hosts of the play. Does not connect to any host."""

from __future__ import annotations

import secrets
from datetime import UTC, datetime

from ..module_utils._core.errors import QuorumError
from ..module_utils._core.module import Result
from ..module_utils._facts import records
from ..module_utils._pki import authority
from ..module_utils._rotation.host import Request
from ..module_utils._rotation.layout import Pair
from ..plugin_utils._actions import new_keys
from ..plugin_utils._actions.controller_action import ControllerAction, read_inventory, registered
from ..plugin_utils._sources.ansible_types import TaskVars


class ActionModule(ControllerAction):
    def execute(self, task_vars: TaskVars) -> Result:
        inventory, addresses = read_inventory(self, task_vars), dict(registered(task_vars, "quorum_host", "node_ips"))
        applicants = {
            host: new_keys.Applicant(
                records.from_json(Request, request),
                is_control_plane=inventory.is_control_plane(host),
                is_etcd_host=host in inventory.etcd_hosts,
                node_name=inventory.node_name(host) if host in inventory.nodes else "",
                addresses=list(addresses.get(host, ())),
            )
            for host, request in registered(task_vars, "__rotate_request", "request")
        }
        # The control planes judge whether a certificate is valid yet, so the controller's clock must not matter.
        now = min(one.request.now for one in applicants.values() if one.is_control_plane)
        try:
            entries = {
                name: authority.normalize(entry) for name, entry in inventory.mapping(authority.VARIABLE).items()
            }
            supplied = {name: Pair(entry.certificate, entry.key) for name, entry in entries.items()}
            issued = new_keys.issue(applicants, supplied, datetime.fromtimestamp(now, UTC))
        except QuorumError as error:
            return {"failed": True, "msg": str(error), "code": error.code}
        as_json = {host: {name: list(pair) for name, pair in pairs.items()} for host, pairs in issued.items()}
        return {"changed": False, "rotation_id": secrets.token_hex(8), "issued": as_json}
